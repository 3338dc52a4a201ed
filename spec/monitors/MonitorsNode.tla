---------------------------- MODULE MonitorsNode ----------------------------
(***************************************************************************)
(* The recurring monitor of one resource in ExecutorMachine, with Hints.   *)
(* A state is a record of                                                  *)
(*   wanted   whether the configuration asks for a watch                   *)
(*   monitor  "none", "new" before its first result, "good" or "failed"    *)
(*   waiting  the operations that have not begun                           *)
(*   running  None, an operation, or "killed" for a cancelled monitor      *)
(*   hint     "none"; "due" if the next result will answer it; "missed" if *)
(*            the running monitor has begun before it                      *)
(*   failures how many in a row were tolerated                             *)
(*   blamed   whether a monitor has failed since the last stop             *)
(* "notify" stands for each operation that leaves the monitor alone.       *)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

Started ==
  [wanted |-> FALSE, monitor |-> "none", waiting |-> <<>>, running |-> None, hint |-> "none",
   failures |-> 0, blamed |-> FALSE]

IsWatched(s) == s.wanted /\ s.monitor = "good"

Waits(s) == \E i \in DOMAIN s.waiting : s.waiting[i] = "monitor"

Runs(s) == s.running = Some("monitor")

If(condition, effect) == IF condition THEN <<effect>> ELSE <<>>

Queue(s, op) == [s EXCEPT !.waiting = Append(@, op)]

(* The end of each step: one agent runs at a time, and the watch follows the monitor. *)
GoOn(before, s, does) ==
  LET begins == s.running = None /\ s.waiting # <<>>
      t == IF begins THEN [s EXCEPT !.waiting = Tail(@), !.running = Some(Head(s.waiting))] ELSE s
  IN Taken(IF IsWatched(t) THEN t ELSE [t EXCEPT !.hint = "none"],
           does \o If(begins, "Run")
                \o If(IsWatched(t) /\ ~IsWatched(before), "Watch")
                \o If(IsWatched(before) /\ ~IsWatched(t), "Unwatch"))

Cease(s) ==
  [s EXCEPT !.monitor = "none",
            !.failures = 0,
            !.waiting = SelectSeq(@, LAMBDA op : op # "monitor"),
            !.running = IF Runs(s) THEN Some("killed") ELSE @]

Ordered(s, op) ==
  CASE op = "monitor" -> GoOn(s, Queue([s EXCEPT !.monitor = "new"], op), <<>>)
    [] op = "stop" -> GoOn(s, Queue(Cease(s), op), <<"CancelTimer">>)
    [] OTHER -> GoOn(s, Queue(s, op), <<>>)

CancelOrdered(s) == GoOn(s, Cease(s), <<"CancelTimer">>)

WatchesWanted(s, wanted) == GoOn(s, [s EXCEPT !.wanted = wanted], <<>>)

TimerFired(s) == GoOn(s, Queue(s, "monitor"), <<>>)

HintedOutcome(s) ==
  IF ~IsWatched(s) THEN "NOT_WATCHED"
  ELSE "Taken"

Hinted(s) ==
  Guarded(HintedOutcome(s), s,
          CASE Runs(s) -> GoOn(s, [s EXCEPT !.hint = "missed"], <<>>)
            [] Waits(s) -> GoOn(s, [s EXCEPT !.hint = "due"], <<>>)
            [] OTHER -> GoOn(s, Queue([s EXCEPT !.hint = "due"], "monitor"), <<"CancelTimer">>))

(* A monitor that may have looked before the hint is repeated at once. *)
Ended(s, good) ==
  LET idle == [s EXCEPT !.running = None]
      told == [idle EXCEPT !.monitor = IF good THEN "good" ELSE "failed", !.hint = "none",
                           !.failures = 0, !.blamed = @ \/ ~good]
  IN CASE ~Runs(s) -> GoOn(s, [idle EXCEPT !.blamed = @ /\ s.running # Some("stop")], <<>>)
       [] Runs(s) /\ good /\ s.hint = "missed" ->
            GoOn(s, Queue([told EXCEPT !.hint = "due"], "monitor"), <<>>)
       [] OTHER -> GoOn(s, told, <<"SetTimer">>)

(* The running monitor has failed in a way that may pass. A first run that is tolerated counts as good, *)
(* so it must not follow a failure that still awaits its recovery.                                      *)
Stumbled(s, tolerance) ==
  IF /\ s.failures < tolerance
     /\ s.hint = "none"
     /\ s.monitor = "good" \/ (s.monitor = "new" /\ ~s.blamed)
  THEN GoOn(s, [s EXCEPT !.running = None, !.monitor = "good", !.failures = @ + 1], <<"SetTimer">>)
  ELSE Ended(s, FALSE)

=============================================================================
