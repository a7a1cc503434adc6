// How the runtime hosts the shop's identity and its files.
#pragma once

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/identity/identity.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<ShopIdentity> : HostedPlainly<ShopIdentity> {};
template <>
struct Hosted<ShopFile> : HostedPlainly<ShopFile> {};

}  // namespace usher
