---------------------------- MODULE ExecutorNode ----------------------------
(***************************************************************************)
(* One executor with one resource: ExecutorMachine, for the operations     *)
(* "start", "stop" and "monitor" (a probe). A state is a record of         *)
(*   epoch    the greatest that it has seen                                *)
(*   waiting  the operations that were ordered and have not begun          *)
(*   running  None, or the operation that runs, with its order's epoch     *)
(*   last     what its history shows: "unknown", "stopped" or "held"       *)
(* The effect of a step is the operation whose agent is to be run, if any. *)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

Started == [epoch |-> 0, waiting |-> <<>>, running |-> None, last |-> "unknown"]

(* One agent at a time, in the order of the orders. *)
GoOn(s) ==
  IF s.running = None /\ s.waiting # <<>>
  THEN Taken([s EXCEPT !.waiting = Tail(@),
                       !.running = Some([op |-> Head(s.waiting), epoch |-> s.epoch])],
             <<Head(s.waiting)>>)
  ELSE Taken(s, <<>>)

(* What a replaced DC has ordered does not begin. *)
Adopt(s, epoch) == IF epoch = s.epoch THEN s ELSE [s EXCEPT !.epoch = epoch, !.waiting = <<>>]

EpochSeen(s, epoch) == Taken(Adopt(s, epoch), <<>>)

OrderedOutcome(s, epoch) ==
  IF epoch < s.epoch THEN "STALE_EPOCH"
  ELSE "Taken"

Ordered(s, epoch, op) ==
  Guarded(OrderedOutcome(s, epoch), s, GoOn([Adopt(s, epoch) EXCEPT !.waiting = Append(@, op)]))

(* Only a stop that succeeded and a probe that found nothing show that it is stopped. *)
Ended(s, stopped) ==
  GoOn([s EXCEPT !.running = None, !.last = IF stopped THEN "stopped" ELSE "held"])

(* A start that was cut short has failed. Anything else is repeated, unless its DC was replaced. *)
Restarted(s) ==
  IF s.running = None THEN GoOn(s)
  ELSE LET call == The(s.running)
           idle == [s EXCEPT !.running = None]
       IN CASE call.op = "start" -> GoOn([idle EXCEPT !.last = "held"])
            [] call.op # "start" /\ call.epoch = s.epoch ->
                 GoOn([idle EXCEPT !.waiting = <<call.op>> \o @])
            [] OTHER -> GoOn(idle)

=============================================================================
