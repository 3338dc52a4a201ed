----------------------------- MODULE CibBuilds -----------------------------
(***************************************************************************)
(* Two builds in one cluster. Node 1 coordinates and proposes. The build   *)
(* of node 2 makes something else of each change of the configuration.     *)
(***************************************************************************)
EXTENDS MCCib

Misread(message) == [message EXCEPT !.change.kind = "odd", !.change.makes = 0 - @]

DeliveredToOtherBuild(n) ==
  /\ Up(n) /\ Hears(bus, n, "Said") /\ Next1(bus, n).message.type = "Propose"
  /\ LET said == Next1(bus, n)
         step == N!Delivered(n, replica[n], said.from, Misread(said.message))
     IN Take(n, step, step.outcome, Heard(bus, n), storing[n])
  /\ UNCHANGED <<disk, views, world>>

BuildsNext ==
  \/ ViewFormed(Node)
  \/ \E e \in 1..MaxEpoch : SynchroniseOrdered(1, e, 1, 1, TRUE, "Taken")
  \/ DeliveredToOtherBuild(2)
  \/ \E n \in Node :
       \/ ViewChanged(n, "Taken") \/ ChangeProposed(n, "conf", 0, "Taken") \/ Stored(n, "Taken")
       \/ \E kind \in MessageKinds \ (IF n = 2 THEN {"Propose"} ELSE {}), o \in MessageOutcomes :
            Delivered(n, kind, o)

BuildsSpec == Init /\ [][BuildsNext]_vars

(* What the other build would make is on no disk, so it counts for no acknowledgement. *)
NothingMisreadIsStored == \A n \in Node : \A q \in DOMAIN requests : ~Holds(disk[n].conf, 0 - q)

AcknowledgedIsOnAQuorum ==
  \A q \in Acknowledged : Cardinality({n \in Node : Holds(disk[n].conf, q)}) >= Quorum

=============================================================================
