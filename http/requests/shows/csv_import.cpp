// Seats from CSV as spreadsheets save it. libcsv splits the records.
#include <csv.h>

#include <algorithm>
#include <array>
#include <functional>

#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/requests/shows/cells.hpp"
#include "http/requests/shows/seat_collector.hpp"

namespace usher::http {
namespace seat_csv {
namespace {

constexpr std::size_t header_line_max = 50;
constexpr std::size_t record_bytes_max = 32 * 1024;
constexpr std::size_t lines_max = 1U << 21U;  // twice the rows of a spreadsheet

using Cells = std::vector<std::string>;

// With its end, which may be LF, CRLF or CR.
std::string_view take_line(std::string_view& text) {
  std::size_t size = 0;
  while (size < text.size() && text[size] != '\n' && text[size] != '\r') ++size;
  const std::string_view line = text.substr(0, size + (text.substr(size, 2) == "\r\n" ? 2 : 1));
  text.remove_prefix(line.size());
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
  ImportStep read(std::string_view text, std::size_t line, const Visit& visit) {
    constexpr const char* unclosed = "a quote opens here and is not closed";
    for (std::size_t first = line, bytes = 0; !text.empty(); ++line) {
      if (line > lines_max) return error_in_line(line, "the file has too many lines");
      const std::string_view part = take_line(text);
      bytes += part.size();
      if (bytes > record_bytes_max)
        return error_in_line(first, line > first ? unclosed : "the line is too long");
      if (csv_parse(&parser_, part.data(), part.size(), on_cell, on_end, this) != part.size())
        return error_in_line(
            first, line > first ? unclosed
                                : "a quote stands inside a value: double it and quote the value");
      if (text.empty() && csv_fini(&parser_, on_cell, on_end, this) != 0)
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

enum class Column : std::size_t { section, row, seat, category, price, x, y, count };

// "Seat No.", "seat_number" and "Price (EUR)" name columns too.
std::optional<Column> column_named(const std::string& title) {
  static const std::map<std::string, Column> columns = {{"section", Column::section},
                                                        {"zone", Column::section},
                                                        {"block", Column::section},
                                                        {"row", Column::row},
                                                        {"seat", Column::seat},
                                                        {"category", Column::category},
                                                        {"pricecategory", Column::category},
                                                        {"price", Column::price},
                                                        {"x", Column::x},
                                                        {"y", Column::y}};
  if (title.size() > label_bytes_max) return std::nullopt;
  std::string name = folded(title.substr(0, title.find_first_of("([")));
  std::erase_if(name,
                [](char c) { return std::string_view{" _-.:#"}.find(c) != std::string::npos; });
  for (const std::string_view suffix : {"number", "no", "name"})
    if (name.ends_with(suffix)) name.resize(name.size() - suffix.size());
  const auto found = columns.find(name);
  return found == columns.end() ? std::nullopt : std::optional{found->second};
}

struct Header {
  std::size_t line = 0;
  char separator = ',';
  std::size_t width = 0;
  std::array<std::optional<std::size_t>, static_cast<std::size_t>(Column::count)> places = {};
  std::string repeated = {};

  void take(const Cells& titles) {
    width = titles.size();
    for (std::size_t i = 0; i < width; ++i)
      if (const auto column = column_named(titles[i]))
        if (std::exchange(places[static_cast<std::size_t>(*column)], i)) repeated = titles[i];
  }
  [[nodiscard]] bool has(Column column) const {
    return places[static_cast<std::size_t>(column)].has_value();
  }
  [[nodiscard]] std::string_view cell(const Cells& cells, Column column) const {
    const std::size_t place = places[static_cast<std::size_t>(column)].value_or(cells.size());
    return place < cells.size() ? std::string_view{cells[place]} : std::string_view{};
  }
};

// Takes everything up to and including the header off `text`.
tl::expected<Header, std::string> take_header(std::string_view& text) {
  auto error = error_in_line(
      1, "expected a header with the columns section, row, seat, and category or price");
  for (std::size_t line = 1; line <= header_line_max && !text.empty(); ++line) {
    const std::string_view titles = take_line(text);
    for (const char separator : {',', ';', '\t', '|'}) {
      Header header{line, separator};
      const auto read = Records{separator}.read(titles, line, [&](std::size_t, const Cells& cells) {
        header.take(cells);
        return ImportStep{};
      });
      if (!read || (!header.has(Column::row) && !header.has(Column::seat))) continue;
      if (!header.has(Column::row) || !header.has(Column::seat))
        error = error_in_line(line, std::string{"the header has no column "} +
                                        (header.has(Column::row) ? "seat" : "row"));
      else if (!header.has(Column::category) && !header.has(Column::price))
        error = error_in_line(line, "the header needs a column category or price");
      else if (!header.repeated.empty())
        return error_in_line(line,
                             "two columns have the meaning of " + quoted_cell(header.repeated));
      else
        return header;
    }
  }
  return error;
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
    const auto cell = [&](Column column) { return header_.cell(cells, column); };
    SeatEntry entry{line, cell(Column::section), cell(Column::row), cell(Column::seat),
                    cell(Column::category)};
    if (folded(entry.seat) == "aisle") {
      follows_aisle_ = true;
      return {};
    }
    const bool names_units = line == header_.line + 1 && entry.row.empty() && !has_digit(cells);
    if (names_units || is_total(cells, entry)) return {};
    if (cells.size() > header_.width)
      return error_in_line(
          line, "there are more values than columns: quote a value that contains the separator");
    // Merged cells are saved like this, and their seats would land in a section without a name.
    if (has_sections_.value_or(!entry.section.empty()) == entry.section.empty())
      return error_in_line(line, "either every seat has a section, or none");
    has_sections_ = !entry.section.empty();

    if (const auto text = cell(Column::price); !text.empty()) {
      const auto price = read_price_cell(text, rules_.limits);
      if (!price)
        return error_in_line(line, "the price " + quoted_cell(text) + ' ' + price.error());
      entry.price = *price;
    }
    for (const Column axis : {Column::x, Column::y}) {
      if (cell(axis).empty()) continue;
      const auto value = read_coordinate(cell(axis));
      if (!value)
        return error_in_line(line, "the position " + quoted_cell(cell(axis)) + " is not a number");
      (axis == Column::x ? entry.x : entry.y) = value;
    }
    entry.follows_aisle = std::exchange(follows_aisle_, false);
    return seats_.add(entry);
  }

  SeatImport finish() && { return std::move(seats_).finish(); }

 private:
  // A complete seat in a section called "Total" is still a seat.
  static bool is_total(const Cells& cells, const SeatEntry& entry) {
    if (!entry.row.empty() && !entry.seat.empty() && !entry.category.empty()) return false;
    const std::string first = folded(trimmed(cells.front(), ":"));
    return first == "total" || first == "totals" || first == "subtotal" || first == "sum";
  }

  const Header& header_;
  const ImportRules& rules_;
  SeatCollector seats_;
  std::optional<bool> has_sections_;
  bool follows_aisle_ = false;
};

}  // namespace
}  // namespace seat_csv

SeatImport import_csv(std::string_view text, const ImportRules& rules) {
  const auto header = seat_csv::take_header(text);
  if (!header) return tl::unexpected{header.error()};
  seat_csv::Table table{*header, rules};
  const auto read = seat_csv::Records{header->separator}.read(
      text, header->line + 1, std::bind_front(&seat_csv::Table::add, &table));
  if (!read) return tl::unexpected{read.error()};
  return std::move(table).finish();
}

}  // namespace usher::http
