// The first that nodes say to each other, when both have proven the key: who they are, and what has
// to be the same on both. Whatever does not fit ends in one sentence, which both of them log.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/cluster/membership/connectivity.hpp"
#include "actors/cluster/membership/founding.hpp"

namespace usher {

// Of what links say: frames, greetings and founding, and of the frames' bodies, records among them.
// Nodes of neighbouring versions talk, so that a cluster is upgraded node by node: raise the first
// when a frame or a record changes, and the other when this program no longer speaks as that one
// did.
inline constexpr std::uint16_t link_version = 15;
inline constexpr std::uint16_t link_version_min = 14;  // of the previous release
// What this program speaks: link_version. The tests of upgrades link a program of the next release,
// with another link_version.cpp.
[[nodiscard]] std::uint16_t newest_link_version();

inline constexpr std::size_t greeting_bytes_max = 16 << 10;

// What must not differ, or is shown where it does, by the name that an operator knows it by.
struct Agreement {
  std::string name;  // "journal.shard_count"
  std::string value;
  bool operator==(const Agreement&) const = default;
};
using Settings = std::vector<Agreement>;

struct Greeting {
  std::uint16_t version = link_version;
  std::uint16_t version_min = link_version_min;
  std::string cluster;
  NodeNumber node = 0;        // 0: it is none yet (knock.hpp)
  NodeNumber nodes = 0;       // how many first nodes it knows of
  NodeNumber wanted = 0;      // whom it believes that it speaks to; 0: whoever dials
  std::uint64_t start = 0;    // drawn by each process
  std::uint64_t session = 0;  // its number, given by who dials
  bool is_knock = false;      // no session is wanted, but to be dialled
  std::vector<Agreement> agreements;
  Standing standing;
  std::string address = {};  // where others find it; empty: where they have found it until now
  Settings settings = {};    // that may differ while nodes are restarted with new ones
  NodeReport report = {};    // of a node that is not a member yet
};

[[nodiscard]] std::string encode(const Greeting& greeting);
// nullopt: it is none. Of a version that this one can't read, only the versions are there.
[[nodiscard]] std::optional<Greeting> decode_greeting(std::string_view bytes);

// Those that `theirs` has otherwise, as there; none of which one side does not speak.
[[nodiscard]] Settings other_settings(const Settings& ours, const Settings& theirs);

struct StandingTold {
  Standing standing;
  bool is_listening = false;  // its runtime has begun, and takes frames
  PeerView view = 0;
};
[[nodiscard]] std::string encode(const StandingTold& told);
[[nodiscard]] std::optional<StandingTold> decode_standing(std::string_view bytes);

// Why a node that speaks no newer version than `spoken` has no place in its cluster: it could not
// read what is written there. nullopt: it could.
[[nodiscard]] std::optional<std::string> why_too_old(const std::string& node, std::uint16_t spoken,
                                                     const Standing& cluster);
// Why a node of this release does not start its runtime at that cluster version; nullopt: it may.
// A peer of the previous release can still be linked to an older node, which could not read what
// this release writes. This check is why no other code handles versions below link_version_min.
[[nodiscard]] std::optional<std::string> why_cluster_too_old(std::uint16_t version);
// What all nodes of that cluster speak, if it is more than they have written down. `spoken`: by
// each, by number - 1, in the sessions of one of them; 0: there is none, and who is away may come
// back as he was.
[[nodiscard]] std::optional<std::uint16_t> newly_spoken(const Standing& cluster,
                                                        const std::vector<std::uint16_t>& spoken);
// Why these two can't be in one cluster, whatever their stores are: true for both of them.
[[nodiscard]] std::optional<std::string> mismatch(const Greeting& ours, const Greeting& theirs);

}  // namespace usher
