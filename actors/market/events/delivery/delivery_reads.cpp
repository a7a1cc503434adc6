#include "actors/market/events/delivery/delivery_reads.hpp"

#include <optional>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/delivery_found.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/events/subscription_log.hpp"

namespace usher {
namespace {

// What was read by `version` of a subscription still counts. A change may be under way to its host:
// whatever happened behind that would be judged by the former subjects, and passed over for good.
bool is_newest(const Journal& journal, ShardNumber shard, const SubscriptionId& id,
               Version version) {
  const auto later = journal.read_stream(shard, stream_of(id), version, 1);
  return later && later->empty();
}

// The events that a position lists come from any shard. Dropping `finding` sends it.
void read_events_of(const Runtime& runtime, const std::string& client, Position position,
                    std::shared_ptr<Lookup<Begun>> finding) {
  std::vector<Unsettled> listed = position.unsettled;
  listed.insert(listed.end(), position.resent.begin(), position.resent.end());
  auto then = [position = std::move(position), finding = std::move(finding)](const auto& events) {
    if (!events) return finding->send();
    const auto resent = events->end() - static_cast<std::ptrdiff_t>(position.resent.size());
    finding->is(
        std::optional{Begun::Found{position, {events->begin(), resent}, {resent, events->end()}}});
    finding->send();
  };
  const RemoteLog& remote = *delivery_parts(runtime).log;
  if (remote.is_needed()) return remote.read_listed(client, std::move(listed), std::move(then));
  then(read_listed(runtime.journal, listed));
}

}  // namespace

// Each subscription has turns of its own among the clients of the readers, by its stream's name.
void DeliveryReads::begin(const Known& known) const {
  Job job;
  job.client = stream_of(key_);
  job.run = [&runtime = runtime_, key = key_, state = known.state,
             finding = std::make_shared<Lookup<Begun>>(caf::actor{host_}, Begun{known.life, {}})] {
    if (const auto last = read_position(runtime.journal, key))
      read_events_of(runtime, stream_of(key), position_of(*state, *last, runtime.shards.count()),
                     finding);
    else
      finding->send();
    return caf::message{};
  };
  host_->send(runtime_.lists, std::move(job));
}

// The callback of a remote read. The subscription's own shard is local, and is checked afterwards.
template <class Found>
auto DeliveryReads::if_still_known(const Known& known) const {
  return [&runtime = runtime_, shard = shard_, key = key_, version = known.version,
          finding = std::make_shared<Lookup<Found>>(
              caf::actor{host_}, Found{known.life, {}, known.version})](auto found) {
    if (!found) return finding->send();
    Job job;
    job.client = stream_of(key);
    job.run = [&journal = runtime.journal, shard, key, version, finding, found = std::move(found)] {
      if (is_newest(journal, shard, key, version)) finding->is(found);
      finding->send();
      return caf::message{};
    };
    caf::anon_send(runtime.lists, std::move(job));
  };
}

// What was found counts if the subscription is still the one that is known.
template <class Found, class Read>
void DeliveryReads::read_as_known(const Known& known, Read read) const {
  find_out(host_, runtime_.lists, stream_of(key_), Found{known.life, {}, known.version},
           [&journal = runtime_.journal, shard = shard_, key = key_, version = known.version,
            read = std::move(read)](Lookup<Found>& finding) {
             auto found = read(journal);
             if (found && is_newest(journal, shard, key, version)) finding.is(std::move(found));
           });
}

void DeliveryReads::read_on(const Known& known, Places marks, std::size_t first,
                            std::size_t limit) const {
  if (const RemoteLog& remote = *delivery_parts(runtime_).log; remote.is_needed())
    return remote.read_behind(stream_of(key_), *known.state, marks, first, limit,
                              if_still_known<ReadOn>(known));
  read_as_known<ReadOn>(
      known, [state = known.state, marks = std::move(marks), first, limit](const Journal& journal) {
        return read_behind(journal, *state, marks, first, limit);
      });
}

void DeliveryReads::find_next(const Known& known,
                              std::vector<Dispatcher::Question> questions) const {
  if (const RemoteLog& remote = *delivery_parts(runtime_).log; remote.is_needed())
    return remote.find_next(stream_of(key_), *known.state, questions,
                            if_still_known<FoundNext>(known));
  read_as_known<FoundNext>(
      known, [state = known.state, questions = std::move(questions)](const Journal& journal) {
        decltype(FoundNext::found) all{std::in_place};
        for (const auto& question : questions) {
          auto next = usher::find_next(journal, *state, question);
          if (!next) return decltype(all){};
          all->emplace_back(question.stream, *std::move(next));
        }
        return all;
      });
}

void DeliveryReads::read_letter(const Known& known, const Delivery::SendAgain& letter,
                                std::shared_ptr<Ask<Delivery>> ask) const {
  const auto finding = std::make_shared<Lookup<LetterRead>>(
      caf::actor{host_}, LetterRead{known.life, {}, std::move(ask)});
  delivery_parts(runtime_).log->read_listed(
      stream_of(key_), {Unsettled{letter.shard, letter.place}}, [finding](auto events) {
        finding->is(std::move(events));
        finding->send();
      });
}

}  // namespace usher
