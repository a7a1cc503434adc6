// What the page of a show or of a production tells crawlers, and the shows of a page's first view.
#pragma once

#include <optional>
#include <string>

#include "http/routes/context.hpp"

namespace usher::http {

struct ShowHead {
  std::string title;
  std::string description;
  std::string picture;  // its path, or empty
  std::string script;   // an HTML element with schema.org data, or empty
};

// nullopt unless the path is /shows/:id or /productions/:id, and that is public and can be read
// now.
RouteTask<std::optional<ShowHead>> show_head(Context& context, const Request& request);

// Whether the request is for the page that lists the shows and the tickets for sale.
[[nodiscard]] inline bool is_front_page(const Request& request) {
  return request.path == "/" || request.path == "/shows";
}

// A field of the page's initial state.
struct FirstShows {
  std::string name;
  std::string json;
};
// nullopt if this page has none, or they cannot be read now.
RouteTask<std::optional<FirstShows>> first_shows(Context& context, const Request& request);

}  // namespace usher::http
