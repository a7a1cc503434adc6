#include "actors/runtime/replication/copy_pace.hpp"

#include <algorithm>
#include <bit>
#include <numeric>

namespace usher {
namespace {

// Places above what is usual: up to a fifth longer is no difference, beyond half as long again is
// too much.
constexpr std::size_t no_longer = 1;
constexpr std::size_t half_as_long_again = 2;

}  // namespace

std::size_t CopyPace::place_of(std::int64_t us) {
  const auto time = static_cast<std::uint64_t>(std::max<std::int64_t>(us, 4));
  const auto doublings = static_cast<std::size_t>(std::bit_width(time)) - 1;
  const auto quarter = static_cast<std::size_t>(time >> (doublings - 2) & 3);
  return std::min(4 * doublings + quarter, places - 1);
}

std::size_t CopyPace::slowest_of(std::uint64_t appends) const {
  const auto all = std::accumulate(times_.begin(), times_.end(), std::uint64_t{0});
  std::uint64_t longer = 0;
  for (std::size_t place = places; all > 0 && place-- > 0;) {
    longer += times_[place];
    if (longer * appends > all) return place;
  }
  return 0;
}

std::size_t CopyPace::piece_bytes() const {
  return static_cast<std::size_t>(std::max(rate_, options_.piece_bytes_min));
}

void CopyPace::gave(std::size_t bytes) {
  credit_ -= static_cast<std::int64_t>(bytes);
  has_given_ = true;
  calm_from_ = ticks_ + options_.calm_after;
}

void CopyPace::tick(std::size_t led, std::size_t shards) {
  credit_ = std::min(credit_ + rate_, rate_);
  if (++ticks_ % options_.window != 0) return;
  const auto part = static_cast<std::int64_t>(std::max<std::size_t>(led, 1));
  const auto part_of = [&](std::int64_t all) {
    return all * part / static_cast<std::int64_t>(shards);
  };
  if (has_given_) {
    const auto appends = std::accumulate(times_.begin(), times_.end(), std::int64_t{0});
    const auto growth =
        appends * options_.append_bytes / static_cast<std::int64_t>(options_.window);
    adapt(appends, std::clamp(growth, part_of(options_.bytes_min), options_.bytes_max));
  } else if (ticks_ >= calm_from_) {
    learn();
    rate_ = part_of(options_.bytes_first);
  }
  times_ = {};
  has_given_ = false;
}

// Of the good seconds: one in which tables are compacted is no licence for copies to do the same.
void CopyPace::learn() {
  for (auto& [appends, usual] : usual_) {
    const std::size_t now = slowest_of(appends);
    if (now == 0) return;
    if (usual == 0)
      usual = now;
    else
      usual = now > usual ? usual + 1 : (usual + now) / 2;
  }
}

void CopyPace::adapt(std::int64_t written, std::int64_t rate_min) {
  std::size_t longer = 0;  // by so many places
  for (const auto& [appends, usual] : usual_)
    if (usual != 0) longer = std::max(longer, std::max(slowest_of(appends), usual) - usual);
  if (written == 0)
    rate_ *= 2;
  else if (longer <= no_longer)
    rate_ += rate_ / 4;
  else if (longer > half_as_long_again)
    rate_ /= 2;
  rate_ = std::clamp(rate_, rate_min, options_.bytes_max);
}

}  // namespace usher
