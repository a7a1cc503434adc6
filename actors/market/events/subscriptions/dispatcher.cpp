#include "actors/market/events/subscriptions/dispatcher.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "base/invariant.hpp"

namespace usher {

std::string text_of(const LeaseId& id) {
  std::string text;
  for (const auto part :
       {id.generation, id.incarnation, id.shard, id.place, id.delivery, id.serial}) {
    if (!text.empty()) text += '.';
    text += std::to_string(part);
  }
  return text;
}

std::optional<LeaseId> parse_lease(std::string_view text) {
  std::array<std::uint64_t, 6> parts{};
  const char* at = text.data();
  const char* const end = at + text.size();
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i > 0 && (at == end || *at++ != '.')) return std::nullopt;
    const auto read = std::from_chars(at, end, parts[i]);
    if (read.ec != std::errc{}) return std::nullopt;
    at = read.ptr;
  }
  if (at != end) return std::nullopt;
  return LeaseId{parts[0], parts[1], parts[2], parts[3], parts[4], parts[5]};
}

Dispatcher::Dispatcher(Subscription::Definition definition, Position last,
                       std::vector<LoggedEvent> events, TimeMs now, std::uint64_t incarnation_min)
    : definition_(std::move(definition)),
      generation_(last.generation),
      incarnation_(std::max(last.incarnation + 1, incarnation_min)),
      former_incarnation_(last.incarnation),
      marks_(std::move(last.marks)),
      wrote_at_(now),
      is_quiet_(last.may_be_with_members()),
      is_hushed_(last.is_hushed),
      quiet_until_(now + last.longest_wait_ms),
      quiet_ms_(last.longest_wait_ms),
      first_marks_(marks_),
      probed_at_(now) {
  INVARIANT(events.size() == last.unsettled.size());
  for (std::size_t i = 0; i < events.size(); ++i) {
    const Unsettled& known = last.unsettled[i];
    INVARIANT(events[i].shard == known.shard && events[i].place == known.place);
    Entry entry;
    entry.event = std::move(events[i]);
    entry.delivery = known.delivery;
    entry.stage = known.stage;
    entry.since = revision_;
    entry.has_more = true;
    entry.rests_until = now + static_cast<DurationMs>(known.rests_ms);
    last_rest_ends_ = std::max(last_rest_ends_, entry.rests_until);
    const auto place = entries_.insert(entries_.end(), std::move(entry));
    by_stream_[place->event.record->stream] = place;
    by_spot_[spot_of(*place)] = place;
  }
}

void Dispatcher::redefine(Subscription::Definition definition) {
  if (definition.url != definition_.url) end_rests();
  definition_ = std::move(definition);
  ++revision_;  // a longer wait has to be durable before a lease has it
}

void Dispatcher::end_rests() {
  for (Entry& entry : entries_) entry.rests_until = 0;
  ++revision_;
}

// ---- the log

bool Dispatcher::pass(const LoggedEvent& event) {
  Place& mark = marks_.at(event.shard);
  if (event.place < mark) return true;
  if (const auto known = by_stream_.find(event.record->stream); known != by_stream_.end()) {
    known->second->has_more = true;
    pass_to(event.shard, event.place + 1);
    return true;
  }
  if (is_full()) return false;
  Entry entry;
  entry.event = event;
  entry.since = ++revision_;
  const auto place = entries_.insert(entries_.end(), std::move(entry));
  by_stream_[event.record->stream] = place;
  by_spot_[spot_of(*place)] = place;
  mark = event.place + 1;
  return true;
}

void Dispatcher::pass_to(std::uint64_t shard, Place place) {
  Place& mark = marks_.at(shard);
  if (place <= mark) return;
  mark = place;
  has_moved_ = true;
}

std::vector<Dispatcher::Question> Dispatcher::questions() {
  std::vector<Question> questions;
  for (Entry& entry : entries_) {
    if (entry.stage != Stage::settled || std::exchange(entry.is_asked, true)) continue;
    entry.has_more = false;  // until the mark passes another one meanwhile
    const LoggedEvent& event = entry.event;
    questions.push_back({event.record->stream, event.shard, event.record->version, event.place,
                         marks_.at(event.shard)});
  }
  return questions;
}

void Dispatcher::answer(const std::string& stream, const std::optional<LoggedEvent>& next) {
  const auto found = by_stream_.find(stream);
  INVARIANT(found != by_stream_.end() && found->second->is_asked);
  const auto place = found->second;
  place->is_asked = false;
  if (!next) {
    if (place->has_more) return;  // it is looked for again
    ++revision_;
    return remove(*place);
  }
  INVARIANT(next->place > place->event.place);  // D2
  by_spot_.erase(spot_of(*place));
  place->event = *next;
  place->stage = Stage::open;
  place->since = ++revision_;
  place->has_more = true;
  by_spot_[spot_of(*place)] = place;
  entries_.splice(entries_.end(), entries_, place);
}

// ---- the row

std::optional<Position> Dispatcher::write(TimeMs now) {
  const bool is_due = revision_ > writing_ || (has_moved_ && now - wrote_at_ >= move_write_ms);
  if (is_writing_ || !is_due) return std::nullopt;
  is_writing_ = true;
  has_moved_ = false;
  writing_ = revision_;
  wrote_at_ = now;
  Position position;
  position.generation = generation_;
  position.incarnation = incarnation_;
  position.is_hushed = is_hushed_;
  position.longest_wait_ms =
      std::max(is_closed_ ? 0 : definition_.ack_wait_ms, is_quiet_ ? quiet_ms_ : 0);
  position.marks = marks_;
  position.unsettled.reserve(entries_.size());
  for (const Entry& entry : entries_) {
    const TimeMs at = entry.event.record->time / 1'000;
    if (position.oldest_at == 0 || at < position.oldest_at) position.oldest_at = at;
    if (entry.is_leased)
      position.longest_wait_ms = std::max(position.longest_wait_ms, entry.wait_ms);
    const auto rests_ms = static_cast<std::uint64_t>(std::max<TimeMs>(entry.rests_until - now, 0));
    position.unsettled.push_back(
        {entry.event.shard, entry.event.place, entry.delivery, entry.stage, rests_ms});
  }
  for (const Entry& letter : letters_)
    position.resent.push_back(
        {letter.event.shard, letter.event.place, letter.delivery, Stage::dead});
  longest_writing_ms_ = position.longest_wait_ms;
  return position;
}

void Dispatcher::close() {
  if (leased_ > 0 || is_quiet_ || entries_.empty() || std::exchange(is_closed_, true)) return;
  ++revision_;
}

void Dispatcher::written() {
  INVARIANT(is_writing_);
  is_writing_ = false;
  durable_ = writing_;
  longest_durable_ms_ = longest_writing_ms_;
}

// ---- members

bool Dispatcher::may_go(const Entry& entry, TimeMs now) const {
  if (entry.stage != Stage::open || entry.is_leased || now < entry.rests_until) return false;
  if (!is_quiet_) return true;
  return !is_hushed_ && entry.event.place >= first_marks_.at(entry.event.shard);  // D5
}

Lease Dispatcher::lease(Entry& entry, TimeMs now) {
  entry.serial = ++serials_;
  entry.is_leased = true;
  entry.is_probe = false;
  entry.leased_at = now;
  entry.wait_ms = std::min(definition_.ack_wait_ms, longest_durable_ms_);
  entry.ends_at = now + entry.wait_ms;
  ++leased_;
  return {lease_of(entry), entry.event, entry.wait_ms};
}

LeaseId Dispatcher::lease_of(const Entry& entry) const {
  return {generation_,       incarnation_,   entry.event.shard,
          entry.event.place, entry.delivery, entry.serial};
}

std::vector<Lease> Dispatcher::take(std::size_t limit, TimeMs now, bool has_others) {
  std::vector<Lease> leases;
  if (durable_ == 0) return leases;  // who hands out is not in the row yet
  if (limit == 0 || is_closed_) return leases;
  for (Entry& letter : letters_) {
    if (letter.is_leased || letter.since > durable_ || is_quiet_) continue;  // D1, D5
    if (!has_others) leases.push_back(lease(letter, now));
    return leases;
  }
  for (Entry& entry : entries_) {
    if (leases.size() >= limit || leased_ >= definition_.in_flight_max) break;
    if (entry.since > durable_ || !may_go(entry, now)) continue;  // D1
    // What went wrong once goes alone, so that it takes nobody with it.
    const bool goes_alone = entry.delivery > 1;
    if (goes_alone && !leases.empty()) continue;
    if (goes_alone && has_others) break;  // or it would never have its turn
    leases.push_back(lease(entry, now));
    if (goes_alone) break;
  }
  if (Entry* probe = leases.empty() ? find_probe(now) : nullptr) {
    leases.push_back(lease(*probe, now));
    probe->is_probe = true;
    probed_at_ = now;
  }
  return leases;
}

Dispatcher::Entry* Dispatcher::find_probe(TimeMs now) {
  const bool is_wanted = !entries_.empty() && (is_full() || !definition_.url.empty());
  if (!is_wanted || is_quiet_ || leased_ >= definition_.in_flight_max) return nullptr;
  const auto each_ms = probe_each_ms / static_cast<DurationMs>(entries_.size());
  if (now - probed_at_ < std::max(probe_ms, each_ms)) return nullptr;
  Entry* next = nullptr;  // whose last try is the longest ago
  for (Entry& entry : entries_)
    if (entry.stage == Stage::open && !entry.is_leased && entry.since <= durable_ &&
        now - entry.leased_at >= probe_ms && (!next || entry.leased_at < next->leased_at))
      next = &entry;
  return next;
}

std::vector<std::size_t> Dispatcher::ended(const std::vector<LeaseId>& given) {
  std::vector<std::size_t> places;
  for (std::size_t place = 0; place < given.size(); ++place)
    if (!find_leased(given[place])) places.push_back(place);
  return places;
}

std::size_t Dispatcher::wants(std::size_t limit, TimeMs now) const {
  if (is_hushed_ || is_full() || leased_ >= definition_.in_flight_max) return 0;
  limit = std::min(limit, definition_.in_flight_max - leased_);
  for (const Entry& entry : entries_) {
    if (limit == 0) break;
    if (may_go(entry, now)) --limit;
  }
  return limit;
}

Dispatcher::Entry* Dispatcher::find(const LeaseId& id) {
  if (id.generation != generation_) return nullptr;
  for (Entry& letter : letters_)
    if (spot_of(letter) == Spot{id.shard, id.place}) return &letter;
  const auto found = by_spot_.find({id.shard, id.place});
  return found == by_spot_.end() ? nullptr : &*found->second;
}

Dispatcher::Entry* Dispatcher::find_leased(const LeaseId& id) {
  Entry* entry = find(id);
  const bool is_it =
      entry && entry->is_leased && id.incarnation == incarnation_ && id.serial == entry->serial;
  return is_it ? entry : nullptr;
}

std::optional<Dispatcher::Revision> Dispatcher::acknowledge(const LeaseId& id) {
  Entry* entry = find(id);
  if (!entry || entry->stage != Stage::open) return std::nullopt;
  // Nobody else has had the event since: also when the lease has ended, or was given by the one
  // before. What that one gave beyond its marks was lost with a restore, and another event is
  // there.
  const bool was_given = entry->serial != 0;  // by this one
  const bool is_ours = was_given && id.incarnation == incarnation_ && id.serial == entry->serial;
  const bool is_of_the_last = !was_given && id.incarnation == former_incarnation_ &&
                              id.delivery == entry->delivery &&
                              id.place < first_marks_.at(id.shard);
  if (!is_ours && !is_of_the_last) return std::nullopt;
  settle(*entry);
  return revision_;  // D4
}

bool Dispatcher::refuse(const LeaseId& id, DurationMs pause_ms, TimeMs now) {
  Entry* entry = find_leased(id);
  if (!entry) return false;
  if (entry->is_probe && !definition_.url.empty()) return end_lease(*entry), true;
  entry->rests_until = now + pause_ms;
  last_rest_ends_ = std::max(last_rest_ends_, entry->rests_until);
  end_delivery(*entry);
  return true;
}

std::optional<DurationMs> Dispatcher::extend(const LeaseId& id, DurationMs lease_ms_max,
                                             TimeMs now) {
  Entry* entry = find_leased(id);
  if (!entry) return std::nullopt;
  const DurationMs wait_ms = std::min(
      {definition_.ack_wait_ms, longest_durable_ms_, entry->leased_at + lease_ms_max - now});
  if (wait_ms <= 0) return std::nullopt;
  entry->ends_at = std::max(entry->ends_at, now + wait_ms);
  entry->wait_ms = std::max(entry->wait_ms, wait_ms);
  return wait_ms;
}

void Dispatcher::take_back(const LeaseId& id) {
  if (Entry* entry = find_leased(id)) end_lease(*entry);
}

void Dispatcher::end_lease(Entry& entry) {
  if (std::exchange(entry.is_leased, false)) --leased_;
}

void Dispatcher::end_delivery(Entry& entry) {
  end_lease(entry);
  ++revision_;
  if (entry.is_letter)  // it stays one
    return letters_.remove_if([&](const Entry& letter) { return &letter == &entry; }), void();
  if (entry.delivery >= definition_.deliveries_max)
    entry.stage = Stage::dying;
  else
    ++entry.delivery;
  entry.since = revision_;
}

void Dispatcher::settle(Entry& entry) {
  end_lease(entry);
  ++revision_;
  if (entry.is_letter) {
    settled_letters_.push_back(entry.event);
    return letters_.remove_if([&](const Entry& letter) { return &letter == &entry; }), void();
  }
  if (entry.is_probe) end_rests();
  if (!entry.has_more) return remove(entry);
  entry.stage = Stage::settled;
  entry.delivery = 1;
  entry.serial = 0;
  entry.rests_until = 0;
  entry.is_asked = false;
}

void Dispatcher::remove(const Entry& entry) {
  by_spot_.erase(spot_of(entry));
  const auto found = by_stream_.find(entry.event.record->stream);
  const auto place = found->second;
  by_stream_.erase(found);
  entries_.erase(place);
}

// ---- dead letters

std::vector<Subscription::Letter> Dispatcher::letters() {
  std::vector<Subscription::Letter> letters;
  for (Entry& entry : entries_) {
    if (entry.stage != Stage::dying || entry.since > durable_) continue;
    if (std::exchange(entry.is_asked, true)) continue;
    letters.push_back({entry.event.shard, entry.event.place, entry.delivery, 0});
  }
  return letters;
}

void Dispatcher::buried(std::uint64_t shard, Place place, bool is_written) {
  const auto found = by_spot_.find({shard, place});
  INVARIANT(found != by_spot_.end() && found->second->stage == Stage::dying);
  Entry& entry = *found->second;
  entry.is_asked = false;
  if (!is_written) return;
  if (!definition_.waits_behind_letters) return settle(entry);
  entry.stage = Stage::dead;
  ++revision_;
}

void Dispatcher::spare(std::uint64_t shard, Place place, TimeMs now) {
  const auto found = by_spot_.find({shard, place});
  INVARIANT(found != by_spot_.end() && found->second->stage == Stage::dying);
  Entry& entry = *found->second;
  entry.is_asked = false;
  entry.stage = Stage::open;
  ++entry.delivery;
  entry.rests_until = std::max(entry.rests_until, now + spare_rest_ms);
  entry.since = ++revision_;
}

Dispatcher::Revision Dispatcher::send_again(LoggedEvent event, std::uint64_t deliveries) {
  Entry letter;
  letter.event = std::move(event);
  letter.delivery = deliveries + 1;
  letter.is_letter = true;
  for (const Entry& known : letters_)
    if (spot_of(known) == spot_of(letter)) return known.since;
  letter.since = ++revision_;
  letters_.push_back(std::move(letter));
  return revision_;
}

void Dispatcher::look_at_letters(
    const std::function<bool(std::uint64_t shard, Place place)>& is_there) {
  std::vector<Entry*> settled;
  const auto is_dealt_with = [&](const Entry& entry) {
    return !is_there(entry.event.shard, entry.event.place);
  };
  for (Entry& entry : entries_)
    if (entry.stage == Stage::dead && (!definition_.waits_behind_letters || is_dealt_with(entry)))
      settled.push_back(&entry);
  for (Entry* entry : settled) settle(*entry);
  // Nobody wants it any more. Who has it already may say so.
  const auto removed = letters_.remove_if(
      [&](const Entry& letter) { return !letter.is_leased && is_dealt_with(letter); });
  if (removed > 0) ++revision_;
}

// ---- time

std::vector<LeaseId> Dispatcher::pass_time(TimeMs now) {
  if (is_quiet_ && now >= quiet_until_) {
    is_quiet_ = false;
    if (std::exchange(is_hushed_, false)) ++revision_;
  }
  std::vector<LeaseId> expired;
  for (Entries* list : {&entries_, &letters_})
    for (auto next = list->begin(); next != list->end();) {
      Entry& entry = *next++;  // end_delivery() removes a dead letter from its list
      if (!entry.is_leased || now < entry.ends_at) continue;
      expired.push_back(lease_of(entry));
      end_delivery(entry);
    }
  return expired;
}

}  // namespace usher
