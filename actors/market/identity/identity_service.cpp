#include "actors/market/identity/identity_service.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/identity/identity_hosting.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {
namespace identity_steps {
namespace {

constexpr DurationMs read_ms_max = 500;

}  // namespace
}  // namespace identity_steps

IdentityService::Shared IdentityService::known() {
  const std::lock_guard lock{mutex_};
  if (!known_) known_ = std::make_shared<const Brand>();
  return known_;
}

// True for one caller at a time, except before the first read has ended.
bool IdentityService::is_due() {
  const auto now = std::chrono::steady_clock::now();
  const std::lock_guard lock{mutex_};
  if (known_ && now < due_) return false;
  due_ = now + std::chrono::milliseconds{lag_ms_max / 2};
  return true;
}

Task<IdentityService::Shared> IdentityService::brand(Invocation call) {
  if (!is_due()) co_return known();
  call.step_ms = identity_steps::read_ms_max;
  const auto identity =
      co_await attempt(usher::get_recent<ShopIdentity>(door_, {}, lag_ms_max / 2, call.deadline()));
  if (identity) co_await attempt(remember(call, *identity));
  co_return known();
}

Task<ShopIdentity::State> IdentityService::current(Invocation call) {
  const auto identity = co_await attempt(usher::get<ShopIdentity>(door_, {}, call.deadline()));
  if (identity) co_return *identity->state;
  if (is(identity.error(), Rejection::not_found)) co_return ShopIdentity::State{};
  co_return std::unexpected{identity.error()};
}

Task<IdentityService::Shared> IdentityService::remember(Invocation call,
                                                        Seen<ShopIdentity> identity) {
  std::unique_lock lock{mutex_};
  const bool is_known = identity.version <= version_;
  lock.unlock();
  if (is_known) co_return known();
  const auto next = std::make_shared<Brand>();
  next->identity = *identity.state;
  if (const auto id = identity.state->file(ShopPart::logo)) {
    const auto logo = co_await attempt(get_file(*id, call.deadline()));
    if (!logo && !is(logo.error(), Rejection::not_found)) co_return std::unexpected{logo.error()};
    if (logo) next->logo = logo->state->bytes;
  }
  lock.lock();
  if (identity.version > version_) {
    version_ = identity.version;
    known_ = next;
  }
  lock.unlock();
  co_return known();
}

Task<IdentityService::Shared> IdentityService::change(Invocation call,
                                                      ShopIdentity::Command command) {
  const auto changed = co_await usher::ask<ShopIdentity>(door_, {}, command, call.ask_options());
  co_return co_await remember(call, changed);
}

Task<IdentityService::Shared> IdentityService::set_file(Invocation call, ShopPart part,
                                                        std::string bytes) {
  ShopIdentity::SetFile set{part, std::nullopt};
  if (!bytes.empty()) set.id = co_await store_file(call, part, std::move(bytes));
  co_return co_await change(call, set);
}

Task<ShopFileId> IdentityService::store_file(Invocation call, ShopPart part,
                                             std::string bytes) const {
  const auto id = id_from_hash<ShopFileId>(name_of(part), bytes);
  const ShopFile::Command store = ShopFile::Store{{std::move(bytes), part}};
  co_await usher::ask<ShopFile>(door_, id, store, call.ask_options());
  co_return id;
}

Task<Seen<ShopFile>> IdentityService::get_file(ShopFileId id, TimeMs deadline) const {
  return usher::get<ShopFile>(door_, id, deadline);
}

template struct Compiled<ShopIdentity>;
template struct Compiled<ShopFile>;

}  // namespace usher
