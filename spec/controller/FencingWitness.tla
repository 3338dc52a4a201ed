--------------------------- MODULE FencingWitness ---------------------------
(***************************************************************************)
(* A fencer that a client asks whether an earlier fencing of a node still  *)
(* counts. There is no clock. The node boots and joins at any time, also   *)
(* between the reset and its result. One reset serves all open requests.   *)
(*                                                                         *)
(* Assumed: the node takes no lock and no resource before this fencer has  *)
(* it in its view. The code is FencingWitness.                             *)
(***************************************************************************)
EXTENDS Integers
VARIABLES
  holds,    \* whether the node may hold a lock or a resource
  pending,  \* the number of open requests
  acted,    \* whether the device has reset the node for them
  watched,  \* whether the fencer saw the first of them begin, and no join since
  valid     \* the fencer's answer

vars == <<holds, pending, acted, watched, valid>>

Init == holds = TRUE /\ pending = 0 /\ acted = FALSE /\ watched = FALSE /\ valid = FALSE

Requested ==
  /\ pending < 2 /\ pending' = pending + 1
  /\ watched' = (watched \/ pending = 0)
  /\ UNCHANGED <<holds, acted, valid>>

Resets == pending > 0 /\ acted' = TRUE /\ holds' = FALSE /\ UNCHANGED <<pending, watched, valid>>

Joins ==
  /\ holds' = TRUE /\ valid' = FALSE /\ watched' = FALSE
  /\ UNCHANGED <<pending, acted>>

Ended(succeeded) ==
  /\ pending > 0 /\ pending' = pending - 1 /\ (succeeded => acted)
  /\ valid' = (valid \/ (succeeded /\ watched))
  /\ acted' = (acted /\ pending > 1) /\ watched' = (watched /\ pending > 1)
  /\ UNCHANGED holds

(* The others report the open requests to the new process, but not when they began. *)
Restarts == watched' = FALSE /\ valid' = watched' /\ UNCHANGED <<holds, pending, acted>>

Spec ==
  Init /\ [][Requested \/ Resets \/ Joins \/ Restarts \/ \E ok \in BOOLEAN : Ended(ok)]_vars

(* Promise 2. *)
ValidHoldsNothing == valid => ~holds

=============================================================================
