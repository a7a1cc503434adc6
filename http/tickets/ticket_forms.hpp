// The bodies that offer a single ticket, with the messages that the course's clients show.
#pragma once

#include <optional>
#include <string>

#include "http/core/form.hpp"

namespace usher::http {

struct Offer {
  std::string title;
  Money price;
};
// {title, price}. They differ in one message.
extern const Form<Offer> new_ticket_form;
extern const Form<Offer> edited_ticket_form;

extern const Form<Money> resale_form;                     // {price}
extern const Form<std::optional<Money>> resale_cap_form;  // {price}, which may be 0 or null

}  // namespace usher::http
