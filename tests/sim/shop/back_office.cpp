// What runs without anybody asking: the mailer, webhooks and payouts. Also the operator's word.
#include "actors/market/ledger/books.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

Story mark_sent(Shop& shop, MailId id) {
  co_await attempt(shop.client.call(the_operator, request::mark_sent, id));
  co_return Done{};
}

// A run that fails is not repeated at once, because the next one follows soon.
Task<Done> try_to_settle(Invocation call) {
  co_await attempt(settle_with_all(call));
  co_return Done{};
}

}  // namespace

Story send_mail(Shop& shop) {
  const auto due = co_await attempt(shop.client.call(the_operator, request::next_mails));
  for (const MailRow& row : due.value().rows) {
    const MailRequest& mail = row.state.request;
    if (!shop.sent_mails.emplace(row.id, mail).second) continue;
    shop.client.start(mark_sent(shop, row.id));
    shop.count("mail " + std::string{name_of(mail.kind)});
    if (mail.kind == MailKind::waiting_list_offer && !shop.restored)
      shop.client.start(check_out(shop, OrderId::parse(mail.about).value()));
  }
  co_return Done{};
}

// Webhooks come in any order, and some come twice.
Story deliver_webhook(Shop& shop) {
  auto& webhooks = shop.bank.webhooks;
  if (webhooks.empty() || !shop.has_webhooks) co_return Done{};
  std::swap(webhooks[shop.dice.below(webhooks.size())], webhooks.back());
  const Bank::Webhook webhook = webhooks.back();
  if (!shop.dice.one_in(4)) webhooks.pop_back();
  co_await attempt(shop.client.call(the_operator, request::webhook, webhook.reference,
                                    webhook.topic, std::nullopt));
  co_return Done{};
}

Story pay_payees(Shop& shop) { return shop.client.call(the_operator, try_to_settle); }

Story instruct_about_show(Shop& shop) {
  ShowFacts& show = shop.books.shows[shop.dice.below(shop.books.shows.size())];
  const auto instruction =
      show.is_cancelled ? Order::Instruction::pay : Order::Instruction::release;
  (show.is_cancelled ? show.is_advanced : show.is_released) = true;
  co_await attempt(shop.client.call(the_operator, instruct_show, show.id, instruction));
  shop.count("show instructed");
  co_return Done{};
}

}  // namespace usher::sim::shop
