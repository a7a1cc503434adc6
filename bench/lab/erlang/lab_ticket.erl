%% The process of one ticket. It owns the ticket's state and decides one request at a time.
-module(lab_ticket).
-export([start_link/3]).

%% Replies go to the caller. Work is the busy work of a decision and of a read, in lab_spin's turns.
start_link(Version, Price, Work) ->
    Router = self(),
    spawn_link(fun() -> loop(Router, Work, Version, lab_rules:new(Price)) end).

loop(Router, Work, Version, Ticket) ->
    receive
        {Address, Request} ->
            {Reply, NextVersion, NextTicket} = serve(Request, Work, Version, Ticket),
            Router ! {reply, lab_frame:encode(Address, NextVersion, Reply)},
            loop(Router, Work, NextVersion, NextTicket)
    end.

serve(read, {_, ReadTurns}, Version, Ticket) ->
    lab_spin:spin(ReadTurns),
    {Ticket, Version, Ticket};
serve(Command, {DecideTurns, _}, Version, Ticket) ->
    lab_spin:spin(DecideTurns),
    case lab_rules:decide(Ticket, Command) of
        {ok, Event} -> {Event, Version + 1, lab_rules:evolve(Ticket, Event)};
        NoEvent -> {NoEvent, Version, Ticket}
    end.
