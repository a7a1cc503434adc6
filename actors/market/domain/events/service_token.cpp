#include "actors/market/domain/events/service_token.hpp"

#include <algorithm>

namespace usher {
namespace {

using Decision = ServiceToken::Decision;

Decision accept(std::vector<ServiceToken::Event> events) {
  return Accepted<ServiceToken::Event, ServiceToken::Effect>{std::move(events), {}};
}

Decision handle(const ServiceToken::State* token, const ServiceToken::Issue& issue, TimeMs now) {
  if (token) return reject(Rejection::already_exists);
  return accept({ServiceToken::Issued{issue.grant, now}});
}

Decision handle(const ServiceToken::State* token, const ServiceToken::Revoke&, TimeMs now) {
  if (!token) return reject(Rejection::not_found);
  if (token->is_revoked) return accept({});
  return accept({ServiceToken::Revoked{now}});
}

void apply(ServiceToken::State& token, const ServiceToken::Issued& e) {
  token = {e.grant, e.at, false};
}
void apply(ServiceToken::State& token, const ServiceToken::Revoked&) { token.is_revoked = true; }

}  // namespace

bool ServiceToken::State::is_for(Scope scope) const {
  return std::find(grant.scopes.begin(), grant.scopes.end(), scope) != grant.scopes.end();
}

ServiceToken::Decision ServiceToken::decide(const State* state, const Command& command,
                                            TimeMs now) {
  return std::visit([&](const auto& c) { return handle(state, c, now); }, command);
}

ServiceToken::State ServiceToken::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  std::visit([&](const auto& e) { apply(next, e); }, event);
  return next;
}

}  // namespace usher
