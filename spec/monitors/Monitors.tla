------------------------------ MODULE Monitors ------------------------------
(***************************************************************************)
(* One service under a monitor and a watch. The service may crash at any   *)
(* time, and the watch may report an end that is none. A report may arrive *)
(* after its watch has ended. An agent looks at the service when it begins.*)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

CONSTANTS
  MostWaiting,
  Tolerance   \* max-fail-ignore

VARIABLES
  executor,
  timer,    \* whether the interval is being counted
  watch,    \* whether the service is being watched
  report,   \* whether a hint is on its way
  alive,    \* whether the service runs
  saw,      \* whether the running monitor has found it alive
  owed,     \* whether it has crashed under the present watch
  cause     \* whether an order, the timer or a hint has come since the last monitor began

vars == <<executor, timer, watch, report, alive, saw, owed, cause>>

N == INSTANCE MonitorsNode

Init ==
  /\ executor = N!Started
  /\ timer = FALSE
  /\ watch = FALSE
  /\ report = FALSE
  /\ alive = TRUE
  /\ saw = FALSE
  /\ owed = FALSE
  /\ cause = FALSE

Does(step, effect) == \E i \in DOMAIN step.does : step.does[i] = effect

Take(step, counting, caused) ==
  LET begins == Does(step, "Run") /\ N!Runs(step.to)
  IN /\ executor' = step.to
     /\ timer' = (Does(step, "SetTimer") \/ (counting /\ ~Does(step, "CancelTimer")))
     /\ watch' = (Does(step, "Watch") \/ (watch /\ ~Does(step, "Unwatch")))
     /\ saw' = (N!Runs(step.to) /\ IF begins THEN alive ELSE saw)
     /\ owed' = (owed /\ watch')
     /\ cause' = ((cause \/ caused) /\ ~begins)
     /\ UNCHANGED alive

-----------------------------------------------------------------------------

Ordered(op) ==
  /\ Len(executor.waiting) < MostWaiting
  /\ op = "monitor" => executor.monitor = "none"
  /\ Take(N!Ordered(executor, op), timer, op = "monitor")
  /\ UNCHANGED report

(* Maintenance begins, or the monitor leaves the configuration. *)
CancelOrdered ==
  /\ executor.monitor # "none"
  /\ Take(N!CancelOrdered(executor), timer, FALSE)
  /\ UNCHANGED report

WatchesWanted ==
  /\ Take(N!WatchesWanted(executor, ~executor.wanted), timer, FALSE)
  /\ UNCHANGED report

TimerFired ==
  /\ timer
  /\ Take(N!TimerFired(executor), FALSE, TRUE)
  /\ UNCHANGED report

Hinted(o) ==
  /\ report
  /\ N!Hinted(executor).outcome = o
  /\ Take(N!Hinted(executor), timer, o = "Taken")
  /\ report' = FALSE

Ended ==
  /\ IsSome(executor.running)
  /\ Take(N!Ended(executor, saw), timer, FALSE)
  /\ UNCHANGED report

(* A timeout or a generic error, whether the service runs or not. *)
Stumbled ==
  /\ N!Runs(executor)
  /\ Take(N!Stumbled(executor, Tolerance), timer, FALSE)
  /\ UNCHANGED report

Crash ==
  /\ alive
  /\ alive' = FALSE
  /\ owed' = watch
  /\ report' = (report \/ watch)
  /\ UNCHANGED <<executor, timer, watch, saw, cause>>

Recover ==
  /\ ~alive
  /\ ~owed
  /\ alive' = TRUE
  /\ UNCHANGED <<executor, timer, watch, report, saw, owed, cause>>

FalseAlarm ==
  /\ watch
  /\ ~report
  /\ report' = TRUE
  /\ UNCHANGED <<executor, timer, watch, alive, saw, owed, cause>>

Next ==
  \/ \E op \in {"monitor", "notify", "stop"} : Ordered(op)
  \/ CancelOrdered
  \/ WatchesWanted
  \/ TimerFired
  \/ \E o \in {"Taken", "NOT_WATCHED"} : Hinted(o)
  \/ Ended
  \/ Stumbled
  \/ Crash
  \/ Recover
  \/ FalseAlarm

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

Active == N!Waits(executor) \/ N!Runs(executor)

(* A crash under a watch never waits for the timer. *)
CrashIsNoticed ==
  owed => \/ report
          \/ N!Waits(executor)
          \/ N!Runs(executor) /\ (~saw \/ executor.hint = "missed")

(* Without an ordered monitor nothing runs. With one, the next run is certain. *)
MonitoredAsOrdered == (executor.monitor # "none") = (timer \/ Active)

HintCostsOneRun == (N!Waits(executor) \/ executor.hint = "missed") => cause

Fails == executor'.monitor = "failed" /\ executor.monitor # "failed"

OnlyResultsCount == [][Fails => (N!Runs(executor) /\ (~saw \/ Stumbled))]_vars

(* A service that has run well is recovered only if it is found stopped, on evidence, or after too many failures. *)
HiccupCostsNothing ==
  [][(Fails /\ executor.monitor = "good") => (~saw \/ executor.hint # "none" \/ executor.failures = Tolerance)]_vars

ToleranceEnds == executor.failures <= Tolerance

(* Only a monitor that has found the service ends a failure. *)
NoFalseRecovery ==
  [][(executor.blamed /\ executor.monitor # "good" /\ executor'.monitor = "good") => (saw /\ executor'.failures = 0)]_vars

=============================================================================
