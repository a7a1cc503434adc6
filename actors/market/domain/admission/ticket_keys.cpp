#include "actors/market/domain/admission/ticket_keys.hpp"

#include <algorithm>

#include "base/invariant.hpp"

namespace usher {
namespace {

bool is_revoked_key(const SigningKey& key) { return key.revoked; }

}  // namespace

const SigningKey* TicketKeys::State::find(SigningKey::Number number) const {
  for (const SigningKey& key : keys)
    if (key.number() == number) return &key;
  return nullptr;
}

const SigningKey& TicketKeys::State::signer_of(const CodeId& code) const {
  INVARIANT(!keys.empty());
  for (std::size_t i = 0; i + 1 < keys.size(); ++i) {
    const CodeId next_from = CodeId::draw(keys[i + 1].signs_from * 1000, 0, 0);
    if (!keys[i].revoked && code.by_time() < next_from.by_time()) return keys[i];
  }
  return keys.back();
}

TicketKeys::Decision TicketKeys::decide(const State* state, const Command& command, TimeMs) {
  using Done = Accepted<Event, Effect>;
  if (const auto* add = std::get_if<Add>(&command)) {
    if (!state) return Done{{Added{add->key}}, {}};
    if (add->only_as_first) return Done{};
    if (add->only_after_plain && state->keys.back().sealed_seed) return Done{};
    if (const SigningKey* known = state->find(add->key.number())) {
      if (known->public_key == add->key.public_key) return Done{};  // a retry
      return reject(Rejection::already_exists);
    }
    if (state->keys.size() >= keys_max && !state->keys.front().revoked)
      return reject(Rejection::too_many_keys);
    return Done{{Added{add->key}}, {}};
  }
  const SigningKey* key = state ? state->find(std::get<Revoke>(command).number) : nullptr;
  if (!key) return reject(Rejection::not_found);
  if (key == &state->keys.back()) return reject(Rejection::key_in_use);  // K1
  return key->revoked ? Done{} : Done{{Revoked{key->number()}}, {}};
}

TicketKeys::State TicketKeys::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  if (const auto* added = std::get_if<Added>(&event)) {
    if (next.keys.size() >= keys_max)
      next.keys.erase(next.keys.begin(),
                      std::find_if_not(next.keys.begin(), next.keys.end(), is_revoked_key));
    next.keys.push_back(added->key);
    return next;
  }
  for (SigningKey& key : next.keys)
    if (key.number() == std::get<Revoked>(event).number) key.revoked = true;
  return next;
}

}  // namespace usher
