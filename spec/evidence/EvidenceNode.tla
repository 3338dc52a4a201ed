---------------------------- MODULE EvidenceNode ----------------------------
(***************************************************************************)
(* Recovery on evidence: the rules of one fencer (EvidenceMachine), and    *)
(* the rule by which its engine ends a gather (TotemCounters).             *)
(* Nodes are numbers in the order of their names.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps

CONSTANTS Self, Peers

Unknown == [n \in Peers |-> "UNKNOWN"]

Initial == [peers |-> Unknown, query |-> None, resting |-> {}, attempt |-> "NONE", patient |-> {}]

With(s, status) == {n \in Peers : s.peers[n] = status}
Least(nodes) == CHOOSE n \in nodes : \A m \in nodes : n <= m

IsFirst(s) == \A n \in With(s, "ANSWERING") : Self < n
OthersAnswer(s) == With(s, "ANSWERING") \cup With(s, "OFF") = Peers
Due(s) == With(s, "SILENT") \ s.resting

(* An early gather starts the consensus time on all nodes. So each peer    *)
(* first has to become patient: its engine waits longer for a slow node.   *)
Attempt(s) ==
  IF With(s, "ANSWERING") \subseteq s.patient
    THEN Taken([s EXCEPT !.attempt = "ENDING", !.patient = {}],
               <<[type |-> "Expel", lost |-> With(s, "OFF")]>>)
  ELSE IF s.attempt = "NONE"
    THEN Taken([s EXCEPT !.attempt = "ASKING"], <<[type |-> "AskPatience"]>>)
  ELSE Taken(s, <<>>)

(* Each step that is taken ends here. *)
Settle(s) ==
  IF ~IsFirst(s) THEN Taken(s, <<>>)
  ELSE IF s.query = None /\ Due(s) # {}
    THEN Taken([s EXCEPT !.query = Some([node |-> Least(Due(s)), counts |-> TRUE])],
               <<[type |-> "AskPower"]>>)
  ELSE IF s.attempt # "ENDING" /\ With(s, "OFF") # {} /\ OthersAnswer(s) THEN Attempt(s)
  ELSE Taken(s, <<>>)

Outdate(query, nodes) ==
  IF IsSome(query) /\ The(query).node \in nodes
  THEN Some([The(query) EXCEPT !.counts = FALSE]) ELSE query

ViewChanged(s) ==
  Settle([s EXCEPT !.peers = Unknown, !.query = Outdate(@, Peers), !.patient = {}])

HeartbeatArrived(s, n) == Settle([s EXCEPT !.peers[n] = "ANSWERING", !.query = Outdate(@, {n})])

SilenceNoticedOutcome(s, n) ==
  IF s.peers[n] # "ANSWERING" THEN "NOT_ANSWERING"
  ELSE "Taken"

SilenceNoticed(s, n) ==
  Guarded(SilenceNoticedOutcome(s, n), s, Settle([s EXCEPT !.peers[n] = "SILENT"]))

PowerReported(s, off) ==
  LET q == The(s.query)
  IN Settle([s EXCEPT !.query = None, !.resting = @ \cup {q.node},
                      !.peers[q.node] = IF off /\ q.counts THEN "OFF" ELSE @])

PauseEnded(s, n) == Settle([s EXCEPT !.resting = @ \ {n}])

FencingSucceededOutcome(s, n, ofThisView) ==
  IF ~ofThisView THEN "STALE_VIEW"
  ELSE IF s.peers[n] = "ANSWERING" THEN "STILL_ANSWERING"
  ELSE "Taken"

FencingSucceeded(s, n, ofThisView) ==
  Guarded(FencingSucceededOutcome(s, n, ofThisView), s, Settle([s EXCEPT !.peers[n] = "OFF"]))

PatienceGrantedOutcome(s) ==
  IF s.attempt # "ASKING" THEN "NOT_ASKED"
  ELSE "Taken"

PatienceGranted(s, n) ==
  Guarded(PatienceGrantedOutcome(s), s, Settle([s EXCEPT !.patient = @ \cup {n}]))

(* Evidence serves one attempt. *)
ExpulsionEnded(s) ==
  Settle([s EXCEPT !.attempt = "NONE", !.patient = {},
                   !.peers = [n \in Peers |-> IF @[n] = "OFF" THEN "SILENT" ELSE @[n]]])

-----------------------------------------------------------------------------
(* The end of a gather drops each node whose join message has not arrived. *)

GatherEndedOutcome(order, joined) ==
  IF ~order.ofThisView THEN "RING_CHANGED"
  ELSE IF joined \cap order.lost # {} THEN "TARGET_ANSWERS"
  ELSE IF joined \cup order.lost # Peers THEN "JOIN_MISSING"
  ELSE "Taken"

GatherEnded(order, joined) == [outcome |-> GatherEndedOutcome(order, joined)]

=============================================================================
