// Tokens of services (actors/market/domain/events/service_token.hpp).
#include "actors/market/domain/events/service_token.hpp"

#include "tests/support/aggregate_spec.hpp"

namespace service_token_test {

using namespace usher;
using namespace usher::test;

namespace {

const ServiceToken::Grant grant{"mailer", {Scope::subscriptions}, {"ticket:*"}, /*expires_at=*/900};
const auto issued = given<ServiceToken>({ServiceToken::Issued{grant, 100}});

}  // namespace

TEST_CASE("a token is issued once") {
  given_nothing<ServiceToken>()
      .when(ServiceToken::Issue{grant}, 100)
      .then({ServiceToken::Issued{grant, 100}})
      .then_reminders({});
  issued.when(ServiceToken::Issue{grant}, 200).then_rejected(Rejection::already_exists);
}

TEST_CASE("a token is in force until it expires or is revoked, and for its scopes alone") {
  CHECK(issued.state().is_in_force(899));
  CHECK_FALSE(issued.state().is_in_force(900));
  CHECK(issued.state().is_for(Scope::subscriptions));
  CHECK_FALSE(given<ServiceToken>({ServiceToken::Issued{{"mailer", {}, {"*"}, 900}, 100}})
                  .state()
                  .is_for(Scope::subscriptions));
  issued.when(ServiceToken::Revoke{}, 300).then({ServiceToken::Revoked{300}});
  const auto revoked = issued.and_then({ServiceToken::Revoked{300}});
  CHECK_FALSE(revoked.state().is_in_force(301));
  revoked.when(ServiceToken::Revoke{}, 400).then_nothing();
}

TEST_CASE("nobody revokes a token that there is not") {
  given_nothing<ServiceToken>()
      .when(ServiceToken::Revoke{}, 100)
      .then_rejected(Rejection::not_found);
}

}  // namespace service_token_test
