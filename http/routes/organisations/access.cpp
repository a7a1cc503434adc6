#include "http/routes/organisations/access.hpp"

#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/organisations/membership.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/organisation_view.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

asio::awaitable<tl::expected<OrganisationRequest, Response>> organisation_request(
    Context& context, const Request& request) {
  auto body = organisation_body(request, context.options.body);
  if (!body) co_return tl::unexpected{problem(body.error())};
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return tl::unexpected{session.error()};
  OrganisationRequest asked{
      session->user, {std::string{request.path_param("id")}}, *std::move(body)};
  co_return asked;
}

asio::awaitable<tl::expected<Seen<Organisation>, Response>> owned_organisation(
    Context& context, OrganisationRequest asked) {
  auto judging =
      result_of(authorise(context.call_by(asked.user), Action::manage_members, asked.seller));
  const auto allowed = co_await std::move(judging);
  if (!allowed) co_return tl::unexpected{problem(allowed.error())};
  auto reading = result_of(read_organisation(context.call_by(asked.user), asked.seller));
  const auto organisation = co_await std::move(reading);
  if (!organisation) co_return tl::unexpected{problem(organisation.error())};
  co_return *organisation;
}

asio::awaitable<tl::expected<Seen<Organisation>, Response>> changed_organisation(
    Context& context, OrganisationRequest asked, Organisation::Command command) {
  const bool adds = std::holds_alternative<Organisation::Invite>(command) ||
                    std::holds_alternative<Organisation::AddKey>(command);
  auto asking =
      result_of(change_organisation(context.call_by(asked.user), asked.seller, std::move(command)));
  const auto changed = co_await std::move(asking);
  if (changed) co_return *changed;
  if (adds && asked.seller == asked.user && is(changed.error(), Rejection::not_found))
    co_return tl::unexpected{
        error_response(400, code::invalid_organisation, "Give your organisation a name first")};
  co_return tl::unexpected{problem(changed.error())};
}

Response summary_response(int status, const Organisation::State& organisation,
                          const UserId& member) {
  const Organisation::Member* found = organisation.member(member);
  if (!found) return not_authorized();
  return private_json(
      status, json_of([&](JsonWriter& json) {
        begin_organisation(json, organisation).field("role", name_of(found->role)).end_object();
      }));
}

std::string invitation_path(const Context& context, const UserId& seller, const InvitationId& id) {
  return "/join#token=" + invitation_token(context.options.auth.key, {seller, id.hex()});
}

}  // namespace usher::http
