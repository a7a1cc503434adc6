// The complete types behind ticket_shop.hpp, for the few files that work with every aggregate.
#pragma once

#include "actors/market/accounts/account_hosting.hpp"
#include "actors/market/admission/admission_hosting.hpp"
#include "actors/market/codes/voucher_hosting.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/events/delivery/subscription_hosting.hpp"
#include "actors/market/identity/identity_hosting.hpp"
#include "actors/market/invoices/invoicer_hosting.hpp"
#include "actors/market/organisations/organisation_hosting.hpp"
#include "actors/market/outbox/mail_hosting.hpp"
#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/market/shows/productions/production_hosting.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/market/venues/venue_hosting.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
