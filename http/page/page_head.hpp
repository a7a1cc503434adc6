// What the page's <head> says about an address to those who run no script: crawlers, and the
// messengers and networks that draw a card for a link (Open Graph).
#pragma once

#include <string>
#include <string_view>

#include "http/core/reply.hpp"
#include "http/front/message.hpp"
#include "http/front/text.hpp"

namespace usher::http {

struct Context;
struct PageShow;

// <title> and <meta> elements: those of the ticket, show or production in the path, else the
// shop's. One that is not there, or cannot be read now, has the shop's.
RouteTask<std::string> page_head(Context& context, const Request& request,
                                 const PageShow* page_show = nullptr);

// "https://tickets.example": server.public_url, or else from the request's Host. Empty when that is
// no plain host[:port], which could lead anywhere or say anything.
[[nodiscard]] std::string origin_of(const Context& context, const Request& request);

}  // namespace usher::http
