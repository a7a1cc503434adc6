#include "server/mail/mailer.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/redirect_error.hpp>
#include <chrono>
#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "base/log/log.hpp"
#include "http/routes/admission/printable.hpp"
#include "server/mail/mail_texts.hpp"

namespace usher::cli {
namespace {

constexpr std::size_t mails_per_round = 32;  // of each lane
constexpr std::size_t unrecorded_mails_max = 1'024;
constexpr DurationMs outbox_poll_ms = 500, outbox_count_ms = 5'000, mail_backoff_ms_max = 30'000;
constexpr std::chrono::seconds mailer_stop_time{2};
constexpr int mail_worker_niceness = 10;  // sales get the processor first

std::optional<Mail::Command> finished(MailOutcome outcome) { return Mail::Finish{outcome}; }

std::optional<Mail::Command> limited(MailKind kind) {
  if (is_essential(kind)) return Mail::Defer{Mail::over_limit};
  return finished(MailOutcome::suppressed);
}

// Reaching a limit says nothing about the server, so it must not slow down other mail.
bool is_failed_attempt(const Mail::Command& result) {
  const auto* deferred = std::get_if<Mail::Defer>(&result);
  return deferred != nullptr && deferred->error != Mail::over_limit;
}

void log_mailer_exception(const std::exception_ptr& error) {
  try {
    if (error) std::rethrow_exception(error);
  } catch (const std::exception& thrown) {
    log::warn("sending mail was interrupted", {{"why", thrown.what()}});
  }
}

}  // namespace

Mailer::Mailer(http::Context& context, MailerOptions options, MailGauges& gauges)
    : context_(context),
      options_(std::move(options)),
      gauges_(gauges),
      transport_(options_.transport),
      workers_(options_.workers),
      budget_(options_.per_address_max) {
  asio::co_spawn(loop_, run(), [this](const std::exception_ptr& error) {
    log_mailer_exception(error);
    loop_.stop();
  });
  thread_ = std::thread{[this] { loop_.run(); }};
}

void Mailer::stop() {
  if (!thread_.joinable()) return;
  asio::post(loop_, [this] {
    is_stopping_ = true;
    wake_.cancel();
    give_up_.expires_after(mailer_stop_time);
    give_up_.async_wait([](asio::error_code) { http::Wait::ring_of_thread().give_up_all(); });
  });
  thread_.join();
  transport_.abort();
  workers_.join();
}

asio::awaitable<void> Mailer::sleep(DurationMs duration) {
  wake_.expires_after(std::chrono::milliseconds{duration});
  asio::error_code woken;
  auto waiting = wake_.async_wait(asio::redirect_error(asio::use_awaitable, woken));
  co_await std::move(waiting);
}

// After a failure one mail at a time probes the server, at growing intervals. So an outage costs
// the same however much mail is waiting.
asio::awaitable<void> Mailer::run() {
  const auto on_drained = [this](const std::exception_ptr& error) {
    log_mailer_exception(error);
    if (error) ++failures_in_a_row_;
    if (--draining_ == 0) wake_.cancel();
  };
  while (!is_stopping_) {
    co_await refill();
    const bool is_idle = due_.empty();
    if (is_idle) failures_in_a_row_ = 0;
    draining_ = std::min(due_.size(), failures_in_a_row_ > 0 ? 1 : options_.workers);
    for (std::size_t left = draining_; left > 0; --left) asio::co_spawn(loop_, drain(), on_drained);
    while (draining_ > 0) co_await sleep(outbox_poll_ms);
    if (is_stopping_ || (!is_idle && failures_in_a_row_ == 0)) continue;
    const DurationMs pause =
        std::min(outbox_poll_ms << std::min(failures_in_a_row_ / 2, 8U), mail_backoff_ms_max);
    co_await sleep(pause);
  }
}

asio::awaitable<void> Mailer::refill() {
  due_.clear();
  if (!options_.is_leader()) {
    gauges_.waiting = 0;
    co_return;
  }
  const CustomerService& service = http::customers(context_);
  auto reading =
      http::call_service<Page<MailRow>>(service, &CustomerService::outbox, mails_per_round);
  auto page = co_await std::move(reading);
  if (!page) co_return;
  if (page->rows.size() < mails_per_round) {
    gauges_.waiting = page->rows.size();
  } else if (context_.steady_now() >= count_at_) {
    count_at_ = context_.steady_now() + outbox_count_ms;
    auto counting = http::call_service<std::uint64_t>(service, &CustomerService::outbox_size);
    const auto size = co_await std::move(counting);
    if (size) gauges_.waiting = *size;
  }
  for (MailRow& row : page->rows) {
    const DurationMs ahead = row.state.due - context_.market.now();
    // Further ahead than any retry means that the clock was set back.
    if (row.state.attempts == 0 || ahead <= 0 || ahead > 2 * Mail::retry_ms_max)
      due_.push_back(std::move(row));
  }
}

asio::awaitable<void> Mailer::drain() {
  while (!due_.empty() && !is_stopping_ && options_.is_leader()) {
    const MailRow mail = std::move(due_.front());
    due_.pop_front();
    std::optional<Mail::Command> result;
    if (auto earlier = unrecorded_.extract(mail.id)) result = std::move(earlier.mapped());
    if (!result) {
      auto attempting = attempt(mail);
      result = co_await std::move(attempting);
      if (!result) result = Mail::Defer{"The account or the tickets could not be read"};
      count(mail, *result);
    }
    auto asking = ask<Mail>(http::customers(context_), mail.id, *result, context_.ask_options());
    const auto recorded = co_await std::move(asking);
    if (!recorded) {
      if (unrecorded_.size() >= unrecorded_mails_max) unrecorded_.erase(unrecorded_.begin());
      unrecorded_.emplace(mail.id, *result);
      ++failures_in_a_row_;
    }
    if (!recorded || is_failed_attempt(*result)) break;
  }
}

void Mailer::count(const MailRow& mail, const Mail::Command& result) {
  if (const auto* deferred = std::get_if<Mail::Defer>(&result)) {
    if (!is_failed_attempt(result)) return;
    ++failures_in_a_row_;
    ++gauges_.failures;
    return log::warn("mail could not be sent and will be retried",
                     {{"mail", mail.id.hex()}, {"why", deferred->error}});
  }
  const MailOutcome outcome = std::get<Mail::Finish>(result).outcome;
  ++(outcome == MailOutcome::sent ? gauges_.sent : gauges_.dropped);
  if (outcome == MailOutcome::sent) failures_in_a_row_ = 0;
  if (outcome == MailOutcome::rejected || outcome == MailOutcome::expired)
    log::warn(
        "mail was dropped",
        {{"mail", mail.id.hex()}, {"user", mail.state.request.to.text}, {"why", name_of(outcome)}});
}

asio::awaitable<std::optional<Mail::Command>> Mailer::attempt(MailRow mail) {
  const MailRequest& request = mail.state.request;
  const TimeMs now = context_.market.now();
  if (now - mail.state.queued_at >= Mail::lifetime_ms ||
      (request.until != 0 && now >= request.until))
    co_return finished(MailOutcome::expired);
  auto looking = http::account_by_id(context_, request.to);
  const auto account = co_await std::move(looking);
  if (!account && !http::is(account.error(), Rejection::not_found)) co_return std::nullopt;
  if (!account || account->state.closed) co_return finished(MailOutcome::obsolete);
  const auto address = smtp_address(account->state.email);
  if (!address) co_return finished(MailOutcome::rejected);
  auto reading = attachments_of(request);
  auto tickets = co_await std::move(reading);
  if (!tickets) co_return std::nullopt;
  if (!budget_.take(account->id.text, account->state.confirmed, request.kind,
                    context_.steady_now()))
    co_return limited(request.kind);

  MailMessage message = compose(mail, account->state, *address, !tickets->empty());
  auto delivering = deliver(std::move(message), *std::move(tickets));
  const auto error = co_await std::move(delivering);
  if (!error) co_return finished(MailOutcome::sent);
  if (error->is_permanent) co_return finished(MailOutcome::rejected);
  if (error->is_about_recipient) failures_in_a_row_ = 0;  // a full mailbox is no outage
  budget_.give_back(account->id.text, request.kind);
  const Mail::Command retry = Mail::Defer{error->what};
  co_return retry;
}

asio::awaitable<Answered<std::vector<PrintedTicket>>> Mailer::attachments_of(MailRequest request) {
  const std::vector<PrintedTicket> none;
  const auto order = OrderId::parse(request.about);
  if (!order ||
      (request.kind != MailKind::confirmation && request.kind != MailKind::transfer_received))
    co_return none;
  std::variant<OrderId, TicketId> id = *order;
  if (request.kind == MailKind::transfer_received) id = TicketId{order->bytes()};
  auto reading = http::printable_tickets(context_, id, request.to);
  auto tickets = co_await std::move(reading);
  // The ticket may have changed hands while the mail waited.
  if (!tickets && std::holds_alternative<Rejection>(tickets.error().why)) co_return none;
  co_return tickets;
}

MailMessage Mailer::compose(const MailRow& mail, const Account::State& account, std::string address,
                            bool has_pdf) const {
  const MailRequest& request = mail.state.request;
  const MailDetails details{
      options_.public_url, http::amount_with_currency(request.amount, context_.options.currency()),
      link_token(context_.options.auth.key, request.kind, link_for(account), request.until),
      has_pdf};
  MailText text = mail_text(request, details);
  return {mail.id.hex(),        options_.from,           std::move(address),
          mail.state.queued_at, std::move(text.subject), std::move(text.body)};
}

asio::awaitable<std::optional<MailError>> Mailer::deliver(MailMessage message,
                                                          std::vector<PrintedTicket> tickets) {
  using Result = std::optional<MailError>;
  auto work = [this, message = std::move(message),
               tickets = std::move(tickets)]() mutable -> Result {
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), mail_worker_niceness);
    try {
      if (!tickets.empty()) message.pdf = ticket_pdf(tickets);
      if (!tickets.empty() && message.pdf.empty()) return MailError{"The PDF could not be made"};
      return transport_.deliver(message);
    } catch (const std::exception& error) {
      return MailError{error.what()};
    }
  };
  auto start = [this, work = std::move(work)](std::function<void(Result)> done) mutable {
    asio::post(workers_,
               [job = std::move(work), done = std::move(done)]() mutable { done(job()); });
  };
  return http::awaited<Result>(std::move(start));
}

}  // namespace usher::cli
