------------------------------- MODULE Calls -------------------------------
(***************************************************************************)
(* The numbers of the calls of one resource on a remote node. Two          *)
(* executors assign them. "remote" is the node's own. "former" belongs to  *)
(* a host that has lost the connection, and records each order as failed.  *)
(* The DC waits for a result, or for its timeout, before the next order.   *)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

CONSTANT MostCalls

VARIABLES
  last,     \* for each executor, the number of its last call
  history   \* the numbers that have reached the CIB, in the order of their calls

vars == <<last, history>>

Executors == {"remote", "former"}

Larger(a, b) == IF a > b THEN a ELSE b

(* Each order and each join has this number: RemoteStates!LastRemoteCall. *)
Recorded == Fold(Larger, 0, history)

Init == last = [executor \in Executors |-> 0] /\ history = <<>>

(* The result may be lost on its way to the CIB. *)
Ordered(executor, recorded) ==
  LET number == Larger(last[executor], Recorded) + 1
  IN /\ last[executor] < MostCalls
     /\ Len(history) < MostCalls
     /\ last' = [last EXCEPT ![executor] = number]
     /\ history' = IF recorded THEN Append(history, number) ELSE history

Joined == last' = [last EXCEPT !["remote"] = Larger(@, Recorded)] /\ UNCHANGED history

(* A new daemon on the remote node keeps only claims. A host keeps nothing of a closed connection. *)
Forgets(executor) == last' = [last EXCEPT ![executor] = 0] /\ UNCHANGED history

Next ==
  \/ \E executor \in Executors, recorded \in BOOLEAN : Ordered(executor, recorded)
  \/ Joined
  \/ \E executor \in Executors : Forgets(executor)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

(* The scheduler sorts a history by these numbers. *)
LaterCallsHaveGreaterNumbers == \A i \in 2..Len(history) : history[i - 1] < history[i]

=============================================================================
