// A data directory remembers the keys that it was served with, in one file for each variable. A key
// that is missing or different is usually a mistake in the deployment. It would sign users out,
// make secrets unreadable, or sell for other money than before.
#pragma once

#include <array>
#include <expected>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "config/config.hpp"
#include "persistence/journal.hpp"

namespace usher::cli {

inline constexpr std::array<std::string_view, 3> remembered_keys{"JWT_KEY", "USHER_DATA_KEY",
                                                                 "STRIPE_KEY"};

class KeyFingerprints {
 public:
  // `session_key`: JWT_KEY, or the development key in its place.
  KeyFingerprints(std::filesystem::path data, const Secrets& secrets,
                  const std::string& session_key);

  // One line for each key that has changed without an announcement. Empty if the node may start.
  // Without the journal, only the fingerprints are compared.
  [[nodiscard]] std::string unannounced_changes(const Journal* journal) const;
  // Stores the present keys' fingerprints, which ends an announcement.
  [[nodiscard]] std::expected<void, std::string> remember() const;

 private:
  struct Variable {
    std::string_view name;
    std::vector<std::string> keys;  // none if it is not set
    // A development key or Stripe's test key, which a real one may replace unannounced.
    bool is_for_testing = false;

    [[nodiscard]] std::string file_text() const;
    [[nodiscard]] bool continues(std::string remembered) const;
  };

  std::filesystem::path data_;
  std::array<Variable, remembered_keys.size()> variables_;
};

// Lets the next start have another value for this variable, or none.
[[nodiscard]] std::expected<void, std::string> announce_new_key(const std::filesystem::path& data,
                                                                std::string_view variable);

}  // namespace usher::cli
