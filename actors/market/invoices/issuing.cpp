#include <map>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/domain/sales/billing.hpp"
#include "actors/market/invoices/invoicers.hpp"
#include "actors/market/invoices/seller_zone.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "actors/runtime/tasks/task_group.hpp"
#include "base/hex.hpp"

namespace usher {
namespace issuing {
namespace {

// Of one batch, which is one event.
constexpr std::size_t orders_max = 100;
constexpr std::size_t lines_max = 1'000;
constexpr int batches_per_turn = 50;

// An order that a restore has lost takes no copy.
Task<> hand_over(Invocation call, Document document) {
  const OrderId order = document.order;
  Order::NoteDocument note{std::move(document)};
  note.may_reissue = true;
  const auto noted =
      co_await attempt(call.market.ask<Order>(order, std::move(note), call.ask_options()));
  if (!noted && !is(noted.error(), Rejection::not_found)) co_return std::unexpected{noted.error()};
  co_return {};
}

Task<Seen<Invoicer>> finish_batch(Invocation call, UserId seller, Seen<Invoicer> invoicer) {
  if (invoicer.state->batch.empty()) co_return invoicer;
  std::vector<Task<>> copies;
  for (const Document& each : invoicer.state->batch) copies.push_back(hand_over(call, each));
  co_await usher::all_of(std::move(copies));
  const Invoicer::Command finish = Invoicer::FinishBatch{};
  const AskOptions options{call.deadline(), invoicer.version};
  co_return co_await call.market.ask<Invoicer>(invoicer_of(seller), finish, options);
}

std::string supply_text(const Occasion& show, const SeasonNight* season) {
  return show.title + ", " + readable_time(show.starts_at, show.time_zone) + ", " + show.place() +
         (season ? " (" + season->name + ')' : "");
}

Task<std::vector<Document>> drafts_for(Invocation call, UserId seller) {
  const PageRequest first{orders_max, {}, "invoices"};
  const auto page = co_await call.market.list(OrdersToBill{seller, first});
  std::vector<ShowId> shows;
  shows.reserve(page.rows.size());
  for (const OrderRow& row : page.rows) shows.push_back(row.state.show.value().id);
  const auto occasions = co_await occasions_of(call, std::move(shows));
  std::vector<Document> drafts;
  std::size_t lines = 0;
  for (const OrderRow& row : page.rows) {
    auto draft = next_document(row.id, row.state);
    const auto show = occasions.find(row.state.show.value().id);
    if (!draft || show == occasions.end() || lines >= lines_max) continue;
    if (draft->index == 0) draft->supply = supply_text(show->second, row.state.season());
    lines += draft->lines.size();
    drafts.push_back(*std::move(draft));
  }
  co_return drafts;
}

// The orders are read after the invoicer, whose version the next batch must meet (I2).
Task<std::size_t> issue_for(Invocation call, UserId seller, std::uint64_t history) {
  const InvoicerId id = invoicer_of(seller);
  auto invoicer = co_await call.market.get<Invoicer>(id, call.deadline());
  std::size_t issued = 0;
  for (int batches = 0;; ++batches) {
    invoicer = co_await finish_batch(call, seller, invoicer);
    if (batches == batches_per_turn) co_return issued;
    auto drafts = co_await drafts_for(call, seller);
    if (drafts.empty()) co_return issued;
    const std::string zone = co_await seller_zone(call, seller);
    for (Document& draft : drafts) draft.time_zone = zone;
    issued += drafts.size();
    const Invoicer::Command issue = Invoicer::Issue{history, std::move(drafts)};
    const AskOptions options{call.deadline(), invoicer.version};
    invoicer = co_await call.market.ask<Invoicer>(id, issue, options);
  }
}

}  // namespace
}  // namespace issuing

Task<std::size_t> issue_documents(Invocation call, std::uint64_t history) {
  const std::optional<UserId> any_seller;
  PageRequest next{1, {}, "invoices"};
  Answered<std::size_t> outcome = std::size_t{0};
  for (;;) {
    const auto page = co_await call.market.list(OrdersToBill{any_seller, next});
    if (page.rows.empty()) co_return outcome;
    const UserId seller = page.rows.front().state.show.value().seller;
    const auto issued = co_await attempt(issuing::issue_for(call, seller, history));
    if (!issued) outcome = issued;
    if (outcome) *outcome += *issued;
    next.after = to_hex(owner_prefix(seller) + '\xff');  // past all of this seller's rows
  }
}

}  // namespace usher
