# The bugs in the rules of sales and tickets, for tests/sim/seed_bugs.cmake.

# Payments
seed(challenge_is_success "case IntentReport::Status::requires_action:"
     "RIGHT if (BUG) return change.run(Order::SettlePayment{payment.id, Order::Captured{\"ch\"}});")
seed(intent_stays_payable "return GatewayEndpoint::cancel_intent;"
     "if (BUG && payment.status == Order::PaymentStatus::declined) return std::nullopt; RIGHT")
seed(only_first_ticket_told "tell.tickets.push_back({seat.ticket,"
     "if (!BUG || state.status == Status::complete || tell.tickets.empty()) RIGHT")

# Refunds and disputes
seed(commission_is_a_cent_short "money.commission = fee_left(order, payment, total - money.kept)"
     "RIGHT - (BUG && money.kept > 0 && money.kept < total && payment.terms.fee.minor > 0)")
seed(disputes_are_ignored "if (!is_news) return" "if (!is_news || BUG) return")
seed(debt_is_not_retried "const DurationMs after_refusal_ms" "if (BUG) return false; RIGHT")
seed(resale_covers_nothing "return std::min(shortfall_of_line(" "if (BUG) return {}; RIGHT")
seed(reseller_loses_ticket "returned.to_reseller = true;" "if (!BUG) RIGHT")
seed(used_resale_is_refunded "return Rejection::resale_used;" "if (!BUG) RIGHT")
seed(resale_fee_is_refunded "resale.by_payout, at, resale.fee});"
     "RIGHT if (BUG) ticket.resales.back().fee.reset();")
seed(refund_has_no_credit_note "return due != invoiced_total(order)" "if (BUG) return false; RIGHT")

# Payouts
seed(shop_advances_refunds "refund.awaits_cover = true;" "if (!BUG) RIGHT")
seed(release_ignores_show "std::max(ended_at, hold->show_ends_at)" "(BUG ? ended_at : RIGHT)")
seed(blocked_payee_is_paid "standing.is_blocked ||" "(standing.is_blocked && !BUG) ||")

# The door
seed(any_code_admits "ticket.valid_code() != check_in.code" "!BUG && RIGHT")
seed(first_scan_is_ignored "ticket.admission_on(day) || ticket.was_admitted_by"
     "(ticket.admission_on(day) && !BUG) || ticket.was_admitted_by")
seed(any_time_admits "!times->allowed.contains(check_in.scan.at)" "!BUG && RIGHT")
seed(dispute_allows_resale "return Ticket::Restriction::dispute;" "if (!BUG) RIGHT")

# Baskets. seeded_basket_bugs.cmake has the bugs in their use cases.
seed(abort_ends_any_attempt "payment.basket()->basket != decision.basket"
     "(BUG && !decision.is_paid ? payment.status != Order::PaymentStatus::started : RIGHT)")
seed(source_gives_what_is_gone "offered.amount > free_value_of(order)" "(!BUG && RIGHT)")
seed(cancellation_takes_prepared_part "order.total().minor - prepared_by(payment).minor"
     "BUG ? order.total().minor : RIGHT")
seed(charge_is_refunded_before_cards "give_back_to(Kind::gift_card);\n  returns.to_own_payment = take(order.total());"
     "if (BUG) { returns.to_own_payment = take(order.total()); give_back_to(Kind::gift_card); } else { RIGHT }")
seed(totals_are_added_up "given->returned = std::clamp(returned,"
     "if (BUG) returned.minor += given->returned.minor; RIGHT")
seed(part_is_refunded_without_cover "if (books.basket && !refund.awaits_cover)"
     "if (BUG && books.basket) refund.awaits_cover.reset(); RIGHT")
seed(basket_owes_what_was_charged_back "most = order.total().minor - gone.unasked()"
     "RIGHT + (BUG && order.basket ? gone.lost : 0)")
seed(disputed_basket_is_paid_out "if (order.basket && position_rules::is_sale(payment))"
     "if (BUG && order.basket) return {}; RIGHT")
