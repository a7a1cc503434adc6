// Reads and changes the shop's identity. The caller has checked who asks.
#pragma once

#include <chrono>
#include <memory>
#include <mutex>

#include "actors/market/domain/identity/identity.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class Door;

class IdentityService {
 public:
  static constexpr DurationMs lag_ms_max = 1'000;
  using Shared = std::shared_ptr<const Brand>;

  explicit IdentityService(Door& door) : door_(door) {}

  // It may miss a change through another node for lag_ms_max. While the identity cannot be read,
  // this gives what the node saw last, so that its shard does not hold up every page and mail.
  Task<Shared> brand(Invocation call);
  // Linearizable, unlike brand().
  Task<ShopIdentity::State> current(Invocation call);
  Task<Shared> change(Invocation call, ShopIdentity::Command command);
  // Empty bytes remove the part.
  Task<Shared> set_file(Invocation call, ShopPart part, std::string bytes);
  Task<ShopFileId> store_file(Invocation call, ShopPart part, std::string bytes) const;
  Task<Seen<ShopFile>> get_file(ShopFileId id, TimeMs deadline) const;

 private:
  Task<Shared> remember(Invocation call, Seen<ShopIdentity> identity);
  [[nodiscard]] Shared known();
  [[nodiscard]] bool is_due();

  Door& door_;
  std::mutex mutex_;  // guards the members below
  Shared known_;
  Version version_ = 0;
  std::chrono::steady_clock::time_point due_;
};

}  // namespace usher
