%% The seated on-sale inside one virtual machine: a client, a process for each show and a log.
%% It mirrors sale.cpp and commit_log.cpp in bench/lab/on_sale, and erlang.cpp there defines the
%% files. Outcomes go to an atomics array, so recording them causes no garbage collection.
-module(lab_on_sale).
-export([main/1]).

-define(WORD, 64/signed-native).
-define(PARTY_BYTES, 32).
-define(HOLD_BYTES, 200).
-define(STEP_NS_MAX, 1000).
%% The fields of an outcome.
-define(STARTED, 1).
-define(SYNCED, 2).
-define(ANSWERED, 3).
-define(VERDICT, 4).
-define(FIELDS, 4).
%% The verdicts.
-define(HELD, 1).
-define(REFUSED, 2).
%% The counters.
-define(ANSWERS, 1).
-define(UNSYNCED_HOLDS, 2).
-define(SYNCS, 3).

-record(sale, {opened_ns, work_ns, in_flight_max, lag_ns_max, outcomes, counters, log}).

main([Folder]) ->
    {ok, <<ShowCount:?WORD, Rows:?WORD, WorkNs:?WORD, IsDurable:?WORD, InFlightMax:?WORD,
           LagNsMax:?WORD, Parties/binary>>} = file:read_file(filename:join(Folder, "plan")),
    Words = byte_size(Parties) div ?PARTY_BYTES * ?FIELDS,
    Log = case IsDurable of 1 -> start_log(filename:join(Folder, "log")); 0 -> none end,
    Shows = [start(fun(Sale) -> show(Sale) end, normal) || _ <- lists:seq(1, ShowCount)],
    Outcomes = atomics:new(Words + 1, []),
    Counters = atomics:new(?SYNCS, []),
    Sale = #sale{opened_ns = erlang:monotonic_time(nanosecond), work_ns = WorkNs,
                 in_flight_max = InFlightMax, lag_ns_max = LagNsMax, outcomes = Outcomes,
                 counters = Counters, log = Log},
    [Process ! Sale || Process <- [Log | Shows], Process =/= none],
    await_answers(client(Parties, 0, list_to_tuple(Shows), Sale), Counters),
    History = [<<(atomics:get(Counters, ?SYNCS)):?WORD>>, dump(Outcomes, 1, Words, <<>>),
               [final_state(Show, Rows) || Show <- Shows]],
    ok = file:write_file(filename:join(Folder, "history"), History),
    halt(0).

%% Run is called when the sale opens. The link ends the virtual machine if it crashes.
start(Run, Priority) ->
    spawn_opt(fun() -> receive #sale{} = Sale -> Run(Sale) end end,
              [link, {message_queue_data, off_heap}, {priority, Priority}]).

%% Timers have a resolution of one millisecond, so it polls. Returns how many parties it started.
client(<<DueNs:?WORD, Show:?WORD, Row:?WORD, Seats:?WORD, Later/binary>> = Parties, Party, Shows,
       #sale{in_flight_max = InFlightMax, lag_ns_max = LagNsMax} = Sale) ->
    Now = now_ns(Sale),
    InFlight = Party - atomics:get(Sale#sale.counters, ?ANSWERS),
    if
        Now - DueNs > LagNsMax ->
            Party;
        Now =< DueNs; InFlight >= InFlightMax ->
            erlang:yield(),
            client(Parties, Party, Shows, Sale);
        true ->
            note(Party, ?STARTED, Now, Sale),
            element(Show + 1, Shows) ! {hold, Party, Row, Seats},
            client(Later, Party + 1, Shows, Sale)
    end;
client(<<>>, Party, _Shows, _Sale) ->
    Party.

%% The process dictionary has the taken seats of each row, because it is updated in place.
show(Sale) ->
    receive
        {hold, Party, Row, Seats} ->
            work(Sale#sale.work_ns, now_ns(Sale), Sale),
            conclude(Party, decide(Row, taken(Row), Seats), Sale),
            show(Sale);
        {final_state, From, Rows} ->
            From ! {taken, << <<(taken(Row)):?WORD>> || Row <- lists:seq(0, Rows - 1) >>}
    end.

decide(Row, Taken, Seats) when Taken band Seats =:= 0 ->
    put(Row, Taken bor Seats),
    ?HELD;
decide(_Row, _Taken, _Seats) ->
    ?REFUSED.

taken(Row) ->
    case get(Row) of undefined -> 0; Seats -> Seats end.

work(LeftNs, _Before, _Sale) when LeftNs =< 0 ->
    ok;
work(LeftNs, Before, Sale) ->
    Now = now_ns(Sale),
    work(LeftNs - min(Now - Before, ?STEP_NS_MAX), Now, Sale).

conclude(Party, Verdict, #sale{log = none} = Sale) ->
    answer(Party, Verdict, Sale);
conclude(Party, Verdict, #sale{log = Log, counters = Counters} = Sale) ->
    case atomics:add_get(Counters, ?UNSYNCED_HOLDS, case Verdict of ?HELD -> 1; _ -> 0 end) of
        0 -> answer(Party, Verdict, Sale);
        _ -> Log ! {Party, Verdict}
    end.

answer(Party, Verdict, Sale) ->
    note(Party, ?VERDICT, Verdict, Sale),
    note(Party, ?ANSWERED, now_ns(Sale), Sale),
    atomics:add(Sale#sale.counters, ?ANSWERS, 1).

%% Its priority lets it run when it wakes, as the kernel does for the C++ log's thread.
start_log(Path) ->
    start(fun(Sale) ->
              {ok, File} = file:open(Path, [write, raw, binary]),
              log(File, Sale)
          end, high).

log(File, Sale) ->
    Batch = receive {_, _} = First -> [First | waiting()] end,
    Holds = [Party || {Party, ?HELD} <- Batch],
    commit(File, Holds, Sale),
    [answer(Party, Verdict, Sale) || {Party, Verdict} <- Batch],
    atomics:sub(Sale#sale.counters, ?UNSYNCED_HOLDS, length(Holds)),
    log(File, Sale).

waiting() ->
    receive {_, _} = Entry -> [Entry | waiting()] after 0 -> [] end.

commit(_File, [], _Sale) ->
    ok;
commit(File, Holds, Sale) ->
    ok = file:write(File, binary:copy(<<"h">>, length(Holds) * ?HOLD_BYTES)),
    ok = file:datasync(File),
    Now = now_ns(Sale),
    [note(Party, ?SYNCED, Now, Sale) || Party <- Holds],
    atomics:add(Sale#sale.counters, ?SYNCS, 1).

await_answers(Started, Counters) ->
    case atomics:get(Counters, ?ANSWERS) of
        Started -> ok;
        _ -> receive after 1 -> await_answers(Started, Counters) end
    end.

final_state(Show, Rows) ->
    Show ! {final_state, self(), Rows},
    receive {taken, Taken} -> Taken end.

dump(_Outcomes, Index, Words, Done) when Index > Words ->
    Done;
dump(Outcomes, Index, Words, Done) ->
    dump(Outcomes, Index + 1, Words, <<Done/binary, (atomics:get(Outcomes, Index)):?WORD>>).

note(Party, Field, Value, #sale{outcomes = Outcomes}) ->
    atomics:put(Outcomes, Party * ?FIELDS + Field, Value).

now_ns(#sale{opened_ns = OpenedNs}) ->
    erlang:monotonic_time(nanosecond) - OpenedNs.
