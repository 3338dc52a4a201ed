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

(* All take a message before any takes the next. The other models have the other orders. *)
HasTurn(n) ==
  n = Least({m \in Node : \A k \in Node : Len(bus.inbox[k]) <= Len(bus.inbox[m])})

Hear(n) ==
  /\ HasTurn(n)
  /\ \/ ViewChanged(n, "Taken")
     \/ \E kind \in MessageKinds, o \in MessageOutcomes : Delivered(n, kind, o)

StoreIt(n) == Stored(n, "Taken")

Expire(n) == StoringOverdue(n, "Taken")

LiveSpec ==
  /\ Init
  /\ [][\/ Form \/ Ask
        \/ \E n \in Node : Hear(n)
        \/ \E n \in Healthy : StoreIt(n)
        \/ \E n \in Hung : Expire(n)]_vars
  /\ \A n \in Node : WF_vars(Hear(n))
  /\ \A n \in Healthy : WF_vars(StoreIt(n))
  /\ \A n \in Hung : WF_vars(Expire(n))

OpenOrders == {n \in Node : replica[n].order # N!NoEpoch}

Unacknowledged == DOMAIN requests \ Acknowledged

=============================================================================
