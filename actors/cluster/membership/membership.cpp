#include "actors/cluster/membership/membership.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <format>
#include <random>
#include <sstream>

#include "actors/cluster/membership/small_file.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"

namespace usher {
namespace {

namespace fs = std::filesystem;

// Only the newest form is written. Form 1 lists replaced disks, 2 all membership changes, 3 adds
// the cluster version, 4 the ballot, and 5 zones and pinned leaders.
constexpr std::string_view heading = "usher cluster ";
constexpr int form_max = 5;
constexpr std::array<std::string_view, 3> phase_names = {"unfounded", "offered", "founded"};
// By the numbers of Role, which leave one for a member that is joining.
constexpr std::array<std::string_view, 6> role_names = {"member", "drained", "leaving",
                                                        "gone",   "joining", "learner"};
constexpr std::size_t word_of_joining = 4;

std::string or_dash(const std::string& word) { return word.empty() ? "-" : word; }

std::string line_of(const Placement& place) {
  const auto role = place.is_joining ? word_of_joining : static_cast<std::size_t>(place.role);
  return std::format("place {} {} {} {} {} {} {}\n", place.node, place.count, to_hex(place.store),
                     role_names[role], place.let_go_by, or_dash(place.address),
                     or_dash(place.zone));
}

std::string line_of(const Leads& leads) {
  std::string line =
      std::format("leads {} {} {}", leads.count, leads.homes.are_spread ? "spread" : "free",
                  leads.homes.moved.size());
  for (const auto& [shard, node] : leads.homes.moved) line += std::format(" {} {}", shard, node);
  return line + "\n";
}

// The layout is stored in place of the ballot's label.
constexpr std::string_view layout_label = "layout=";

std::string ballot_label(const Layout& layout) {
  if (layout == Layout{}) return "ballot";
  ByteWriter out;
  write_layout(out, layout);
  std::string label{layout_label};
  for (const char byte : out.view()) append_hex(label, static_cast<std::uint8_t>(byte));
  return label;
}

std::optional<Layout> layout_in(std::string_view label) {
  if (!label.starts_with(layout_label)) return Layout{};
  std::string bytes;
  for (label.remove_prefix(layout_label.size()); label.size() >= 2; label.remove_prefix(2)) {
    std::uint8_t byte = 0;
    if (std::from_chars(label.data(), label.data() + 2, byte, 16).ptr != label.data() + 2) break;
    bytes += static_cast<char>(byte);
  }
  ByteReader in{bytes};
  Layout layout = read_layout(in);
  return in.done() && label.empty() ? std::optional{std::move(layout)} : std::nullopt;
}

std::string to_text(const Membership& membership) {
  const Standing& standing = membership.standing;
  std::string text = std::format("{}{}\nversion {}\n", heading, form_max, standing.version);
  text += std::format("{} {}\n", ballot_label(standing.layout), standing.ballot);
  text += line_of(standing.leads);
  text += std::format("name {}\nnode {}\n", membership.cluster, membership.node);
  text += std::format("store {}\nphase {}\nstores", to_hex(standing.store),
                      phase_names[static_cast<std::size_t>(standing.phase)]);
  for (const StoreId store : standing.stores) text += " " + to_hex(store);
  text += "\n";
  for (const Placement& place : standing.places) text += line_of(place);
  return text;
}

// 0: it is none.
StoreId store_in(const std::string& digits) {
  StoreId store = 0;
  const auto [end, error] =
      std::from_chars(digits.data(), digits.data() + digits.size(), store, 16);
  return error == std::errc{} && end == digits.data() + digits.size() ? store : 0;
}

// nullopt: it is none. `known`: the words that there are.
template <std::size_t Count>
std::optional<std::size_t> number_of(const std::string& word,
                                     const std::array<std::string_view, Count>& known) {
  const auto found = std::find(known.begin(), known.end(), word);
  return found == known.end() ? std::nullopt
                              : std::optional{static_cast<std::size_t>(found - known.begin())};
}

void read_or_dash(std::istream& lines, std::string& word) {
  if (lines >> word && word == "-") word.clear();
}

Leads read_leads(std::istream& lines) {
  Leads leads;
  std::string word, how;
  std::size_t moved = 0;
  lines >> word >> leads.count >> how >> moved;
  leads.homes.are_spread = how == "spread";
  for (ShardNumber shard = 0; moved > 0 && lines >> shard; --moved)
    lines >> leads.homes.moved[shard];
  return leads;
}

std::optional<Membership> from_text(const std::string& text) {
  if (!text.starts_with(heading)) return std::nullopt;
  Membership membership;
  Standing& standing = membership.standing;
  std::istringstream lines{text.substr(heading.size())};
  std::string word, store, phase, role;
  int form = 0;
  lines >> form;
  if (form >= 3) lines >> word >> standing.version;
  if (form >= 4) lines >> word >> standing.ballot;
  const auto layout = layout_in(word);
  if (!layout) return std::nullopt;
  standing.layout = *layout;
  if (form >= 5) standing.leads = read_leads(lines);
  lines >> word >> membership.cluster >> word >> membership.node >> word >> store >> word >>
      phase >> word;
  standing.store = store_in(store);
  const auto number = number_of(phase, phase_names);
  if (!lines || form < 1 || form > form_max || standing.store == 0 || !number) return std::nullopt;
  standing.phase = static_cast<Phase>(*number);
  const auto is_place = [&] { return word == "replaced" || word == "place"; };
  while (lines >> word && !is_place()) standing.stores.push_back(store_in(word));
  for (; lines; lines >> word) {
    Placement one;
    lines >> one.node >> one.count >> store;
    one.store = store_in(store);
    if (word == "place") {
      lines >> role >> one.let_go_by;
      read_or_dash(lines, one.address);
      if (form >= 5) read_or_dash(lines, one.zone);
      const auto known = number_of(role, role_names);
      if (!known) return std::nullopt;
      one.is_joining = known == word_of_joining;
      if (!one.is_joining) one.role = static_cast<Role>(*known);
    }
    if (!lines || !is_place() || one.store == 0 || one.node == 0 || one.node > nodes_max)
      return std::nullopt;
    standing.places.push_back(std::move(one));
  }
  return membership;
}

}  // namespace

fs::path membership_file(const fs::path& data, Belonging when) {
  return data / (when == Belonging::now ? "cluster" : "cluster.forced");
}

std::expected<std::optional<Membership>, std::string> read_membership(const fs::path& data,
                                                                      Belonging when) {
  const fs::path file = membership_file(data, when);
  const auto text = read_small_file(file);
  auto membership = text && *text ? from_text(**text) : std::nullopt;
  if (text && (!*text || membership)) return membership;
  const std::string why = (text ? file.string() + " is damaged" : text.error()) +
                          ": this file stores the cluster membership";
  // Whoever may not read it has lost nothing.
  if (::access(file.c_str(), R_OK) != 0) return std::unexpected(why);
  return std::unexpected(why +
                         ". Treat this as a lost disk: start the node with an empty data directory "
                         "and run `usher cluster replace`");
}

std::expected<void, std::string> write_membership(const fs::path& data,
                                                  const Membership& membership, Belonging when) {
  return write_small_file(membership_file(data, when), to_text(membership));
}

StoreId new_store_id() {
  std::random_device device;
  StoreId id = 0;
  while (id == 0) id = (StoreId{device()} << 32) | device();
  return id;
}

}  // namespace usher
