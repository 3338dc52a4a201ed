------------------------------- MODULE Witness -------------------------------
(***************************************************************************)
(* A fencer that a client asks whether an earlier fencing of a node still  *)
(* counts. There is no clock. The node boots and joins at any time, also   *)
(* between the reset and its result. One reset serves all open requests.   *)
(*                                                                         *)
(* Assumed: the node takes no lock before this fencer has its engine in    *)
(* the view, and no resource before it has its fencer there.               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps

CONSTANT MaxOperations

VARIABLES
  node,     \* the witness
  history,  \* the status of each operation
  place,    \* of the target in the view: "absent", "engine", or "fencer" with its engine
  holds,    \* at most "nothing", "locks", or "resources" too
  acted     \* whether the device has reset the target for the open requests

vars == <<node, history, place, holds, acted>>

N == INSTANCE WitnessNode

Init == node = N!Initial /\ history = <<>> /\ place = "fencer" /\ holds = "resources" /\ acted = FALSE

Pending == {op \in DOMAIN history : history[op] = "PENDING"}

Requested(op) ==
  /\ op = Len(history) + 1 /\ history' = Append(history, "PENDING")
  /\ node' = N!Began(node, op, Pending, FALSE)
  /\ UNCHANGED <<place, holds, acted>>

Resets == Pending # {} /\ acted' = TRUE /\ holds' = "nothing" /\ UNCHANGED <<node, history, place>>

Ended(op, status) ==
  /\ op \in Pending /\ (status = "SUCCEEDED" => acted)
  /\ history' = [history EXCEPT ![op] = status]
  /\ node' = N!Ended(node, op, status = "SUCCEEDED", Pending \ {op})
  /\ acted' = (acted /\ Pending # {op})
  /\ UNCHANGED <<place, holds>>

(* The administrator has switched the node off. *)
Confirmed(op) ==
  /\ op = Len(history) + 1 /\ place # "fencer" /\ history' = Append(history, "SUCCEEDED")
  /\ node' = N!Confirmed(node, op) /\ holds' = "nothing"
  /\ UNCHANGED <<place, acted>>

ViewChanged(next) ==
  /\ next # place /\ place' = next
  /\ IF next = "fencer" THEN node' = N!FencerJoined(node) /\ holds' = "resources"
     ELSE IF place = "absent"
       THEN node' = N!EngineJoined(node) /\ holds' = IF holds = "nothing" THEN "locks" ELSE holds
     ELSE UNCHANGED <<node, holds>>
  /\ UNCHANGED <<history, acted>>

(* The others report the open requests to the new process, but not when they began. *)
Restarts ==
  /\ node' = IF Pending = {} THEN N!Initial ELSE N!Began(N!Initial, Len(history), {}, TRUE)
  /\ UNCHANGED <<history, place, holds, acted>>

Next ==
  \/ Resets \/ Restarts
  \/ \E next \in {"absent", "engine", "fencer"} : ViewChanged(next)
  \/ \E op \in 1..MaxOperations :
       Requested(op) \/ Confirmed(op) \/ \E status \in {"SUCCEEDED", "FAILED"} : Ended(op, status)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Promise 2. *)
ValidHoldsNothing == IsSome(node.valid) /\ ~The(node.valid).returned => holds = "nothing"

ReturnedRunsNoResource == IsSome(node.valid) => holds # "resources"

=============================================================================
