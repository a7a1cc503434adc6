%% The rules of actors/market/domain/tickets/ticket.cpp, for the commands that the workloads send.
%% The lab's checker replays every answer with the C++ rules, so a difference fails the run.
%% A ticket is {ticket, Price, Hold}, where Hold is `free` or {held | sold, Order, Deadline}.
-module(lab_rules).
-export([new/1, decide/2, evolve/2]).

new(Price) -> {ticket, Price, free}.

decide({ticket, _, free}, {edit, Price}) -> {ok, {edited, Price}};
decide(_, {edit, _}) -> {rejected, ticket_locked};

decide({ticket, Price, free}, {reserve, Order, At, Deadline}) ->
    {ok, {reserved, Price, Order, At, Deadline}};
decide({ticket, _, {_, Order, _}}, {reserve, Order, _, _}) -> unchanged;
decide(_, {reserve, _, _, _}) -> {rejected, ticket_reserved};

decide({ticket, Price, {held, Order, _}}, {release, Order, At}) ->
    {ok, {released, Price, Order, At}};
decide(_, {release, _, _}) -> unchanged;

decide({ticket, Price, {held, Order, _}}, {sell, Order, At}) -> {ok, {sold, Price, Order, At}};
decide({ticket, _, {sold, Order, _}}, {sell, Order, _}) -> unchanged;
decide(_, {sell, _, _}) -> {rejected, ticket_reserved}.

evolve({ticket, _, Hold}, {edited, Price}) -> {ticket, Price, Hold};
evolve(_, {reserved, Price, Order, _, Deadline}) -> {ticket, Price, {held, Order, Deadline}};
evolve(_, {released, Price, _, _}) -> {ticket, Price, free};
evolve({ticket, _, {held, _, Deadline}}, {sold, Price, Order, _}) ->
    {ticket, Price, {sold, Order, Deadline}}.
