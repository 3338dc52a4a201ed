---------------------------- MODULE FencingThree ----------------------------
(***************************************************************************)
(* Three fencers, and a fourth node as the target. The originator has no   *)
(* device. It chooses between its peers, whose replies may come too late.  *)
(***************************************************************************)
EXTENDS MCFencing

PeerDevices == [n \in Fencers |-> IF n = 1 THEN <<>> ELSE (n :> Dev({4}, Once({"OFF"})))]
PeerWishes == <<Wish({1}, 4, "OFF")>>

ThreeNext ==
  \E n \in Fencers :
    \/ FenceRequested(n, "Taken") \/ TimerFired(n, "Query", "Taken")
    \/ \E kind \in MessageKinds, o \in MessageOutcomes : MessageDelivered(n, kind, o)
    \/ \E outcome \in Outcomes, o \in {"Taken", "UNKNOWN_OPERATION"} : AgentFinished(n, outcome, o)

ThreeSpec == Init /\ [][ThreeNext]_vars

=============================================================================
