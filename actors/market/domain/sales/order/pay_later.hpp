// The commands and events of an order that is paid later, and of the money that staff record.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/sales/order/state.hpp"

namespace usher {

struct OrderPayLaterMessages : OrderModel {
  // ---- commands
  // Money has arrived at the box office or at the bank. The caller has checked who says so.
  struct RecordReceipt {
    PaymentId payment;  // a repeat of a known one changes nothing
    CounterSale receipt;
    Money amount;  // zero: all that is still due
    PaymentMode mode = PaymentMode::live;
    bool operator==(const RecordReceipt&) const = default;
  };
  // Staff have paid out all the counter money that the order owes its buyer.
  struct RecordPayback {
    RefundId refund;
    UserId member;
    bool operator==(const RecordPayback&) const = default;
  };
  struct MoveDeadline {  // the caller has checked it against the show
    TimeMs deadline = 0;
    bool operator==(const MoveDeadline&) const = default;
  };

  // ---- events
  // The money cannot pay the order, so it is owed to the buyer.
  struct ReceiptUnapplied {
    UserId buyer;
    PaymentId payment;
    PaymentMode mode = PaymentMode::live;
    Books books;
    TimeMs at = 0;
    AddedField<Entry> entry = {};
    bool operator==(const ReceiptUnapplied&) const = default;
  };
  struct BuyerReminded {
    UserId buyer;
    bool operator==(const BuyerReminded&) const = default;
  };
};

}  // namespace usher
