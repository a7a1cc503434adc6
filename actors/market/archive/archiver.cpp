#include "actors/market/archive/archiver.hpp"

#include <algorithm>
#include <exception>

#include "actors/runtime/replication/replica_export.hpp"
#include "actors/runtime/runtime.hpp"
#include "base/log/log.hpp"

namespace usher::archive {
namespace {

using std::chrono::milliseconds;

// Older positions of subscriptions only repeat a few deliveries after a restore.
constexpr std::chrono::seconds extras_every{30};
constexpr std::chrono::minutes survey_every{10}, warning_every{1};
constexpr std::chrono::seconds last_round_time{2};

}  // namespace

Archiver::Archiver(const Runtime& runtime, ArchiverOptions options)
    : runtime_(runtime),
      options_(std::move(options)),
      archive_(bucket(), options_.data_keys),
      thread_([this] { run(); }) {}

std::unique_ptr<Bucket> Archiver::bucket() {
  BucketOptions options = options_.bucket;
  options.attempts_max = 3;  // the next round tries again
  options.is_cancelled = [this] { return Steady::now() >= give_up_at_.load(); };
  return open_bucket(options).value();
}

void Archiver::stop() {
  if (!thread_.joinable()) return;
  {
    const std::lock_guard lock{mutex_};
    give_up_at_ = Steady::now() + last_round_time;
    is_stopping_ = true;
  }
  stopping_.notify_one();
  thread_.join();
}

DurationMs Archiver::age_ms() const {
  const TimeMs complete_at = complete_at_;
  return complete_at == 0 ? 0 : std::max<DurationMs>(0, runtime_.clock.now_ms() - complete_at);
}

void Archiver::run() {
  for (bool is_last = false; !is_last;) {
    is_last = is_stopping_;
    next_round_ = Steady::now() + milliseconds{options_.every_ms};
    // Another node continues for one that leaves a cluster.
    if (!is_last || !runtime_.forwarding) look();
    std::unique_lock lock{mutex_};
    stopping_.wait_until(lock, next_round_, [this] { return is_stopping_.load(); });
  }
}

void Archiver::look() {
  const std::uint32_t history = options_.history();
  if (history == 0) {
    current_.reset();
    complete_at_ = 0;
    is_failing_ = false;
    return;
  }
  if (complete_at_ == 0) complete_at_ = runtime_.clock.now_ms();
  Result<void> done;
  // An exception that left this thread would end the process.
  try {
    done = archive(history);
  } catch (const std::exception& error) {
    done = std::unexpected{std::string{error.what()}};
  }
  is_failing_ = !done;
  if (done) {
    if (!std::exchange(last_error_, {}).empty()) log::info("the archive is being written again");
    return;
  }
  ++failures_;
  current_.reset();
  if (is_stopping_)
    return log::warn("the last events may be missing from the archive until the next start",
                     {{"why", done.error()}});
  if (std::exchange(last_error_, done.error()) == done.error() && Steady::now() < next_warning_)
    return;
  next_warning_ = Steady::now() + warning_every;
  log::warn("the archive could not be written; it will catch up", {{"why", done.error()}});
}

Result<void> Archiver::archive(std::uint32_t history) {
  if (!options_.has_right_keys())
    return std::unexpected<std::string>{"USHER_DATA_KEY does not open the key that signs tickets"};
  // The chains are read first, so that none of them can be ahead of the cut.
  std::vector<Chain> chains;
  const bool surveys = !current_ || (Steady::now() >= next_survey_ && doomed_.empty());
  if (surveys) {
    auto listed = archive_.chains();
    if (!listed) return std::unexpected{listed.error()};
    chains = *std::move(listed);
    next_survey_ =
        Steady::now() + std::min<milliseconds>(survey_every, milliseconds{options_.keep_ms});
  }
  const auto cut = take_cut();
  if (!cut) return std::unexpected{cut.error()};
  if (surveys)
    if (auto opened = open_chains(history, chains, *cut); !opened) return opened;
  ChainWriter& current = current_.value();
  const auto appended =
      current.append(*cut, [this] { return Steady::now() >= give_up_at_.load(); });
  if (!appended) return std::unexpected{appended.error()};
  if (current.head().has_caught_up) complete_at_ = current.head().complete_at;
  if (is_stopping_ || !cut->is_whole()) return {};
  return renew(*cut).transform([this] { delete_old_chains(); });
}

Result<Cut> Archiver::take_cut() {
  const TimeMs now = runtime_.clock.now_ms();
  auto sources = consistent_cut(runtime_);
  if (!sources) return std::unexpected{sources.error()};
  if (!current_ || is_stopping_ || Steady::now() >= next_extras_) {
    if (auto read = read_extras(runtime_.journal, *sources, extras_); !read)
      return std::unexpected{read.error()};
    next_extras_ = Steady::now() + extras_every;
  }
  return Cut{*std::move(sources), now, extras_};
}

// The bucket is tried first, or one that refuses segments would get a new chain in every round.
Result<ChainWriter> Archiver::begin_chain(ChainName name, const Cut& cut) {
  const auto is_protected = archive_.bucket().protects_objects();
  if (!is_protected) return std::unexpected{is_protected.error()};
  if (!*is_protected)
    log::warn(
        "the archive's bucket ignores conditional writes, so two nodes that write at once can "
        "damage a chain");
  return ChainWriter::begin(archive_, name, cut);
}

// Continues this history's newest chain that has caught up, and a later one that is on its way.
Result<void> Archiver::open_chains(std::uint32_t history, const std::vector<Chain>& chains,
                                   const Cut& cut) {
  current_.reset();
  successor_.reset();
  needs_new_key_ = false;
  if (options_.data_keys.empty() && std::ranges::any_of(chains, &Chain::is_encrypted))
    return std::unexpected<std::string>{"the archive is encrypted, and USHER_DATA_KEY is not set"};
  for (auto chain = chains.rbegin(); chain != chains.rend() && !current_; ++chain) {
    if (chain->name.history != history || !chain->head) continue;
    const bool has_caught_up = chain->head->has_caught_up;
    if (!has_caught_up && (successor_ || !chain->has_current_key)) continue;
    auto resumed = ChainWriter::resume(archive_, chain->name, *chain->head, cut);
    if (!resumed) return std::unexpected{resumed.error()};
    (has_caught_up ? current_ : successor_) = *std::move(resumed);
    needs_new_key_ = current_ && !chain->has_current_key;
    if (has_caught_up) break;
  }
  if (!current_) current_ = std::exchange(successor_, std::nullopt);
  if (!current_) {
    auto begun = begin_chain({cut.taken_at, history}, cut);
    if (!begun) return std::unexpected{begun.error()};
    log::info("began a new chain in the archive", {{"chain", begun->name().text()}});
    current_ = *std::move(begun);
  }

  doomed_.clear();
  const ChainWriter& current = current_.value();
  if (!current.head().has_caught_up) return {};
  complete_at_ = current.head().complete_at;  // a restart must not hide how far it is behind
  for (const Chain& chain : chains) {
    if (chain.name == current.name() || (successor_ && chain.name == successor_->name())) continue;
    const auto head = chain.head ? chain.head : archive_.untrusted_head(chain.name);
    // One with more records may be all that is left of the real shop.
    if (head && !head->is_of_another_shop(current.head()) &&
        cut.taken_at - head->written_at > options_.keep_ms &&
        head->records() <= current.head().records())
      doomed_.push_back({chain.name, head->segments + 2});  // the head may be one behind
  }
  return {};
}

// The current chain is written until its successor has caught up.
Result<void> Archiver::renew(const Cut& cut) {
  const ChainName current = current_.value().name();
  if (!successor_) {
    if (!needs_new_key_ && cut.taken_at - current.created_at < options_.renew_every_ms) return {};
    const ChainName name{std::max(cut.taken_at, current.created_at + 1), current.history};
    auto begun = begin_chain(name, cut);
    if (!begun) return std::unexpected{begun.error()};
    successor_ = *std::move(begun);
  }
  const auto has_caught_up = successor_->append(cut, [this] { return is_round_over(); });
  if (!has_caught_up) return std::unexpected{has_caught_up.error()};
  if (!*has_caught_up) return {};
  log::info("renewed the archive", {{"chain", successor_->name().text()}});
  current_ = std::exchange(successor_, std::nullopt);
  needs_new_key_ = false;
  return {};
}

// From the end, so that what is left is a shorter chain, and with the head last.
void Archiver::delete_old_chains() {
  for (bool is_first = true; !doomed_.empty() && (is_first || !is_round_over()); is_first = false) {
    Doomed& chain = doomed_.front();
    const bool is_head = chain.objects == 0;
    const std::string name = is_head ? chain.name.head() : chain.name.segment(--chain.objects);
    if (auto removed = archive_.bucket().remove(name); !removed) {
      // A bucket that forbids deleting must not keep new records from being written.
      doomed_.clear();
      ++failures_;
      log::warn("an expired chain of the archive was not deleted", {{"why", removed.error()}});
    } else if (is_head) {
      log::info("deleted an expired chain of the archive", {{"chain", chain.name.text()}});
      doomed_.pop_front();
    }
  }
}

}  // namespace usher::archive
