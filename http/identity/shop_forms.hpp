// The bodies that set the shop's name, colour, contact and legal pages.
#pragma once

#include <string>

#include "actors/market/domain/identity/identity.hpp"
#include "http/core/form.hpp"

namespace usher::http {

extern const Form<ShopIdentity::Details> shop_form;
extern const Form<std::string> legal_text_form;  // {text}, which may be empty

}  // namespace usher::http
