// Hands a mail to an SMTP server, or writes it to a folder. Blocks: call it on a worker.
#pragma once

#include <atomic>
#include <optional>
#include <string>

#include "actors/market/mail/mime.hpp"

namespace usher {

struct MailTransportOptions {
  std::string smtp_url;  // empty: use the folder
  bool requires_tls = true;
  std::string user;
  std::string password;
  std::string ca_file;
  DurationMs timeout_ms = 30'000;
  std::string folder;
};

struct MailError {
  std::string what;                 // never contains an address
  bool is_permanent = false;        // the server refused this recipient or this message
  bool is_about_recipient = false;  // so the server itself works
};

class MailTransport {
 public:
  explicit MailTransport(MailTransportOptions options);

  // Any thread. nullopt: delivered.
  [[nodiscard]] std::optional<MailError> deliver(const MailMessage& message);
  // Makes current and later SMTP transfers fail within about a second.
  void abort() { is_aborted_ = true; }

 private:
  [[nodiscard]] std::optional<MailError> send(const MailMessage& message);
  [[nodiscard]] std::optional<MailError> write(const MailMessage& message) const;

  const MailTransportOptions options_;
  std::atomic<bool> is_aborted_{false};
};

}  // namespace usher
