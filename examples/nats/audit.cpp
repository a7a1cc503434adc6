#include "examples/nats/audit.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <exception>
#include <functional>
#include <map>
#include <string_view>
#include <thread>
#include <unordered_map>

#include "examples/nats/events.hpp"

namespace usher::nats {
namespace {

constexpr int batch = 500;
constexpr int wait_ms = 1'000;  // for the next events
// So many answers in a row without an event that is older than the audit: these were all. In a busy
// shop there is always a newer one.
constexpr int answers_without_old = 3;
constexpr int looks_max = 30;  // at what is missing, one a second

std::size_t hash_of(std::string_view text) { return std::hash<std::string_view>{}(text); }

// Fields may be added to events that were published without them; none may have changed.
bool says_the_same(const Json& published, const Json& now) {
  if (!published.is_object() || !now.is_object()) return published == now;
  return std::all_of(published.items().begin(), published.items().end(), [&](const auto& field) {
    const auto found = now.find(field.key());
    return found != now.end() && says_the_same(field.value(), *found);
  });
}

// The ticket or order that an event is about: its events come in order.
std::string aggregate_of(const Json& event) {
  const std::string subject = event.at("subject");
  const bool is_its_own = subject.starts_with("ticket:") || subject.starts_with("order:");
  return event.at("data").at(is_its_own ? "id" : "orderId");
}

// Within one shard a later event has a larger one.
std::uint64_t place_of(const std::string& id) { return std::stoull(id.substr(id.find('-') + 1)); }

class Audit {
 public:
  Audit(Shop& bridge, Shop& reader, Broker& broker)
      : bridge_(bridge), reader_(reader), broker_(broker) {}

  Findings run() {
    read_stream();
    read_journal();
    for (const auto& [id, published] : published_)
      if (!published.is_confirmed) findings_.unknown.push_back(id);
    wait_for_missing();
    for (const auto& [id, body] : missing_) findings_.missing.push_back(id);
    return std::move(findings_);
  }

 private:
  struct Published {
    std::uint64_t number = 0;
    std::size_t hash = 0;  // of its body
    bool is_confirmed = false;
  };

  void read_stream() {
    const auto stream = broker_.look();
    if (stream.messages == 0) return;
    broker_.read(read_up_to_ + 1, stream.last, [this](std::uint64_t number, std::string_view body) {
      try {
        take(number, body);
      } catch (const std::exception&) {  // it is no event: somebody else's
        findings_.unknown.push_back("message " + std::to_string(number));
      }
    });
    read_up_to_ = stream.last;
  }
  // What comes again was published twice, which is allowed.
  void take(std::uint64_t number, std::string_view body) {
    const Json event = Json::parse(body);
    const std::string id = event.at("id"), aggregate = aggregate_of(event);
    const auto place = place_of(id);
    if (!published_.try_emplace(id, Published{number, hash_of(body)}).second) return;
    auto& last = last_places_[hash_of(aggregate)];
    if (place < last) findings_.out_of_order.push_back(id);
    last = std::max(last, place);
  }

  void read_journal() {
    reader_.remove();  // of an audit that was interrupted
    reader_.subscribe();
    const std::string began = reader_.look().at("createdAt");
    // After a change of leaders the shop keeps back for a while what the former one had listed.
    const auto keeps_old = [&] {
      const Json oldest = reader_.look().value("oldestAt", Json{});
      return oldest.is_string() && oldest.get<std::string>() < began;
    };
    for (int without_old = 0; without_old < answers_without_old || keeps_old();) {
      const Json events = reader_.next(batch, wait_ms);
      Json leases = Json::array();
      bool has_old = false;
      for (const Json& event : events) {
        compare(event);
        leases.push_back(event.at("lease"));
        has_old = has_old || event.at("at").get<std::string>() < began;
      }
      reader_.acknowledge(leases);
      without_old = has_old ? 0 : without_old + 1;
    }
    reader_.remove();
  }
  void compare(const Json& event) {
    const auto message = message_of(event);
    ++findings_.events;
    if (!confirm(message.id, message.body)) missing_.emplace(message.id, message.body);
  }
  // False: the stream does not have it.
  bool confirm(const std::string& id, const std::string& body) {
    const auto found = published_.find(id);
    if (found == published_.end()) return false;
    found->second.is_confirmed = true;
    if (found->second.hash == hash_of(body)) return true;
    const auto published =
        Json::parse(broker_.body_at(found->second.number), nullptr, /*allow_exceptions=*/false);
    if (!says_the_same(published, Json::parse(body))) findings_.different.push_back(id);
    return true;
  }

  // What happened meanwhile is on its way, if the bridge is at work.
  void wait_for_missing() {
    for (int look = 0; look < looks_max && !missing_.empty(); ++look) {
      const bool was_idle = is_idle(bridge_.look());
      read_stream();
      std::erase_if(missing_, [this](const auto& one) { return confirm(one.first, one.second); });
      if (was_idle) return;
      std::this_thread::sleep_for(std::chrono::milliseconds{wait_ms});
    }
  }

  Shop &bridge_, &reader_;
  Broker& broker_;
  Findings findings_;
  std::uint64_t read_up_to_ = 0;
  std::unordered_map<std::string, Published> published_;
  std::unordered_map<std::size_t, std::uint64_t> last_places_;  // by ticket or order
  std::map<std::string, std::string> missing_;                  // bodies by id
};

}  // namespace

Findings audit(Shop& bridge, Shop& reader, Broker& broker) {
  return Audit{bridge, reader, broker}.run();
}

}  // namespace usher::nats
