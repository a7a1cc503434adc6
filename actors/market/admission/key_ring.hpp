// This node's copy of the signing keys. It encrypts new seeds and decrypts stored ones, and keeps
// the door and the wallet working while the keys' shard is down. Any thread may call.
#pragma once

#include <chrono>
#include <cstddef>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "persistence/journal.hpp"

namespace usher {

class RemoteQueries;

class KeyRing {
 public:
  // How old the copy may be while its shard is up.
  static constexpr DurationMs lag_ms_max = 1'000;

  // Of the keys that are not revoked.
  struct Counts {
    std::size_t unencrypted = 0;  // whoever has a backup can sign with them
    std::size_t unreadable = 0;   // encrypted under a data key that this node lacks
  };

  // The first of `data_keys` encrypts, and all decrypt. With none, new seeds are stored as they
  // are. `queries` must outlive this object.
  KeyRing(RemoteQueries& queries, std::vector<std::string> data_keys);

  // Creates the first key if there is none. An unreadable key has no seed.
  Task<Seen<TicketKeys>> get(bool may_be_cached, TimeMs deadline);
  Task<Seen<TicketKeys>> change(TicketKeys::Command command, TimeMs deadline);

  // Call about once a second. It keeps the copy recent and, while the keys' shard has no leader,
  // sends it to the other nodes, which may have restarted. It may read from the disk.
  void refresh();
  // Adds a key for later tickets if the newest one was stored before there was a data key. During
  // a rolling upgrade it has no effect.
  void replace_plain_signer();
  // False if the news is about something else.
  bool hear(std::string_view news);
  [[nodiscard]] Counts counts() const;
  // False if this node cannot decrypt the key that would sign a ticket sold now.
  [[nodiscard]] bool can_sign(TimeMs now) const;
  // False if the journal has a key in use that none of `data_keys` decrypts. It reads from the
  // disk.
  [[nodiscard]] static bool opens_stored_keys(const Journal& journal,
                                              std::span<const std::string> data_keys);

 private:
  using Steady = std::chrono::steady_clock;

  // Takes the stored keys if they are newer than the copy, and returns the copy.
  Seen<TicketKeys> learn(const Seen<TicketKeys>& stored, Steady::time_point expires = {});
  [[nodiscard]] static TicketKeys::State decrypted(TicketKeys::State keys,
                                                   std::span<const std::string> data_keys);

  RemoteQueries& queries_;
  const std::vector<std::string> data_keys_;
  const ShardNumber shard_;
  mutable std::mutex mutex_;  // guards the members below
  Seen<TicketKeys> stored_;   // as in the journal
  Seen<TicketKeys> copy_;     // decrypted
  Steady::time_point expires_;
};

}  // namespace usher
