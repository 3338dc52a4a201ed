--------------------------- MODULE SupervisorNode ---------------------------
(***************************************************************************)
(* The supervisor of one node: SupervisorMachine, NodeLifecycle and        *)
(* SupervisorTickHandler. Times are minutes. Each limit of a role is at    *)
(* most one minute, so it ends at the next look. An effect is <<type,      *)
(* role>>. spec/watchdog has the rules for feeding the watchdog.           *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps

CONSTANTS Roles, RestartsPerMinute, LeaveTimeout, StayAway, HasWatchdog

FailuresInARow == 20
ReturnAfter == 4
LongestRest == 2

Order ==
  SelectSeq(<<"messaging", "cib", "executor", "coordination", "controller">>,
            LAMBDA r : r \in Roles)

(* proven: it has answered for a minute. silent: it has not answered in this minute. *)
Down ==
  [phase |-> "DOWN", proven |-> FALSE, silent |-> FALSE, rest |-> 0, failures |-> 0, hung |-> FALSE]

Initial ==
  [phase |-> "UP", roles |-> [r \in Roles |-> Down], restarts |-> 0, ending |-> "NONE",
   stopIn |-> 0, leaveAsked |-> FALSE, updated |-> FALSE,
   armed |-> FALSE, quorate |-> FALSE, holding |-> FALSE, settled |-> FALSE]

Least(a, b) == IF a < b THEN a ELSE b
Earlier(minutes) == IF minutes = 0 THEN 0 ELSE minutes - 1
Also(step, next) == Taken(next.to, step.does \o next.does)
Quiet(s) == Taken(s, <<>>)

(* Op for each role, in the order in which they start. *)
ForEach(Op(_, _), s) == Fold(LAMBDA step, r : Also(step, Op(step.to, r)), Quiet(s), Order)

Is(s, r, phase) == s.roles[r].phase = phase
HasProcess(s, r) == s.roles[r].phase \notin {"DOWN", "SOUGHT", "LAUNCHING", "RESTING"}
ControllerRuns(s) == Is(s, "controller", "RUNNING")
IsWanted(s) == s.phase \in {"UP", "LEAVING"}
IsRenewing(s) == s.ending = "NEW_BUILD"

Enter(s, r, phase) ==
  [s EXCEPT !.roles[r] = [@ EXCEPT !.phase = phase, !.proven = FALSE, !.silent = FALSE, !.rest = 0]]

Ask(s, r, phase, type) == Taken(Enter(s, r, phase), << <<type, r>> >>)
Seek(s, r) == Ask(s, r, "SOUGHT", "Find")
Terminate(s, r) == Ask(s, r, "STOPPING", "Terminate")
Kill(s, r) == Ask(s, r, "KILLED", "Kill")
Rest(s, r, minutes) == Quiet([Enter(s, r, "RESTING") EXCEPT !.roles[r].rest = minutes])

Forgiven(s, r) ==
  IF s.roles[r].proven THEN [s EXCEPT !.roles[r].failures = 0, !.roles[r].hung = FALSE] ELSE s

(* settled: no start can have begun since holding was learned. *)
InDoubt(s) == [s EXCEPT !.holding = TRUE, !.settled = FALSE]

-----------------------------------------------------------------------------
(* The ways down *)

GoDown(s, phase, why, minutes) ==
  [s EXCEPT !.phase = phase, !.ending = why, !.stopIn = minutes, !.leaveAsked = FALSE]

Stop(s, why) == GoDown(s, "STOPPING", why, 0)

(* A node whose role fails after it has answered would join again and again. It stays away. *)
GiveUp(s, answered) ==
  IF answered THEN Taken(GoDown(s, "ABANDONED", "GIVE_UP", StayAway), << <<"RememberGivingUp", "">> >>)
  ELSE Quiet(GoDown(s, "ABANDONED", "GIVE_UP", 0))

Leave(s, why) ==
  IF s.phase = "LEAVING" /\ ~(why = "STOP" /\ IsRenewing(s)) THEN s
  ELSE IF ControllerRuns(s) THEN GoDown(s, "LEAVING", why, LeaveTimeout)
  ELSE Stop(s, why)

(* The resources go on while the roles are replaced, unless the watchdog would reset the node. *)
Renew(s) == IF s.armed /\ s.holding THEN Leave(s, "NEW_BUILD") ELSE Stop(s, "NEW_BUILD")

Lost(s, r, soon) ==
  LET failures == IF soon THEN s.roles[r].failures + 1 ELSE 1
      counted == [s EXCEPT !.restarts = @ + 1]
      failed == [counted EXCEPT !.roles[r].failures = failures, !.roles[r].hung = @ /\ soon]
  IN IF ~IsWanted(s) THEN Quiet(Enter(s, r, "DOWN"))
     ELSE IF counted.restarts > RestartsPerMinute \/ failures > FailuresInARow
       THEN GiveUp(Enter(counted, r, "DOWN"), Is(s, r, "RUNNING"))
     ELSE IF failures = 1 THEN Seek(failed, r)
     ELSE Rest(failed, r, 1)

-----------------------------------------------------------------------------
(* Each step that is taken ends with Proceed. *)

MayStart(s, r) ==
  IF r = "controller" THEN \A q \in Roles \ {r, "executor", "coordination"} : Is(s, q, "RUNNING")
  ELSE r = Order[1] \/ Is(s, Order[1], "RUNNING")

StartNext(s) ==
  ForEach(LAMBDA t, r : IF Is(t, r, "DOWN") /\ MayStart(t, r) THEN Seek(t, r) ELSE Quiet(t), s)

AskLeave(s) ==
  IF s.leaveAsked \/ ~ControllerRuns(s) THEN Quiet(s)
  ELSE Taken([s EXCEPT !.leaveAsked = TRUE], << <<"AskLeave", "controller">> >>)

(* Only a closed executor begins no start after its answer. *)
AwaitsClosing(s, r) == r = "executor" /\ s.armed /\ ~s.holding /\ ~s.settled /\ Is(s, r, "RUNNING")

Close(s) ==
  IF Is(s, "controller", "DOWN") THEN Taken(s, << <<"CloseExecutor", "executor">> >>) ELSE Quiet(s)

DoubtedIfLost(s) == IF s.armed /\ ~s.settled /\ ~Is(s, "executor", "RUNNING") THEN InDoubt(s) ELSE s

End(s) ==
  LET ended == [s EXCEPT !.phase = "ENDED"]
      end == <<"End", s.ending>>
  IN IF ~s.armed THEN Taken(ended, <<end>>)
     ELSE IF ended.holding THEN Taken(ended, <<end>>)
     ELSE Taken([ended EXCEPT !.armed = FALSE], << <<"DisarmWatchdog", "">>, end >>)

WithoutRest(s) ==
  [s EXCEPT !.roles = [r \in Roles |-> IF Is(s, r, "RESTING") THEN Enter(s, r, "DOWN").roles[r]
                                       ELSE s.roles[r]]]

Stays(s, r) == r = "messaging" /\ Is(s, r, "RUNNING") /\ IsRenewing(s)

Stopped(s) ==
  IF IsRenewing(s) /\ ~s.updated
  THEN StartNext([GoDown(s, "UP", "NONE", 0) EXCEPT !.settled = FALSE]) ELSE End(s)

StopNext(s) ==
  LET rest == SelectSeq(Order, LAMBDA q : ~Is(s, q, "DOWN") /\ ~Stays(s, q))
      r == rest[Len(rest)]
  IN IF rest = <<>> THEN Stopped(s)
     ELSE IF AwaitsClosing(s, r) THEN Close(s)
     ELSE IF r = "executor" /\ Is(s, r, "RUNNING") /\ IsRenewing(s)
       THEN Ask(s, r, "FINISHING", "Finish")
     ELSE IF Is(s, r, "STARTING") \/ Is(s, r, "RUNNING") THEN Terminate(s, r)
     ELSE Quiet(s)

KillAll(s) ==
  IF s.stopIn = 0 /\ \A r \in Roles : Is(s, r, "DOWN") THEN End(s)
  ELSE ForEach(LAMBDA t, r : IF AwaitsClosing(t, r) THEN Close(t)
                             ELSE IF HasProcess(t, r) /\ ~Is(t, r, "KILLED") THEN Kill(t, r)
                             ELSE Quiet(t), s)

Proceed(step) ==
  Also(step, CASE step.to.phase = "UP" -> StartNext(step.to)
               [] step.to.phase = "LEAVING" -> AskLeave(step.to)
               [] step.to.phase = "STOPPING" -> StopNext(DoubtedIfLost(WithoutRest(step.to)))
               [] step.to.phase = "ABANDONED" -> KillAll(DoubtedIfLost(WithoutRest(step.to))))

-----------------------------------------------------------------------------
(* The start. own: the event has the id of the role's present process. *)

Watches(s, r, own) == own /\ HasProcess(s, r)

Began(s) == Proceed(Quiet(s))

GaveUpBeforeOutcome(s) ==
  IF ~Is(s, "controller", "DOWN") THEN "OUT_OF_PHASE"
  ELSE "Taken"

GaveUpBefore(s, ago) ==
  Guarded(GaveUpBeforeOutcome(s), s,
          Proceed(IF ago >= ReturnAfter THEN Quiet(s)
                  ELSE Rest(s, "controller", Least(LongestRest, ReturnAfter - ago))))

SoughtOutcome(s, r) ==
  IF ~Is(s, r, "SOUGHT") THEN "OUT_OF_PHASE"
  ELSE "Taken"

Found(s, r) == Guarded(SoughtOutcome(s, r), s, Proceed(Ask(s, r, "STARTING", "Ping")))

Missed(s, r) ==
  Guarded(SoughtOutcome(s, r), s,
          Proceed(IF IsWanted(s) THEN Ask(s, r, "LAUNCHING", "Launch")
                  ELSE Quiet(Enter(s, r, "DOWN"))))

LaunchingOutcome(s, r) ==
  IF ~Is(s, r, "LAUNCHING") THEN "OUT_OF_PHASE"
  ELSE "Taken"

Launched(s, r) == Guarded(LaunchingOutcome(s, r), s, Proceed(Ask(s, r, "STARTING", "Ping")))

LaunchFailed(s, r) == Guarded(LaunchingOutcome(s, r), s, Proceed(Lost(s, r, TRUE)))

PongedOutcome(s, r, own) ==
  IF ~Watches(s, r, own) THEN "OTHER_PROCESS"
  ELSE IF ~Is(s, r, "STARTING") /\ ~Is(s, r, "RUNNING") THEN "OUT_OF_PHASE"
  ELSE "Taken"

(* foreign: the process is of another build than the supervisor. *)
Ponged(s, r, own, foreign) ==
  LET t == [s EXCEPT !.roles[r] = [@ EXCEPT !.phase = "RUNNING", !.silent = FALSE,
                                            !.proven = @ \/ s.roles[r].silent]]
      mixed == s.phase = "UP" /\ foreign /\ r # "messaging"
  IN Guarded(PongedOutcome(s, r, own), s, Proceed(Quiet(IF mixed THEN Renew(t) ELSE t)))

-----------------------------------------------------------------------------
(* Failures *)

Crashed(s, r) ==
  IF r = "executor" /\ s.quorate /\ (ControllerRuns(s) \/ Is(s, "controller", "STUCK"))
  THEN InDoubt(s) ELSE s

(* The cluster cannot move resources off a node that lacks a role for good. *)
Replaced(s, r) ==
  IF s.phase = "LEAVING" THEN Stop(s, s.ending)
  ELSE IF r = "executor" THEN Stop(s, "NEW_BUILD")
  ELSE Renew(s)

ExitedOutcome(s, r, own) ==
  IF ~Watches(s, r, own) THEN "OTHER_PROCESS"
  ELSE "Taken"

(* updated: another build is installed now. *)
Exited(s, r, own, misconfigured, updated) ==
  LET t == [s EXCEPT !.updated = updated]
      down == Enter(t, r, "DOWN")
  IN Guarded(ExitedOutcome(s, r, own), s,
             Proceed(IF ~IsWanted(s) THEN Quiet(down)
                     ELSE IF misconfigured THEN Quiet(GoDown(down, "ABANDONED", "MISCONFIGURED", 0))
                     ELSE IF updated THEN Quiet(Replaced(down, r))
                     ELSE Lost(Crashed(t, r), r, ~s.roles[r].proven)))

MayKillEarly(s, r) == Forgiven(s, r).roles[r].failures < Least(5, RestartsPerMinute \div 2)

StoodStillOutcome(s, r, own) ==
  IF ~Watches(s, r, own) THEN "OTHER_PROCESS"
  ELSE IF ~Is(s, r, "RUNNING") \/ ~MayKillEarly(s, r) THEN "OUT_OF_PHASE"
  ELSE "Taken"

StoodStill(s, r, own) == Guarded(StoodStillOutcome(s, r, own), s, Proceed(Kill(Forgiven(s, r), r)))

-----------------------------------------------------------------------------
(* Time *)

(* A minute passes. *)
Aged(s) ==
  [s EXCEPT !.restarts = 0, !.stopIn = Earlier(@),
            !.roles = [r \in Roles |-> [s.roles[r] EXCEPT !.silent = Is(s, r, "RUNNING"),
                                                          !.rest = Earlier(@)]]]

Stuck(s, r) == Ask(s, r, "STUCK", "DumpStacks")

(* A role may serve its node before it answers the supervisor. So each hang may follow a join. *)
Silent(s, r) ==
  IF Forgiven(s, r).roles[r].hung /\ IsWanted(s) THEN GiveUp(s, TRUE)
  ELSE Stuck([Forgiven(s, r) EXCEPT !.roles[r].hung = TRUE], r)

Unkillable(s, r) == IF IsWanted(s) THEN GiveUp(Enter(s, r, "DOWN"), FALSE) ELSE Quiet(Enter(s, r, "DOWN"))

LookAt(s, r) ==
  CASE Is(s, r, "STARTING") -> Silent(s, r)
    [] Is(s, r, "RUNNING") -> IF s.roles[r].silent THEN Silent(s, r) ELSE Taken(s, << <<"Ping", r>> >>)
    [] Is(s, r, "FINISHING") -> Terminate(s, r)
    [] Is(s, r, "STOPPING") -> Stuck(s, r)
    [] Is(s, r, "STUCK") -> Kill(s, r)
    [] Is(s, r, "KILLED") -> Unkillable(s, r)
    [] Is(s, r, "RESTING") /\ s.roles[r].rest = 0 -> Seek(s, r)
    [] OTHER -> Quiet(s)

Escalate(s) == IF s.phase = "LEAVING" /\ s.stopIn = 0 THEN Stop(s, s.ending) ELSE s

Ticked(s) ==
  LET looked == ForEach(LookAt, s) IN Proceed(Taken(Escalate(looked.to), looked.does))

-----------------------------------------------------------------------------
(* The stop *)

IsStayingAway(s) == s.phase = "ABANDONED" /\ s.stopIn > 0

StopAskedOutcome(s) ==
  IF ~IsWanted(s) /\ ~IsRenewing(s) /\ ~IsStayingAway(s) THEN "OUT_OF_PHASE"
  ELSE "Taken"

StopAsked(s, leaveFirst) ==
  Guarded(StopAskedOutcome(s), s,
          Proceed(Quiet(IF IsStayingAway(s) THEN [s EXCEPT !.stopIn = 0]
                        ELSE IF IsWanted(s) /\ leaveFirst THEN Leave(s, "STOP")
                        ELSE Stop(s, "STOP"))))

LeaveEndedOutcome(s) ==
  IF s.phase # "LEAVING" \/ ~s.leaveAsked THEN "OUT_OF_PHASE"
  ELSE "Taken"

(* A request that has failed is repeated with the next event. *)
LeaveEnded(s, left) ==
  Guarded(LeaveEndedOutcome(s), s,
          IF left THEN Proceed(Quiet([Stop(s, s.ending) EXCEPT !.holding = FALSE, !.settled = TRUE]))
          ELSE Quiet([s EXCEPT !.leaveAsked = FALSE]))

FinishedOutcome(s, r, own) ==
  IF ~Watches(s, r, own) THEN "OTHER_PROCESS"
  ELSE IF ~Is(s, r, "FINISHING") THEN "OUT_OF_PHASE"
  ELSE "Taken"

Finished(s, r, own) == Guarded(FinishedOutcome(s, r, own), s, Proceed(Terminate(s, r)))

FencedAliveOutcome(s) ==
  IF s.phase = "ABANDONED" THEN "OUT_OF_PHASE"
  ELSE "Taken"

FencedAlive(s, panic) ==
  Guarded(FencedAliveOutcome(s), s,
          Proceed(Taken(GoDown(s, "ABANDONED", "FENCED", 0),
                        IF panic THEN << <<"RestartMachine", "">> >> ELSE <<>>)))

-----------------------------------------------------------------------------
(* The answers that decide whether the watchdog counts on after the end *)

QuorumTold(s) == Proceed(Quiet([s EXCEPT !.quorate = TRUE]))

HoldingTold(s, holding) ==
  LET t == [s EXCEPT !.holding = holding, !.settled = FALSE]
  IN Proceed(IF s.settled /\ s.phase # "UP" THEN Quiet(s)
             ELSE IF HasWatchdog /\ ~s.armed /\ s.phase = "UP"
               THEN Taken([t EXCEPT !.armed = TRUE], << <<"ArmWatchdog", "">> >>)
             ELSE Quiet(t))

ExecutorClosed(s, holding) == Proceed(Quiet([s EXCEPT !.holding = holding, !.settled = TRUE]))

-----------------------------------------------------------------------------
(* An event that nothing has asked for, or that is about an earlier process *)

Unexpected(s, event) ==
  CASE event.type = "GaveUpBefore" -> GaveUpBefore(s, 0)
    [] event.type = "Found" -> Found(s, event.role)
    [] event.type = "Launched" -> Launched(s, event.role)
    [] event.type = "Ponged" -> Ponged(s, event.role, event.own, FALSE)
    [] event.type = "Exited" -> Exited(s, event.role, event.own, FALSE, FALSE)
    [] event.type = "StoodStill" -> StoodStill(s, event.role, event.own)
    [] event.type = "Finished" -> Finished(s, event.role, event.own)

=============================================================================
