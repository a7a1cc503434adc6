%% Busy work of a known length, for --hold-ns and --read-hold-ns.
-module(lab_spin).
-export([turns_for/1, spin/1]).

-define(SAMPLE_TURNS, 200000).
-define(SAMPLES, 7).

%% The fastest sample counts, because other programs can only lengthen one.
turns_for(0) -> 0;
turns_for(Ns) -> Ns * ?SAMPLE_TURNS div lists:min([sample_ns() || _ <- lists:seq(1, ?SAMPLES)]).

spin(0) -> ok;
spin(Turns) -> spin(Turns - 1).

sample_ns() ->
    Start = erlang:monotonic_time(nanosecond),
    spin(?SAMPLE_TURNS),
    max(1, erlang:monotonic_time(nanosecond) - Start).
