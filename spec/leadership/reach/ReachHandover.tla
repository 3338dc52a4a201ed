---------------------------- MODULE ReachHandover ----------------------------
(* Claims that have to be violated: what they deny has to be possible. *)
EXTENDS MCHandover

(* Both stop, and the one that left last starts alone. *)
LastToLeaveWaits == ~(Running = {1} /\ ~node[1].inStep /\ MayLead({1}))

(* Both leave at once, each gives its vote to the other, and they start again. *)
VotesNeverCross ==
  ~(Running = Node /\ \A n \in Node : ~node[n].inStep /\ ~N!HoldsOwn(disk[n], n))

NoLastManStands == ~(Running = {1} /\ current = {1} /\ MayLead({1}))
=============================================================================
