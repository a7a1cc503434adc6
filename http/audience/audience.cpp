// Messages to a show's holders.
#include <utility>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/mail/mail_texts.hpp"
#include "http/audience/audience_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/downloads.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/json_views.hpp"
#include "http/core/repeats.hpp"
#include "http/front/json.hpp"
#include "http/page/page_head.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace audience_routes {
namespace {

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
  const auto message = co_await message_form.read(body);
  if (!context.options.sends_mail())
    co_return std::unexpected{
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
      .on("GET", "/api/shows/:id/messages",
          {list_messages, allowed_to(Action::manage_show, own_show)})
      .on("POST", "/api/shows/:id/messages", takes(message_form), post_message_route,
          replayed_by(post_message_route))
      .on("POST", "/api/shows/:id/messages/preview", takes(message_form),
          {preview_message, draft_in}, harmless_repeats);
}

}  // namespace usher::http
