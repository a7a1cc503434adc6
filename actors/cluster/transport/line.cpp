#include "actors/cluster/transport/line.hpp"

#include <sys/socket.h>

namespace usher {
namespace {

// So much is given to the middleman ahead; the rest stays where a more urgent frame can still pass
// it.
constexpr std::size_t ahead_bytes = 256 << 10;
constexpr std::size_t piece_bytes = 64 << 10;  // what one turn takes out of the queue

}  // namespace

bool Line::try_to_send() {
  // Who has it may have looked into the queue before our frame was there: then nobody has it.
  const std::unique_lock lock{mutex_, std::try_to_lock};
  if (!lock || !channel_ || unsent_ > 0 || !left_.empty()) return false;
  return !send_piece() || (left_.empty() && queue_.is_empty());
}

// False: there is nothing to be sent.
bool Line::send_piece() {
  words_.clear();
  queue_.take(words_, piece_bytes);
  channel_->say(words_);
  sent_bytes_.fetch_add(words_.size(), std::memory_order_relaxed);
  wire_.clear();
  channel_->take(wire_);
  if (wire_.empty()) return false;
  std::size_t sent = 0;
  if (unsent_ == 0 && left_.empty()) {  // else it would pass what is before it
    const ssize_t taken = ::send(socket_, wire_.data(), wire_.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (taken > 0) sent = static_cast<std::size_t>(taken);
  }
  left_.insert(left_.end(), wire_.begin() + static_cast<std::ptrdiff_t>(sent), wire_.end());
  return true;
}

void Line::begin(SecureChannel& channel, int socket, std::size_t unsent) {
  const std::lock_guard lock{mutex_};
  channel_ = &channel;
  socket_ = socket;
  unsent_ = unsent;
}

void Line::end() {
  const std::lock_guard lock{mutex_};
  channel_ = nullptr;
  socket_ = -1;
  unsent_ = 0;
  left_.clear();
  queue_.close();
}

bool Line::receive(std::string_view bytes, std::string& said) {
  const std::lock_guard lock{mutex_};
  return channel_->receive(bytes, said);
}

void Line::put_first(WireKind kind, std::string_view body) {
  const std::lock_guard lock{mutex_};
  queue_.put_first(kind, body);
}

void Line::pump(std::vector<char>& out) {
  const std::lock_guard lock{mutex_};
  if (!channel_) return;
  do {
    out.insert(out.end(), left_.begin(), left_.end());
    unsent_ += left_.size();
    left_.clear();
  } while (unsent_ < ahead_bytes && send_piece());
}

void Line::set_unsent(std::size_t bytes) {
  const std::lock_guard lock{mutex_};
  unsent_ = bytes;
}

bool Line::is_congested() const {
  const std::lock_guard lock{mutex_};
  return unsent_ >= ahead_bytes;
}

}  // namespace usher
