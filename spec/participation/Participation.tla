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
    \cup [type : {"ViewChanged", "ShutdownFound", "ShutdownMissed", "LeaveAllowed", "SelfFencingFailed"}]
    \cup {History(holding, conflict, FALSE) : holding \in BOOLEAN, conflict \in Maybe({"watchdog"})}
    \cup [type : {"LeaveRequested"}, nowSeconds : {7}, early : BOOLEAN, hadView : BOOLEAN]

Own == <<2, 1>>
Foreign == <<2, 2>>

Fencings ==
  {History(holding, None, FALSE) : holding \in BOOLEAN}
    \cup [type : {"EpochJoined"}, epoch : {Own, <<3, 2>>}, quorate : BOOLEAN]
    \cup [type : {"ActivationOrdered"}, epoch : {Own, <<3, 2>>}]
    \cup [type : {"SelfFenced"}, asOf : Maybe({<<1, 2>>, Own, Foreign}), joined : Maybe({Own}),
          boot : {"PRESENT", "OTHER", "UNNAMED"}]

Events == CASE Alphabet = "daemons" -> Daemons [] Alphabet = "ends" -> Ends [] OTHER -> Fencings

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

ShutdownOutlastsAPurge ==
  IsSome(node.leavingSince) /\ ~node.left
    => N!Step(1, node, Plain("ShutdownMissed")).does = <<N!Announce(node.leavingSince)>>

(* Whether the node ends if it takes the event, and then learns of a fencing by another part. *)
EndsBy(s, asOf, boot) ==
  N!Step(1, s, [type |-> "SelfFenced", asOf |-> Some(asOf), joined |-> Some(Own), boot |-> boot]).to.left

EndsAfter(e) == EndsBy(N!Step(1, node, e).to, Foreign, "UNNAMED")

Joined(quorate) == [type |-> "EpochJoined", epoch |-> Own, quorate |-> quorate]
IsNew == ~node.left /\ node.since = 0

(* A fencing has restarted the node, and it is still cut off. *)
IdleNodeWithoutQuorumStays == IsNew /\ ~node.holding => ~EndsAfter(Joined(FALSE))

(* Whatever the numbers of the epochs are. *)
FencingCountsForItsBoot ==
  ~node.left => \A asOf \in {<<1, 2>>, Own, Foreign} :
                  /\ ~EndsBy(node, asOf, "OTHER")
                  /\ node.holding \/ node.since # 0 => EndsBy(node, asOf, "PRESENT")

NodeThatMayRunSomethingEnds ==
  IsNew => /\ EndsAfter(Joined(TRUE))
           /\ EndsAfter([type |-> "ActivationOrdered", epoch |-> Own])
           /\ node.holding => EndsAfter(Joined(FALSE))

=============================================================================
