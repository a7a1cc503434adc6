// Who may do what.
#include "actors/market/domain/permission.hpp"

#include <doctest/doctest.h>

#include <set>

namespace permission_test {

using namespace usher;

namespace {

const UserId ada{"ada"};
constexpr int action_count = static_cast<int>(Action::close_account) + 1;

std::set<Action> allowed_to(const Principal& caller, const UserId& owner = ada) {
  std::set<Action> allowed;
  for (int i = 0; i < action_count; ++i)
    if (may(caller, static_cast<Action>(i), owner)) allowed.insert(static_cast<Action>(i));
  return allowed;
}

}  // namespace

TEST_CASE("an owner may do everything except refund a resale") {
  CHECK(allowed_to(ada).size() == action_count - 1);
  CHECK_FALSE(may(ada, Action::refund_resale, ada));
}

TEST_CASE(
    "the operator may cancel shows, see sales, end holds, refund and close accounts, and no more") {
  CHECK(allowed_to(Principal::the_operator()) ==
        std::set{Action::cancel_show, Action::view_sale, Action::end_hold, Action::refund_sale,
                 Action::refund_resale, Action::close_account});
}

TEST_CASE("other users and visitors may do nothing, even if the owner's id is empty") {
  CHECK(allowed_to(UserId{"eve"}).empty());
  CHECK(allowed_to(Principal{}).empty());
  CHECK(allowed_to(Principal{}, UserId{}).empty());
}

}  // namespace permission_test
