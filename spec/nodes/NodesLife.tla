------------------------------ MODULE NodesLife -----------------------------
(***************************************************************************)
(* Node 1 is the DC of three cluster nodes and of the remote node 4. Nodes *)
(* 2 and 4 fall sick and return. A device acts and answers at any later    *)
(* time, also in a later round. The scheduler plans the fencing of each    *)
(* node that the CIB expects up and has neither as a member nor as         *)
(* awaited.                                                                *)
(***************************************************************************)
EXTENDS NodesEvents, Epochs, FiniteSets, Maps

CONSTANTS
  Faults,    \* the kinds of faults that may happen
  MaxFaults  \* how many of them

VARIABLES
  dc,        \* the machine's state
  health,    \* of node 2: "well", "silent" (no controller), "hung" (no vote), "lost" or "off"
  view,      \* the last one that the DC has received
  phase,     \* of the DC: "electing", "joining" or "complete"
  epoch,
  standing,  \* per peer, in the CIB
  expected,  \* the peers that the CIB expects up
  requests,  \* fencings that the device has not carried out
  answers,   \* results on their way to the DC
  holds,     \* the peers that may run resources
  suspect,   \* the peers that have given a reason to fence them since they last joined
  wronged,   \* whether the fencing of another node was requested
  faults

world == <<health, holds, suspect, faults>>
round == <<view, phase, epoch>>
vars == <<dc, health, view, phase, epoch, standing, expected, requests, answers, holds, suspect,
          wronged, faults>>

N == INSTANCE NodesNode
Peer == {2, 3, 4}
Cluster == {1, 2, 3}

Run(s, events) ==
  Fold(LAMBDA d, e : LET step == N!Step(1, d.to, e) IN Taken(step.to, d.does \o step.does),
       Draft(s), events)

Init ==
  /\ dc = Run(N!Initial, <<Joined(1, Cluster), Completed(1, All, Cluster, Cluster)>>).to
  /\ health = "well" /\ view = All /\ phase = "complete" /\ epoch = 1
  /\ standing = [n \in Peer |-> "MEMBER"] /\ expected = Peer /\ holds = Peer
  /\ requests = {} /\ answers = {} /\ suspect = {} /\ wronged = FALSE /\ faults = 0

Recorded(does, n) ==
  LET Records(type) == N!Node(type, n) \in Among(does, type)
  IN IF Records("RecordFenced") \/ Records("RecordRemoteFenced") THEN "FENCED"
     ELSE IF Records("RecordWithoutController") THEN "WITHOUT_CONTROLLER"
     ELSE IF n # 4 /\ Among(does, "RecordStandings") # {}
       THEN (CHOOSE record \in Among(does, "RecordStandings") : TRUE).standings[n]
     ELSE standing[n]

(* The DC takes these events, and is then in this phase unless it calls an election. *)
Take(events, next) ==
  \E d \in {Run(dc, events)} :
    LET asked == Among(d.does, "Fence") \cup {early.fence : early \in Among(d.does, "FenceEarly")}
    IN /\ dc' = d.to
       /\ phase' = IF Among(d.does, "CallElection") = {} THEN next ELSE "electing"
       /\ standing' = [n \in Peer |-> Recorded(d.does, n)]
       /\ expected' = {n \in Peer : \/ standing'[n] = "MEMBER"
                                    \/ n \in expected /\ standing'[n] # "FENCED"}
       /\ requests' = requests \cup {<<Number(f.epoch), f.target>> : f \in asked}
       /\ wronged' = (wronged \/ \E f \in asked : f.target \notin suspect)

Up == {1} \cup (expected \cap Cluster)
Actual == CASE health \in {"well", "hung"} -> All [] health = "silent" -> Silent [] OTHER -> Lost
Observed == IF phase = "electing" THEN <<>> ELSE <<Joined(epoch, view.members)>>
Unclean == {n \in expected : standing[n] \in {"LEFT_BEHIND", "WITHOUT_CONTROLLER", "LOST"}}

-----------------------------------------------------------------------------
(* The DC *)

SeesView ==
  /\ view # Actual /\ view' = Actual
  /\ Take(<<Plain("SteppedDown"), Viewed(Actual, Up),
            [Joined(epoch, {}) EXCEPT !.round = None, !.offer = None]>>, "electing")
  /\ UNCHANGED <<epoch, answers, world>>

IsMute == 2 \in view.members /\ health # "well"

CallsLast ==
  /\ phase = "electing" /\ view = Actual /\ IsMute /\ requests = {} /\ answers = {}
  /\ Take(<<LastCall(view.members, {1, 3}, In(view, epoch))>>, phase)
  /\ UNCHANGED <<view, epoch, answers, world>>

Elects ==
  /\ phase = "electing" /\ ~IsMute /\ epoch' = epoch + 1
  /\ LET lost == IF 2 \in expected \ view.nodes /\ standing[2] = "MEMBER" THEN Some(2) ELSE None
     IN Take(<<Of("EpochOpened", "peers", view.members \ {1}),
               TermEnd(epoch + 1, lost, In(view, epoch + 1)), Joined(epoch + 1, view.members)>>,
             "joining")
  /\ UNCHANGED <<view, answers, world>>

(* A member that has fallen sick since its vote is left behind. *)
Completes ==
  /\ phase = "joining" /\ view = Actual
  /\ LET joins == 2 \in view.members /\ ~IsMute /\ ~N!Bars(dc, 2)
         confirmed == IF joins THEN Cluster ELSE {1, 3}
     IN /\ Take((IF joins THEN <<Of("JoinConfirmed", "node", 2)>> ELSE <<>>)
                  \o <<Completed(epoch, view, confirmed, Up)>> \o Observed, "complete")
        /\ holds' = holds \cup (confirmed \ {1}) /\ suspect' = suspect \ confirmed
  /\ UNCHANGED <<view, epoch, answers, health, faults>>

Plans ==
  /\ phase = "complete" /\ ~N!IsHeld(dc)
  /\ LET due == Unclean \ DOMAIN N!Dc(dc).fencing
     IN due # {} /\ Take(Each(due, LAMBDA n : Planned(n, "reboot", In(view, epoch))), phase)
  /\ UNCHANGED <<view, epoch, answers, world>>

(* The first orders of a plan leave only when the CIB has their entries. *)
SendsOrders ==
  /\ phase = "complete" /\ ~N!IsHeld(dc)
  /\ Unclean \subseteq DOMAIN N!Dc(dc).fencing /\ IsSome(dc.early.target)
  /\ Take(<<Plain("PlanStarted")>>, phase)
  /\ UNCHANGED <<view, epoch, answers, world>>

Receives ==
  \E answer \in answers :
    /\ Take(<<Ended(answer[1], answer[2], "reboot", answer[3])>> \o Observed, phase)
    /\ answers' = answers \ {answer}
    /\ UNCHANGED <<view, epoch, world>>

EndsHold ==
  /\ N!IsHeld(dc) /\ Take(<<Plain("HoldPassed")>>, phase)
  /\ UNCHANGED <<view, epoch, answers, world>>

(* A controller that has not joined in its time is a reason to fence. *)
EndsLimit ==
  /\ 2 \in dc.tracker.awaited /\ Take(<<Of("ReturnLimitPassed", "node", 2)>>, phase)
  /\ suspect' = suspect \cup {2}
  /\ UNCHANGED <<view, epoch, answers, health, holds, faults>>

-----------------------------------------------------------------------------
(* The world *)

Fault(kind) == kind \in Faults /\ faults < MaxFaults /\ faults' = faults + 1

FallsSick ==
  \E kind \in {"silent", "hung", "lost"} :
    /\ health = "well" /\ Fault(kind) /\ health' = kind
    /\ suspect' = IF kind = "silent" THEN suspect ELSE suspect \cup {2}
    /\ UNCHANGED <<dc, round, standing, expected, requests, answers, holds, wronged>>

Recovers ==
  /\ \/ health \in {"silent", "lost"} /\ UNCHANGED faults
     \/ health = "off" /\ view # All /\ Fault("boot")
  /\ health' = "well"
  /\ UNCHANGED <<dc, round, standing, expected, requests, answers, holds, suspect, wronged>>

LosesRemote ==
  /\ standing[4] = "MEMBER" /\ Fault("remote")
  /\ standing' = [standing EXCEPT ![4] = "LOST"] /\ suspect' = suspect \cup {4}
  /\ UNCHANGED <<dc, round, health, expected, requests, answers, holds, wronged>>

Connects ==
  /\ phase = "complete" /\ standing[4] = "FENCED"
  /\ standing' = [standing EXCEPT ![4] = "MEMBER"] /\ expected' = expected \cup {4}
  /\ holds' = holds \cup {4} /\ suspect' = suspect \ {4}
  /\ UNCHANGED <<dc, round, health, requests, answers, wronged, faults>>

(* Another node joins, or a deadline passes. *)
NeedsRound ==
  /\ phase = "complete" /\ Fault("round")
  /\ Take(<<Plain("SteppedDown")>>, "electing")
  /\ UNCHANGED <<view, epoch, answers, health, holds, suspect>>

(* A late reset of a node that has joined again is a reason for another fencing. *)
Resets ==
  \E request \in requests :
    /\ requests' = requests \ {request} /\ answers' = answers \cup {Append(request, TRUE)}
    /\ holds' = holds \ {request[2]} /\ suspect' = suspect \cup {request[2]}
    /\ health' = IF request[2] = 2 THEN "off" ELSE health
    /\ UNCHANGED <<dc, round, standing, expected, wronged, faults>>

DeviceFails ==
  \E request \in requests :
    /\ Fault("device")
    /\ requests' = requests \ {request} /\ answers' = answers \cup {Append(request, FALSE)}
    /\ UNCHANGED <<dc, round, standing, expected, wronged, health, holds, suspect>>

Next ==
  \/ SeesView \/ CallsLast \/ Elects \/ Completes \/ Plans \/ SendsOrders \/ Receives
  \/ EndsHold \/ EndsLimit
  \/ FallsSick \/ Recovers \/ LosesRemote \/ Connects \/ NeedsRound \/ Resets \/ DeviceFails

Spec == Init /\ [][Next]_vars

LiveSpec ==
  /\ Init /\ [][Next]_vars
  /\ WF_vars(SeesView) /\ WF_vars(CallsLast) /\ WF_vars(Elects) /\ WF_vars(Completes)
  /\ WF_vars(Plans) /\ WF_vars(SendsOrders) /\ WF_vars(Receives)
  /\ WF_vars(EndsHold) /\ WF_vars(EndsLimit) /\ WF_vars(Resets)

-----------------------------------------------------------------------------
(* Promise 8. A controller that joins again in its time is no reason to fence. *)
NoHealthyNodeIsFenced == ~wronged

(* Promise 2. The scheduler takes a node for safe that the CIB does not expect up. *)
SafeRunsNothing == holds \subseteq expected

(* Promise 7. From some time on the DC plans, and no node waits for its fencing. *)
SickNodeStopsNobody ==
  phase = "complete" /\ ~N!IsHeld(dc) /\ Unclean = {} /\ dc.tracker.awaited = {}

=============================================================================
