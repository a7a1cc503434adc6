// One attempt to tell somebody else's server of an event: signed, bounded, and to the internet
// alone unless the operator says otherwise. Blocks; any thread.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/ids.hpp"
#include "base/phrase.hpp"

namespace usher {

struct WebhookOptions {
  std::string key;                 // seals their secrets
  bool http = false;               // also without TLS
  bool private_addresses = false;  // also to this machine and its networks
  DurationMs timeout_ms = 10'000;  // of an attempt, its answer included
  std::size_t at_once = 4;         // attempts of one webhook
  std::size_t workers = 64;        // of all: one for each webhook
  std::string ca_file;             // empty: the system's certificates
};

// Why it can't be one; empty: it can.
[[nodiscard]] Phrase fault_of_webhook(std::string_view url, const WebhookOptions& options);

// "t=1705111746,v1=...": of each secret, HMAC-SHA256 over the time, a dot and the body, in hex.
[[nodiscard]] std::string signature_of(const std::vector<std::string>& secrets, std::int64_t at_s,
                                       std::string_view body);

struct WebhookAttempt {
  std::string url;
  std::vector<std::string> secrets;  // one; two while they change
  std::string event;                 // its id, the same in every attempt
  std::uint64_t delivery = 1;
  std::string body;
  TimeMs at = 0;
};
struct WebhookOutcome {
  int status = 0;                 // 0: there was no answer
  DurationMs retry_after_ms = 0;  // as the answer says
  std::string error = {};         // why there was no response
  [[nodiscard]] bool is_delivered() const { return status >= 200 && status < 300; }
  [[nodiscard]] bool is_unwanted() const { return status == 410; }
};
[[nodiscard]] WebhookOutcome send_webhook(const WebhookAttempt& attempt,
                                          const WebhookOptions& options);

// How long to wait after so many deliveries in vain: together three days. `random`: spreads them,
// so that not all come at once when a server is back.
inline constexpr std::uint64_t webhook_deliveries_max = 12;
[[nodiscard]] DurationMs pause_after(std::uint64_t delivery, std::uint64_t random);

}  // namespace usher
