// `usher restore --from` and `usher archive check`.
#include <cctz/time_zone.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <format>
#include <memory>
#include <utility>

#include "actors/market/archive/chain_reader.hpp"
#include "actors/market/wiring/restored_shop.hpp"
#include "base/clock.hpp"
#include "cli/commands.hpp"
#include "config/units.hpp"
#include "http/front/json.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"
#include "server/archive_options.hpp"
#include "service/process/output.hpp"
#include "service/process/progress.hpp"

namespace usher::cli {
namespace archive_commands {
namespace {

using archive::Archive, archive::Chain, archive::Head, archive::ReadFault, archive::Result;

struct Opened {
  std::unique_ptr<Archive> archive;
  std::vector<Chain> chains;
};

Result<Opened> open(const std::string& url) {
  const auto secrets = secrets_from_environment();
  if (!secrets) return std::unexpected{to_text(secrets.error())};
  auto bucket = archive::open_bucket(bucket_options(url, *secrets));
  if (!bucket) return std::unexpected{url + ": " + bucket.error()};
  auto opened = std::make_unique<Archive>(*std::move(bucket), secrets->data_keys);
  auto chains = opened->chains();
  if (!chains) return std::unexpected{chains.error()};
  return Opened{std::move(opened), *std::move(chains)};
}

std::string list_of(const std::vector<Chain>& chains) {
  std::string text;
  for (const Chain& chain : chains) {
    text +=
        "chain " + chain.name.text() + ", begun " + http::iso_time(chain.name.created_at) + ": ";
    if (!chain.head)
      text += chain.head.error();
    else if (!chain.head->has_caught_up)
      text += "its first upload has not finished";
    else
      text += std::format("{} events, complete until {}", chain.head->records(),
                          http::iso_time(chain.head->complete_at));
    text += '\n';
  }
  return text;
}

Result<Chain> chosen(const std::vector<Chain>& chains, const ArchiveChoice& choice) {
  const auto at_url = [&](const std::string& why) { return choice.url + ": " + why; };
  if (choice.chain.empty()) return archive::newest_chain(chains).transform_error(at_url);
  for (const Chain& chain : chains)
    if (chain.name.text() == choice.chain) return chain;
  return std::unexpected{at_url("there is no chain " + choice.chain)};
}

std::string text_of(const ReadFault& fault) {
  if (!fault.restorable_until) return fault.why;
  if (*fault.restorable_until == 0)
    return fault.why + ". Until that is put right, no time of this chain can be restored";
  return fault.why + ". The last restorable time of this chain is " +
         http::iso_time(*fault.restorable_until);
}

std::string age_text(std::int64_t seconds) {
  constexpr std::int64_t minute = 60, hour = 60 * minute;
  if (seconds < 2 * minute) return std::format("{} s", seconds);
  return seconds < 2 * hour ? std::format("{} minutes", seconds / minute)
                            : std::format("{} hours", seconds / hour);
}

std::string summary_of(const Chain& chain, const Head& read) {
  return std::format("{} events of chain {}, complete until {}", read.records(), chain.name.text(),
                     http::iso_time(read.complete_at));
}

std::expected<Head, ReadFault> read_with_progress(const char* what, const Archive& archive,
                                                  const Chain& chain, const Head& head,
                                                  std::optional<TimeMs> until,
                                                  const archive::TakeRecords& take) {
  Progress progress{what};
  std::uint64_t done = 0;
  return archive::read_chain(archive, chain, head, until, [&](auto page) {
    done += page.size();
    progress.at(done, std::max(done, head.records()));
    return take(std::move(page));
  });
}

std::expected<Head, ReadFault> fill(const std::filesystem::path& folder, const Archive& archive,
                                    const Chain& chain, const Head& head,
                                    std::optional<TimeMs> until) {
  const auto other = [](std::string why) { return std::unexpected{ReadFault{std::move(why)}}; };
  RocksdbOptions options;
  options.syncs = false;
  const auto store = RocksdbStore::open(folder, options);
  if (!store) return other(store.error());
  auto filler =
      StoreFiller::open(**store, static_cast<ShardNumber>(head.ends.size()), derive_shop_records);
  if (!filler) return other(filler.error());
  auto read = read_with_progress("restore", archive, chain, head, until, [&](auto page) {
    if (std::string fault = fault_of_room(folder, options.write_buffers_bytes); !fault.empty())
      return Result<void>{std::unexpected{std::move(fault)}};
    return filler->add(std::move(page));
  });
  if (!read) return read;
  if (until && read->records() == 0) return other("the shop has no events until that time");
  if (auto finished = filler->finish(read->ends, read->extras); !finished)
    return other(finished.error());
  return read;
}

Result<void> begin_history(const std::filesystem::path& folder, bool is_cut_short) {
  const auto store = RocksdbStore::open(folder);
  if (!store) return std::unexpected{store.error()};
  if (is_cut_short)
    if (const auto checked = check_point_in_time(**store); !checked)
      return std::unexpected{checked.error() + ". Nothing was restored"};
  return begin_restored_shop(**store);
}

// The archive goes on with the live shards during an outage.
bool ends_unevenly(const Head& read) {
  constexpr DurationMs tolerated_ms = 60'000;
  constexpr std::int64_t us_per_ms = 1'000;
  return std::any_of(read.ends.begin(), read.ends.end(), [&](const keys::ShardTail& end) {
    return end.stamp / us_per_ms > read.complete_at + tolerated_ms;
  });
}

}  // namespace
}  // namespace archive_commands

std::optional<TimeMs> parse_instant(const std::string& text) {
  cctz::time_point<std::chrono::milliseconds> time;
  for (const char* format : {"%Y-%m-%dT%H:%M:%E*S%Ez", "%Y-%m-%dT%H:%M%Ez",
                             "%Y-%m-%d %H:%M:%E*S%Ez", "%Y-%m-%d %H:%M%Ez"})
    if (cctz::parse(format, text, cctz::utc_time_zone(), &time))
      return std::max<TimeMs>(1, time.time_since_epoch().count());
  return std::nullopt;
}

int restore_archive(const ArchiveChoice& choice, std::optional<TimeMs> until,
                    const std::filesystem::path& data) {
  using namespace archive_commands;
  const auto opened = open(choice.url);
  if (!opened) return fail(opened.error());
  auto chain = chosen(opened->chains, choice);
  if (chain && choice.chain.empty())
    if (const std::string doubt = doubt_about(*chain, opened->chains); !doubt.empty())
      chain = std::unexpected{doubt + ": choose one with --chain"};
  if (!chain) {
    std::fputs(list_of(opened->chains).c_str(), stderr);
    return fail(chain.error());
  }
  const auto refuse = [](const ReadFault& fault) {
    return fail(archive_commands::text_of(fault) + ". Nothing was restored");
  };
  const auto head = archive::usable_head(*opened->archive, *chain);
  if (!head) return refuse(head.error());
  const auto place = PlaceAside::make(data, 0);
  if (!place) return fail(place.error());
  const auto read = fill((*place)->path(), *opened->archive, *chain, *head, until);
  if (!read) return refuse(read.error());
  const auto made = begin_history((*place)->path(), until.has_value()).and_then([&] {
    return (*place)->move_up();
  });
  if (!made) return fail(made.error());
  std::string text = "restored " + summary_of(*chain, *read) + ", to " + data.string() +
                     "; check it with: usher verify " + data.string() + "\n";
  if (ends_unevenly(*read))
    text += "some shards were down after that time, and the others have later events too\n";
  return print_only(text);
}

int check_archive(const ArchiveChoice& choice) {
  using namespace archive_commands;
  const auto opened = open(choice.url);
  if (!opened) return fail(opened.error());
  Output output;
  output.print(list_of(opened->chains));
  if (!output.flush()) return output.finish(1);
  const auto chain = chosen(opened->chains, choice);
  if (!chain) return fail(chain.error());
  const auto read = archive::usable_head(*opened->archive, *chain).and_then([&](const Head& head) {
    return read_with_progress("check", *opened->archive, *chain, head, std::nullopt,
                              [](const auto&) { return Result<void>{}; });
  });
  if (!read) return fail(archive_commands::text_of(read.error()));
  if (const auto first = opened->archive->first_head(chain->name); !first)
    return fail(first.error().why + ". The chain can be restored as long as its head is intact");
  if (const std::string doubt = doubt_about(*chain, opened->chains);
      choice.chain.empty() && !doubt.empty())
    output.print(doubt + ", so a restore needs --chain\n");
  // An idle shop renews its head every minute.
  constexpr DurationMs noted_age_ms = 5 * DurationMs{60'000}, second_ms = 1'000;
  const DurationMs age_ms = WallClock{}.now_ms() - read->complete_at;
  const std::string behind = "the archive lacks the last " + age_text(age_ms / second_ms) +
                             ": the shop is stopped, or cannot write to it";
  if (const auto most_ms = parse_duration_ms(choice.max_age); most_ms && age_ms > *most_ms)
    return output.flush() ? fail(behind) : output.finish(1);
  if (age_ms > noted_age_ms && choice.max_age.empty()) output.print(behind + "\n");
  output.print("intact: " + summary_of(*chain, *read) + "\n");
  return output.finish(0);
}

}  // namespace usher::cli
