--------------------------- MODULE ElectionThree ----------------------------
(***************************************************************************)
(* Three nodes. Node 1, which has the least name, comes to the other two   *)
(* or is parted from them, at any point of an election.                    *)
(***************************************************************************)
EXTENDS Election

Views == {Node, Node \ {1}}

ThreeNext ==
  \/ \E members \in Views : (bus.views = 0 \/ members # Hearers(bus, 2)) /\ ViewFormed(members)
  \/ \E n \in Node :
       \/ ViewChanged(n, "Taken") \/ DeadtimePassed(n, "Taken") \/ Lost(n)
       \/ \E o \in {"Taken", "OTHER_VIEW", "OLD_ROUND", "ALREADY_VOTED"} : VoteDelivered(n, o)
       \/ \E e \in (1..MaxEpoch) \X Node : EpochSeen(n, e, "Taken")

ThreeSpec == Init /\ [][ThreeNext]_vars

=============================================================================
