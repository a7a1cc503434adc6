#include "http/core/conditional.hpp"

#include <charconv>

#include "base/hex.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/json_views.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"

namespace usher::http {
namespace {

// With the mark of its history or, as people and scripts write it, without one.
std::optional<std::uint64_t> quoted_number(std::string_view tag, std::string_view mark) {
  if (tag.size() < 3 || tag.front() != '"' || tag.back() != '"') return std::nullopt;
  auto digits = tag.substr(1, tag.size() - 2);
  if (digits.ends_with(mark)) digits.remove_suffix(mark.size());
  std::uint64_t number = 0;
  const auto* end = digits.data() + digits.size();
  const auto read = std::from_chars(digits.data(), end, number);
  if (read.ec != std::errc{} || read.ptr != end) return std::nullopt;
  return number;
}

std::vector<Version> versions_in(std::string_view list, History history) {
  const std::string mark = history_mark(history);
  std::vector<Version> versions;
  while (!trimmed(list).empty()) {
    const auto tag = take_tag(list);
    if (tag.empty()) continue;
    const auto number = quoted_number(without_weakness(tag), mark);
    versions.push_back(number ? *number + 1 : never);  // 2^64 - 1 becomes `never` as well
  }
  return versions;
}

std::vector<Version> unmarked_in(std::string_view list, History history) {
  if (history == 0) return {};
  std::vector<Version> versions = versions_in(list, 0);
  std::erase_if(versions, [&](Version version) {
    return version == never ||
           list.find(etag_in(history, version_etag(version))) != std::string_view::npos;
  });
  return versions;
}

template <class R>
std::string rows_hash(const Page<R>& page) {
  std::string content;
  content.reserve(page.rows.size() * (decltype(R::id)::size + sizeof(Version)) + 1);
  for (const auto& row : page.rows) {
    for (const auto byte : row.id.bytes()) content += static_cast<char>(byte);
    for (unsigned shift = 0; shift < 64; shift += 8)
      content += static_cast<char>((row.version >> shift) & 0xFF);
  }
  content += page.next ? '+' : '.';
  return '"' + hex_hash(content) + '"';
}

}  // namespace

std::string version_etag(Version version) { return '"' + std::to_string(outside(version)) + '"'; }

std::string order_etag(Version version, const Order::State& order) {
  return (order.has_ended() ? "" : "W/") + version_etag(version);
}

std::string history_mark(History history) { return history == 0 ? "" : '-' + to_hex(history); }

std::string etag_in(History history, std::string_view etag) {
  return std::string{etag.substr(0, etag.size() - 1)} + history_mark(history) + '"';
}

std::string list_etag(const Page<TicketRow>& page) { return rows_hash(page); }
std::string list_etag(const Page<OrderRow>& page) { return "W/" + rows_hash(page); }

std::expected<WriteConditions, Complaint> conditions_of(const Request& request, History history) {
  WriteConditions conditions;
  const auto complain = [](Phrase message) {
    return std::unexpected{complaint_of(code::invalid_precondition, std::move(message))};
  };
  if (request.headers.find("If-Unmodified-Since"))
    return complain(phrase("If-Unmodified-Since is not supported here: use If-Match"));
  for (const std::string name : {"If-Match", "If-None-Match"})
    if (const auto list = request.headers.joined(name); list && !is_etag_list(*list))
      return complain(phrase("{0} must be * or name versions, such as \"3\"", name));
  if (const auto list = request.headers.joined("If-Match"); list && trimmed(*list) != "*") {
    conditions.if_match = versions_in(*list, history);
    conditions.unmarked = unmarked_in(*list, history);
  }
  if (const auto list = request.headers.joined("If-None-Match")) {
    conditions.if_absent = trimmed(*list) == "*";
    if (!conditions.if_absent) conditions.if_none_match = versions_in(*list, history);
  }
  return conditions;
}

}  // namespace usher::http
