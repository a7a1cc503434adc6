#include "actors/market/delivery/delivery_reads.hpp"

#include <optional>
#include <utility>

#include "actors/market/codec/subscription_codec.hpp"
#include "actors/market/delivery/delivery_found.hpp"
#include "actors/market/projections/subscription_log.hpp"

namespace usher {
namespace {

// What was read by `version` of a subscription still counts. A change may be under way to its host:
// whatever happened behind that would be judged by the former subjects, and passed over for good.
bool is_newest(const Journal& journal, ShardNumber shard, const SubscriptionId& id,
               Version version) {
  const auto later = journal.read_stream(shard, stream_of(id), version, 1);
  return later && later->empty();
}

}  // namespace

// Each subscription has turns of its own among the clients of the readers, by its stream's name.
void DeliveryReads::begin(const Known& known) const {
  find_out(host_, runtime_.lists, stream_of(key_), Begun{known.life, {}},
           [&journal = runtime_.journal, key = key_, state = known.state](Lookup<Begun>& finding) {
             const auto last = read_position(journal, key);
             if (!last) return;
             auto position = position_of(*state, *last, journal.shard_count());
             auto unsettled = read_listed(journal, position.unsettled);
             auto resent = read_listed(journal, position.resent);
             if (unsettled && resent)
               finding.is(std::optional{
                   Begun::Found{std::move(position), *std::move(unsettled), *std::move(resent)}});
           });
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
  read_as_known<ReadOn>(
      known, [state = known.state, marks = std::move(marks), first, limit](const Journal& journal) {
        return read_behind(journal, *state, marks, first, limit);
      });
}

void DeliveryReads::find_next(const Known& known,
                              std::vector<Dispatcher::Question> questions) const {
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
  find_out(host_, runtime_.lists, stream_of(key_), LetterRead{known.life, {}, std::move(ask)},
           [&journal = runtime_.journal, letter](Lookup<LetterRead>& finding) {
             finding.is(read_listed(journal, std::vector{Unsettled{letter.shard, letter.place}}));
           });
}

}  // namespace usher
