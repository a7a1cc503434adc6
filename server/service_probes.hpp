// Tries the outside services that a shop needs.
#pragma once

#include <atomic>

#include "actors/market/mail/transport.hpp"
#include "server/stripe_probe.hpp"

namespace usher::cli {

class ServiceProbes {
 public:
  static constexpr DurationMs probe_ms_max = 5'000;  // for each request

  // The arguments must outlive this object.
  ServiceProbes(const Config& config, const Secrets& secrets);

  struct Results {
    http::HealthList items;
    bool expects_event = false;  // from Stripe
  };
  // Blocks. One thread. See StripeProbe::run() for `is_thorough`.
  [[nodiscard]] Results run(bool is_thorough);
  [[nodiscard]] ProbeAnswer try_stripe_key() const { return stripe_.try_key(); }
  // Ends the present run and later ones within about a second. Any thread.
  void abort();
  [[nodiscard]] bool is_aborted() const { return is_aborted_; }

 private:
  [[nodiscard]] ProbeAnswer send(HttpsCall request) const;
  [[nodiscard]] http::HealthItem try_mail_server();
  [[nodiscard]] http::HealthItem try_public_url() const;

  const Config& config_;
  StripeProbe stripe_;
  MailTransport mail_;
  std::atomic<bool> is_aborted_{false};
};

}  // namespace usher::cli
