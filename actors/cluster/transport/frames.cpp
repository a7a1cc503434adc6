#include "actors/cluster/transport/frames.hpp"

#include <algorithm>
#include <utility>

#include "base/bytes.hpp"

namespace usher {
namespace {

constexpr std::size_t kept_bytes_max = 1 << 20;  // of a buffer whose content is gone

std::string head_of(WireKind kind, std::size_t body_bytes) {
  return ByteWriter{}
      .u32(static_cast<std::uint32_t>(body_bytes + 1))
      .u8(static_cast<std::uint8_t>(kind))
      .take();
}

std::size_t place_of(FrameKind kind) { return static_cast<std::size_t>(kind) - 1; }

}  // namespace

void append_frame(std::string& out, WireKind kind, std::string_view body) {
  out += head_of(kind, body.size());
  out += body;
}

std::optional<FrameReader::Frame> FrameReader::next() {
  ByteReader head{std::string_view{bytes_}.substr(read_)};
  const std::size_t size = head.u32();
  const auto kind = static_cast<WireKind>(head.u8());
  const bool has_head = head.ok();
  is_broken_ = is_broken_ || (has_head && (size == 0 || size - 1 > body_bytes_max_));
  if (!is_broken_ && has_head && head.rest().size() >= size - 1) {
    read_ += frame_head_bytes + size - 1;
    return Frame{kind, head.raw(size - 1)};
  }
  bytes_.erase(0, std::exchange(read_, 0));
  if (bytes_.empty() && bytes_.capacity() > kept_bytes_max) bytes_.shrink_to_fit();
  return std::nullopt;
}

bool SendQueue::put(FrameKind kind, std::string frame) {
  const std::size_t place = place_of(kind);
  const std::lock_guard lock{mutex_};
  if (!is_open_) return false;
  const std::size_t waiting = waiting_bytes_[place];
  if (frame.size() > frame_bytes_max ||
      (waiting > 0 && waiting + frame.size() > bytes_max_[place])) {
    dropped_[place].fetch_add(1, std::memory_order_relaxed);
    return false;
  }
  waiting_bytes_[place] += frame.size() + frame_head_bytes;
  waiting_[place].push_back({static_cast<WireKind>(kind), std::move(frame)});
  return true;
}

void SendQueue::open() {
  const std::lock_guard lock{mutex_};
  is_open_ = true;
}

void SendQueue::close() {
  first_.clear();
  has_current_ = false;
  const std::lock_guard lock{mutex_};
  is_open_ = false;
  waiting_bytes_.fill(0);
  for (auto& waiting : waiting_) waiting.clear();
}

void SendQueue::put_first(WireKind kind, std::string_view body) {
  first_.push_back({kind, std::string{body}});
}

bool SendQueue::take_next() {
  taken_ = 0;
  if (!first_.empty()) {
    current_ = std::move(first_.front());
    first_.pop_front();
    return true;
  }
  const std::lock_guard lock{mutex_};
  for (std::size_t place = 0; place < kinds; ++place) {
    if (waiting_[place].empty()) continue;
    current_ = std::move(waiting_[place].front());
    waiting_[place].pop_front();
    waiting_bytes_[place] -= current_.body.size() + frame_head_bytes;
    return true;
  }
  return false;
}

void SendQueue::take(std::string& out, std::size_t bytes) {
  const std::size_t end = out.size() + bytes;
  while (out.size() < end) {
    if (!has_current_) {
      if (!take_next()) return;
      has_current_ = true;
      out += head_of(current_.kind, current_.body.size());
    }
    const std::size_t size =
        std::min(current_.body.size() - taken_, end - std::min(end, out.size()));
    out.append(current_.body, taken_, size);
    taken_ += size;
    has_current_ = taken_ < current_.body.size();
    if (!has_current_) current_.body = {};
  }
}

bool SendQueue::is_empty() {
  if (has_current_ || !first_.empty()) return false;
  const std::lock_guard lock{mutex_};
  return std::all_of(waiting_.begin(), waiting_.end(),
                     [](const auto& frames) { return frames.empty(); });
}

}  // namespace usher
