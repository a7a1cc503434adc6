// Links between nodes of one process (actors/runtime/peers.hpp). A node hears in turns of an actor
// of its own, so what is sent is under way until then. The test says what is lost, what waits, and
// when a session ends. Any thread.
#pragma once

#include <atomic>
#include <caf/actor.hpp>
#include <caf/actor_system.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/runtime/peers.hpp"
#include "actors/runtime/routing/ask_frames.hpp"

namespace usher::testing {

struct Parcel {
  NodeNumber from = 0, to = 0;
  FrameKind kind = FrameKind::raft;
  std::string frame;
};
struct SessionNews {
  NodeNumber with = 0;
  bool is_open = false;
};

}  // namespace usher::testing

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::testing::Parcel)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::testing::SessionNews)

namespace usher::testing {

class MemoryLinks {
 public:
  enum class Fate { arrives, is_lost, waits };
  using Weather = std::function<Fate(const Parcel&)>;

  explicit MemoryLinks(caf::actor_system& system) : system_(system) {}

  // Outlives the node.
  Peers* of(NodeNumber node) {
    auto& end = ends_[node];
    if (!end) end = std::make_unique<End>(*this, node);
    return end.get();
  }
  // A session begins with each that is there.
  void attach(NodeNumber node, PeerListener listener) {
    of(node);
    const auto hears = [](caf::event_based_actor*, std::shared_ptr<Ears> ears) -> caf::behavior {
      return {[ears](Parcel& parcel) {
                const std::lock_guard lock{ears->mutex};
                if (ears->is_open)
                  ears->listener.on_frame(parcel.from, parcel.kind, std::move(parcel.frame));
              },
              [ears](const SessionNews& news) {
                const std::lock_guard lock{ears->mutex};
                if (ears->is_open)
                  ears->listener.on_session(news.with,
                                            news.is_open ? link_version : std::uint16_t{0});
              }};
    };
    auto ears = std::make_shared<Ears>();
    ears->listener = std::move(listener);
    ears->actor = system_.spawn(hears, ears);
    std::vector<NodeNumber> others;
    {
      const std::lock_guard lock{mutex_};
      for (const auto& [other, theirs] : ears_) others.push_back(other);
      ears_[node] = std::move(ears);
    }
    for (const NodeNumber other : others) join(node, other);
  }
  // It hears nothing more when this returns, and the others hear of the end.
  void detach(NodeNumber node) {
    std::vector<NodeNumber> others;
    std::shared_ptr<Ears> ears;
    {
      const std::lock_guard lock{mutex_};
      ears = ears_.at(node);
      for (const auto& [other, theirs] : ears_) others.push_back(other);
    }
    for (const NodeNumber other : others)
      if (other != node) cut(node, other);
    {
      const std::lock_guard lock{mutex_};
      ears_.erase(node);
    }
    const std::lock_guard lock{ears->mutex};
    ears->is_open = false;
    caf::anon_send_exit(std::exchange(ears->actor, nullptr), caf::exit_reason::user_shutdown);
  }

  void join(NodeNumber a, NodeNumber b) {
    const std::lock_guard lock{mutex_};
    if (sessions_.insert(std::minmax(a, b)).second) tell(a, b, true);
  }
  // What has been sent arrives before the end; what waits never does.
  void cut(NodeNumber a, NodeNumber b) {
    const std::lock_guard lock{mutex_};
    if (sessions_.erase(std::minmax(a, b)) == 0) return;
    std::erase_if(waiting_, [&](const Parcel& parcel) {
      return std::minmax(parcel.from, parcel.to) == std::minmax(a, b);
    });
    tell(a, b, false);
  }

  // Of all that is sent from now on.
  void weather(Weather weather) {
    const std::lock_guard lock{mutex_};
    weather_ = std::move(weather);
  }
  // What has waited arrives.
  void release() {
    const std::lock_guard lock{mutex_};
    for (auto& parcel : std::exchange(waiting_, {})) deliver(std::move(parcel));
  }

  std::atomic<NodeNumber> cut_off = 0;  // who is told that it has no majority

 private:
  struct Ears {
    caf::actor actor;
    std::mutex mutex;  // one call at a time
    PeerListener listener;
    bool is_open = true;
  };
  struct End final : Peers {
    End(MemoryLinks& all, NodeNumber node) : links(all), self(node) {}
    [[nodiscard]] bool send(NodeNumber to, FrameKind kind, std::string frame) override {
      return links.send({self, to, kind, std::move(frame)});
    }
    [[nodiscard]] bool is_cut_off() const override { return self == links.cut_off; }
    MemoryLinks& links;
    const NodeNumber self;
  };

  bool send(Parcel parcel) {
    const std::lock_guard lock{mutex_};
    if (!sessions_.contains(std::minmax(parcel.from, parcel.to))) return false;
    switch (weather_ ? weather_(parcel) : Fate::arrives) {
      case Fate::arrives:
        deliver(std::move(parcel));
        break;
      case Fate::waits:
        waiting_.push_back(std::move(parcel));
        break;
      case Fate::is_lost:
        break;
    }
    return true;
  }
  void deliver(Parcel parcel) {
    const auto& ears = ears_.at(parcel.to)->actor;
    caf::anon_send(ears, std::move(parcel));
  }
  void tell(NodeNumber a, NodeNumber b, bool is_open) {
    caf::anon_send(ears_.at(a)->actor, SessionNews{b, is_open});
    caf::anon_send(ears_.at(b)->actor, SessionNews{a, is_open});
  }

  caf::actor_system& system_;
  std::mutex mutex_;
  std::map<NodeNumber, std::unique_ptr<End>> ends_;
  std::map<NodeNumber, std::shared_ptr<Ears>> ears_;
  std::set<std::pair<NodeNumber, NodeNumber>> sessions_;
  std::vector<Parcel> waiting_;
  Weather weather_;
};

}  // namespace usher::testing
