// The box office: selling, moving a buyer, an order's contact, the cash report, and unpaid refunds.
#include <utility>

#include "actors/market/admission/own_answers.hpp"
#include "actors/market/audience/contacts.hpp"
#include "actors/market/audience/reservations.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "http/accounts/access.hpp"
#include "http/audience/audience_forms.hpp"
#include "http/audience/cash_report.hpp"
#include "http/baskets/access.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/codes/typed_code.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/downloads.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/reader.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"
#include "http/invoices/period.hpp"
#include "http/sales/order_additions.hpp"
#include "http/sales/order_request.hpp"
#include "http/sales/payment_access.hpp"
#include "http/sales/placing.hpp"
#include "http/shows/occasions.hpp"

namespace usher::http {
namespace box_office_routes {
namespace {

constexpr std::size_t movements_per_page = 2'000;
const SaleViewer as_seller{.is_seller = true};

// POST /api/box-office/sales {showId, items | ticketIds, payment, code?, name?, email?, ...}
//   ->  201 | 400 | 401 | 403 | 404 | 422 | 429 | 503
Reply post_sale(Context& context, const Request& request, const Body& body,
                const Principal& caller) {
  auto wanted = co_await order_form.read(body);
  wanted = co_await with_additions(std::move(wanted), body,
                                   /*is_at_counter=*/true);
  auto counter = co_await counter_sale_form.read(body);
  const auto key = co_await key_of(request, context.options.idempotency_key_length_max);
  const ShowId id = wanted.show_id();
  const Invocation call = context.call_by(caller);
  const auto show = co_await show_summary_for(call, Action::sell_at_counter, id);
  co_await refuse_address(context, show.seller, counter.contact);

  Checkout checkout{std::move(wanted), context.options.order_lifetime_ms, {}};
  OrderAdditions& additions = checkout.wanted.additions;
  additions.language = language_of(request).tag();
  const auto old = co_await add_exchange(context, body, caller, checkout, /*by_staff=*/true);
  if (old && (checkout.buyer || *old != Contact{})) counter.contact = *old;
  Parts asked = order_fingerprint(context, checkout.wanted, counter.contact);
  asked.emplace_back(name_of(counter.sale.tender));
  if (additions.pay_later) {
    asked.emplace_back(body["payBy"].plain_text());
    additions.pay_by = co_await read_pay_by(body, show.occasion, context.market.now());
  }
  const auto once = once_of(key, caller.user.value_or(show.seller).text,
                            "POST /api/box-office/sales", asked, context.deadline());
  checkout.once = scoped_to(id.slot(), key, once);
  if (!checkout.wanted.code.empty())
    checkout.code = co_await typed_code(context, request, caller.user, id, checkout.wanted.code);
  if (std::string tag = language_of(request).tag(); !tag.empty())
    counter.sale.language = std::move(tag);
  counter.mode = context.market.ledger.gateway().mode();
  const auto sold = co_await sell_at_counter(call, std::move(checkout), std::move(counter));
  Response response =
      co_await render_sale(context, sold.id, std::get<Seen<Order>>(sold.order), as_seller);
  response.status = 201;
  response.header("Location", "/api/orders/" + sold.id.hex() + "/payment");
  co_return response;
}

// POST /api/orders/:id/move {moves: [{from, to}]}  ->  200 | 400 | 401 | 403 | 404 | 409 | 503
Reply post_move(Context& context, const Request&, const Body& body, const Principal& caller,
                const OrderId& id) {
  const auto moves = co_await moves_form.read(body);
  const auto order = co_await move_buyer(context.call_by(caller), id, moves);
  co_return co_await render_sale(context, id, order, as_seller);
}

// PUT /api/orders/:id/contact {name?, email?, address?, taxId?}, and DELETE to erase it
//   ->  200 | 400 | 401 | 403 | 404 | 409 | 429 | 503
Reply change_contact(Context& context, const Request& request, const Body& body,
                     const SaleAccess& sale) {
  const auto contact = co_await contact_form.read(body);
  if (sale.order.state->is_from_box_office()) {
    const UserId& sender = sale.viewer.is_seller ? sale.seller : sale.order.state->buyer;
    co_await refuse_address(context, sender, contact);
  }
  if (contact == Contact{})
    co_await audit_operator(context, request, AuditAction::erase_contact, sale.id.hex());
  const auto order = co_await set_contact(context.call_by(sale.caller), sale.id, contact);
  co_return co_await render_sale(context, sale.id, order, sale.viewer);
}

// GET /api/box-office/report?from&to&timeZone  ->  200 | 400 | 401 | 403 | 429 | 503
Reply get_report(Context& context, const Request&, const ReportPeriod& period) {
  co_await refuse_download(context, period.times.seller);
  CashReport report{period.time_zone};
  PageRequest wanted{movements_per_page, {}, period.times.seller.text};
  do {
    const auto page = co_await context.market.audience.movements_in(period.times, wanted);
    for (const CounterMovement& movement : page.rows) report.add(movement);
    wanted.after = page.next;
  } while (wanted.after);
  const auto addresses = co_await addresses_of(context.call_by({}), report.members());
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().field("from", period.from).field("to", period.to);
                           json.field("timeZone", period.time_zone);
                           json.field("currency", context.options.currency().code);
                           report.write(json, addresses, context.options.currency());
                           json.end_object();
                         }));
}

// GET /api/box-office/{owed,reservations}?limit&after  ->  200 | 400 | 401 | 403 | 410 | 503
Reply list_orders(MoneyList list, Context& context, const Request& request, const UserId& seller,
                  const Paging& paging) {
  auto page = co_await page_from(context.market.ledger.orders_in(list, seller, paging.wanted));
  page.rows = co_await with_own_answers(context.call_by({}), std::move(page.rows));
  const Occasions shows = co_await occasions_for(context, page.rows);
  const auto write = [&](JsonWriter& json, const OrderRow& row) {
    write_sale(json, row.id, row.state, as_seller, context.options.currency(), shows);
  };
  co_return paging.response(request, page, write);
}

}  // namespace
}  // namespace box_office_routes

void add_box_office_routes(Routes& routes) {
  using namespace box_office_routes;
  const Repeats as_it_is = replayed_by(replay_sale);
  routes
      .on("POST", "/api/box-office/sales",
          takes(order_form, counter_sale_form, extras_form, answers_form, invoice_form, pay_by_form,
                exchange_form),
          {post_sale, can_issue_tickets, form_body, user_or_key}, claims_key)
      .on("GET", "/api/box-office/report",
          {get_report, allowed_to(Action::sell_at_counter, period_for)})
      .on("GET", "/api/box-office/owed",
          {std::bind_front(list_orders, MoneyList::at_counter),
           allowed_to(Action::sell_at_counter, seller_for), Paged{}})
      .on("GET", "/api/box-office/reservations",
          {std::bind_front(list_orders, MoneyList::reserved),
           allowed_to(Action::sell_at_counter, seller_for), Paged{}})
      .on("POST", "/api/orders/:id/move", takes(moves_form),
          {post_move, form_body, user_or_key, path_id<OrderId>}, as_it_is)
      .on("PUT", "/api/orders/:id/contact", takes(contact_form),
          {change_contact, form_body, access_sale}, as_it_is)
      .on("DELETE", "/api/orders/:id/contact", {change_contact, json_body, access_sale}, as_it_is);
}

}  // namespace usher::http
