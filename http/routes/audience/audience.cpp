// A seller's search for orders, and messages to a show's holders.
#include <utility>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/mail/mail_texts.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/office_forms.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/downloads.hpp"
#include "http/routes/occasions.hpp"
#include "http/routes/page_head.hpp"
#include "http/routes/repeats.hpp"
#include "http/routes/sellers.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/views/json_views.hpp"
#include "http/views/occasion_view.hpp"
#include "http/views/problem.hpp"
#include "http/views/sale_view.hpp"

namespace usher::http {
namespace audience_routes {
namespace {

void write_found(JsonWriter& json, const OrderRow& row, const Addresses& addresses,
                 const Occasions& shows, const Currency& currency) {
  const Order::State& order = row.state;
  const Contact contact = order.contact.value_or(Contact{});
  const auto address = addresses.find(order.buyer);
  json.begin_object().field("orderId", row.id.hex()).field("orderStatus", name_of(order.status));
  json.field("createdAt", iso_time(order.placed_at)).field("title", order.ticket.title);
  json.key("buyer").begin_object().field("id", order.buyer.text).field("name", contact.name);
  json.field("email", address == addresses.end() ? contact.email : address->second).end_object();
  json.field("resale", order.resale.has_value());
  if (order.resale && order.resale->by_payout) json.field("operatorRefunds", true);
  write_ordered_tickets(json, order, currency);
  write_occasion(json, order.show_id(), shows);
  json.end_object();
}

asio::awaitable<Response> found_orders(Context& context, const Request& request, UserId seller) {
  const auto wanted = read_order_search(request.body);
  if (!wanted) co_return problem(wanted.error());
  const Invocation call = context.call_by({});
  auto searching = result_of(search_orders(call, seller, wanted->text, wanted->show));
  const auto rows = co_await std::move(searching);
  if (!rows) co_return problem(rows.error());
  std::set<UserId> buyers;
  for (const OrderRow& row : *rows) buyers.insert(row.state.buyer);
  auto addressing = result_of(addresses_of(call, std::move(buyers)));
  const auto addresses = co_await std::move(addressing);
  if (!addresses) co_return problem(addresses.error());
  auto dating = occasions_for(context, *rows);
  const Occasions shows = co_await std::move(dating);
  const auto write = [&](JsonWriter& json, const OrderRow& row) {
    write_found(json, row, *addresses, shows, context.options.currency());
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(*rows, write); }));
}

// POST /api/seller/orders/search {text, showId?}  ->  200 | 400 | 401 | 403 | 503
// It changes nothing. It is a POST so that no name or address is in a log.
asio::awaitable<Response> search(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto asking_who = seller_for(context, request, Action::view_sale);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  auto searching = found_orders(context, request, *seller);
  co_return co_await std::move(searching);
}

// POST /api/admin/orders/search {text, showId?, reason}  ->  200 | 400 | 401 | 503
asio::awaitable<Response> search_all(Context& context, const Request& request) {
  auto auditing = refuse_unless_audited(context, request, AuditAction::search_orders, {});
  const auto refusal = co_await std::move(auditing);
  if (refusal) co_return *refusal;
  auto searching = found_orders(context, request, {});
  co_return co_await std::move(searching);
}

Response messages_response(const Context& context, int status, const Show::State& show) {
  const auto write = [](JsonWriter& json, const ShowMessage& message) {
    json.begin_object().field("id", message.id.hex()).field("subject", message.subject);
    json.field("text", message.text).field("sentAt", iso_time(message.at)).end_object();
  };
  return private_json(status, json_of([&](JsonWriter& json) {
                        json.begin_object().field("left", show.messages_left(context.market.now()));
                        json.field("maxPerDay", ShowMessage::per_day_max);
                        json.field("maxPerShow", ShowMessage::per_show_max).key("messages");
                        json.array(show.messages.value_or(std::vector<ShowMessage>{}), write);
                        json.end_object();
                      }));
}

// GET /api/shows/:id/messages  ->  200 | 401 | 403 | 404 | 503
asio::awaitable<Response> list_messages(Context& context, const Request& request) {
  auto finding = own_show(context, request, Action::manage_show);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  co_return messages_response(context, 200, *show->state);
}

struct Draft {
  FoundShow show;
  ShowMessage message;
};

asio::awaitable<tl::expected<Draft, Response>> draft_in(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return tl::unexpected{problem(body.error())};
  auto finding = own_show(context, request, Action::manage_show);
  const auto show = co_await std::move(finding);
  if (!show) co_return tl::unexpected{show.error()};
  const auto message = read_message(request.body);
  if (!message) co_return tl::unexpected{problem(message.error())};
  if (!context.options.sends_mail())
    co_return tl::unexpected{error_response(400, code::invalid_message, "This shop sends no mail")};
  co_return Draft{*show, *message};
}

// POST /api/shows/:id/messages {subject, text}  ->  201 | 400 | 401 | 403 | 404 | 409 | 503
asio::awaitable<Response> post_message(Context& context, const Request& request) {
  auto reading = draft_in(context, request);
  auto draft = co_await std::move(reading);
  if (!draft) co_return draft.error();
  auto claiming = attempt_of(context, request);
  const auto attempt = co_await std::move(claiming);
  if (!attempt) co_return attempt.error();
  draft->message.id = MessageId{attempt->id};
  const Show::Command announce = Show::Announce{draft->show.state->seller, draft->message};
  auto sending = ask<Show>(context.market.shows, draft->show.id, announce, context.ask_options());
  const auto show = co_await std::move(sending);
  if (!show) co_return show_problem(show.error());
  co_return messages_response(context, 201, *show->state);
}

// POST /api/shows/:id/messages/preview {subject, text}  ->  200 | 400 | 401 | 403 | 404 | 429 | 503
asio::awaitable<Response> preview_message(Context& context, const Request& request) {
  auto reading = draft_in(context, request);
  const auto draft = co_await std::move(reading);
  if (!draft) co_return draft.error();
  const Show::State& show = *draft->show.state;
  if (auto refusal = refuse_download(context, show.seller)) co_return *refusal;
  auto counting = result_of(count_holders(context.call_by({}), draft->show.id));
  const auto holders = co_await std::move(counting);
  if (!holders) co_return problem(holders.error());
  MailDetails details{origin_of(context, request), {}, {}};
  details.occasion = show.details.occasion();
  details.show_id = draft->show.id.hex();
  details.organizer = show.details.organizer;
  details.message = draft->message;
  const MailText mail = mail_text({MailKind::message}, details);
  co_return private_json(
      200, json_of([&](JsonWriter& json) {
        json.begin_object().field("subject", mail.subject).field("text", mail.body);
        json.field("recipients", holders->with_address);
        json.field("unreachable", holders->without_address).end_object();
      }));
}

}  // namespace
}  // namespace audience_routes

void add_audience_routes(Routes& routes) {
  using namespace audience_routes;
  routes.on("POST", "/api/seller/orders/search", search, harmless_repeats)
      .on("POST", "/api/admin/orders/search", search_all, harmless_repeats)
      .on("GET", "/api/shows/:id/messages", list_messages)
      .on("POST", "/api/shows/:id/messages", post_message, replayed_by(post_message))
      .on("POST", "/api/shows/:id/messages/preview", preview_message, harmless_repeats);
}

}  // namespace usher::http
