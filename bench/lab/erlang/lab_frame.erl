%% Converts between terms and the fixed frames of frame.hpp.
-module(lab_frame).
-export([decode/1, encode/3]).

%% Returns the address, which the reply repeats, the request and the remaining bytes.
decode(<<Kind:16/native, Client:16/native, Ticket:32/native, Version:32/native, Order:12/binary,
         Price:64/signed-native, At:64/signed-native, Deadline:64/signed-native, Rest/binary>>) ->
    Request = case Kind of
                  0 -> echo;
                  1 -> {create, Version, Price};
                  2 -> read;
                  3 -> {edit, Price};
                  4 -> {reserve, Order, At, Deadline};
                  5 -> {release, Order, At};
                  6 -> {sell, Order, At}
              end,
    {{Client, Ticket}, Request, Rest};
decode(_) ->
    incomplete.

encode({Client, Ticket}, Version, Reply) ->
    {Kind, Order, Price, At, Deadline} = fields(Reply),
    <<Kind:16/native, Client:16/native, Ticket:32/native, Version:32/native, Order:12/binary,
      Price:64/signed-native, At:64/signed-native, Deadline:64/signed-native>>.

-define(NO_ORDER, <<0:96>>).

fields(echo) -> {0, ?NO_ORDER, 0, 0, 0};
fields({ticket, Price, free}) -> {10, ?NO_ORDER, Price, 0, 0};
fields({ticket, Price, {held, Order, Deadline}}) -> {11, Order, Price, 0, Deadline};
fields({ticket, Price, {sold, Order, Deadline}}) -> {12, Order, Price, 0, Deadline};
fields(unchanged) -> {20, ?NO_ORDER, 0, 0, 0};
fields({edited, Price}) -> {21, ?NO_ORDER, Price, 0, 0};
fields({reserved, Price, Order, At, Deadline}) -> {22, Order, Price, At, Deadline};
fields({released, Price, Order, At}) -> {23, Order, Price, At, 0};
fields({sold, Price, Order, At}) -> {24, Order, Price, At, 0};
fields({rejected, ticket_locked}) -> {25, ?NO_ORDER, 0, 0, 0};
fields({rejected, ticket_reserved}) -> {26, ?NO_ORDER, 0, 0, 0}.
