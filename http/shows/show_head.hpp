// What the page of a show or of a production tells crawlers, and the shows of a page's first view.
#pragma once

#include <optional>
#include <string>

#include "actors/market/shows/allocation/show_on_sale.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// The show of a page, which its head and its initial state share.
struct PageShow {
  ShowId id;
  ShowOnSale found;
};
// nullopt unless the path is /shows/:id, and that can be read now.
RouteTask<std::optional<PageShow>> show_of_page(Context& context, const Request& request);

struct ShowHead {
  std::string title;
  std::string description;
  std::string picture;  // its path, or empty
  std::string script;   // an HTML element with schema.org data, or empty
};

// nullopt unless the page has a public show, or the path is /productions/:id, and that is public
// and can be read now.
RouteTask<std::optional<ShowHead>> show_head(Context& context, const Request& request,
                                             const PageShow* page_show);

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
RouteTask<std::optional<FirstShows>> first_shows(Context& context, const Request& request,
                                                 const PageShow* page_show);

}  // namespace usher::http
