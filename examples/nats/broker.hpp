// The broker, as the bridge sees it: one stream of JetStream. Every call may throw a Fault. One
// thread.
#pragma once

#include <nats/nats.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace usher::nats {

struct Message {
  std::string subject;  // as the shop has it: ticket:created
  std::string id;       // by which the broker, and whoever reads, knows it again
  std::string body;
};

class Broker {
 public:
  struct Options {
    std::string url = "nats://127.0.0.1:4222";  // or several, with commas
    std::string stream = "usher";
    std::string prefix = "usher";  // PREFIX.ticket.created
    std::string credentials;       // a file; may be empty
    int replicas = 0;              // 0: one for a new stream, unchanged for an existing one
  };
  explicit Broker(const Options& options);  // which must outlive it

  struct Stream {
    bool is_there = false;
    std::uint64_t messages = 0, last = 0;  // the number of the last one
  };
  [[nodiscard]] Stream look();
  void make_stream();
  // Gives the existing stream the number of replicas in the options.
  void update_replicas();

  [[nodiscard]] bool takes(const Message& message) const;
  // Of different tickets and orders, as nobody knows in which order they arrive. When this returns
  // the stream has them. `stored`: one for each, also when it throws.
  void publish(const std::vector<Message>& messages, std::vector<bool>& stored);

  using Reader = std::function<void(std::uint64_t number, std::string_view body)>;
  // What the stream has, from the message `first` to `last`, in its order.
  void read(std::uint64_t first, std::uint64_t last, const Reader& reader);
  [[nodiscard]] std::string body_at(std::uint64_t number);

 private:
  struct Free {
    void operator()(natsConnection* it) const { natsConnection_Destroy(it); }
    void operator()(natsSubscription* it) const { natsSubscription_Destroy(it); }
    void operator()(jsCtx* it) const { jsCtx_Destroy(it); }
    void operator()(natsMsg* it) const { natsMsg_Destroy(it); }
  };
  template <class T>
  using Owned = std::unique_ptr<T, Free>;

  struct Stored {
    std::uint64_t number = 0;
    bool is_known = false;  // says the broker
  };
  void send(const Message& message, const std::string& id);
  [[nodiscard]] Stored hear(std::uint64_t& serial);
  void insist(const Message& message, std::uint64_t number);
  [[nodiscard]] Owned<natsMsg> message_at(std::uint64_t number);

  const Options& options_;
  std::int64_t message_bytes_max_ = 0;  // of the stream, at the last look(); up to 0: it has none
  Owned<natsConnection> connection_;
  Owned<jsCtx> context_;
  Owned<natsSubscription> answers_;
  std::string inbox_;
  std::uint64_t sent_ = 0;
};

}  // namespace usher::nats
