// The strategy `erlang`, with one Erlang process for each ticket, and its control `erlang_echo`.
// One thread drives all clients, and sends the calls that are ready in one write.
#include <map>
#include <mutex>
#include <utility>

#include "base/invariant.hpp"
#include "bench/lab/client.hpp"
#include "bench/lab/erlang/virtual_machine.hpp"

namespace usher::lab::erlang {
namespace {

class ErlangTickets : public Strategy {
 public:
  explicit ErlangTickets(Setup setup) : machine_(setup), initial_(std::move(setup.tickets)) {
    ask_every_ticket(Frame::Kind::create);
  }

  Answer execute(const Call& call) override {
    const std::lock_guard lock{executing_};
    const Frame frame = request(call);
    machine_.send({&frame, 1});
    return answer_in(machine_.receive().front(), call, initial_[call.ticket].state);
  }

  void drive(std::span<Client> clients) override {
    for (Client& client : clients) advance(client);
    while (unanswered_ > 0 || !paused_.empty()) {
      for (; !paused_.empty() && paused_.begin()->first <= now_ns(); paused_.erase(paused_.begin()))
        ask(*paused_.begin()->second);
      machine_.send(unsent_);
      unsent_.clear();
      if (!paused_.empty() && !machine_.has_reply_by(paused_.begin()->first)) continue;
      for (const Frame& reply : machine_.receive()) {
        INVARIANT(reply.client < clients.size());
        deliver(reply, clients[reply.client]);
      }
    }
  }

  VersionedTicket final_state(std::size_t ticket) override {
    if (final_.empty()) final_ = ask_every_ticket(Frame::Kind::read);
    return ticket_in(final_[ticket], initial_[ticket].state);
  }

  double child_cpu_seconds() const override { return machine_.cpu_seconds(); }

 private:
  virtual Frame request(const Call& call) const { return request_for(call); }

  void advance(Client& client) {
    if (client.next() == nullptr) return;
    if (client.pause().count() == 0) return ask(client);
    paused_.emplace(now_ns() + client.pause().count(), &client);
  }

  void ask(Client& client) {
    client.asks();
    unsent_.push_back(request(*client.current()));
    ++unanswered_;
  }

  void deliver(const Frame& reply, Client& client) {
    const Call& call = *client.current();
    client.answered(answer_in(reply, call, initial_[call.ticket].state));
    --unanswered_;
    advance(client);
  }

  // Returns the replies by ticket.
  std::vector<Frame> ask_every_ticket(Frame::Kind kind) {
    std::vector<Frame> frames(initial_.size());
    for (std::uint32_t i = 0; i < frames.size(); ++i)
      frames[i] = {.kind = kind,
                   .ticket = i,
                   .version = static_cast<std::uint32_t>(initial_[i].version),
                   .price = initial_[i].state.listing.price};
    machine_.send(frames);
    for (std::size_t answered = 0; answered < frames.size();)
      for (const Frame& reply : machine_.receive()) {
        frames.at(reply.ticket) = reply;
        ++answered;
      }
    return frames;
  }

  VirtualMachine machine_;
  const std::vector<VersionedTicket> initial_;
  std::vector<Frame> final_;
  std::mutex executing_;  // guards machine_ in execute()
  std::vector<Frame> unsent_;
  std::size_t unanswered_ = 0;
  std::multimap<std::int64_t, Client*> paused_;  // by the time at which they ask
};

class ErlangEcho final : public ErlangTickets {
 public:
  using ErlangTickets::ErlangTickets;

 private:
  Frame request(const Call& call) const override {
    Frame frame = request_for(call);
    frame.kind = Frame::Kind::echo;
    return frame;
  }
};

const Registration tickets_registration{
    {"erlang", "an Erlang process for each ticket, behind a socket", make_strategy<ErlangTickets>}};
const Registration echo_registration{
    {"erlang_echo", "Erlang returns every call undecided: shows what the socket costs",
     make_strategy<ErlangEcho>}};

}  // namespace
}  // namespace usher::lab::erlang
