// A seller's search for orders, and messages to a show's holders.
#include <utility>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/mail/mail_texts.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/office_forms.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/downloads.hpp"
#include "http/routes/inputs.hpp"
#include "http/routes/occasions.hpp"
#include "http/routes/page_head.hpp"
#include "http/routes/repeats.hpp"
#include "http/routes/sellers.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/views/json_views.hpp"
#include "http/views/occasion_view.hpp"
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

Reply found_orders(Context& context, const JsonValue& body, UserId seller) {
  const auto wanted = co_await read_order_search(body);
  const Invocation call = context.call_by({});
  const auto rows = co_await search_orders(call, seller, wanted.text, wanted.show);
  std::set<UserId> buyers;
  for (const OrderRow& row : rows) buyers.insert(row.state.buyer);
  const auto addresses = co_await addresses_of(call, std::move(buyers));
  const Occasions shows = co_await occasions_for(context, rows);
  const auto write = [&](JsonWriter& json, const OrderRow& row) {
    write_found(json, row, addresses, shows, context.options.currency());
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(rows, write); }));
}

// POST /api/seller/orders/search {text, showId?}  ->  200 | 400 | 401 | 403 | 503
// It changes nothing. It is a POST so that no name or address is in a log.
Reply search(Context& context, const Request&, const JsonValue& body, const UserId& seller) {
  co_return co_await found_orders(context, body, seller);
}

// POST /api/admin/orders/search {text, showId?, reason}  ->  200 | 400 | 401 | 503
Reply search_all(Context& context, const Request& request) {
  co_await refuse_unless_audited(context, request, AuditAction::search_orders, "");
  const auto body = co_await form_body(context, request);
  const UserId any_seller;
  co_return co_await found_orders(context, body, any_seller);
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
Reply list_messages(Context& context, const Request&, const FoundShow& show) {
  co_return messages_response(context, 200, *show.state);
}

struct Draft {
  FoundShow show;
  ShowMessage message;
};

RouteTask<Draft> draft_in(Context& context, const Request& request) {
  const auto body = co_await form_body(context, request);
  const auto show = co_await own_show(context, request, Action::manage_show);
  const auto message = co_await read_message(body);
  if (!context.options.sends_mail())
    co_return tl::unexpected{
        error_response(400, code::invalid_message, phrase("This shop sends no mail"))};
  co_return Draft{show, message};
}

// POST /api/shows/:id/messages {subject, text}  ->  201 | 400 | 401 | 403 | 404 | 409 | 503
Reply post_message(Context& context, const Request& request, Draft& draft) {
  const auto claimed = co_await attempt_of(context, request);
  draft.message.id = MessageId{claimed.id};
  const Show::Command announce = Show::Announce{draft.show.state->seller, draft.message};
  const auto show =
      co_await context.market.shows.ask(draft.show.id, announce, context.ask_options());
  co_return messages_response(context, 201, *show.state);
}

// POST /api/shows/:id/messages/preview {subject, text}  ->  200 | 400 | 401 | 403 | 404 | 429 | 503
Reply preview_message(Context& context, const Request& request, const Draft& draft) {
  const Show::State& show = *draft.show.state;
  co_await refuse_download(context, show.seller);
  const auto holders = co_await count_holders(context.call_by({}), draft.show.id);
  MailDetails details{origin_of(context, request), {}, {}};
  details.occasion = show.details.occasion();
  details.show_id = draft.show.id.hex();
  details.organizer = show.details.organizer;
  details.message = draft.message;
  const MailText mail = mail_text({MailKind::message}, details);
  co_return private_json(
      200, json_of([&](JsonWriter& json) {
        json.begin_object().field("subject", mail.subject).field("text", mail.body);
        json.field("recipients", holders.with_address);
        json.field("unreachable", holders.without_address).end_object();
      }));
}

}  // namespace
}  // namespace audience_routes

void add_audience_routes(Routes& routes) {
  using namespace audience_routes;
  const Route post_message_route{post_message, draft_in};
  routes
      .on("POST", "/api/seller/orders/search",
          {search, form_body, allowed_to(Action::view_sale, seller_for)}, harmless_repeats)
      .on("POST", "/api/admin/orders/search", search_all, harmless_repeats)
      .on("GET", "/api/shows/:id/messages",
          {list_messages, allowed_to(Action::manage_show, own_show)})
      .on("POST", "/api/shows/:id/messages", post_message_route, replayed_by(post_message_route))
      .on("POST", "/api/shows/:id/messages/preview", {preview_message, draft_in}, harmless_repeats);
}

}  // namespace usher::http
