// What other features may know of a show. They use this instead of Show::State, so that they do not
// depend on how a show stores its plan, places and sale rules.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/money.hpp"
#include "actors/market/domain/occasion.hpp"
#include "actors/market/domain/questions.hpp"
#include "actors/market/domain/shows/entry_rule.hpp"
#include "actors/market/domain/shows/show_message.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct ShowSummary {
  struct Returns {
    TimeMs until = 0;
    Money fee;
    bool is_open = false;
  };

  ShowId id;
  UserId seller;
  Occasion occasion;
  std::optional<Occasion> former;  // before its latest change since publication
  std::string description;
  std::string organizer;     // may be empty
  TimeMs trade_ends_at = 0;  // the start or the end of the sale, whichever is later
  bool is_upcoming = false;  // published, not cancelled, and before trade_ends_at
  bool is_draft = false;
  bool was_published = false;
  bool is_stopped = false;
  bool is_cancelled = false;
  bool is_taken_down = false;  // then its texts are removed
  std::string_view status;
  std::vector<std::string> categories;
  std::optional<std::uint64_t> resale_cap_percent;
  std::vector<ShowMessage> messages = {};
  bool needs_account = false;
  std::optional<Returns> returns = {};
  std::vector<Question> questions = {};
  std::map<std::uint64_t, EntryRule> entry_rules = {};  // by category
  std::optional<Money> resale_fee = {};
  std::optional<ProductionId> production = {};
  Version version = 0;
  TimeMs changed_at = 0;
};

Task<ShowSummary> show_summary(Invocation call, ShowId id);
// Possibly 250 ms old.
Task<ShowSummary> cached_show_summary(Invocation call, ShowId id);
// Rejected as authorise() does unless the caller may do this to the show.
Task<ShowSummary> show_summary_for(Invocation call, Action action, ShowId id);
// For display beside orders and tickets, and possibly 250 ms old. It never fails: what cannot be
// read is left out.
using Occasions = std::map<ShowId, Occasion>;
Task<Occasions> occasions_of(Invocation call, std::vector<ShowId> shows);
// Newest first.
Task<Page<ShowSummary>> show_summaries_of(Invocation call, UserId seller, PageRequest page);

}  // namespace usher
