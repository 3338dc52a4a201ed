-------------------------- MODULE ParticipationNode -------------------------
(***************************************************************************)
(* When a node takes part, and when it ends                                *)
(* (protocol.nodes.Participation). States, events and effects have the     *)
(* fields of the Java records.                                             *)
(***************************************************************************)
EXTENDS Integers, Sequences, Drafts, Epochs

Services == <<"CIB", "SCHEDULER", "EXECUTOR", "FENCER", "ATTRIBUTES">>

Initial ==
  [inGroups |-> FALSE, daemons |-> [connected |-> {}, awaited |-> {}, overdue |-> {}],
   holding |-> FALSE, since |-> 0, leavingSince |-> None, left |-> FALSE]

Has(s, daemon) == daemon \in s.daemons.connected
MayEnter(s) == ~s.inGroups /\ s.daemons.overdue = {} /\ Has(s, "CIB")
Announce(since) == Of("AnnounceShutdown", "since", since)
End(d, how) == Emit([d EXCEPT !.to.left = TRUE], Plain(how))

(* The time of a daemon is never prolonged. *)
Await(d, daemon) ==
  IF daemon \in d.to.daemons.awaited \cup d.to.daemons.overdue THEN d
  ELSE Emit([d EXCEPT !.to.daemons.awaited = @ \cup {daemon}], Of("StartLimit", "daemon", daemon))

Answered(d, daemon) ==
  EmitAll([d EXCEPT !.to.daemons.awaited = @ \ {daemon}, !.to.daemons.overdue = @ \ {daemon}],
          IF daemon \in d.to.daemons.awaited THEN <<Of("CancelLimit", "daemon", daemon)>>
          ELSE IF daemon \in d.to.daemons.overdue THEN <<Plain("ReportFaults")>> ELSE <<>>)

AskHistory(d) == Emit(Await(d, "EXECUTOR"), Plain("AskHistory"))

(* The executor counts as back only when it has sent its history. *)
Connected(s, daemon) ==
  LET with == [s EXCEPT !.daemons.connected = @ \cup {daemon}]
      timed == Fold(LAMBDA d, other : IF Has(with, other) THEN d ELSE Await(d, other),
                    Draft(with), Services)
      back == Answered(timed, daemon)
      asks == /\ daemon = "CIB" \/ daemon \in s.daemons.overdue
              /\ MayEnter(back.to) /\ Has(s, "EXECUTOR")
  IN IF daemon = "EXECUTOR" THEN AskHistory(timed)
     ELSE EmitIf(IF asks THEN AskHistory(back) ELSE back,
                 daemon = "ATTRIBUTES" /\ IsSome(s.leavingSince), Announce(s.leavingSince))

Disconnected(s, daemon) == Await(Draft([s EXCEPT !.daemons.connected = @ \ {daemon}]), daemon)

LimitPassedOutcome(s, daemon) ==
  IF daemon \notin s.daemons.awaited THEN "TIMER_OVER"
  ELSE "Taken"

LimitPassed(s, daemon) ==
  LET to == [s EXCEPT !.daemons.awaited = @ \ {daemon}, !.daemons.overdue = @ \cup {daemon},
                      !.inGroups = FALSE]
  IN Guarded(LimitPassedOutcome(s, daemon), s,
       EmitIf(Taken(to, <<Plain("ReportFaults")>>), s.inGroups, Plain("StandAside")))

HistoryNeededOutcome(s) ==
  IF ~Has(s, "EXECUTOR") THEN "NO_EXECUTOR"
  ELSE "Taken"

HistoryNeeded(s) == Guarded(HistoryNeededOutcome(s), s, AskHistory(Draft(s)))

HistoryArrived(s, e) ==
  LET known == Draft([s EXCEPT !.holding = e.holding])
      d == Answered(known, "EXECUTOR")
  IN IF IsSome(e.conflict) /\ ~e.holding THEN End(known, "EndMisconfigured")
     ELSE Emit(IF MayEnter(d.to)
               THEN Emit([d EXCEPT !.to.inGroups = TRUE], Of("EnterGroups", "again", e.hadView))
               ELSE d,
               Plain("TakeHistory"))

NotLeavingOutcome(s) ==
  IF IsSome(s.leavingSince) THEN "LEAVING"
  ELSE "Taken"

(* A controller that stands aside may run resources, although it has never voted. *)
LeaveRequested(s, e) ==
  LET aside == ~s.inGroups /\ (Has(s, "CIB") \/ e.hadView)
      since == Some(e.nowSeconds)
  IN IF e.early /\ ~aside THEN End(Draft(s), "CompleteLeave")
     ELSE Guarded(NotLeavingOutcome(s), s,
            EmitIf(Taken([s EXCEPT !.leavingSince = since], <<Plain("StartEscalation")>>),
                   Has(s, "ATTRIBUTES"), Announce(since)))

ShutdownFound(s) == Guarded(NotLeavingOutcome(s), s, Taken(s, <<Announce(None)>>))

(* Each round purges a fenced node until it has joined, also if it has booted and wants to leave. *)
ShutdownMissed(s) == EmitIf(Draft(s), IsSome(s.leavingSince) /\ ~s.left, Announce(s.leavingSince))

Engage(s, epoch) == Draft([s EXCEPT !.since = IF @ = 0 THEN Number(epoch) ELSE @])

(* Parts of a cluster number their epochs independently. *)
EpochJoined(s, e) == IF e.quorate \/ s.holding THEN Engage(s, e.epoch) ELSE Draft(s)

(* The epochs decide only if the fencing names no boot. *)
IsOfThisRun(s, e) ==
  IF e.boot = "OTHER" THEN FALSE
  ELSE IF s.since = 0 THEN s.holding \/ (IsSome(e.joined) /\ e.asOf = e.joined)
  ELSE e.boot = "PRESENT" \/ e.asOf = None \/ Number(The(e.asOf)) >= s.since

SelfFencedOutcome(s, e) ==
  IF ~IsOfThisRun(s, e) THEN "STALE_FENCING"
  ELSE "Taken"

SelfFenced(s, e) == Guarded(SelfFencedOutcome(s, e), s, End(Draft(s), "StopAtOnce"))

Step(self, s, e) ==
  CASE e.type = "Connected" -> Connected(s, e.daemon)
    [] e.type = "Disconnected" -> Disconnected(s, e.daemon)
    [] e.type = "LimitPassed" -> LimitPassed(s, e.daemon)
    [] e.type = "ViewChanged" -> Draft([s EXCEPT !.inGroups = TRUE])
    [] e.type = "HistoryNeeded" -> HistoryNeeded(s)
    [] e.type = "HistoryArrived" -> HistoryArrived(s, e)
    [] e.type = "LeaveRequested" -> LeaveRequested(s, e)
    [] e.type = "ShutdownFound" -> ShutdownFound(s)
    [] e.type = "ShutdownMissed" -> ShutdownMissed(s)
    [] e.type = "LeaveAllowed" -> End(Draft(s), "CompleteLeave")
    [] e.type = "EpochJoined" -> EpochJoined(s, e)
    [] e.type = "ActivationOrdered" -> Engage(s, e.epoch)
    [] e.type = "SelfFenced" -> SelfFenced(s, e)
    [] e.type = "SelfFencingFailed" -> End(Draft(s), "StopAtOnce")

=============================================================================
