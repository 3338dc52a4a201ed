--------------------------- MODULE ParametersNode ---------------------------
(***************************************************************************)
(* The parameters that ExecutorMachine gives to the agent of one resource. *)
(* The operations are "start", "stop" and "monitor" (a probe). A number    *)
(* stands for a set of parameters. A state is a record of                  *)
(*   claim    whether the resource may be active on this node              *)
(*   started  None, or the parameters of the last start                    *)
(*   running  None, or a call: its operation, its parameters, whether it   *)
(*            repeats a probe, and whether its result is wanted            *)
(* The effect of a step is the call whose agent is to be run, if any.      *)
(***************************************************************************)
EXTENDS Steps

Started == [claim |-> FALSE, started |-> None, running |-> None]

Run(s, op, value, repeats) ==
  Taken([s EXCEPT !.running = Some([op |-> op, value |-> value, repeats |-> repeats, wanted |-> TRUE])],
        <<op, value>>)

Ordered(s, op, value) ==
  CASE op = "start" -> Run([s EXCEPT !.claim = TRUE, !.started = Some(value)], op, value, FALSE)
    [] op = "stop" /\ IsSome(s.started) -> Run(s, op, The(s.started), FALSE)
    [] OTHER -> Run(s, op, value, FALSE)

(* A probe with other parameters than those of the start may have missed the service. *)
MayRunAsStarted(s, result) ==
  /\ The(s.running).op = "monitor" /\ result = "stopped"
  /\ IsSome(s.started) /\ The(s.started) # The(s.running).value

(* The old parameters are given up if their probe fails, since they may name a program that is gone. *)
Ended(s, result) ==
  LET call == The(s.running)
      idle == [s EXCEPT !.running = None]
      seen == [idle EXCEPT !.claim = result # "stopped" /\ (@ \/ call.op = "monitor")]
      forgets == call.wanted /\ (result = "stopped" \/ (call.repeats /\ result = "failed"))
  IN IF MayRunAsStarted(s, result)
     THEN IF call.wanted THEN Run(idle, "monitor", The(s.started), TRUE) ELSE Taken(idle, <<>>)
     ELSE Taken(IF forgets THEN [seen EXCEPT !.started = None] ELSE seen, <<>>)

(* The journal after an orderly stop, and as the new daemon of a remote node reads it. *)
OnlyClaim(s) == [Started EXCEPT !.claim = s.claim, !.started = IF s.claim THEN s.started ELSE None]

(* A new connection to a remote node. *)
Joined(s) ==
  LET kept == OnlyClaim(s)
  IN Taken([kept EXCEPT !.running =
              IF s.running = None THEN None
              ELSE Some([The(s.running) EXCEPT !.wanted = FALSE, !.repeats = @ /\ IsSome(kept.started)])],
           <<>>)

=============================================================================
