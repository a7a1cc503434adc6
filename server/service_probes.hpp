// Tries the outside services that a shop needs. It changes nothing at any of them.
#pragma once

#include <atomic>

#include "actors/market/mail/transport.hpp"
#include "config/config.hpp"
#include "http/routes/routes.hpp"

namespace usher::cli {

class ServiceProbes {
 public:
  static constexpr DurationMs probe_ms_max = 5'000;

  // The arguments must outlive this object.
  ServiceProbes(const Config& config, const Secrets& secrets);

  // Blocks, for at most probe_ms_max for each of four requests.
  [[nodiscard]] http::HealthList run();
  // Ends the present run and later ones within about a second. Any thread.
  void abort();
  [[nodiscard]] bool is_aborted() const { return is_aborted_; }

 private:
  void try_stripe(http::HealthList& list) const;
  [[nodiscard]] http::HealthItem try_mail_server();
  [[nodiscard]] http::HealthItem try_public_url() const;

  const Config& config_;
  const Secrets& secrets_;
  MailTransport mail_;
  std::atomic<bool> is_aborted_{false};
};

}  // namespace usher::cli
