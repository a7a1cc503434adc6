// Sends sign-outs, token revocations, declines and the payments that follow a challenge to the
// other nodes under partial replication, because every node's routes act on them. A record may be
// lost or arrive repeatedly. Any thread may call.
#pragma once

#include <cstddef>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "persistence/journal.hpp"

namespace usher {
struct Runtime;
}

namespace usher::cli {

class RecordRelay {
 public:
  static constexpr std::size_t batch_bytes_max = 32 << 10;
  static constexpr std::size_t challenges_max = 100'000;

  // Call with what this node applies.
  void offer(const Runtime& runtime, const std::vector<FeedRecord>& records);
  // Call about once a second. Successful payments are not urgent, so they wait for it.
  void flush(const Runtime& runtime);

  // The records in another node's news; none if it is other news.
  [[nodiscard]] static std::vector<FeedRecord> records_in(std::string_view news);

 private:
  // Follows the open challenges, and returns true for the payment that ends one.
  bool pays_after_challenge(const Record& record);

  std::mutex mutex_;  // guards batch_ and challenges_
  std::string batch_;
  std::set<PaymentId> challenges_;
};

}  // namespace usher::cli
