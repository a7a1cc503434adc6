// What an order has besides its tickets, as JSON: extras, answers, and how to pay it later.
#pragma once

#include <cstddef>
#include <optional>

#include "actors/market/domain/sales/order.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

void write_bank_account(JsonWriter& json, const BankAccount& bank);

// Each of these writes fields, and only those that apply.
void write_pay_later(JsonWriter& json, const OrderId& id, const Order::State& order,
                     const Currency& currency);
void write_answers(JsonWriter& json, const Order::State& order);
// For the door: the answers without consents, and the extras that were not taken back. With a
// position, only the answers for that ticket and for the whole order.
void write_door_notes(JsonWriter& json, const Order::State& order,
                      std::optional<std::size_t> position);

}  // namespace usher::http
