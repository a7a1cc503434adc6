#include "server/key_fingerprints.hpp"

#include <format>
#include <fstream>
#include <iterator>
#include <sstream>
#include <system_error>
#include <utility>

#include "actors/cluster/membership/small_file.hpp"
#include "actors/market/admission/key_ring.hpp"
#include "actors/market/core/sealing.hpp"
#include "base/byte_order_mark.hpp"
#include "base/hex.hpp"
#include "config/facts.hpp"

namespace usher::cli {
namespace key_fingerprints {
namespace {

constexpr std::string_view testing_line = "test\n";

// It has one fingerprint on each line, after `testing_line` for a test key. An empty file is an
// announced change.
std::filesystem::path file_of(const std::filesystem::path& data, std::string_view variable) {
  return data / std::format("{}.fingerprint", variable);
}

std::string text_of(std::ifstream& in) { return {std::istreambuf_iterator<char>{in}, {}}; }

}  // namespace
}  // namespace key_fingerprints

KeyFingerprints::KeyFingerprints(std::filesystem::path data, const Secrets& secrets,
                                 const std::string& session_key)
    : data_(std::move(data)),
      variables_{{{"JWT_KEY", {std::string{without_bom(session_key)}}, !secrets.jwt_key},
                  {"USHER_DATA_KEY", secrets.data_keys},
                  {"STRIPE_KEY", {}}}} {
  if (!secrets.stripe_key) return;
  variables_.back().keys = {*secrets.stripe_key};
  variables_.back().is_for_testing = is_stripe_test_key(*secrets.stripe_key);
}

std::string KeyFingerprints::Variable::file_text() const {
  constexpr std::size_t bytes = 12;
  std::string text{is_for_testing ? key_fingerprints::testing_line : ""};
  for (const std::string& key : keys)
    text += to_hex(hmac_of(key, "usher: fingerprint").substr(0, bytes)) + '\n';
  return text;
}

// Keys may be added, as when a new data key is put before the old one.
bool KeyFingerprints::Variable::continues(std::string remembered) const {
  if (remembered.starts_with(key_fingerprints::testing_line)) {
    if (!keys.empty() && !is_for_testing) return true;
    remembered.erase(0, key_fingerprints::testing_line.size());
  }
  const std::string present = file_text();
  std::istringstream lines{remembered};
  for (std::string line; lines >> line;)
    if (!present.contains(line)) return false;
  return true;
}

std::string KeyFingerprints::unannounced_changes(const Journal* journal) const {
  std::string changes;
  for (const Variable& variable : variables_) {
    const auto file = key_fingerprints::file_of(data_, variable.name);
    std::ifstream in{file};
    if (std::error_code ignored; !in && std::filesystem::exists(file, ignored))
      return "cannot read " + file.string();
    // A restored directory and one of 0.5.0 have no fingerprints, but the store tests the data key.
    const bool is_same = in ? variable.continues(key_fingerprints::text_of(in))
                            : variable.name != "USHER_DATA_KEY" || !journal ||
                                  KeyRing::opens_stored_keys(*journal, variable.keys);
    if (is_same) continue;
    const bool is_unset =
        variable.keys.empty() || (variable.name == "JWT_KEY" && variable.is_for_testing);
    changes += std::format(
        "{0}{1} {3} the key that {2} was served with. Put that key back. If the change is "
        "intended, run `usher announce {2} --new-key {1}` first",
        changes.empty() ? "" : "\n", variable.name, data_.string(),
        is_unset ? "is not set, but must have" : "does not have");
  }
  return changes;
}

std::expected<void, std::string> KeyFingerprints::remember() const {
  for (const Variable& variable : variables_) {
    const auto file = key_fingerprints::file_of(data_, variable.name);
    const std::string text = variable.file_text();
    if (std::ifstream in{file}; key_fingerprints::text_of(in) == text) continue;
    if (auto written = replace_file(file, text); !written) return written;
  }
  return {};
}

std::expected<void, std::string> announce_new_key(const std::filesystem::path& data,
                                                  std::string_view variable) {
  const auto file = key_fingerprints::file_of(data, variable);
  if (auto written = replace_file(file, ""); !written) return written;
  // The operator may be root, and the node another user.
  using std::filesystem::perms;
  std::error_code error;
  permissions(file, perms::group_read | perms::others_read, std::filesystem::perm_options::add,
              error);
  if (error) return std::unexpected{"cannot change the mode of " + file.string()};
  return {};
}

}  // namespace usher::cli
