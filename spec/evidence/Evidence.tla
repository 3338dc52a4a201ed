------------------------------ MODULE Evidence ------------------------------
(***************************************************************************)
(* One fencer with its engine, its peers and their fence devices. There is *)
(* no time: a healthy peer may be silent at any moment and for any length, *)
(* and each answer may come late. Devices report the truth. The engine's   *)
(* own timeouts are left out. A new view has all nodes again.              *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps

CONSTANTS Self, Peers

VARIABLES
  node,     \* the fencer's machine
  gone,     \* the peers that have lost their power in this view; at most one
  sawOff,   \* the running query has found its node off
  fencing,  \* a success of an agent that is not reported yet
  order,    \* the expulsion that the engine works on
  joined,   \* the peers whose join messages have arrived in this gather
  waiting,  \* the peers whose engines have the longer consensus time
  mistake   \* a healthy peer was dropped

vars == <<node, gone, sawOff, fencing, order, joined, waiting, mistake>>

N == INSTANCE EvidenceNode

Outcomes == {"Taken", "NOT_ANSWERING", "STALE_VIEW", "STILL_ANSWERING", "NOT_ASKED",
             "RING_CHANGED", "TARGET_ANSWERS", "JOIN_MISSING"}

Init ==
  /\ node = N!Initial /\ gone = {} /\ sawOff = FALSE /\ fencing = None
  /\ order = None /\ joined = {} /\ waiting = {} /\ mistake = FALSE

Take(step) ==
  /\ node' = step.to
  /\ order' = IF step.does # <<>> /\ step.does[1].type = "Expel"
              THEN Some([lost |-> step.does[1].lost, ofThisView |-> TRUE]) ELSE order
  /\ UNCHANGED <<gone, joined, mistake>>

Stale(option) == IF IsSome(option) THEN Some([The(option) EXCEPT !.ofThisView = FALSE]) ELSE None

PowerLost(n, fenced) ==
  /\ gone = {} /\ fencing = None
  /\ gone' = {n}
  /\ fencing' = IF fenced THEN Some([node |-> n, ofThisView |-> TRUE]) ELSE None
  /\ UNCHANGED <<node, sawOff, order, joined, waiting, mistake>>

DeviceSeesOff ==
  /\ IsSome(node.query) /\ The(node.query).node \in gone /\ ~sawOff
  /\ sawOff' = TRUE
  /\ UNCHANGED <<node, gone, fencing, order, joined, waiting, mistake>>

ViewChanged ==
  /\ node' = N!ViewChanged(node).to
  /\ gone' = {} /\ joined' = {} /\ order' = Stale(order) /\ fencing' = Stale(fencing)
  /\ waiting' = {}
  /\ UNCHANGED <<sawOff, mistake>>

HeartbeatArrived(n) ==
  /\ n \notin gone
  /\ Take(N!HeartbeatArrived(node, n))
  /\ UNCHANGED <<sawOff, fencing, waiting>>

SilenceNoticed(n, o) ==
  /\ o = N!SilenceNoticed(node, n).outcome
  /\ Take(N!SilenceNoticed(node, n))
  /\ UNCHANGED <<sawOff, fencing, waiting>>

PowerReported ==
  /\ IsSome(node.query)
  /\ Take(N!PowerReported(node, sawOff))
  /\ sawOff' = FALSE
  /\ UNCHANGED <<fencing, waiting>>

PauseEnded(n) ==
  /\ n \in node.resting
  /\ Take(N!PauseEnded(node, n))
  /\ UNCHANGED <<sawOff, fencing, waiting>>

FencingSucceeded(o) ==
  /\ IsSome(fencing)
  /\ LET step == N!FencingSucceeded(node, The(fencing).node, The(fencing).ofThisView)
     IN o = step.outcome /\ Take(step)
  /\ fencing' = None
  /\ UNCHANGED <<sawOff, waiting>>

(* Patience lasts longer than an attempt. A later answer proves nothing. *)
PatienceGranted(n, o) ==
  /\ node.peers[n] = "ANSWERING"
  /\ o = N!PatienceGranted(node, n).outcome
  /\ Take(N!PatienceGranted(node, n))
  /\ waiting' = IF node.attempt = "ASKING" THEN waiting \cup {n} ELSE waiting
  /\ UNCHANGED <<sawOff, fencing>>

ExpulsionEnded ==
  /\ node.attempt # "NONE" /\ order = None
  /\ Take(N!ExpulsionEnded(node))
  /\ waiting' = {}
  /\ UNCHANGED <<sawOff, fencing>>

(* A peer that has lost its power may have booted again. *)
JoinArrived(n) ==
  /\ IsSome(order) /\ joined = {}
  /\ joined' = {n}
  /\ UNCHANGED <<node, gone, sawOff, fencing, order, waiting, mistake>>

GatherEnded(o) ==
  /\ IsSome(order)
  /\ o = N!GatherEnded(The(order), joined).outcome
  /\ mistake' = (mistake \/ (o = "Taken" /\ joined \cup gone # Peers))
  /\ order' = None /\ joined' = {}
  /\ UNCHANGED <<node, gone, sawOff, fencing, waiting>>

Next ==
  \/ \E n \in Peers, fenced \in BOOLEAN : PowerLost(n, fenced)
  \/ \E n \in Peers : HeartbeatArrived(n) \/ PauseEnded(n) \/ JoinArrived(n)
  \/ \E n \in Peers, o \in Outcomes : SilenceNoticed(n, o) \/ PatienceGranted(n, o)
  \/ \E o \in Outcomes : FencingSucceeded(o) \/ GatherEnded(o)
  \/ DeviceSeesOff \/ ViewChanged \/ PowerReported \/ ExpulsionEnded

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
NoHealthyNodeIsDropped == ~mistake

QueriesKeepTheirPause == IsSome(node.query) => The(node.query).node \notin node.resting

Orders == order = None /\ IsSome(order')
Staying == Peers \ The(order').lost

OthersAnswer == [][Orders => \A n \in Staying : node'.peers[n] = "ANSWERING"]_vars

(* So a node that pauses for less than the token time outlasts the gather. *)
OthersArePatient == [][Orders => Staying \subseteq waiting']_vars

(* A second node's attempt could end a gather that has only just begun. *)
OnlyTheFirstExpels == [][Orders => \A n \in Staying : Self < n]_vars

=============================================================================
