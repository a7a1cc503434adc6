# The bugs in the use cases of baskets, for tests/sim/seed_bugs.cmake.

seed(refusal_of_a_part_is_ignored "if (!prepared) co_return at_field(prepared.error(), field_of(part));"
     "if (BUG && part.kind == Kind::order) co_return {}; RIGHT")
seed(part_gives_up_alone "read && !read->state->has_ended()" "!BUG && RIGHT")
seed(refused_season_keeps_nights "co_await attempt(seasons::drop_nights(" "if (!BUG) RIGHT")
seed(dispute_blocks_refund_of_basket "RefundRequest request{refund, sale.seller,"
     "if (BUG && !sale.order.state->captured_payment()->disputes.empty()) co_return rejected_as(Rejection::payment_disputed); RIGHT")
seed(disputes_behind_are_ignored "paid && is_disputed(*paid)" "RIGHT && !BUG")
