// What search engines read: schema.org's JSON-LD, and the sitemap. `origin` is the shop's, or
// empty.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "http/shows/show_view.hpp"

namespace usher::http {

[[nodiscard]] std::string show_schema_json(const ShowView& view, const std::string& origin);
// An EventSeries. `dates` are public, sorted by start, and not empty.
[[nodiscard]] std::string production_schema_json(const ProductionId& id,
                                                 const Show::Details& common,
                                                 const std::vector<ShowView>& dates,
                                                 const std::string& origin);

class Sitemap {
 public:
  void add(const ShowId& id, const Show::State& show);  // with its production
  [[nodiscard]] std::string xml(const std::string& origin) const;

 private:
  std::map<std::string, TimeMs> changes_;  // by path
};

}  // namespace usher::http
