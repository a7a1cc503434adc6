// Hands a mail to an SMTP server, or writes it to a folder. Blocks: call it on a worker.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/mail/mime.hpp"
#include "actors/market/mail/smtp_reply.hpp"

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

class MailTransport {
 public:
  explicit MailTransport(MailTransportOptions options);
  ~MailTransport();

  // Any thread. nullopt: delivered.
  [[nodiscard]] std::optional<MailError> deliver(const MailMessage& message);
  // Connects to the server and logs in, but sends no mail. nullopt: that worked.
  [[nodiscard]] std::optional<MailError> probe();
  // Makes current and later SMTP transfers fail within about a second.
  void abort() { is_aborted_ = true; }

 private:
  class Connection;

  [[nodiscard]] std::optional<MailError> send(const MailMessage& message);
  [[nodiscard]] std::optional<MailError> write(const MailMessage& message) const;

  const MailTransportOptions options_;
  std::atomic<bool> is_aborted_{false};
  std::mutex mutex_;                               // guards idle_
  std::vector<std::unique_ptr<Connection>> idle_;  // at most one for each worker
};

}  // namespace usher
