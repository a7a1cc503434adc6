%% Passes each request from the lab's socket to its ticket's process, and sends the replies back.
%% The process dictionary maps ticket numbers to processes.
-module(lab_router).
-export([main/1]).

-define(READ_BYTES_MAX, 65536).
-define(HEAP_WORDS, 32768).

main(Arguments) ->
    [Descriptor, HoldNs, ReadHoldNs] = [list_to_integer(Text) || Text <- Arguments],
    process_flag(message_queue_data, off_heap),
    process_flag(min_heap_size, ?HEAP_WORDS),
    Options = [local, binary, {active, true}, {buffer, ?READ_BYTES_MAX}],
    {ok, Socket} = gen_tcp:fdopen(Descriptor, Options),
    loop(Socket, {lab_spin:turns_for(HoldNs), lab_spin:turns_for(ReadHoldNs)}, <<>>, []).

%% Replies are collected, newest first, until the mailbox is empty. They then leave in one write.
loop(Socket, Work, Unread, Replies) ->
    receive
        {reply, Frame} ->
            loop(Socket, Work, Unread, [Frame | Replies]);
        {tcp, Socket, Bytes} ->
            {Rest, WithEchoes} = route(iolist_to_binary([Unread, Bytes]), Work, Replies),
            loop(Socket, Work, Rest, WithEchoes);
        {tcp_closed, Socket} ->
            halt()
    after timeout(Replies) ->
        ok = gen_tcp:send(Socket, lists:reverse(Replies)),
        loop(Socket, Work, Unread, [])
    end.

timeout([]) -> infinity;
timeout(_) -> 0.

route(Bytes, Work, Replies) ->
    case lab_frame:decode(Bytes) of
        incomplete ->
            {Bytes, Replies};
        {Address, echo, Rest} ->
            route(Rest, Work, [lab_frame:encode(Address, 0, echo) | Replies]);
        {Address, Request, Rest} ->
            forward(Address, Request, Work),
            route(Rest, Work, Replies)
    end.

forward({_, Ticket} = Address, {create, Version, Price}, Work) ->
    put(Ticket, lab_ticket:start_link(Version, Price, Work)),
    forward(Address, read, Work);
forward({_, Ticket} = Address, Request, _) ->
    get(Ticket) ! {Address, Request}.
