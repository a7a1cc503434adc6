// `usher ledger export`: every entry of the ledger, written as it is read.
#include <nlohmann/json.hpp>

#include "cli/commands.hpp"
#include "cli/stopped_nodes.hpp"
#include "cli/stored_books.hpp"
#include "http/ledger/ledger_text.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace ledger_export {
namespace {

using http::LedgerText;

// For each shard, the journal that has most of it; null if none holds it.
std::vector<const Journal*> best_journals(const std::vector<ExportedDirectory>& directories) {
  std::vector<const Journal*> best(directories.empty() ? 0 : directories[0].journal->shard_count());
  const bool is_complete = directories.size() == 1 && directories[0].journal->has_feed();
  for (const ExportedDirectory& each : directories)
    for (const ShardNumber shard : each.journal->held_shards()) {
      // Without a log entry, the shard's first transfer to that node had not finished.
      if (!is_complete && each.journal->log_end(shard).index == 0) continue;
      if (!best[shard] || each.journal->shard_end(shard) > best[shard]->shard_end(shard))
        best[shard] = each.journal.get();
    }
  return best;
}

LedgerScope scope_of(const LedgerExport& wanted) {
  return wanted.is_for_venue ? LedgerScope::venue : LedgerScope::ledger;
}

LedgerText text_for(const LedgerExport& wanted, const Currency& currency) {
  return {wanted.format == "csv" ? LedgerText::Format::csv : LedgerText::Format::hledger, currency,
          scope_of(wanted), wanted.time_zone};
}

int from_directories(LedgerExport wanted) {
  const auto nodes = open_stopped_nodes(wanted.data);
  if (!nodes) return 1;
  const auto journals = best_journals(nodes->directories);
  const auto shards = static_cast<ShardNumber>(journals.size());
  ShardSet missing;
  for (ShardNumber shard = 0; shard < shards; ++shard)
    if (!journals[shard]) missing.push_back(shard);
  if (!missing.empty()) return fail_for_missing(missing);
  const auto books = read_stored_books(journals);
  if (!books) return fail("the ledger cannot be read; run `usher verify`");
  wanted.is_for_venue = wanted.is_for_venue || books->is_venue;
  if (wanted.time_zone.empty()) wanted.time_zone = books->time_zone;
  LedgerText text = text_for(wanted, nodes->currency);
  Output out;
  out.print(text.header());
  for (ShardNumber shard = 0; shard < shards; ++shard)
    for (std::optional<Offset> from = 0; from && !out.failed();) {
      const auto part = read_ledger(*journals[shard], shard, *from, scope_of(wanted));
      if (!part) return out.finish(fail("the ledger cannot be read; run `usher verify`"));
      for (const LedgerLine& line : part->lines)
        out.print(text.lines_of(http::exported_entry(line)));
      from = part->next;
    }
  return out.finish(0);
}

std::optional<LedgerAccount> account_named(const std::string& name) {
  for (int number = 1; number <= static_cast<int>(last_of(LedgerAccount{})); ++number)
    if (const auto account = static_cast<LedgerAccount>(number); name_of(account) == name)
      return account;
  return std::nullopt;
}

// nullopt if it names an account that only a newer version has.
std::optional<http::ExportedEntry> entry_in(const nlohmann::json& row) {
  http::ExportedEntry entry{.at = row.at("at").get<std::string>(),
                            .mode = row.at("mode").get<std::string>(),
                            .cause = row.at("cause").get<std::string>(),
                            .order = row.value("orderId", ""),
                            .payment = row.value("paymentId", ""),
                            .show = row.value("showId", ""),
                            .buyer = row.value("buyerId", ""),
                            .payee = row.value("payeeId", ""),
                            .reference = row.value("reference", "")};
  for (const auto& posting : row.at("postings")) {
    const auto account = account_named(posting.at("account").get<std::string>());
    if (!account) return std::nullopt;
    entry.postings.push_back({*account, {posting.at("amountMinor").get<std::int64_t>()}});
  }
  return entry;
}

int from_node(LedgerExport wanted) {
  const std::string& node = wanted.node;
  const auto settings = read_from_node(node, "/api/config");
  if (!settings) return fail(settings.error());
  const auto config = nlohmann::json::parse(settings->body);
  const auto code = config.at("currency").get<std::string>();
  wanted.is_for_venue = wanted.is_for_venue || config.value("singleVenue", false);
  if (wanted.time_zone.empty()) {
    const auto overview = read_from_node(node, "/api/admin/ledger");
    if (!overview) return fail(overview.error());
    wanted.time_zone = nlohmann::json::parse(overview->body).value("timeZone", "UTC");
  }
  LedgerText text = text_for(wanted, {code, config.at("currencyDecimals").get<int>()});
  Output out;
  auto page = read_from_node(
      node, std::string{"/api/admin/ledger/entries"} + (wanted.is_for_venue ? "?venue=true" : ""));
  if (page) out.print(text.header());
  for (; page; page = read_from_node(node, *page->next)) {
    for (const auto& row : nlohmann::json::parse(page->body)) {
      const auto entry = entry_in(row);
      if (!entry) return out.finish(fail(node + " has an account that this version does not know"));
      out.print(text.lines_of(*entry));
    }
    if (!page->next || out.failed()) return out.finish(0);
  }
  return out.finish(fail(page.error()));
}

}  // namespace
}  // namespace ledger_export

int export_ledger(const LedgerExport& wanted) {
  if (wanted.node.empty()) return ledger_export::from_directories(wanted);
  try {
    return ledger_export::from_node(wanted);
  } catch (const nlohmann::json::exception&) {
    return fail(wanted.node + " did not answer with a ledger");
  }
}

}  // namespace usher::cli
