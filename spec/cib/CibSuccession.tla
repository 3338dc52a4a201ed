--------------------------- MODULE CibSuccession ---------------------------
(***************************************************************************)
(* Node 1 is in each view, beside a coordinator that was in no view        *)
(* before. That one prefers its own CIB, and has to take that of node 1.   *)
(***************************************************************************)
EXTENDS MCCib

Newcomer(view) == view + 1

SuccessionNext ==
  \/ Len(views) < MaxViews /\ ViewFormed({1, Newcomer(Len(views) + 1)})
  \/ \E v \in 1..MaxViews : SynchroniseOrdered(Newcomer(v), v, Newcomer(v), v, TRUE, "Taken")
  \/ \E n \in Node :
       \/ ViewChanged(n, "Taken") \/ ChangeProposed(n, "conf", 0, "Taken") \/ Stored(n, "Taken")
       \/ \E kind \in MessageKinds : Delivered(n, kind, "Taken")

SuccessionSpec == Init /\ [][SuccessionNext]_vars

=============================================================================
