----------------------------- MODULE CibKeepers -----------------------------
(***************************************************************************)
(* Node 2 has handed its vote to node 1, and its replica still runs. The   *)
(* coordinator names node 1 as the only keeper of the term.                *)
(***************************************************************************)
EXTENDS MCCib

OrderedWithKeepers(e) ==
  /\ DOMAIN views # {}
  /\ Take(1, N!SynchroniseOrdered(1, replica[1], <<e, 1>>, 1, views[1].id, TRUE,
                                  [nodes |-> {1}, needed |-> 1]),
          "Taken", bus, storing[1])
  /\ UNCHANGED <<disk, views, world>>

KeepersNext ==
  \/ ViewFormed(Node)
  \/ \E e \in 1..MaxEpoch : OrderedWithKeepers(e)
  \/ \E n \in Node :
       \/ ViewChanged(n, "Taken") \/ ChangeProposed(n, "conf", 0, "Taken") \/ Stored(n, "Taken")
       \/ \E kind \in MessageKinds, o \in MessageOutcomes : Delivered(n, kind, o)

KeepersSpec == Init /\ [][KeepersNext]_vars

(* The report of a replica without a vote counts for nothing. *)
AcknowledgedIsOnTheKeeper == \A q \in Acknowledged : Holds(disk[1].conf, q)

=============================================================================
