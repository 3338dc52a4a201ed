------------------------------ MODULE CibSick -------------------------------
(***************************************************************************)
(* The disk of one replica never answers. The others end their round and   *)
(* acknowledge a change. A write that hangs becomes overdue.               *)
(***************************************************************************)
EXTENDS Cib

CONSTANT Hung   \* nodes whose writes never end

Healthy == Node \ Hung

Form == ViewFormed(Node)

Ask ==
  \/ \E n \in Node, source \in Node : SynchroniseOrdered(n, 1, source, 1, TRUE, "Taken")
  \/ \E n \in Node : ChangeProposed(n, "conf", 0, "Taken")

Hear(n) ==
  ViewChanged(n, "Taken") \/ \E kind \in MessageKinds, o \in MessageOutcomes : Delivered(n, kind, o)

StoreIt(n) == Stored(n, "Taken")

Expire(n) == StoringOverdue(n, "Taken")

LiveSpec ==
  /\ Init
  /\ [][\/ Form \/ Ask
        \/ \E n \in Node : Hear(n)
        \/ \E n \in Healthy : StoreIt(n)
        \/ \E n \in Hung : Expire(n)]_vars
  /\ \A n \in Node : WF_vars(Hear(n)) /\ WF_vars(StoreIt(n)) /\ WF_vars(Expire(n))

OpenOrders == {n \in Node : replica[n].order # N!NoEpoch}

Unacknowledged == DOMAIN requests \ Acknowledged

=============================================================================
