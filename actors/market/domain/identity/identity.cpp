#include "actors/market/domain/identity/identity.hpp"

#include <algorithm>
#include <array>

namespace usher {

std::string_view name_of(ShopPart part) {
  constexpr std::array names = {"logo", "imprint", "terms", "privacy", "hall"};
  return names.at(static_cast<std::size_t>(part) - 1);
}

std::optional<ShopFileId> ShopIdentity::State::file(ShopPart part) const {
  const auto found = std::ranges::find(files, part, &File::part);
  return found == files.end() ? std::nullopt : std::optional{found->id};
}

bool ShopIdentity::State::has_operator(const UserId& user) const {
  return operators && std::ranges::contains(*operators, user);
}

ShopIdentity::Decision ShopIdentity::decide(const State* state, const Command& command, TimeMs) {
  State next = state ? *state : State{};
  if (const auto* set = std::get_if<SetFile>(&command)) {
    std::erase_if(next.files, [&](const File& each) { return each.part == set->part; });
    if (set->id) next.files.push_back({set->part, *set->id});
    std::ranges::sort(next.files, {}, &File::part);
  } else if (const auto* add = std::get_if<AddOperator>(&command)) {
    if (next.has_operator(add->user)) return Accepted<Event, Effect>{};
    if (!next.operators) next.operators.emplace();
    if (add->must_be_first && !next.operators->empty()) return reject(Rejection::already_exists);
    if (next.operators->size() >= operators_max) return reject(Rejection::organisation_limit);
    next.operators->push_back(add->user);
  } else if (const auto* remove = std::get_if<RemoveOperator>(&command)) {
    if (!next.has_operator(remove->user)) return reject(Rejection::not_found);
    std::erase(*next.operators, remove->user);
    if (next.operators->empty()) next.operators.reset();
  } else {
    next.details = std::get<SetDetails>(command).details;
  }
  if (state && next == *state) return Accepted<Event, Effect>{};
  return Accepted<Event, Effect>{{Changed{std::move(next)}}, {}};
}

std::string Brand::contact_line() const {
  const ShopIdentity::Details& shop = identity.details;
  std::string line;
  for (const std::string* part : {&shop.name, &shop.email, &shop.phone})
    if (!part->empty()) line.append(line.empty() ? "" : " · ").append(*part);
  return line;
}

}  // namespace usher
