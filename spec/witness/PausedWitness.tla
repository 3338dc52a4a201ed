---------------------------- MODULE PausedWitness ----------------------------
(***************************************************************************)
(* A fencer that receives its views late, as after a pause. It has seen a  *)
(* fencing succeed. The target may join at any time, and a client asks     *)
(* once. The fencer answers when a message of its own has come back in     *)
(* agreed order (ViewConfirmations), or without any fencing after a limit. *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps

VARIABLES
  node,     \* the witness
  inbox,    \* views and messages that the fencer has not taken yet
  joined,   \* whether the target has joined
  question, \* "none", "early" or "late": whether it was asked before or after that
  counts    \* whether the answer has named the fencing

vars == <<node, inbox, joined, question, counts>>

N == INSTANCE WitnessNode

Init == node = N!Confirmed(N!Initial, 1) /\ inbox = <<>> /\ joined = FALSE /\ question = "none" /\ counts = FALSE

Joins == ~joined /\ joined' = TRUE /\ inbox' = Append(inbox, "view") /\ UNCHANGED <<node, question, counts>>

Asked ==
  /\ question = "none" /\ question' = IF joined THEN "late" ELSE "early"
  /\ inbox' = Append(inbox, "echo")
  /\ UNCHANGED <<node, joined, counts>>

Takes ==
  /\ inbox # <<>> /\ inbox' = Tail(inbox)
  /\ IF Head(inbox) = "view" THEN node' = N!FencerJoined(node) /\ UNCHANGED counts
     ELSE counts' = IsSome(node.valid) /\ UNCHANGED node
  /\ UNCHANGED <<joined, question>>

Next == Joins \/ Asked \/ Takes

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Promise 2. *)
NoFencingOfAnEarlierBootCounts == question = "late" => ~counts

=============================================================================
