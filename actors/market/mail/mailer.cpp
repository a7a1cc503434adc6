#include "actors/market/mail/mailer.hpp"

#include <algorithm>
#include <asio/executor_work_guard.hpp>
#include <chrono>
#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/leader_calls.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/mail/mail_layout.hpp"
#include "actors/market/mail/mail_limits.hpp"
#include "actors/market/mail/mail_texts.hpp"
#include "actors/market/mail/recipient.hpp"
#include "actors/market/shows/calendar.hpp"
#include "actors/runtime/tasks/task_group.hpp"
#include "base/hex.hpp"
#include "base/log/log.hpp"
#include "base/text.hpp"

namespace usher {
namespace {

constexpr std::size_t mails_per_round = 32;  // of each lane
constexpr std::size_t unrecorded_mails_max = 1'024;
constexpr DurationMs outbox_poll_ms = 500, outbox_count_ms = 5'000, mail_backoff_ms_max = 30'000;
constexpr std::chrono::seconds mailer_stop_time{2};

Mail::Command finished(MailOutcome outcome) { return Mail::Finish{outcome}; }

Mail::Command failed(MailOutcome outcome, std::string error) {
  return Mail::Finish{outcome, std::move(error)};
}

Mail::Command limited(MailKind kind) {
  if (is_essential(kind)) return Mail::Defer{Mail::over_limit};
  return finished(MailOutcome::suppressed);
}

constexpr std::string_view awaits_shard = "The account, the tickets or Stripe are unavailable";

Mail::Command unread(const Refusal& refusal) {
  if (is(refusal, Failure::unavailable)) return Mail::Defer{std::string{awaits_shard}};
  return Mail::Defer{"The account or the tickets could not be read"};
}

// Reaching a limit, or waiting for one shard, says nothing about the server. It must not slow down
// other mail.
bool is_failed_attempt(const Mail::Command& result) {
  const auto* deferred = std::get_if<Mail::Defer>(&result);
  return deferred != nullptr && deferred->error != Mail::over_limit &&
         deferred->error != awaits_shard;
}

TimeMs mailer_steady_ms() {
  return std::chrono::steady_clock::now().time_since_epoch() / std::chrono::milliseconds{1};
}

}  // namespace

Mailer::Mailer(Market& market, MailPrinter& printer, MailerOptions options, MailGauges& gauges)
    : call_{market, {}, options.step_ms},
      printer_(printer),
      options_(std::move(options)),
      gauges_(gauges),
      transport_(options_.transport),
      workers_(options_.workers),
      shards_(market.leaders.runtime()) {
  thread_ = std::thread{[this] {
    const auto until_stopped = asio::make_work_guard(loop_);
    run().start([this](const Answered<std::monostate>&) { loop_.stop(); });
    loop_.run();
  }};
}

void Mailer::wake() {
  if (has_new_mail_.exchange(true)) return;
  asio::post(loop_, [this] {
    if (awaits_mail_) wake_.cancel();
  });
}

void Mailer::stop() {
  if (!thread_.joinable()) return;
  asio::post(loop_, [this] {
    is_stopping_ = true;
    wake_.cancel();
    give_up_.expires_after(mailer_stop_time);
    give_up_.async_wait([this](asio::error_code) { loop_.stop(); });
  });
  thread_.join();
  transport_.abort();
  workers_.join();
}

template <class T>
Task<T> Mailer::on_loop(Task<T> task) {
  return from_callback<T>([this, task = std::move(task)](Callback<T> done) mutable {
    std::move(task).start([this, done = std::move(done)](Answered<T> answer) {
      asio::post(loop_, std::function<void()>{[done, answer = std::move(answer)]() mutable {
                   done(std::move(answer));
                 }});
    });
  });
}

Mailer::Step Mailer::sleep(DurationMs duration) {
  return from_callback<std::monostate>([this, duration](const Callback<std::monostate>& done) {
    wake_.expires_after(std::chrono::milliseconds{duration});
    wake_.async_wait([done](asio::error_code) { done(std::monostate{}); });
  });
}

// After a failure one mail at a time probes the server, at growing intervals. So an outage costs
// the same however much mail is waiting.
Mailer::Step Mailer::run() {
  const auto on_drained = [this](const Answered<std::monostate>& drained) {
    if (!drained) ++failures_in_a_row_;
    if (--draining_ == 0) wake_.cancel();
  };
  while (!is_stopping_) {
    co_await record_again();
    const auto found = co_await attempt(refill());
    if (due_.empty()) failures_in_a_row_ = 0;
    const std::size_t wanted = due_.size();
    const auto turn = co_await attempt(on_loop(call_.market.mail_limits.take_turn(call_, wanted)));
    const std::size_t allowed = std::min(turn.value_or(0), wanted);
    due_.erase(due_.begin() + static_cast<std::ptrdiff_t>(allowed), due_.end());
    draining_ = std::min(due_.size(), failures_in_a_row_ > 0 ? 1 : options_.workers);
    for (std::size_t left = draining_; left > 0; --left) drain().start(on_drained);
    while (draining_ > 0) co_await sleep(outbox_poll_ms);
    // Only a backlog is read again at once, so that the mails of a sale share their reads.
    if (is_stopping_ || (allowed > 0 && (found.value_or(0) >= mails_per_round || !due_.empty()) &&
                         failures_in_a_row_ == 0))
      continue;
    // A sender that backed off without having had its turn would lose that turn.
    const unsigned doublings = allowed > 0 ? std::min(failures_in_a_row_ / 2, 8U) : 0;
    if (found == 0U && unrecorded_.empty()) {
      co_await await_mail();
    } else {
      co_await sleep(std::min(outbox_poll_ms << doublings, mail_backoff_ms_max));
    }
  }
  co_return {};
}

// Also for a shard that another node leads by now, because that would send the mail again.
Mailer::Step Mailer::record_again() {
  std::vector<Task<>> attempts;
  attempts.reserve(unrecorded_.size());
  for (auto& [id, result] : std::exchange(unrecorded_, {}))
    attempts.push_back(record(id, std::move(result)));
  co_await attempt(usher::all_of(std::move(attempts)));
  co_return {};
}

Mailer::Step Mailer::record(MailId id, Mail::Command result) {
  const auto recorded =
      co_await attempt(on_loop(call_.market.outbox.ask(id, result, call_.ask_options())));
  if (recorded || std::holds_alternative<Rejection>(recorded.error().why)) co_return {};
  if (unrecorded_.size() >= unrecorded_mails_max) unrecorded_.erase(unrecorded_.begin());
  unrecorded_.emplace(id, std::move(result));
  co_return std::unexpected{recorded.error()};
}

// An empty outbox fills only by a commit, or when this node takes over a shard.
Mailer::Step Mailer::await_mail() {
  awaits_mail_ = true;
  while (!has_new_mail_ && !is_stopping_ && shards_.update(mailer_steady_ms()) == read_shards_)
    co_await sleep(outbox_poll_ms);
  awaits_mail_ = false;
  co_return {};
}

Task<std::size_t> Mailer::refill() {
  due_.clear();
  has_new_mail_ = false;
  read_shards_ = shards_.update(mailer_steady_ms());
  if (read_shards_.empty()) {
    gauges_.waiting = 0;
    co_return 0U;
  }
  const ShardSet only = call_.market.leaders.runtime().forwarding ? read_shards_ : ShardSet{};
  auto page = co_await on_loop(call_.market.outbox.next(mails_per_round, only));
  if (page.rows.size() < mails_per_round) {
    gauges_.waiting = page.rows.size();
  } else if (mailer_steady_ms() >= count_at_) {
    count_at_ = mailer_steady_ms() + outbox_count_ms;
    const auto size = co_await attempt(on_loop(call_.market.outbox.size(only)));
    if (size) gauges_.waiting = *size;
  }
  for (MailRow& row : page.rows) {
    const DurationMs ahead = row.state.due - call_.market.now();
    // Further ahead than any retry means that the clock was set back.
    if (row.state.attempts == 0 || ahead <= 0 || ahead > 2 * Mail::retry_ms_max)
      due_.push_back(std::move(row));
  }
  is_busy_ = due_.size() > options_.workers;
  co_return page.rows.size();
}

// Mail that was queued during the round may be somebody's tickets, so bulk mail yields to it.
Mailer::Step Mailer::drain() {
  for (bool is_first = true; !due_.empty() && !is_stopping_; is_first = false) {
    if (!is_first && has_new_mail_ && due_.front().state.request.is_bulk) break;
    const MailRow mail = std::move(due_.front());
    due_.pop_front();
    if (!shards_.still_has(mail.id.slot()) || unrecorded_.contains(mail.id)) continue;
    const auto attempted = co_await attempt(try_sending(mail));
    if (!attempted && !shards_.still_has(mail.id.slot())) continue;
    const Mail::Command result = attempted ? *attempted : unread(attempted.error());
    count(mail, result);
    co_await record(mail.id, result);
    if (is_failed_attempt(result)) break;
  }
  co_return {};
}

void Mailer::count(const MailRow& mail, const Mail::Command& result) {
  if (const auto* deferred = std::get_if<Mail::Defer>(&result)) {
    if (!is_failed_attempt(result)) return;
    ++failures_in_a_row_;
    ++gauges_.failures;
    gauges_.is_failing = true;
    return log::warn("mail could not be sent and will be retried",
                     {{"mail", mail.id.hex()}, {"why", deferred->error}});
  }
  const MailOutcome outcome = std::get<Mail::Finish>(result).outcome;
  ++(outcome == MailOutcome::sent ? gauges_.sent : gauges_.dropped);
  if (outcome == MailOutcome::sent) {
    failures_in_a_row_ = 0;
    gauges_.is_failing = false;
  }
  if (outcome == MailOutcome::rejected || outcome == MailOutcome::expired)
    log::warn(
        "mail was dropped",
        {{"mail", mail.id.hex()}, {"user", mail.state.request.to.text}, {"why", name_of(outcome)}});
}

Task<Mail::Command> Mailer::try_sending(MailRow mail) {
  MailRequest& request = mail.state.request;
  const TimeMs now = call_.market.now();
  if (now - mail.state.queued_at >= Mail::lifetime_ms ||
      (request.until != 0 && now >= request.until))
    co_return failed(MailOutcome::expired, mail.state.error);
  const std::optional<OrderId> order = mail.state.order.as_optional();
  auto recipient = co_await attempt(on_loop(recipient_of(call_, request, order)));
  // A gift stands even if its giver's details have been erased.
  if (request.kind == MailKind::gift && !recipient && is(recipient.error(), Rejection::not_found))
    recipient = Recipient{};
  if (!recipient && is(recipient.error(), Rejection::not_found))
    co_return finished(MailOutcome::obsolete);
  if (!recipient) co_return std::unexpected{recipient.error()};
  if (order_of_guest(request.to) && !recipient->account.user.text.empty())
    request.to = recipient->account.user;
  const std::string email = mail.state.address.value_or(recipient->email);
  const Language language{recipient->language()};
  const auto brand = co_await on_loop(call_.market.identity.brand(call_));
  const auto facts =
      co_await on_loop(facts_for(call_, request, options_.currency, language, options_.public_url));
  // The order may have been corrected or claimed between the two reads. The new codes must not go
  // to the old address.
  if (order_of_guest(request.to) && carries_tickets(request.kind)) {
    const auto again = co_await attempt(on_loop(recipient_of(call_, request, order)));
    if (!again || again->email != recipient->email || again->guest != recipient->guest)
      co_return failed_with(Failure::unavailable);
  }
  if ((request.kind == MailKind::ticket_reinstated || request.kind == MailKind::handover_lost ||
       request.kind == MailKind::tickets_restated || request.kind == MailKind::resale_restated ||
       asks_to_pay(request.kind)) &&
      facts.overtaken == Overtaken::otherwise)
    co_return finished(MailOutcome::obsolete);
  if (facts.order.is_gift_card) request.title = language.say("Gift card");
  if (request.kind == MailKind::resale_restated) request.amount = facts.order.withheld;
  if (request.kind == MailKind::message && !facts.message)
    co_return finished(MailOutcome::obsolete);
  if (email.empty() && recipient->is_lost)
    co_return failed(MailOutcome::rejected,
                     "A restore has lost the recipient, and Stripe has no address");
  if (email.empty() && facts.tickets.empty()) co_return finished(MailOutcome::obsolete);
  if (email.empty())
    co_return failed(MailOutcome::rejected,
                     "The account is closed, so nobody has this ticket. See the stranded tickets");
  const auto address = smtp_address(email);
  if (!address) co_return failed(MailOutcome::rejected, "The address cannot be used with SMTP");
  const Email name = mail.state.address ? Email{mailbox_name(email)} : recipient->name;
  const bool is_own_address = name == recipient->name;
  if (request.kind == MailKind::order_claimed && is_own_address && recipient->account.is_proved)
    co_return finished(MailOutcome::obsolete);
  // Tickets that a guest has just paid for are never held back, whatever others have caused.
  const bool confirms = request.kind == MailKind::confirmation ||
                        request.kind == MailKind::basket_confirmation ||
                        request.kind == MailKind::gift_card;
  const bool is_paid_for =
      confirms && !request.is_repeat && request.amount > Money{} && !facts.order.is_at_counter;
  const BudgetedMail budgeted{name.text,
                              (recipient->account.confirmed && is_own_address) || is_paid_for,
                              request.kind, request.is_repeat.has_value()};
  const bool is_allowed = co_await on_loop(MailLimits::take(call_, budgeted));
  if (!is_allowed) co_return limited(request.kind);

  MailMessage message = compose(mail, *recipient, *address, facts, *brand);
  std::optional<MailError> error;
  if (!facts.tickets.empty()) {
    auto pdf = co_await attempt(on_loop(printer_.print(facts.tickets, is_busy_)));
    if (!pdf) error = MailError{"The PDF could not be made"};
    message.pdf = std::move(pdf).value_or("");
    if (request.kind == MailKind::gift_card) message.pdf_name = "gift-card.pdf";
  }
  // The steps above can take longer than a new leader waits before it sends the mail itself.
  if (!shards_.still_has(mail.id.slot())) {
    co_await attempt(on_loop(MailLimits::give_back(call_, budgeted)));
    co_return failed_with(Failure::unavailable);
  }
  if (!error) error = co_await deliver(std::move(message));
  if (!error) co_return finished(MailOutcome::sent);
  if (error->is_permanent) {
    log::warn("the recipient of a mail was refused",
              {{"mail", mail.id.hex()}, {"why", error->what}});
    co_return failed(MailOutcome::rejected, error->what);
  }
  if (error->is_about_recipient) failures_in_a_row_ = 0;  // a full mailbox is no outage
  co_await attempt(on_loop(MailLimits::give_back(call_, budgeted)));
  const Mail::Command retry = Mail::Defer{error->what};
  co_return retry;
}

std::string Mailer::token_for(const MailRow& mail, const Recipient& recipient) const {
  const MailRequest& request = mail.state.request;
  if (request.kind == MailKind::invitation)
    return invitation_token(options_.link_key, {request.to, request.about});
  if (request.kind == MailKind::gift)
    return signed_id(options_.link_key, TokenKind::gift, OrderId::parse(request.about).value());
  if (request.kind == MailKind::sign_in_link)
    return link_token(options_.link_key, request.kind,
                      {{}, mail.id.hex(), mail.state.address.value_or("")}, request.until);
  AccountLink link = link_for(recipient.account);
  if (request.kind == MailKind::change_address) {
    // As the account was at the request, so that a new password also stops a mail that still waits.
    link.password_mark = from_hex(request.title).value_or("");
    link.new_address = mail.state.address.value_or("");
  }
  return link_token(options_.link_key, request.kind, link, request.until);
}

MailMessage Mailer::compose(const MailRow& mail, const Recipient& recipient, std::string address,
                            const MailFacts& facts, const Brand& brand) const {
  const MailRequest& request = mail.state.request;
  const Account::State& account = recipient.account;
  const Language language{recipient.language()};
  MailDetails details{options_.public_url, language.amount(request.amount, options_.currency),
                      token_for(mail, recipient), !facts.tickets.empty()};
  details.language = language;
  details.seat = facts.seat;
  details.account = recipient.email;
  details.is_at_counter = order_of_guest(request.to) && !recipient.guest && facts.show;
  details.guest_page = recipient.guest_page;
  details.organisation = recipient.organisation;
  details.needs_confirmation = call_.market.rules.can_prove && !account.confirmed;
  details.has_lost_account = recipient.is_lost && !order_of_guest(request.to);
  details.is_confirmed = account.confirmed;
  details.overtaken = facts.overtaken;
  details.is_on_resale = facts.is_on_resale;
  details.order = facts.order;
  details.basket = facts.basket;
  if (request.kind == MailKind::refund_returned) {
    details.refunded = language.amount(facts.order.refunded, options_.currency);
    details.owed = language.amount(facts.order.owed, options_.currency);
  }
  if (asks_to_pay(request.kind)) details.due = language.amount(facts.order.due, options_.currency);
  if (facts.order.resale_fee != Money{})
    details.resale_fee = language.amount(facts.order.resale_fee, options_.currency);
  if (facts.show) {
    details.occasion = facts.show->occasion;
    details.is_taken_down = facts.show->is_taken_down;
    details.former = facts.show->former;
    details.show_id = facts.show->id.hex();
    details.organizer = facts.show->organizer;
    details.message = facts.message;
    // The recipient knows the show by the title that was removed, and a renewal by its season.
    if (facts.show->is_taken_down || !facts.order.season_nights.empty())
      details.occasion->title = request.title;
  }
  const MailText text = mail_text(request, details);
  std::string calendar;
  if (facts.show && details.has_pdf && !facts.show->is_taken_down)
    calendar = calendar_of(*facts.show, options_.public_url + "/shows/" + details.show_id, {});
  const ShopIdentity::Details& shop = brand.identity.details;
  return {.id = mail.id.hex(),
          .from = options_.from,
          .to = std::move(address),
          .date = mail.state.queued_at,
          .subject = text.subject,
          .text = plain_mail(text, details, brand),
          .from_name = options_.from_name.empty() ? shop.name : options_.from_name,
          .reply_to =
              options_.reply_to.empty() ? smtp_address(shop.email).value_or("") : options_.reply_to,
          .html = html_mail(text, details, brand),
          .calendar = std::move(calendar)};
}

Task<std::optional<MailError>> Mailer::deliver(MailMessage message) {
  using Result = std::optional<MailError>;
  const auto send_on_worker = [&](const Callback<Result>& done) {
    asio::post(workers_, [&, done] { done(send(message)); });
  };
  co_return co_await on_loop(from_callback<Result>(send_on_worker));
}

std::optional<MailError> Mailer::send(const MailMessage& message) {
  become_mail_thread("mail-send");
  try {
    return transport_.deliver(message);
  } catch (const std::exception& error) {
    return MailError{error.what()};
  }
}

}  // namespace usher
