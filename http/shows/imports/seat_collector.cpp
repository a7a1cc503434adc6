#include "http/shows/imports/seat_collector.hpp"

#include <algorithm>

#include "actors/market/domain/price_text.hpp"
#include "base/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {
namespace {

constexpr std::string_view no_category = "No category";

// Accents stay, because rows A and Å may both exist.
std::string label_key(std::string label) {
  for (char& c : label) c = lower_ascii(c);
  return label;
}

// Of a section or a category: "Stalls." and "STALLS" are one.
std::string name_key(std::string_view name) { return folded(trimmed(name, ". ")); }

bool may_have_seats(const Show::Category& category) {
  return !category.capacity && category.shares.empty();
}

// Moves seats as a line "aisle" does. Without positions, the draft has the order of the plan.
void make_room_for(const std::vector<SeatIndex>& aisles, PlanDraft& draft) {
  SeatIndex index = 0;
  for (auto& row : draft.rows) {
    double shift = 0;
    for (auto& seat : row.seats) {
      if (std::binary_search(aisles.begin(), aisles.end(), index++)) ++shift;
      seat.x += shift;
    }
  }
}

}  // namespace

std::unexpected<Phrase> error_in_line(std::size_t line, const Phrase& cause) {
  return std::unexpected{phrase("Line {0}: {1}", line, cause)};
}

std::unexpected<Phrase> too_many_seats(std::size_t line) {
  return error_in_line(line, phrase("a show can have at most {0} seats", Show::places_max));
}

// Folding is slow for some letters, and a file repeats a few names in every line.
const std::string& SeatCollector::key_for(const std::string& name) {
  constexpr std::size_t remembered_max = 4'096;
  if (name_keys_.size() == remembered_max) name_keys_.clear();
  const auto [found, is_new] = name_keys_.try_emplace(name);
  if (is_new) found->second = name_key(name);
  return found->second;
}

// Empty if several categories have that price.
std::string SeatCollector::name_for(Money price) const {
  std::string name;
  for (const Show::Category& category : rules_.categories) {
    if (category.price != price || !may_have_seats(category)) continue;
    if (!name.empty()) return {};
    name = category.name;
  }
  return name.empty() ? "Seats at " + price_text(price, rules_.limits.currency) : name;
}

// The show's only category that can have seats, or else a new one.
std::string SeatCollector::name_for_all() const {
  const auto& all = rules_.categories;
  if (std::ranges::count_if(all, may_have_seats) != 1) return "Standard";
  return std::ranges::find_if(all, may_have_seats)->name;
}

SeatCollector::Group SeatCollector::add_group(const SeatEntry& entry, const std::string& name) {
  const std::string key = name_key(name);
  const auto known =
      std::find_if(rules_.categories.begin(), rules_.categories.end(),
                   [&](const auto& category) { return key_for(category.name) == key; });
  const bool is_new = known == rules_.categories.end();
  if (is_new && !entry.price && !rules_.allows_unpriced)
    return error_in_line(
        entry.line,
        phrase("the show has no category {0}: add it with a price first", quoted_cell(name)));
  if (!is_new && !may_have_seats(*known))
    return error_in_line(
        entry.line,
        phrase("category {0} cannot have seats, because it has a capacity or shares one",
               quoted_cell(name)));
  if (groups_.size() == Show::categories_max)
    return error_in_line(entry.line,
                         phrase("a show can have at most {0} categories", Show::categories_max));
  groups_.push_back({is_new ? name : known->name, 0, entry.price});
  group_lines_.push_back(entry.line);
  return group_numbers_[key] = static_cast<std::uint32_t>(groups_.size() - 1);
}

SeatCollector::Group SeatCollector::group_of(const SeatEntry& entry, std::string name) {
  if (entry.lacks_columns) name = name_for_all();
  if (name.empty() && !entry.price) {
    // A preview asks for its price, or whether such seats are never sold.
    name = no_category;
    if (!rules_.allows_unpriced && !Show::CategoryIndex{rules_.categories}.find(name))
      return error_in_line(entry.line, phrase("the seat has neither a category nor a price"));
  }
  if (name.empty()) name = name_for(*entry.price);
  if (name.empty())
    return error_in_line(entry.line,
                         phrase("several categories have this price: name the category"));
  const auto found = group_numbers_.find(key_for(name));
  if (found == group_numbers_.end()) return add_group(entry, name);

  Show::SeatGroup& group = groups_[found->second];
  if (entry.price && !group.price) {
    group.price = entry.price;
    group_lines_[found->second] = entry.line;
  }
  if (entry.price && entry.price != group.price)
    return error_in_line(entry.line, phrase("category {0} has another price in line {1}",
                                            quoted_cell(name), group_lines_[found->second]));
  return found->second;
}

bool SeatCollector::is_unsold_category(const std::string& name) {
  if (rules_.unsold_categories.empty()) return false;
  const std::string key = key_for(name);
  return std::any_of(rules_.unsold_categories.begin(), rules_.unsold_categories.end(),
                     [&](const std::string& each) { return key_for(each) == key; });
}

// The layout has put the seats into their physical order, so they are found by their labels.
SeatMarks SeatCollector::marks_in(const SeatPlan& plan) const {
  if (kinds_.empty()) return {};
  std::vector<SeatMark> by_seat(plan.seats.size());
  for (const SeatPlan::Row& row : plan.rows) {
    const std::uint32_t number = row_numbers_.at({row.section, label_key(row.label)});
    for (SeatIndex i = row.first; i < row.first + row.count; ++i) {
      const std::string label = label_key(plan.seats[i].label) + (has_float_labels_ ? ".0" : "");
      if (const auto found = kinds_.find({number, label}); found != kinds_.end())
        by_seat[i].kind = found->second;
    }
  }
  return ranges_of(by_seat);
}

ImportStep SeatCollector::add(const SeatEntry& entry) {
  if (seat_lines_.size() == Show::places_max) return too_many_seats(entry.line);
  const auto section = read_label(entry.section), row = read_label(entry.row);
  const auto seat = read_label(entry.seat), category = read_label(entry.category);
  if (!section)
    return error_in_line(entry.line, phrase("{0} {1}", phrase("the section"), section.error()));
  if (!row) return error_in_line(entry.line, phrase("{0} {1}", phrase("the row"), row.error()));
  if (!seat) return error_in_line(entry.line, phrase("{0} {1}", phrase("the seat"), seat.error()));
  if (!category)
    return error_in_line(entry.line, phrase("{0} {1}", phrase("the category"), category.error()));
  if (row->empty() && !rules_.is_drawn)
    return error_in_line(entry.line, phrase("the row is missing"));
  if (seat->empty()) return error_in_line(entry.line, phrase("the seat number is missing"));
  const bool has_no_group =
      is_unsold_category(*category) ||
      (category->empty() && !entry.price &&
       (entry.kind == SeatKind::unsold || is_unsold_category(std::string{no_category})));
  const SeatKind kind = has_no_group ? SeatKind::unsold : entry.kind;
  const auto group = has_no_group ? Group{0U} : group_of(entry, *category);
  if (!group) return std::unexpected{group.error()};

  if (seat_lines_.empty()) {
    draft_.counts_seats = !entry.x;
    draft_.has_y = entry.y.has_value();
  }
  if (draft_.counts_seats == entry.x.has_value() || draft_.has_y != entry.y.has_value())
    return error_in_line(entry.line, phrase("either every seat has a position, or none"));

  const auto [in_section, is_new_section] = section_numbers_.try_emplace(
      key_for(*section), static_cast<std::uint32_t>(draft_.sections.size()));
  if (is_new_section) draft_.sections.push_back(*section);
  const auto [in_row, is_new_row] = row_numbers_.try_emplace(
      LabelIn{in_section->second, label_key(*row)}, static_cast<std::uint32_t>(draft_.rows.size()));
  if (is_new_row) draft_.rows.push_back({in_section->second, *row, {}});
  const auto [first, is_new_seat] =
      seat_lines_.try_emplace(LabelIn{in_row->second, label_key(*seat)}, entry.line);
  if (!is_new_seat)
    return error_in_line(entry.line, phrase("seat {0} of row {1} is a duplicate of line {2}",
                                            quoted_cell(*seat), quoted_cell(*row), first->second));

  auto& seats = draft_.rows[in_row->second].seats;
  const double next = seats.empty() ? 0 : seats.back().x + (entry.follows_aisle ? 2 : 1);
  seats.push_back({*seat, *group, entry.x.value_or(next), entry.y.value_or(0), entry.place});
  ++(has_no_group ? seats_without_group_ : groups_[*group].seats);
  if (kind != SeatKind::ordinary) kinds_.emplace(first->first, kind);
  has_float_labels_ =
      has_float_labels_ && !rules_.is_drawn && seat->size() > 2 && seat->ends_with(".0");
  return {};
}

ImportStep SeatCollector::add_area(std::size_t line, PlanArea<double> area,
                                   std::string_view section) {
  if (draft_.areas.size() == SeatPlan::areas_max)
    return error_in_line(line, phrase("a plan can have at most {0} areas", SeatPlan::areas_max));
  const auto found = section_numbers_.find(key_for(read_label(section).value_or("")));
  draft_.areas.push_back({std::move(area), found == section_numbers_.end() ? 0 : found->second});
  return {};
}

SeatImport SeatCollector::finish() && {
  if (seat_lines_.empty()) return std::unexpected<Phrase>{phrase("The file has no seats")};
  if (groups_.empty())
    return std::unexpected<Phrase>{phrase("The file has no seats that are for sale")};
  groups_.front().seats += seats_without_group_;
  seat_lines_.clear();  // the plan can use its memory
  for (const auto& group : groups_) draft_.categories.push_back(group.category);
  if (has_float_labels_)
    for (auto& row : draft_.rows)
      for (auto& seat : row.seats) seat.label.resize(seat.label.size() - 2);
  const bool has_positions = !draft_.counts_seats;
  if (!draft_.has_y) draft_.areas.clear();
  draft_.is_drawn = rules_.is_drawn;
  ImportedSeats imported{lay_out(draft_), std::move(groups_)};

  const auto gaps = find_number_gaps(imported.plan, has_positions);
  const std::vector<SeatIndex>& aisles = rules_.aisles.is_all ? gaps : rules_.aisles.gaps;
  for (const SeatIndex aisle : aisles)
    if (!std::binary_search(gaps.begin(), gaps.end(), aisle))
      return std::unexpected{
          phrase("The file has no warning with the ID {0}: preview it again", aisle)};
  for (const SeatIndex gap : gaps)
    if (!std::binary_search(aisles.begin(), aisles.end(), gap) &&
        ++imported.gap_count <= ImportedSeats::gaps_listed_max)
      imported.gaps.push_back(gap);
  if (!has_positions && !aisles.empty()) {
    make_room_for(aisles, draft_);
    imported.plan = lay_out(std::move(draft_));
  }
  for (const SeatIndex aisle : aisles) imported.plan.seats[aisle].joins_previous = false;
  imported.marks = marks_in(imported.plan);
  return imported;
}

}  // namespace usher::http
