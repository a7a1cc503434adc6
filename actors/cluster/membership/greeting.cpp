#include "actors/cluster/membership/greeting.hpp"

#include <algorithm>
#include <format>
#include <limits>

#include "base/bytes.hpp"

namespace usher {
namespace {

constexpr std::string_view magic = "usherlnk";
constexpr std::size_t text_bytes_max = 1'024;
constexpr std::size_t agreements_max = 32;
constexpr std::size_t settings_max = 128;
constexpr std::size_t places_max = 1'024;
// Among those of Role.
constexpr std::uint8_t role_of_joining = 4;

// The format lists these twice. The full list of write_places() replaces the first one.
bool is_changed_first_node(const Standing& standing, const Placement& place) {
  return place.count > 0 && place.node <= standing.stores.size();
}

void write(ByteWriter& out, const Standing& standing) {
  out.u64(standing.store).u8(static_cast<std::uint8_t>(standing.phase));
  out.varint(standing.stores.size());
  for (const StoreId store : standing.stores) out.u64(store);
  const auto& places = standing.places;
  out.text(standing.contents);
  out.varint(static_cast<std::size_t>(
      std::count_if(places.begin(), places.end(),
                    [&](const Placement& one) { return is_changed_first_node(standing, one); })));
  for (const Placement& one : places)
    if (is_changed_first_node(standing, one)) out.u16(one.node).u32(one.count).u64(one.store);
}

Standing read_standing(ByteReader& in) {
  Standing standing;
  standing.store = in.u64();
  const std::uint8_t phase = in.u8();
  if (phase > static_cast<std::uint8_t>(Phase::founded) || standing.store == 0) in.fail();
  standing.phase = static_cast<Phase>(phase);
  const std::uint64_t stores = in.varint();
  if (stores > places_max) in.fail();
  for (std::uint64_t i = 0; i < stores && in.ok(); ++i) standing.stores.push_back(in.u64());
  standing.contents = in.text(text_bytes_max);
  const std::uint64_t replaced = in.varint();
  if (replaced > nodes_max) in.fail();
  for (std::uint64_t i = 0; i < replaced && in.ok(); ++i) {
    Placement& one = standing.places.emplace_back();
    one.node = in.u16();
    one.count = in.u32();
    one.store = in.u64();
    if (one.node == 0 || one.node > nodes_max) in.fail();
  }
  return standing;
}

void write_places(ByteWriter& out, const Standing& standing) {
  out.varint(standing.places.size());
  for (const Placement& one : standing.places)
    out.u16(one.node)
        .u32(one.count)
        .u8(one.is_joining ? role_of_joining : static_cast<std::uint8_t>(one.role))
        .u64(one.store)
        .text(one.address)
        .u16(one.let_go_by);
}

void read_places(ByteReader& in, Standing& standing) {
  standing.places.clear();
  const std::uint64_t places = in.varint();
  if (places > nodes_max) in.fail();
  for (std::uint64_t i = 0; i < places && in.ok(); ++i) {
    Placement& one = standing.places.emplace_back();
    one.node = in.u16();
    one.count = in.u32();
    const std::uint8_t role = in.u8();
    one.is_joining = role == role_of_joining;
    if (one.node == 0 || one.node > nodes_max || role > static_cast<std::uint8_t>(Role::learner))
      in.fail();
    if (!one.is_joining) one.role = static_cast<Role>(role);
    one.store = in.u64();
    one.address = in.text(text_bytes_max);
    one.let_go_by = in.u16();
  }
}

void write_placement(ByteWriter& out, const Standing& standing) {
  for (const Placement& one : standing.places) out.text(one.zone);
  const auto& [count, homes] = standing.leads;
  out.u32(count).boolean(homes.are_spread).varint(homes.moved.size());
  for (const auto& [shard, node] : homes.moved) out.u16(shard).u16(node);
}

void read_placement(ByteReader& in, Standing& standing) {
  for (Placement& one : standing.places) one.zone = in.text(text_bytes_max);
  auto& [count, homes] = standing.leads;
  count = in.u32();
  homes.are_spread = in.boolean();
  const std::uint64_t moved = in.varint();
  if (moved > WantedHomes::moved_max) in.fail();
  for (std::uint64_t i = 0; i < moved && in.ok(); ++i) {
    const ShardNumber shard = in.u16();
    homes.moved[shard] = in.u16();
  }
}

void write(ByteWriter& out, const Settings& settings) {
  out.varint(settings.size());
  for (const auto& [name, value] : settings) out.text(name).text(value);
}

Settings read_settings(ByteReader& in, std::size_t count_max) {
  const std::uint64_t count = in.varint();
  if (count > count_max) in.fail();
  Settings settings;
  for (std::uint64_t i = 0; i < count && in.ok(); ++i) {
    Agreement one{std::string{in.text(text_bytes_max)}, {}};
    one.value = in.text(text_bytes_max);
    settings.push_back(std::move(one));
  }
  return settings;
}

const Agreement* find(const Settings& settings, const std::string& name) {
  const auto found = std::find_if(settings.begin(), settings.end(),
                                  [&](const Agreement& each) { return each.name == name; });
  return found == settings.end() ? nullptr : &*found;
}

bool can_talk(const Greeting& one, const Greeting& other) {
  return std::min(one.version, other.version) >= std::max(one.version_min, other.version_min);
}

std::string greeter_name(const Greeting& greeting) {
  return greeting.node == 0 ? greeting.address : name_of(greeting.node);
}

// "node 1 has 64 and node 2 has 32 as journal.shard_count"
std::string differ(const Greeting& one, const Greeting& other, std::string_view what,
                   const std::string& value, const std::string& other_value) {
  const auto shown = [](const std::string& text) { return text.empty() ? "nothing" : text; };
  const bool is_first = one.node <= other.node;
  return std::format("{} has {} and {} has {} as {}: it must be the same on all nodes",
                     greeter_name(is_first ? one : other), shown(is_first ? value : other_value),
                     greeter_name(is_first ? other : one), shown(is_first ? other_value : value),
                     what);
}

// Somebody has put a further node into the list of the first ones.
std::optional<std::string> comes_later(const Greeting& member, const Greeting& other) {
  if (member.standing.phase != Phase::founded || other.standing.phase == Phase::founded ||
      other.node <= member.nodes)
    return std::nullopt;
  return std::format(
      "{} is not one of the {} initial nodes of the cluster: set cluster.join to their addresses "
      "instead of cluster.first_nodes",
      greeter_name(other), member.nodes);
}

std::string version_mismatch(const Greeting& ours, const Greeting& theirs) {
  const auto versions = [](const Greeting& greeting) {
    return std::format("{} supports protocol versions {} to {}", greeter_name(greeting),
                       greeting.version_min, greeting.version);
  };
  const std::string_view remedy =
      theirs.version < ours.version_min
          ? "upgrade all nodes to 0.5.0 first and unset cluster.version_max, or stop all nodes and "
            "start them all with the newer release"
          : "upgrade one release at a time";
  return std::format("{}, {}: {}", versions(ours), versions(theirs), remedy);
}

}  // namespace

std::optional<std::string> why_too_old(const std::string& node, std::uint16_t spoken,
                                       const Standing& cluster) {
  if (spoken >= cluster.version) return std::nullopt;
  return std::format(
      "{} supports protocol version {}, but its cluster was upgraded to version {} and cannot be "
      "downgraded: start the node with the newer release and without cluster.version_max",
      node, spoken, cluster.version);
}

std::optional<std::string> why_cluster_too_old(std::uint16_t version) {
  if (version >= link_version_min) return std::nullopt;
  return std::format(
      "The cluster uses protocol version {}, and this release waits for version {}: start all "
      "nodes with 0.5.0 or later and without cluster.version_max. If a node is permanently lost, "
      "back up another one and restore that backup on all nodes",
      version, link_version_min);
}

std::optional<std::uint16_t> newly_spoken(const Standing& cluster,
                                          const std::vector<std::uint16_t>& spoken) {
  std::uint16_t by_all = std::numeric_limits<std::uint16_t>::max();
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (store_at(cluster, node) != 0) by_all = std::min(by_all, spoken[node - 1u]);
  if (by_all <= cluster.version) return std::nullopt;
  return by_all;
}

std::string encode(const Greeting& greeting) {
  ByteWriter out;
  out.raw(magic).u16(greeting.version).u16(greeting.version_min);
  out.u16(greeting.node).text(greeting.cluster).u16(greeting.nodes).u16(greeting.wanted);
  out.u64(greeting.start).u64(greeting.session).boolean(greeting.is_knock);
  write(out, greeting.agreements);
  write(out, greeting.standing);
  out.text(greeting.address);
  write_places(out, greeting.standing);
  out.u16(greeting.standing.version).u32(greeting.standing.ballot);
  write(out, greeting.settings);
  write_placement(out, greeting.standing);
  write_layout(out, greeting.standing.layout);
  write_report(out, greeting.report);
  return out.take();
}

std::optional<Greeting> decode_greeting(std::string_view bytes) {
  ByteReader in{bytes};
  Greeting greeting;
  if (in.raw(magic.size()) != magic) return std::nullopt;
  greeting.version = in.u16();
  greeting.version_min = in.u16();
  greeting.node = in.u16();
  if (!in.ok()) return std::nullopt;
  if (!can_talk(greeting, Greeting{})) return greeting;
  greeting.cluster = in.text(text_bytes_max);
  greeting.nodes = in.u16();
  greeting.wanted = in.u16();
  greeting.start = in.u64();
  greeting.session = in.u64();
  greeting.is_knock = in.boolean();
  greeting.agreements = read_settings(in, agreements_max);
  greeting.standing = read_standing(in);
  greeting.address = in.text(text_bytes_max);
  read_places(in, greeting.standing);
  greeting.standing.version = in.u16();
  greeting.standing.ballot = in.u32();
  greeting.settings = read_settings(in, settings_max);
  read_placement(in, greeting.standing);
  greeting.standing.layout = read_layout(in);
  greeting.report = read_report(in);
  // A newer version may have more to say behind it.
  if (!in.ok() || (greeting.version <= link_version && !in.done())) return std::nullopt;
  return greeting;
}

Settings other_settings(const Settings& ours, const Settings& theirs) {
  Settings others;
  for (const Agreement& there : theirs)
    if (const Agreement* here = find(ours, there.name); here && here->value != there.value)
      others.push_back(there);
  return others;
}

std::string encode(const StandingTold& told) {
  ByteWriter out;
  write(out, told.standing);
  out.boolean(told.is_listening);
  write_places(out, told.standing);
  out.u16(told.standing.version).u32(told.standing.ballot);
  write_placement(out, told.standing);
  out.u16(told.view);
  write_layout(out, told.standing.layout);
  return out.take();
}

std::optional<StandingTold> decode_standing(std::string_view bytes) {
  ByteReader in{bytes};
  StandingTold told;
  told.standing = read_standing(in);
  told.is_listening = in.boolean();
  read_places(in, told.standing);
  told.standing.version = in.u16();
  told.standing.ballot = in.u32();
  read_placement(in, told.standing);
  // 0.5.0 omits these while its cluster is being bootstrapped or has a version below 12.
  if (!in.rest().empty()) told.view = in.u16();
  if (!in.rest().empty()) told.standing.layout = read_layout(in);
  if (!in.ok()) return std::nullopt;
  return told;
}

std::optional<std::string> mismatch(const Greeting& ours, const Greeting& theirs) {
  if (!can_talk(ours, theirs)) return version_mismatch(ours, theirs);
  if (ours.cluster != theirs.cluster)
    return differ(ours, theirs, "cluster.name", ours.cluster, theirs.cluster);
  if (auto why = why_too_old(greeter_name(ours), ours.version, theirs.standing)) return why;
  if (auto why = why_too_old(greeter_name(theirs), theirs.version, ours.standing)) return why;
  if (auto why = comes_later(ours, theirs)) return why;
  if (auto why = comes_later(theirs, ours)) return why;
  const bool are_nodes = ours.node != 0 && theirs.node != 0;
  if (are_nodes && ours.nodes != theirs.nodes)
    return differ(ours, theirs, "the length of cluster.first_nodes", std::to_string(ours.nodes),
                  std::to_string(theirs.nodes));
  const NodeNumber last = theirs.standing.phase == Phase::founded ? nodes_max : theirs.nodes;
  if (theirs.node > last) return "the node number is out of range";
  if (are_nodes && theirs.node == ours.node)
    return "two nodes claim to be " + greeter_name(ours) +
           ": check cluster.node and cluster.first_nodes on both";
  if (theirs.wanted != 0 && theirs.wanted != ours.node)
    return std::format(
        "{} expected node {} but reached {}: cluster.first_nodes must have the same order on all "
        "nodes",
        greeter_name(theirs), theirs.wanted, greeter_name(ours));
  for (const Agreement& own : ours.agreements) {
    const Agreement* same_name = find(theirs.agreements, own.name);
    // A version that does not know it has nothing to say of it.
    if (same_name && same_name->value != own.value)
      return differ(ours, theirs, own.name, own.value, same_name->value);
  }
  return std::nullopt;
}

}  // namespace usher
