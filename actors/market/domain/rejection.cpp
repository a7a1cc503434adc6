#include "actors/market/domain/rejection.hpp"

namespace usher {

static_assert(Rejection::not_found == rejections::not_found &&
              Rejection::stale_version == rejections::stale_version &&
              Rejection::already_exists == rejections::already_exists &&
              Rejection::key_reused == rejections::key_reused);

std::string_view name_of(Rejection rejection) {
  const RejectionRow* row = row_of(rejection);
  return row != nullptr ? row->name : "unknown";
}

}  // namespace usher
