// How the shop presents itself, and who operates it. Pages, mail and tickets carry the former.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

// Persisted: never renumber.
enum class ShopPart : std::uint8_t { logo = 1, imprint, terms, privacy, hall };
constexpr ShopPart last_of(ShopPart) { return ShopPart::hall; }
[[nodiscard]] std::string_view name_of(ShopPart part);

// A logo, a legal page or a seller's saved hall. Its id is a hash of its bytes and it never
// changes, so an order can name the terms that its buyer accepted.
struct ShopFile {
  using Key = ShopFileId;

  struct State {
    std::string bytes;  // a PNG file, Markdown or a SavedHall
    ShopPart part = ShopPart::logo;
    bool operator==(const State&) const = default;
  };
  struct Store {
    State file;
    bool operator==(const Store&) const = default;
  };
  struct Stored {
    State file;
    bool operator==(const Stored&) const = default;
  };
  using Command = std::variant<Store>;
  using Event = std::variant<Stored>;
  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs) {
    if (state) return Accepted<Event, Effect>{};
    return Accepted<Event, Effect>{{Stored{std::get<Store>(command).file}}, {}};
  }
  static State evolve(const State*, const Event& event) { return std::get<Stored>(event).file; }
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

// There is one, under the empty id.
struct ShopIdentity {
  using Key = Id<struct ShopIdentityTag>;

  static constexpr std::size_t operators_max = 20;

  // Each field may be empty.
  struct Details {
    std::string name = {};
    std::string colour = {};  // "#rrggbb"
    std::string email = {};
    std::string phone = {};
    bool operator==(const Details&) const = default;
  };
  struct File {
    ShopPart part = ShopPart::logo;
    ShopFileId id;
    bool operator==(const File&) const = default;
  };
  struct State {
    Details details = {};
    std::vector<File> files = {};                    // by part
    AddedField<std::vector<UserId>> operators = {};  // oldest first; never an empty list
    bool operator==(const State&) const = default;
    [[nodiscard]] bool has_operator(const UserId& user) const;
    [[nodiscard]] std::optional<ShopFileId> file(ShopPart part) const;
  };

  struct SetDetails {
    Details details;
    bool operator==(const SetDetails&) const = default;
  };
  struct SetFile {
    ShopPart part = ShopPart::logo;
    std::optional<ShopFileId> id;
    bool operator==(const SetFile&) const = default;
  };
  struct AddOperator {  // beyond operators_max: organisation_limit
    UserId user;
    bool must_be_first = false;  // otherwise already_exists
    bool operator==(const AddOperator&) const = default;
  };
  struct RemoveOperator {
    UserId user;
    bool operator==(const RemoveOperator&) const = default;
  };
  struct Changed {
    State identity;
    bool operator==(const Changed&) const = default;
  };
  using Command = std::variant<SetDetails, SetFile, AddOperator, RemoveOperator>;
  using Event = std::variant<Changed>;
  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State*, const Event& event) {
    return std::get<Changed>(event).identity;
  }
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

// The identity with its logo at hand.
struct Brand {
  ShopIdentity::State identity = {};
  std::string logo = {};  // a PNG file, or empty

  // "Town Theatre · box@example.org · 030 1234"
  [[nodiscard]] std::string contact_line() const;
};

}  // namespace usher
