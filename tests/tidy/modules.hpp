// Dependency rules inside a layer. rules.hpp checks the arrows between layers.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "tests/tidy/rules.hpp"

namespace usher::tidy {

struct Module {
  std::string_view name;
  // Path prefixes relative to the layer. A public header stays at the top of its layer, so it is
  // listed with the folder that implements it. The empty prefix matches the remaining top-level
  // files, and comes last.
  std::vector<std::string_view> members;
  std::vector<std::string_view> uses;  // names of modules, or single headers
};

struct ModularLayer {
  std::string_view folder;
  std::vector<Module> modules;

  [[nodiscard]] std::string_view relative(std::string_view path) const {
    return path.substr(folder.size() + 1);
  }

  [[nodiscard]] const Module* module_of(std::string_view path) const {
    const std::string_view name = relative(path);
    const bool is_top_level = !name.contains('/');
    for (const Module& candidate : modules)
      for (const std::string_view prefix : candidate.members)
        if (prefix.empty() ? is_top_level : name.starts_with(prefix)) return &candidate;
    return nullptr;
  }
};

// Every module may also use the "core" of its layer.
inline const std::vector<ModularLayer>& modular_layers() {
  static const std::vector<ModularLayer> layers = {
      {"actors/runtime",
       {{"node",
         {"runtime_node.", "runtime.cpp"},
         {"door", "entities", "scheduling", "routing", "replication", "placement", "projections"}},
        {"queries", {"queries/"}, {"door"}},
        {"door", {"door.", "tasks/door_tasks."}, {"routing", "projections"}},
        {"requests", {"entities/any_request."}, {"projections"}},
        {"entities", {"entities/"}, {"door", "requests", "routing", "projections"}},
        {"replication", {"replication/"}, {"routing", "placement"}},
        // Routing passes a peer's scrub and export requests to their handlers.
        {"routing",
         {"routing/", "outbox."},
         {"requests", "replication/comparison.hpp", "replication/replica_export.hpp"}},
        {"placement", {"placement/"}, {}},
        {"scheduling", {"scheduling/"}, {}},
        {"projections", {"projections/"}, {}},
        {"core", {"model/", "codec/", "tasks/", ""}, {}}}},
      {"actors/market",
       {{"wiring",
         {"wiring/"},
         {"customers",   "mail",       "events",       "delivery", "subscriptions", "admission",
          "sales",       "allocation", "waiting room", "shows",    "tickets",       "accounts",
          "outbox",      "payments",   "search",       "ledger",   "totals",        "organisations",
          "productions", "audience",   "codes",        "invoices", "identity",      "venues",
          "baskets",     "migration"}},
        {"migration", {"migration/"}, {"ledger", "sales", "shows", "accounts"}},
        {"baskets",
         {"baskets/"},
         {"sales", "allocation", "shows", "seating", "venues", "organisations/membership.hpp",
          "ledger", "payments/payment_gateway.hpp"}},
        {"venues", {"venues/"}, {"identity", "seating"}},
        {"audience",
         {"audience/"},
         {"admission", "sales", "allocation", "shows", "tickets", "organisations/membership.hpp",
          "accounts", "totals", "ledger/ledger_service.hpp", "outbox",
          "payments/payment_gateway.hpp"}},
        {"invoices",
         {"invoices/"},
         {"printing", "language", "shows/show_summary.hpp", "shows/local_time.hpp",
          "shows/show_service.hpp", "organisations/organisation_records.hpp"}},
        {"language", {"language/"}, {"shows/local_time.hpp"}},
        {"identity", {"identity/"}, {}},
        {"codes", {"codes/"}, {"allocation", "shows", "sales/order_service.hpp"}},
        {"totals", {"ledger/totals/"}, {"shows/local_time.hpp"}},
        {"ledger",
         {"ledger/"},
         {"totals", "sales", "organisations/membership.hpp", "accounts", "outbox", "payments",
          "tickets/ticket_service.hpp", "shows/local_time.hpp", "invoices/seller_zone.hpp"}},
        {"customers",
         {"customers/"},
         {"admission", "sales", "allocation", "shows/show_summary.hpp", "shows/show_control.hpp",
          "tickets", "organisations", "accounts", "outbox", "identity", "ledger/payouts.hpp",
          "payments/payment_gateway.hpp", "ledger/ledger_service.hpp"}},
        {"printing", {"mail/printing/"}, {"language"}},
        {"mail",
         {"mail/"},
         {"printing", "admission", "ledger/ledger_service.hpp", "sales/order_service.hpp",
          "sales/order_access.hpp", "sales/payment_service.hpp", "sales/paced_call.hpp",
          "sales/parts.hpp", "shows/show_summary.hpp", "shows/local_time.hpp", "shows/calendar.hpp",
          "accounts", "organisations", "outbox", "payments/payment_gateway.hpp", "language",
          "identity", "tickets/ticket_service.hpp"}},
        {"delivery", {"events/delivery/"}, {"events", "subscriptions", "outbound"}},
        {"subscriptions", {"events/subscriptions/"}, {}},
        {"events", {"events/"}, {"subscriptions", "tickets/hidden_listings.hpp"}},
        {"admission",
         {"admission/"},
         {"sales", "shows/show_summary.hpp", "tickets", "accounts", "search", "outbox",
          "ledger/restore_wait.hpp", "ledger/books.hpp", "shows/local_time.hpp",
          "ledger/ledger_service.hpp", "payments/payment_gateway.hpp"}},
        {"sales",
         {"sales/"},
         {"codes", "allocation", "waiting room", "shows/show_summary.hpp",
          "organisations/membership.hpp", "tickets", "outbox", "payments", "search", "accounts",
          "identity", "ledger/restore_wait.hpp", "invoices", "ledger/ledger_service.hpp"}},
        {"allocation",
         {"shows/allocation/"},
         {"shows", "seating", "totals", "tickets/buyer_limit.hpp"}},
        {"waiting room", {"shows/waiting_room/"}, {"shows", "accounts/sealed_tokens.hpp"}},
        {"seating", {"shows/seating/"}, {}},
        {"productions",
         {"shows/productions/"},
         {"shows", "shows/allocation/replanning.hpp", "organisations/membership.hpp"}},
        {"shows",
         {"shows/"},
         {"seating", "organisations/membership.hpp", "search", "migration/missed_edits.hpp"}},
        {"organisations", {"organisations/"}, {"accounts", "outbox"}},
        {"tickets", {"tickets/"}, {"search"}},
        {"accounts", {"accounts/"}, {"outbox"}},
        {"outbox", {"outbox/"}, {}},
        {"payments", {"payments/"}, {"outbound"}},
        {"archive", {"archive/"}, {"outbound"}},
        {"search", {"search/"}, {}},
        {"outbound", {"outbound/"}, {}},
        {"core", {"core/", "domain/", "market.hpp"}, {}}}},
      {"actors/market/domain",
       {{"ledger", {"ledger/"}, {"sales"}},
        {"invoices", {"invoices/"}, {"sales"}},
        {"sales", {"sales/"}, {"tickets"}},
        {"codes", {"codes/"}, {"shows"}},
        {"venues", {"venues/"}, {}},
        {"admission", {"admission/"}, {"tickets"}},
        {"organisations", {"organisations/"}, {}},
        {"identity", {"identity/"}, {}},
        {"outbox", {"outbox/"}, {}},
        {"shows", {"shows/"}, {}},
        {"tickets", {"tickets/"}, {}},
        {"accounts", {"accounts/"}, {}},
        {"events", {"events/"}, {}},
        {"core", {""}, {}}}},
      {"actors/cluster",
       {{"transport", {"transport/"}, {"membership"}}, {"membership", {"membership/"}, {}}}},
      {"persistence",
       {{"rocksdb", {"rocksdb/"}, {"journal", "wal", "files"}},
        {"journal", {"journal/"}, {"wal"}},
        {"wal", {"wal/", "key_layout."}, {"files"}},
        {"files", {"files/"}, {}},
        {"core", {""}, {}}}},
      {"http/front",
       {{"net", {"net/", "front."}, {"protocol", "sse"}},
        {"sse", {"sse/", "event_streams.", "public_event.", "stream_answer."}, {}},
        {"protocol", {"protocol/"}, {}},
        {"core", {""}, {}}}},
      {"service",
       {{"commands", {"serving.", "offline."}, {"cluster", "process"}},
        {"cluster", {"cluster"}, {"process"}},
        {"process", {"process/"}, {}},
        {"core", {""}, {}}}},
  };
  return layers;
}

inline Offences wrong_module_directions(const File& file) {
  Offences offences;
  for (const ModularLayer& layer : modular_layers()) {
    if (!file.is_cpp() || !is_below(file.path, layer.folder)) continue;
    const Module* from = layer.module_of(file.path);
    if (!from) return {file.path + ": in no module: add its folder to tests/tidy/modules.hpp"};
    const auto uses = [from](std::string_view name) {
      return std::find(from->uses.begin(), from->uses.end(), name) != from->uses.end();
    };
    for (const Include& include : includes_of(file)) {
      if (!include.is_ours || !is_below(include.name, layer.folder)) continue;
      const Module* to = layer.module_of(include.name);
      if (to && (to == from || to->name == "core" || uses(to->name))) continue;
      if (uses(layer.relative(include.name))) continue;
      offences.push_back(at(file, include.line_index,
                            std::string{from->name} + " may not include " + include.name));
    }
  }
  return offences;
}

// The sources under `folders` that reach `header`, or any header with that prefix, through any
// chain of includes. Each offence names the chain.
inline Offences reaching(const std::vector<File>& files,
                         const std::vector<std::string_view>& folders, std::string_view header) {
  std::map<std::string, std::vector<std::string>> includers;
  for (const File& file : files)
    if (file.is_cpp() && !is_below(file.path, "tests") && !is_below(file.path, "bench"))
      for (const Include& include : includes_of(file))
        includers[include.name.starts_with(header) ? std::string{header} : include.name].push_back(
            file.path);
  std::vector<std::string> reached{std::string{header}};
  std::map<std::string, std::string> chains{{reached.front(), reached.front()}};
  Offences offences;
  for (std::size_t i = 0; i < reached.size(); ++i)
    for (const std::string& path : includers[reached[i]]) {
      if (!chains.emplace(path, path + " -> " + chains[reached[i]]).second) continue;
      reached.push_back(path);
      for (const std::string_view folder : folders)
        if (is_below(path, folder)) offences.push_back(chains[path]);
    }
  return offences;
}

}  // namespace usher::tidy
