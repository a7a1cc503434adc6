// Organisations as JSON. Each function leaves its object open, so that a route can add fields.
#pragma once

#include "actors/market/domain/organisations/organisation.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

JsonWriter& begin_organisation(JsonWriter& json, const Organisation::State& organisation);
JsonWriter& begin_member(JsonWriter& json, const Organisation::Member& member);
JsonWriter& begin_invitation(JsonWriter& json, const Organisation::Invitation& invitation);
JsonWriter& begin_api_key(JsonWriter& json, const Organisation::ApiKey& key);

}  // namespace usher::http
