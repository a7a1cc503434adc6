#include "actors/market/language/catalogue.hpp"

#include <functional>
#include <nlohmann/json.hpp>

namespace usher {
namespace catalogues {
namespace {

std::map<std::string, Catalogue, std::less<>> read_all() {
  std::map<std::string, Catalogue, std::less<>> all;
  const auto files = nlohmann::json::parse(catalogues_json);
  for (const auto& file : files.items()) {
    const auto part = [&file](const char* name) {
      return file.value().at(name).get<Catalogue::Texts>();
    };
    all[file.key()] = {part("messages"), part("phrases"), part("codes")};
  }
  return all;
}

}  // namespace
}  // namespace catalogues

const Catalogue* catalogue_of(std::string_view language) {
  static const auto all = catalogues::read_all();
  const auto found = all.find(language);
  return found == all.end() ? nullptr : &found->second;
}

}  // namespace usher
