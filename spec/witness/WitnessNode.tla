----------------------------- MODULE WitnessNode -----------------------------
(***************************************************************************)
(* Whether an earlier fencing of one target still counts                   *)
(* (WitnessedFencings). watch: since the first of the pending operations.  *)
(* valid: the last success that counts. Each has the operation with which  *)
(* it began, and whether the target's engine has returned since.           *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps

Initial == [watch |-> None, valid |-> None]

Since(op) == [began |-> op, returned |-> FALSE]

Returned(option) == IF IsSome(option) THEN Some([The(option) EXCEPT !.returned = TRUE]) ELSE None

Success(op, watch) == Some([op |-> op, began |-> watch.began, returned |-> watch.returned])

EngineJoined(s) == [watch |-> Returned(s.watch), valid |-> Returned(s.valid)]

FencerJoined(s) == [watch |-> None, valid |-> None]

(* One run of an agent can serve all pending operations, so all count from the first. *)
Began(s, op, others, hearsay) ==
  IF others = {} /\ ~hearsay THEN [s EXCEPT !.watch = Some(Since(op))] ELSE s

Ended(s, op, succeeded, others) ==
  [watch |-> IF others = {} THEN None ELSE s.watch,
   valid |-> IF succeeded /\ IsSome(s.watch) THEN Success(op, The(s.watch)) ELSE s.valid]

Confirmed(s, op) == [s EXCEPT !.valid = Success(op, Since(op))]

=============================================================================
