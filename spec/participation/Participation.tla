---------------------------- MODULE Participation ---------------------------
(***************************************************************************)
(* The machine alone, with any event of an alphabet in any state. These    *)
(* graphs are compared with the code.                                      *)
(***************************************************************************)
EXTENDS Integers, Drafts

CONSTANT Alphabet
VARIABLES node, does

N == INSTANCE ParticipationNode

History(holding, conflict, hadView) ==
  [type |-> "HistoryArrived", holding |-> holding, conflict |-> conflict, hadView |-> hadView]

Daemons ==
  [type : {"Connected", "Disconnected", "LimitPassed"}, daemon : {"CIB", "EXECUTOR", "FENCER"}]
    \cup {Plain("HistoryNeeded"), History(FALSE, None, TRUE), History(FALSE, None, FALSE)}

Ends ==
  [type : {"Connected"}, daemon : {"CIB", "ATTRIBUTES"}]
    \cup [type : {"ViewChanged", "ShutdownFound", "LeaveAllowed", "SelfFencingFailed"}]
    \cup {History(holding, conflict, FALSE) : holding \in BOOLEAN, conflict \in Maybe({"watchdog"})}
    \cup [type : {"LeaveRequested"}, nowSeconds : {7}, early : BOOLEAN, hadView : BOOLEAN]
    \cup [type : {"SelfFenced"}, asOf : Maybe({<<1, 2>>, <<2, 2>>}), since : {0, 2}]

Events == IF Alphabet = "daemons" THEN Daemons ELSE Ends

InBounds(s) == ~s.left

Outcomes(kind) ==
  CASE kind = "LimitPassed" -> {"TIMER_OVER"} [] kind = "HistoryNeeded" -> {"NO_EXECUTOR"}
    [] kind \in {"LeaveRequested", "ShutdownFound"} -> {"LEAVING"}
    [] kind = "SelfFenced" -> {"STALE_FENCING"} [] OTHER -> {}

vars == <<node, does>>
Init == node = N!Initial /\ does = <<>>

Happens(e, kind, o) ==
  /\ does = <<>> /\ InBounds(node)
  /\ \E step \in {N!Step(1, node, e)} : step.outcome = o /\ node' = step.to /\ does' = step.does

EffectsCarriedOut == does # <<>> /\ does' = <<>> /\ UNCHANGED node

Next ==
  \/ EffectsCarriedOut
  \/ \E e \in Events : \E kind \in {e.type} : \E o \in {"Taken"} \cup Outcomes(kind) : Happens(e, kind, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Promise 7: no round waits for a node whose daemon does not answer. *)
SickNodeStandsAside == node.daemons.overdue # {} => ~node.inGroups

OnlyALateDaemonIsOverdue ==
  [][node'.daemons.overdue \subseteq node.daemons.overdue \cup node.daemons.awaited]_vars

(* A node that may run a resource does not end because of its configuration. *)
MisconfiguredHoldsNothing == Among(does, "EndMisconfigured") # {} => ~node.holding

ShutdownIsNotWithdrawn ==
  IsSome(node.leavingSince) => N!Announce(None) \notin Among(does, "AnnounceShutdown")

=============================================================================
