// Seats from CSV as spreadsheets save it. libcsv splits the records.
#include <csv.h>

#include <algorithm>
#include <functional>
#include <utility>

#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/imports/seat_collector.hpp"

namespace usher::http {
namespace seat_csv {
namespace {

constexpr std::size_t header_line_max = 50;
constexpr std::size_t record_bytes_max = 32 * 1024;
constexpr std::size_t lines_max = 1U << 21U;  // twice the rows of a spreadsheet

using Cells = std::vector<std::string>;

// With its end, which may be LF, CRLF or CR. A line that is too long is cut, but stays too long.
std::string take_line(TextCursor& text) {
  std::string line;
  for (auto piece = text.piece(); !piece.empty(); piece = text.piece()) {
    const auto end =
        std::find_if(piece.begin(), piece.end(), [](char c) { return c == '\n' || c == '\r'; });
    const auto size = static_cast<std::size_t>(end - piece.begin());
    line += piece.substr(0, std::min(size, record_bytes_max + 1 - line.size()));
    text.skip(size);
    if (end != piece.end()) break;
  }
  if (text.take('\r')) line += '\r';
  if (text.take('\n')) line += '\n';
  return line;
}

class Records {
 public:
  using Visit = std::function<ImportStep(std::size_t line, const Cells&)>;

  explicit Records(char separator) {
    csv_init(&parser_, CSV_STRICT | CSV_STRICT_FINI | CSV_REPALL_NL);
    csv_set_delim(&parser_, static_cast<unsigned char>(separator));
    csv_set_space_func(&parser_, [](unsigned char c) { return c == ' ' ? 1 : 0; });
  }
  ~Records() { csv_free(&parser_); }
  Records(const Records&) = delete;
  Records& operator=(const Records&) = delete;

  // Visits each record that has a value, without its trailing empty cells.
  ImportStep read(TextCursor& text, std::size_t line, const Visit& visit) {
    const Phrase unclosed = phrase("a quote opens here and is not closed");
    for (std::size_t first = line, bytes = 0; !text.piece().empty(); ++line) {
      if (line > lines_max) return error_in_line(line, phrase("the file has too many lines"));
      const std::string part = take_line(text);
      bytes += part.size();
      if (bytes > record_bytes_max)
        return error_in_line(first, line > first ? unclosed : phrase("the line is too long"));
      if (csv_parse(&parser_, part.data(), part.size(), on_cell, on_end, this) != part.size())
        return error_in_line(
            first, line > first
                       ? unclosed
                       : phrase("a quote stands inside a value: double it and quote the value"));
      if (text.piece().empty() && csv_fini(&parser_, on_cell, on_end, this) != 0)
        return error_in_line(first, unclosed);
      if (!std::exchange(has_ended_, false)) continue;
      while (!cells_.empty() && cells_.back().empty()) cells_.pop_back();
      if (!cells_.empty())
        if (auto step = visit(first, cells_); !step) return step;
      cells_.clear();
      first = line + 1;
      bytes = 0;
    }
    return {};
  }

 private:
  static void on_cell(void* data, std::size_t size, void* self) {
    static_cast<Records*>(self)->cells_.emplace_back(
        without_blanks({static_cast<const char*>(data), size}));
  }
  static void on_end(int, void* self) { static_cast<Records*>(self)->has_ended_ = true; }

  csv_parser parser_{};
  Cells cells_;
  bool has_ended_ = false;
};

struct Header {
  std::size_t line = 0;
  char separator = ',';
  SeatHeader fields;

  [[nodiscard]] std::string_view cell(const Cells& cells, SeatField field) const {
    const std::size_t place = fields.place_of(field).value_or(cells.size());
    return place < cells.size() ? std::string_view{cells[place]} : std::string_view{};
  }
  // Of a line that is not a complete header. One known name may be a word in a title or a value.
  [[nodiscard]] std::pair<std::size_t, std::size_t> likelihood() const {
    return {std::max<std::size_t>(fields.field_count(), 1), fields.width()};
  }
};

// The first line that is complete with standard names, or else with aliases, or else the most
// likely one.
std::expected<Header, Phrase> find_header(const EncodedText& file, const ColumnMapping& mapping) {
  std::optional<Header> best;
  TextCursor text{file};
  for (std::size_t line = 1; line <= header_line_max && !text.piece().empty(); ++line) {
    const std::string titles = take_line(text);
    for (const char separator : {',', ';', '\t', '|'}) {
      std::optional<Header> header;
      TextCursor cursor{titles};
      const auto read = Records{separator}.read(cursor, line, [&](std::size_t, const Cells& cells) {
        header = Header{line, separator, {cells, mapping}};
        return ImportStep{};
      });
      if (!read || !header) continue;
      const bool is_complete = header->fields.is_complete();
      if (is_complete && !header->fields.needs_aliases()) return std::move(*header);
      if (best && best->fields.is_complete()) continue;
      if (!best || is_complete || header->likelihood() > best->likelihood())
        best = std::move(header);
    }
  }
  if (!best) return error_in_line(1, SeatHeader{{}, {}}.fault());
  return std::move(*best);
}

bool has_digit(const Cells& cells) {
  return std::any_of(cells.begin(), cells.end(), [](const std::string& cell) {
    return cell.find_first_of("0123456789") != std::string::npos;
  });
}

class Table {
 public:
  Table(const Header& header, const ImportRules& rules)
      : header_(header), rules_(rules), seats_(rules) {}

  ImportStep add(std::size_t line, const Cells& cells) {
    const auto cell = [&](SeatField field) { return header_.cell(cells, field); };
    SeatEntry entry{line, cell(SeatField::section), cell(SeatField::row), cell(SeatField::seat),
                    cell(SeatField::category)};
    entry.lacks_columns = header_.fields.lacks_categories();
    if (keyword_in(entry.seat) == "aisle") {
      follows_aisle_ = true;
      return {};
    }
    const bool names_units = line == header_.line + 1 && entry.row.empty() && !has_digit(cells);
    if (names_units || is_total(cells, entry)) return {};
    if (cells.size() > header_.fields.width())
      return error_in_line(
          line,
          phrase("there are more values than columns: quote a value that contains the separator"));
    std::string section;
    if (const auto level = header_.fields.level(); level && *level < cells.size()) {
      section = cells[*level] + ' ' + std::string{entry.section};
      entry.section = without_blanks(section);
    }
    // Merged cells are saved like this, and their seats would land in a section without a name.
    if (has_sections_.value_or(!entry.section.empty()) == entry.section.empty())
      return error_in_line(line, phrase("either every seat has a section, or none"));
    has_sections_ = !entry.section.empty();

    if (const auto text = cell(SeatField::price); !text.empty()) {
      const auto price = read_price_cell(text, rules_.limits);
      if (!price)
        return error_in_line(line, phrase("the price {0} {1}", quoted_cell(text), price.error()));
      entry.price = *price;
    }
    for (const SeatField axis : {SeatField::x, SeatField::y}) {
      if (cell(axis).empty()) continue;
      const auto value = read_coordinate(cell(axis));
      if (!value)
        return error_in_line(line,
                             phrase("the position {0} is not a number", quoted_cell(cell(axis))));
      (axis == SeatField::x ? entry.x : entry.y) = value;
    }
    const auto kind = read_seat_kind(cell(SeatField::kind));
    if (!kind)
      return error_in_line(
          line, phrase("the kind {0} must be empty, ordinary, wheelchair, companion or unsold",
                       quoted_cell(cell(SeatField::kind))));
    entry.kind = *kind;
    entry.follows_aisle = std::exchange(follows_aisle_, false);
    return seats_.add(entry);
  }

  SeatImport finish() && { return std::move(seats_).finish(); }

 private:
  // Folded, or empty if it is too long for one: folding is slow for some letters.
  static std::string keyword_in(std::string_view cell) {
    constexpr std::size_t keyword_bytes_max = 24;  // "subtotal" in full-width letters
    return cell.size() <= keyword_bytes_max ? folded(cell) : std::string{};
  }

  // A complete seat in a section called "Total" is still a seat.
  static bool is_total(const Cells& cells, const SeatEntry& entry) {
    if (!entry.row.empty() && !entry.seat.empty() && !entry.category.empty()) return false;
    const std::string first = keyword_in(trimmed(cells.front(), ":"));
    return first == "total" || first == "totals" || first == "subtotal" || first == "sum";
  }

  const Header& header_;
  const ImportRules& rules_;
  SeatCollector seats_;
  std::optional<bool> has_sections_;
  bool follows_aisle_ = false;
};

struct Attempt {
  SeatImport seats;
  std::size_t lines_accepted = 0;
};

Attempt read_seats(const EncodedText& file, const Header& header, const ImportRules& rules) {
  TextCursor text{file};
  for (std::size_t line = 1; line <= header.line; ++line) take_line(text);
  Table table{header, rules};
  std::size_t accepted = 0;
  const auto read = Records{header.separator}.read(
      text, header.line + 1, [&](std::size_t line, const Cells& cells) {
        return table.add(line, cells).transform([&] { accepted = line; });
      });
  if (!read) return {std::unexpected{read.error()}, accepted};
  Attempt attempt{std::move(table).finish(), accepted};
  if (attempt.seats) attempt.seats->columns = header.fields.columns();
  return attempt;
}

}  // namespace
}  // namespace seat_csv

SeatImport import_csv(const EncodedText& text, const ImportRules& rules) {
  auto header = seat_csv::find_header(text, rules.columns);
  if (!header) return std::unexpected{header.error()};
  if (const Phrase fault = header->fields.fault(rules.allows_unpriced); !fault.empty())
    return error_in_line(header->line, fault);
  auto first = seat_csv::read_seats(text, *header, rules);
  auto other = first.seats ? std::nullopt : header->fields.with_other_section();
  if (!other) return std::move(first.seats);
  // The reading that gets further is the right one, and has the error that the seller must fix.
  header->fields = std::move(*other);
  auto second = seat_csv::read_seats(text, *header, rules);
  return std::move(second.lines_accepted > first.lines_accepted ? second.seats : first.seats);
}

std::expected<SeatColumns, Phrase> columns_of_csv(const EncodedText& text,
                                                  const ColumnMapping& mapping) {
  return seat_csv::find_header(text, mapping).transform([](const seat_csv::Header& header) {
    return header.fields.columns();
  });
}

}  // namespace usher::http
