// Sends the outbox of the shards that this node leads, within the cluster's MailLimits. A crash
// between sending a mail and recording that repeats it, with the same Message-ID.
#pragma once

#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <asio/thread_pool.hpp>
#include <atomic>
#include <deque>
#include <map>
#include <string>
#include <thread>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/mail/mail_facts.hpp"
#include "actors/market/mail/mail_printer.hpp"
#include "actors/market/mail/mail_shards.hpp"
#include "actors/market/mail/recipient.hpp"
#include "actors/market/mail/transport.hpp"
#include "actors/market/outbox/mail_outbox.hpp"

namespace usher {

struct MailerOptions {
  MailTransportOptions transport;
  std::string from;
  std::string from_name;
  std::string reply_to;
  std::string public_url;
  std::string link_key;  // seals the tokens in links
  Currency currency = usd;
  DurationMs step_ms = 0;  // for each read and write of the shop
  std::size_t workers = 1;
};

struct MailGauges {
  std::atomic<std::uint64_t> waiting{0};
  std::atomic<std::uint64_t> sent{0};
  std::atomic<std::uint64_t> dropped{0};
  std::atomic<std::uint64_t> failures{0};
  std::atomic<bool> is_failing{false};  // no mail was sent since the last failure
};

class Mailer {
 public:
  // Starts its threads. The market, the printer and the gauges must outlive it.
  Mailer(Market& market, MailPrinter& printer, MailerOptions options, MailGauges& gauges);
  ~Mailer() { stop(); }

  // Any thread calls this when a commit has queued mail.
  void wake();
  // Late answers from actors still refer to the mailer, so destroy it after the node has stopped.
  void stop();

 private:
  using Step = Task<>;

  Step run();
  Step await_mail();
  // Gives the number of mails that it has found, due or not.
  Task<std::size_t> refill();
  // Keeps the result for record_again() if it cannot be written.
  Step record(MailId id, Mail::Command result);
  Step record_again();
  Step drain();
  // What to record. It fails if the shop could not be read.
  Task<Mail::Command> try_sending(MailRow mail);
  [[nodiscard]] MailMessage compose(const MailRow& mail, const Recipient& recipient,
                                    std::string address, const MailFacts& facts,
                                    const Brand& brand) const;
  [[nodiscard]] std::string token_for(const MailRow& mail, const Recipient& recipient) const;
  Task<std::optional<MailError>> deliver(MailMessage message);
  // Blocks, so it runs on a worker.
  std::optional<MailError> send(const MailMessage& message);
  Step sleep(DurationMs duration);
  // The same task, but its answer arrives on the loop's thread.
  template <class T>
  Task<T> on_loop(Task<T> task);
  void count(const MailRow& mail, const Mail::Command& result);

  const Invocation call_;
  MailPrinter& printer_;
  const MailerOptions options_;
  MailGauges& gauges_;
  MailTransport transport_;
  asio::io_context loop_;
  asio::thread_pool workers_;
  std::atomic<bool> has_new_mail_{false};  // since the last refill() began

  // Only the loop's thread uses these.
  asio::steady_timer wake_{loop_}, give_up_{loop_};
  MailShards shards_;
  ShardSet read_shards_;  // by the last refill()
  std::deque<MailRow> due_;
  std::map<MailId, Mail::Command> unrecorded_;  // results that could not be written yet
  std::size_t draining_ = 0;
  unsigned failures_in_a_row_ = 0;
  TimeMs count_at_ = 0;   // steady time
  bool is_busy_ = false;  // this round has more mails than workers
  bool awaits_mail_ = false;
  bool is_stopping_ = false;

  std::thread thread_;
};

}  // namespace usher
