---------------------------- MODULE ExecutorNode ----------------------------
(***************************************************************************)
(* One executor with one resource: ExecutorMachine, for the operations     *)
(* "start", "stop" and "monitor" (a probe). A state is a record of         *)
(*   epoch    the greatest that it has seen                                *)
(*   waiting  the operations that were ordered and have not begun          *)
(*   running  None, or the operation that runs, with its order's epoch,    *)
(*            whether its result is wanted, and its tolerated failures     *)
(*   last     what its history shows: "unknown", "stopped" or "held"       *)
(*   failed   whether its history has a failure                            *)
(*   claim    whether the resource may be active on this node              *)
(* A "reprobe" is a probe that the executor runs without an order.         *)
(* The effect of a step is the operation whose agent is to be run, if any. *)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

Started ==
  [epoch |-> 0, waiting |-> <<>>, running |-> None, last |-> "unknown", failed |-> FALSE, claim |-> FALSE]

(* The journal after an orderly stop, and as the new daemon of a remote node reads it. *)
OnlyClaim(s) == [Started EXCEPT !.claim = s.claim]

(* The journal has all but a reprobe: each new process decides on its own. *)
Lasting(s) ==
  IF IsSome(s.running) /\ The(s.running).op = "reprobe" THEN [s EXCEPT !.running = None] ELSE s

(* One agent at a time, in the order of the orders. *)
GoOn(s) ==
  IF s.running = None /\ s.waiting # <<>>
  THEN Taken([s EXCEPT !.waiting = Tail(@),
                       !.claim = @ \/ Head(s.waiting) = "start",
                       !.running = Some([op |-> Head(s.waiting), epoch |-> s.epoch,
                                         wanted |-> TRUE, failures |-> 0])],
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
(* A change that has waited for one of an earlier connection goes back to the DC.       *)
Ended(s, stopped) ==
  LET call == The(s.running)
      idle == [s EXCEPT !.running = None, !.claim = ~stopped /\ (@ \/ call.op \in {"monitor", "reprobe"})]
  IN GoOn(IF call.wanted
          THEN [idle EXCEPT !.last = IF stopped THEN "stopped" ELSE "held", !.failed = @ \/ ~stopped]
          ELSE IF call.op \in {"monitor", "reprobe"} THEN idle
          ELSE [idle EXCEPT !.waiting = SelectSeq(@, LAMBDA op : op = "monitor")])

(* A failure that may pass, of an order with `tries` further tries. The call goes on, with its claim. *)
Stumbled(s, tries) ==
  LET call == The(s.running)
  IN IF call.wanted /\ call.op \in {"start", "stop"} /\ call.failures < tries
     THEN Taken([s EXCEPT !.running = Some([call EXCEPT !.failures = @ + 1])], <<call.op>>)
     ELSE Ended(s, FALSE)

(* A refresh or clean-up forgets the history, and not the claim. *)
CleanedUp(s) == Taken([s EXCEPT !.last = "unknown", !.failed = FALSE], <<>>)

(* A new connection to a remote node. The call that runs keeps the next one waiting. *)
Joined(s, epoch) ==
  Taken([OnlyClaim(s) EXCEPT
           !.epoch = epoch,
           !.running = IF s.running = None THEN None
                       ELSE Some([The(s.running) EXCEPT !.epoch = epoch, !.wanted = FALSE])],
        <<>>)

(* A start that was cut short has failed. Anything else is repeated, unless its DC was replaced. *)
Interrupted(s) ==
  IF s.running = None THEN s
  ELSE IF ~The(s.running).wanted THEN [s EXCEPT !.running = None]
  ELSE LET call == The(s.running)
           idle == [s EXCEPT !.running = None]
       IN CASE call.op = "start" -> [idle EXCEPT !.last = "held", !.failed = TRUE]
            [] call.op # "start" /\ call.epoch = s.epoch ->
                 [idle EXCEPT !.waiting = <<call.op>> \o @]
            [] OTHER -> idle

(* Nobody has watched, so "stopped" may be false. The DC probes what is unknown. A history *)
(* with a failure has to stay, so the executor probes that resource itself.                *)
Reprobed(s) ==
  CASE s.last # "stopped" -> s
    [] s.last = "stopped" /\ s.failed -> [s EXCEPT !.waiting = <<"reprobe">> \o @]
    [] OTHER -> [s EXCEPT !.last = "unknown"]

Restarted(s) == GoOn(Reprobed(Interrupted(s)))

=============================================================================
