// Nodes of a cluster, as far as links go: real sockets on loopback, and whoever listens to them.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/transport/links.hpp"
#include "actors/runtime/scheduling/actor_threads.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/kept_port.hpp"

namespace usher::testing {

struct Frame {
  NodeNumber from;
  FrameKind kind;
  std::string body;
  bool operator==(const Frame&) const = default;
};

// What a listener was told, and the log.
class Heard {
 public:
  PeerListener listener() {
    return {[this](NodeNumber from, FrameKind kind, std::string body) {
              const std::lock_guard lock{mutex_};
              frames_.push_back({from, kind, std::move(body)});
            },
            [this](NodeNumber node, bool is_open) {
              const std::lock_guard lock{mutex_};
              sessions_.emplace_back(node, is_open);
            }};
  }
  void note(const std::string& line) {
    const std::lock_guard lock{mutex_};
    log_.push_back(line);
  }

  [[nodiscard]] std::vector<Frame> frames() const {
    const std::lock_guard lock{mutex_};
    return frames_;
  }
  [[nodiscard]] std::size_t frame_count() const {
    const std::lock_guard lock{mutex_};
    return frames_.size();
  }
  // Beginnings and ends of sessions with that node, in order.
  [[nodiscard]] std::vector<bool> sessions_with(NodeNumber node) const {
    const std::lock_guard lock{mutex_};
    std::vector<bool> news;
    for (const auto& [which, is_open] : sessions_)
      if (which == node) news.push_back(is_open);
    return news;
  }
  [[nodiscard]] bool is_connected_to(NodeNumber node) const {
    const auto news = sessions_with(node);
    return !news.empty() && news.back();
  }
  // How many lines have this in them.
  [[nodiscard]] long logged(const std::string& text) const {
    const std::lock_guard lock{mutex_};
    return std::count_if(log_.begin(), log_.end(), [&](const std::string& line) {
      return line.find(text) != std::string::npos;
    });
  }

 private:
  mutable std::mutex mutex_;
  std::vector<Frame> frames_;
  std::vector<std::pair<NodeNumber, bool>> sessions_;
  std::vector<std::string> log_;
};

// A store that outlives its node, as a data directory does.
struct Disk {
  Standing standing{new_store_id(), Phase::unfounded, {}, {}};
};

class LinkNode {
 public:
  explicit LinkNode(LinkOptions options, Disk& disk) : threads_(1, load_links) {
    options.standing = disk.standing;
    options.keep = [&disk](const Standing& standing) {
      disk.standing = standing;
      return true;
    };
    options.inform = options.warn = [this](const std::string& line) { heard.note(line); };
    auto opened = Links::open(threads_.system(), std::move(options));
    INFO((opened ? "" : opened.error()));
    REQUIRE(opened);
    links_ = *std::move(opened);
    links_->listen(heard.listener());
  }
  caf::actor_system& system() { return threads_.system(); }
  Links& links() { return *links_; }

  Heard heard;

 private:
  ActorThreads threads_;
  std::unique_ptr<Links> links_;
};

// As many nodes as there are ports.
struct LinkCluster {
  explicit LinkCluster(std::size_t size) : ports(size), disks(size), nodes(size) {}

  [[nodiscard]] LinkOptions options(NodeNumber self) const {
    LinkOptions options;
    options.cluster = "shop";
    options.self = self;
    for (const KeptPort& port : ports) options.nodes.push_back(port.address());
    options.secret = "a key that all have";
    options.session_silence_ms = 60'000;  // none ends because the machine is busy
    return options;
  }
  LinkNode& start(NodeNumber node) { return start(node, options(node)); }
  LinkNode& start(NodeNumber node, LinkOptions options) {
    nodes[node - 1u] = std::make_unique<LinkNode>(std::move(options), disks[node - 1u]);
    return *nodes[node - 1u];
  }
  void stop(NodeNumber node) { nodes[node - 1u] = nullptr; }
  LinkNode& operator[](NodeNumber node) { return *nodes[node - 1u]; }

  std::vector<KeptPort> ports;
  std::vector<Disk> disks;
  std::vector<std::unique_ptr<LinkNode>> nodes;
};

}  // namespace usher::testing
