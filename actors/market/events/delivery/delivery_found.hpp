// What others find out for the host of a subscription (delivery_host.cpp), and how it hears of
// that.
#pragma once

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "actors/runtime/messages.hpp"

namespace usher {

// `life`: of the dispatcher that had asked; what comes for an earlier one is not heard.
struct Defined {
  Answered<Seen<Subscription>> subscription;
};
struct Begun {
  struct Found {
    Position position;
    std::vector<LoggedEvent> unsettled, resent;  // that it lists
  };
  std::uint64_t life = 0;
  std::optional<Found> found;
};
struct ReadOn {
  std::uint64_t life = 0;
  std::optional<std::vector<Stretch>> found;
  Version version = 0;  // of the subscription, by which it was read
};
struct FoundNext {
  std::uint64_t life = 0;
  std::optional<std::vector<std::pair<std::string, std::optional<LoggedEvent>>>> found;
  Version version = 0;  // likewise
};
struct LetterRead {
  std::uint64_t life = 0;
  std::optional<std::vector<LoggedEvent>> found;
  std::shared_ptr<Ask<Delivery>> ask;  // that it is sent again
};
struct WebhookSent {
  std::uint64_t life = 0;
  std::optional<WebhookOutcome> found;
  Lease lease;
  TimeMs began = 0;  // by the steady clock
  std::string url = {};
};
struct LetterSent {
  std::uint64_t life = 0;
  std::uint64_t shard = 0;
  Place place = 0;
  bool is_written = false;
  bool has_no_room = false;  // it is not, as there are as many as there may be
};

// Sends what a job has found; or, when that is dropped or throws, that it found nothing out.
template <class Found>
class Lookup {
 public:
  Lookup(caf::actor to, Found found) : to_(std::move(to)), found_(std::move(found)) {}
  ~Lookup() { send(); }
  Lookup(const Lookup&) = delete;
  Lookup& operator=(const Lookup&) = delete;

  template <class T>
  void is(T found) {
    if (found) found_.found = *std::move(found);
  }
  void send() {
    if (!std::exchange(is_sent_, true)) caf::anon_send(to_, std::move(found_));
  }

 private:
  caf::actor to_;
  Found found_;
  bool is_sent_ = false;
};

// Has a line of workers look; what they find comes to `asker` as `begun` with that.
template <class Found, class Look>
void find_out(caf::event_based_actor* asker, const caf::actor& line, std::string client,
              Found begun, Look look) {
  Job job;
  job.client = std::move(client);
  auto finding = std::make_shared<Lookup<Found>>(caf::actor{asker}, std::move(begun));
  job.run = [finding = std::move(finding), look = std::move(look)] {
    look(*finding);
    finding->send();
    return caf::message{};
  };
  asker->send(line, std::move(job));
}

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Defined)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Begun)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::ReadOn)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::FoundNext)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::LetterRead)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::WebhookSent)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::LetterSent)
