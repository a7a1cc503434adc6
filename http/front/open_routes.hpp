// Routes that any page of any origin may ask (CORS), where no browser sends credentials along: for
// an API that has nothing to protect. What they answer is data, and never kept.
#pragma once

#include <string_view>

#include "http/front/path_methods.hpp"
#include "http/front/router.hpp"

namespace usher::http {

inline constexpr Headers::Constant no_sniffing{"X-Content-Type-Options", "nosniff"};
inline constexpr Headers::Constant policy_for_data{"Content-Security-Policy",
                                                   "default-src 'none'; frame-ancestors 'none'"};
// No page may be made of an answer, framed or guessed.
void mark_as_data(Response& response);

// For FrontOptions::on_refusal: what the front answers by itself can be read from anywhere, too.
void open_refusal(const Request& request, Response& response);

class OpenRoutes {
 public:
  explicit OpenRoutes(Router& router) : router_(router) {}

  // OPTIONS is answered for each path, with the methods that it has.
  OpenRoutes& on(std::string_view method, std::string_view path, Handler handler);
  // For every path that no pattern matches: it says itself what it answers, and may be asked alike.
  OpenRoutes& otherwise(Handler handler);

 private:
  Router& router_;
  PathMethods methods_;
};

}  // namespace usher::http
