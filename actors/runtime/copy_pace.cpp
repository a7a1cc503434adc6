#include "actors/runtime/copy_pace.hpp"

#include <algorithm>
#include <bit>
#include <numeric>

namespace usher {
namespace {

// The places between a time and one that is half as long again.
constexpr std::size_t half_as_long_again = 2;

}  // namespace

std::size_t CopyPace::place_of(std::int64_t us) {
  const auto time = static_cast<std::uint64_t>(std::max<std::int64_t>(us, 4));
  const auto doublings = static_cast<std::size_t>(std::bit_width(time)) - 1;
  const auto quarter = static_cast<std::size_t>(time >> (doublings - 2) & 3);
  return std::min(4 * doublings + quarter, places - 1);
}

std::size_t CopyPace::p99() const {
  const auto all = std::accumulate(times_.begin(), times_.end(), std::uint64_t{0});
  std::uint64_t longer = 0;
  for (std::size_t place = places; all > 0 && place-- > 0;) {
    longer += times_[place];
    if (longer * 100 > all) return place;
  }
  return 0;
}

void CopyPace::gave(std::size_t bytes) {
  credit_ -= static_cast<std::int64_t>(bytes);
  has_given_ = true;
}

void CopyPace::tick(std::size_t led, std::size_t shards) {
  credit_ = std::min(credit_ + rate_, rate_);
  if (++ticks_ % options_.window != 0) return;
  const auto part = static_cast<std::int64_t>(std::max<std::size_t>(led, 1));
  end_window(options_.bytes_min * part / static_cast<std::int64_t>(shards));
}

// One window is a small sample, so what is usual follows slowly.
void CopyPace::end_window(std::int64_t rate_min) {
  const std::size_t now = p99();
  if (!has_given_ && now > 0)
    usual_ = usual_ == 0 ? now : (3 * usual_ + now + 2) / 4;
  else if (has_given_ && usual_ > 0 && now > usual_ + half_as_long_again)
    rate_ = std::max(rate_ / 2, rate_min);
  else if (has_given_)
    rate_ = std::min(rate_ + rate_ / 4, options_.bytes_max);
  times_ = {};
  has_given_ = false;
}

}  // namespace usher
