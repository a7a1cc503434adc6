# The bugs in the buyer's leader calls, for tests/sim/seed_bugs.cmake.

seed(order_is_placed_twice "Allocator::Hold& hold = wanted.hold;"
     "RIGHT if (BUG) hold.order = market.ids.new_order_id(request.slot());")
seed(payment_is_tried_twice "PaymentRequest& wanted = request.wanted;"
     "RIGHT if (BUG) wanted.payment = market.ids.new_payment_id(request.slot());")
seed(read_has_no_barrier "found.order = co_await"
     "if (BUG) found.order = barrier.read<Order>(request.id).value(); else RIGHT")
