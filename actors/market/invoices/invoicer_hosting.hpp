// How the runtime hosts invoicers.
#pragma once

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Invoicer> : HostedPlainly<Invoicer> {};

}  // namespace usher
