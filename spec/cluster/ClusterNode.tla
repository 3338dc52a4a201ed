---------------------------- MODULE ClusterNode ----------------------------
(***************************************************************************)
(* What a cluster is, without daemons or messages. A state is a record of  *)
(*   holds    <<node, resource>>: from the beginning of a start until a    *)
(*            stop has succeeded or the node has lost its power            *)
(*   unsure   <<node, resource>>: the node has crashed with it. Nobody can *)
(*            know that before it is fenced or has booted                  *)
(*   term     the epoch of the coordinator that leads                      *)
(*   conf     the changes in the one configuration                         *)
(*   acked    the changes that were acknowledged to a client               *)
(*   heard    the greatest epoch that each daemon has heard of             *)
(*   obeyed   the last order: <<its epoch, what its daemon had heard of>>  *)
(*   results  <<operation, status>>: what clients were told of fencings    *)
(* Resources are those that may run once.                                  *)
(***************************************************************************)
EXTENDS Integers, Sequences, Epochs, Maps, Steps

NoEpoch == <<0, 0>>

Initial ==
  [holds |-> {}, unsure |-> {}, term |-> NoEpoch, conf |-> {}, acked |-> {}, heard |-> <<>>,
   obeyed |-> <<NoEpoch, NoEpoch>>, results |-> {}]

Elsewhere(pairs, n, r) == \E p \in pairs : p[1] # n /\ p[2] = r
Of(pairs, n) == {p \in pairs : p[1] = n}
Heard(s, daemon) == At(s.heard, daemon, NoEpoch)
Hearing(s, daemon, e) == [s EXCEPT !.heard = With(@, daemon, Later(Heard(s, daemon), e))]

StartOutcome(s, n, r) ==
  IF Elsewhere(s.holds, n, r) THEN "RUNS_ELSEWHERE"
  ELSE IF Elsewhere(s.unsure, n, r) THEN "NOT_FENCED"
  ELSE "Taken"

(* A node may begin an old term late. That is no step of the cluster. *)
TermOutcome(s, e, changes) ==
  IF Before(s.term, e) /\ ~(s.acked \subseteq changes) THEN "LOSES_A_CHANGE"
  ELSE "Taken"

AcknowledgeOutcome(s, e, change) ==
  IF e # s.term /\ change \notin s.conf THEN "NOT_IN_THE_CONFIGURATION"
  ELSE "Taken"

ObeyOutcome(s, daemon, e) ==
  IF Before(e, Heard(s, daemon)) THEN "REPLACED"
  ELSE "Taken"

TellOutcome(s, operation, status) ==
  IF \E told \in s.results : told[1] = operation /\ told[2] # status THEN "OTHER_RESULT"
  ELSE "Taken"

(* An event is [type, who, what, epoch, changes]. *)
Step(s, event) ==
  LET n == event.who  x == event.what  e == event.epoch
      If(outcome, to) == Guarded(outcome, s, Taken(to, <<>>))
      off == [s EXCEPT !.holds = @ \ Of(@, n)]
  IN CASE event.type = "START" -> If(StartOutcome(s, n, x), [s EXCEPT !.holds = @ \cup {<<n, x>>}])
       [] event.type = "STOP" -> If("Taken", [s EXCEPT !.holds = @ \ {<<n, x>>}])
       [] event.type = "CRASH" -> If("Taken", [off EXCEPT !.unsure = @ \cup Of(s.holds, n)])
       [] event.type \in {"FENCE", "BOOT"} -> If("Taken", [off EXCEPT !.unsure = @ \ Of(@, n)])
       [] event.type = "TERM" ->
            If(TermOutcome(s, e, event.changes),
               IF Before(s.term, e) THEN [s EXCEPT !.term = e, !.conf = event.changes] ELSE s)
       [] event.type = "ACKNOWLEDGE" ->
            If(AcknowledgeOutcome(s, e, x),
               [s EXCEPT !.acked = @ \cup {x}, !.conf = IF e = s.term THEN @ \cup {x} ELSE @])
       [] event.type = "HEAR" -> If("Taken", Hearing(s, n, e))
       [] event.type = "FORGET" -> If("Taken", [s EXCEPT !.heard = Without(@, {n})])
       [] event.type = "OBEY" ->
            If(ObeyOutcome(s, n, e), [Hearing(s, n, e) EXCEPT !.obeyed = <<e, Heard(s, n)>>])
       [] event.type = "TELL" -> If(TellOutcome(s, n, x), [s EXCEPT !.results = @ \cup {<<n, x>>}])

=============================================================================
