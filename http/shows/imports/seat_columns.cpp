#include "http/shows/imports/seat_columns.hpp"

#include <algorithm>
#include <format>
#include <initializer_list>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {
namespace seat_columns {
namespace {

enum class Match { standard, alias, doubtful_alias };

struct Name {
  SeatField field = SeatField::section;
  Match match = Match::standard;
  std::size_t rank = 0;  // the lowest wins among the aliases of a field
};

// In folded form, without blanks and punctuation. A new name must be an alias, because a new
// standard name would change how existing files are read.
const std::map<std::string_view, Name>& names() {
  static const auto all = [] {
    std::map<std::string_view, Name> found;
    const auto add = [&](SeatField field, Match match, std::initializer_list<const char*> list) {
      for (const char* name : list) found.emplace(name, Name{field, match, found.size()});
    };
    add(SeatField::section, Match::standard, {"section", "zone", "block"});
    add(SeatField::row, Match::standard, {"row"});
    add(SeatField::seat, Match::standard, {"seat"});
    add(SeatField::category, Match::standard, {"category", "pricecategory"});
    add(SeatField::price, Match::standard, {"price"});
    add(SeatField::x, Match::standard, {"x"});
    add(SeatField::y, Match::standard, {"y"});
    add(SeatField::section, Match::alias,
        {"sector", "sektor", "secteur", "settore", "setor", "seccion", "sezione", "sektion",
         "seatsection", "seatingsection"});
    add(SeatField::section, Match::doubtful_alias,
        {"sect", "sec", "bloc", "blok", "bloque", "zona", "vak", "bereich", "seatingarea", "area",
         "stand", "tribune", "level", "tier", "floor"});
    add(SeatField::row, Match::alias,
        {"seatrow", "reihe", "sitzreihe", "rangee", "fila", "fileira", "rij", "rad", "rzad", "rang",
         "table", "tisch"});
    add(SeatField::seat, Match::alias,
        {"sitzplatz", "sitz",   "platz", "siege",   "asiento", "butaca", "posto",
         "assento",   "stoel",  "plats", "miejsce", "chair",   "place",  "number",
         "nummer",    "numero", "num",   "nr",      "no",      "#"});
    add(SeatField::category, Match::alias,
        {"seatcategory", "ticketcategory", "kategorie", "preiskategorie", "preisgruppe",
         "categorie", "categoria", "pricelevel", "priceband", "pricezone", "pricetier",
         "pricegroup", "priceclass", "cat"});
    add(SeatField::price, Match::alias,
        {"ticketprice", "seatprice", "preis", "prix", "precio", "prezzo", "preco", "prijs", "pris",
         "cena", "price$", "price€", "price£", "priceusd", "priceeur", "pricegbp", "facevalue",
         "cost"});
    return found;
  }();
  return all;
}

// "Seat No.", "seat_number" and "Price (EUR)" name columns too.
std::optional<Name> name_of(const std::string& title) {
  if (title.empty() || title.size() > label_bytes_max) return std::nullopt;
  const auto find = [](std::string_view name) {
    const auto found = names().find(name);
    return found == names().end() ? std::nullopt : std::optional{found->second};
  };
  std::string name = folded(title.substr(0, title.find_first_of("([")));
  std::erase_if(name, [](char c) { return std::string_view{" _-.:#"}.contains(c); });
  if (const auto whole = find(title == "#" ? title : name)) return whole;
  for (const std::string_view suffix : {"number", "no", "name"})
    if (name.ends_with(suffix)) name.resize(name.size() - suffix.size());
  if (const auto stem = find(name)) return stem;

  // These suffixes make an alias of any name. "Seat ID" may be a key, so it is the last choice.
  std::size_t rank = names().size();
  for (const std::string_view suffix : {"label", "nummer", "num", "nbr", "nr", "code", "id"}) {
    rank += names().size();
    if (!name.ends_with(suffix)) continue;
    const auto stem = find(std::string_view{name}.substr(0, name.size() - suffix.size()));
    if (stem && stem->field <= SeatField::category)
      return Name{stem->field, Match::doubtful_alias, rank + stem->rank};
  }
  return std::nullopt;
}

bool has_required(const PerSeatField<std::size_t>& places) {
  const auto has = [&](SeatField field) {
    return places[static_cast<std::size_t>(field)].has_value();
  };
  return has(SeatField::row) && has(SeatField::seat) &&
         (has(SeatField::category) || has(SeatField::price));
}

std::string title_of(std::string_view cell, std::size_t place) {
  if (cell.empty()) return std::format("Column {}", place + 1);
  return std::string{utf8_prefix(cell, SeatColumns::title_bytes_max)};
}

}  // namespace
}  // namespace seat_columns

SeatHeader::SeatHeader(const std::vector<std::string>& cells, const ColumnMapping& mapping) {
  using seat_columns::has_required;
  using seat_columns::Match;
  for (const std::string& cell : cells)
    titles_.push_back(seat_columns::title_of(cell, titles_.size()));
  use_mapping(mapping);

  PerSeatField<std::size_t> standard = {};
  PerSeatField<std::pair<seat_columns::Name, std::size_t>> aliases;
  for (std::size_t place = 0; place < cells.size(); ++place) {
    const auto name = seat_columns::name_of(cells[place]);
    if (!name) continue;
    const auto field = static_cast<std::size_t>(name->field);
    if (name->match == Match::standard) standard[field] = place;
    if (mapping[field] || is_used(place)) continue;
    auto& best = aliases[field];
    if (name->match != Match::standard) {
      if (!best || name->rank < best->first.rank) best.emplace(*name, place);
    } else if (places_[field]) {
      repeated_ = titles_[place];
    } else {
      places_[field] = place;
    }
  }

  // Mapping one column does not turn off the aliases of the others.
  needs_aliases_ = !has_required(standard) || !has_required(places_);
  for (std::size_t field = 0; field < aliases.size(); ++field) {
    const auto& alias = aliases[field];
    if (!alias || places_[field]) continue;
    const auto& [name, place] = *alias;
    const bool is_section = name.field == SeatField::section;
    if (needs_aliases_ || (is_section && name.match == Match::alias)) places_[field] = place;
    if (is_section && !needs_aliases_) doubtful_section_ = place;
  }

  for (std::size_t place = cells.size(); place-- > 0 && has(SeatField::section);)
    if (const auto name = seat_columns::name_of(cells[place]);
        name && name->field == SeatField::section && name->match != Match::standard &&
        name->rank < seat_columns::names().size() && !is_used(place))
      doubtful_level_ = place;
  if (lacks_categories()) level_ = std::exchange(doubtful_level_, std::nullopt);
  has_refused_categories_ = mapping[static_cast<std::size_t>(SeatField::category)] == "";
}

void SeatHeader::use_mapping(const ColumnMapping& mapping) {
  std::vector<std::string> folded_titles;
  for (std::size_t field = 0; field < mapping.size(); ++field) {
    const std::string wanted = mapping[field].value_or("");
    if (wanted.empty()) continue;
    auto place = std::find(titles_.begin(), titles_.end(), wanted) - titles_.begin();
    if (place == std::ssize(titles_) && wanted.size() <= label_bytes_max) {
      if (folded_titles.empty())
        for (const std::string& title : titles_)
          folded_titles.push_back(title.size() <= label_bytes_max ? folded(title) : title);
      place = std::find(folded_titles.begin(), folded_titles.end(), folded(wanted)) -
              folded_titles.begin();
    }
    if (place == std::ssize(titles_))
      missing_ = wanted;
    else
      places_[field] = static_cast<std::size_t>(place);
  }
}

bool SeatHeader::is_used(std::size_t place) const {
  return level_ == place || std::ranges::contains(places_, place);
}

bool SeatHeader::is_complete() const { return seat_columns::has_required(places_) && !missing_; }

std::size_t SeatHeader::field_count() const {
  return places_.size() -
         static_cast<std::size_t>(std::count(places_.begin(), places_.end(), std::nullopt));
}

Phrase SeatHeader::fault(bool is_preview) const {
  if (missing_) return phrase("the header has no column {0}", quoted_cell(*missing_));
  if (!has(SeatField::row) && !has(SeatField::seat))
    return phrase("expected a header with the columns section, row, seat, and category or price");
  if (!has(SeatField::row)) return phrase("the header has no column row: rename or map one");
  if (!has(SeatField::seat)) return phrase("the header has no column seat: rename or map one");
  if (lacks_categories() && !is_preview && !has_refused_categories_ && columns().ignored_count > 0)
    return phrase("the header needs a column category or price: rename or map one");
  if (repeated_)
    return phrase("two columns have the meaning of {0}: rename or map one",
                  quoted_cell(*repeated_));
  return {};
}

SeatColumns SeatHeader::columns() const {
  SeatColumns columns;
  for (std::size_t field = 0; field < places_.size(); ++field)
    if (const auto place = places_[field]) columns.used[field] = titles_[*place];
  for (std::size_t place = 0; place < titles_.size(); ++place) {
    if (place < SeatColumns::listed_max) columns.titles.push_back(titles_[place]);
    if (!is_used(place) && ++columns.ignored_count <= SeatColumns::listed_max)
      columns.ignored.push_back(titles_[place]);
  }
  return columns;
}

std::optional<SeatHeader> SeatHeader::with_other_section() const {
  SeatHeader other = *this;
  if (doubtful_level_) {
    other.level_ = doubtful_level_;
    return other;
  }
  if (!doubtful_section_) return std::nullopt;
  other.places_[static_cast<std::size_t>(SeatField::section)] =
      has(SeatField::section) ? std::nullopt : doubtful_section_;
  return other;
}

}  // namespace usher::http
