// What the page of a show tells crawlers.
#pragma once

#include <optional>
#include <string>

#include "http/routes/context.hpp"

namespace usher::http {

struct ShowHead {
  std::string title;
  std::string description;
  std::string script;  // an HTML element with schema.org data
};

// nullopt unless the path is /shows/:id of a published show that can be read now.
[[nodiscard]] asio::awaitable<std::optional<ShowHead>> show_head(Context& context,
                                                                 const Request& request);

}  // namespace usher::http
