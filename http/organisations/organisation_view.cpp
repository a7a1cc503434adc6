// Organisations as JSON. Each function leaves its object open, so that a route can add fields.
#include "http/front/json.hpp"
#include "http/organisations/access.hpp"

namespace usher::http {

JsonWriter& begin_organisation(JsonWriter& json, const Organisation::State& organisation) {
  json.begin_object().field("id", organisation.seller.text).field("name", organisation.name);
  json.field("personal", organisation.is_personal);
  json.field("approved", organisation.standing.is_approved);
  if (organisation.needs_second_factor) json.field("requiresSecondFactor", true);
  return json.field("blocked", organisation.is_blocked());
}

JsonWriter& begin_member(JsonWriter& json, const Organisation::Member& member) {
  return json.begin_object().field("userId", member.user.text).field("role", name_of(member.role));
}

JsonWriter& begin_invitation(JsonWriter& json, const Organisation::Invitation& invitation) {
  json.begin_object().field("id", invitation.id.hex()).field("email", invitation.email);
  return json.field("role", name_of(invitation.role))
      .field("expiresAt", iso_time(invitation.until));
}

JsonWriter& begin_api_key(JsonWriter& json, const Organisation::ApiKey& key) {
  json.begin_object().field("id", key.id.hex()).field("label", key.label);
  json.field("role", name_of(key.role)).field("createdBy", key.by.text);
  return json.field("createdAt", iso_time(key.created_at));
}

}  // namespace usher::http
