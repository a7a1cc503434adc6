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
    const bool is_top_level = name.find('/') == std::string_view::npos;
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
         {"door.", "runtime_node.", "runtime.cpp"},
         {"entities", "scheduling", "routing", "replication", "placement", "projections"}},
        {"queries", {"queries/"}, {"door.hpp"}},
        {"entities", {"entities/"}, {"routing", "projections"}},
        {"replication", {"replication/"}, {"routing", "placement"}},
        // Routing passes a peer's scrub and export requests to their handlers.
        {"routing",
         {"routing/", "outbox."},
         {"replication/comparison.hpp", "replication/replica_export.hpp"}},
        {"placement", {"placement/"}, {}},
        {"scheduling", {"scheduling/"}, {}},
        {"projections", {"projections/"}, {}},
        {"core", {"model/", "codec/", ""}, {}}}},
      {"actors/cluster",
       {{"transport", {"transport/"}, {"membership"}}, {"membership", {"membership/"}, {}}}},
      {"persistence",
       {{"rocksdb", {"rocksdb/"}, {"journal", "wal", "files"}},
        {"memory store", {"memory_store."}, {"wal"}},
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

}  // namespace usher::tidy
