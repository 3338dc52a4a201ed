--------------------------- MODULE ControllerNode ---------------------------
(***************************************************************************)
(* What a controller decides between its machines: which orders reach the  *)
(* executor, which results end an action, and which failures are counted.  *)
(* Which fencing counts for an absent node is in LeadershipNode.           *)
(*                                                                         *)
(* A state is a record of                                                  *)
(*   orders     the DC's orders that have not ended here: [key, epoch]     *)
(* and of what it reads from the other machines and daemons:               *)
(*   seen       the greatest epoch that it has seen                        *)
(*   confirmed  None, or the epoch whose join round it has confirmed       *)
(*   executor   whether the executor answers                               *)
(*   settled    whether it is the DC, with the members' states in the CIB  *)
(*   awaited    the keys of the operations that its ledger has under way   *)
(*   counted    for each counter, the time of the last failure in it       *)
(* A key names a DC's run, a transition and an action. A result is         *)
(* [key, expected, operation, recurs, counter, at]. Effects are sets.      *)
(***************************************************************************)
EXTENDS Integers, Sequences, Epochs, Maps, Steps

Pass(order) == [type |-> "Pass", key |-> order.key]
EndAction(key, expected) == [type |-> "EndAction", key |-> key, expected |-> expected]
Count(result) == [type |-> "Count", counter |-> result.counter, at |-> result.at]

-----------------------------------------------------------------------------
(* Orders *)

IsReplaced(s, epoch) == Before(epoch, s.seen)

OrderedOutcome(self, s, event) ==
  IF event.to # self THEN "NOT_ADDRESSED"
  ELSE IF IsReplaced(s, event.epoch) THEN "OLD_EPOCH"
  ELSE IF Coordinator(event.epoch) # event.from THEN "NOT_FROM_DC"
  ELSE IF s.confirmed # Some(event.epoch) THEN "NOT_CONFIRMED"
  ELSE "Taken"

Passed(s, orders) == IF s.executor THEN {Pass(order) : order \in orders} ELSE {}

Besides(s, key) == {order \in s.orders : order.key # key}

Ordered(self, s, event) ==
  LET order == [key |-> event.key, epoch |-> event.epoch]
  IN Guarded(OrderedOutcome(self, s, event), s,
       Taken([s EXCEPT !.orders = Besides(s, order.key) \cup {order}], Passed(s, {order})))

(* An executor that was restarted may have lost orders, and the epoch that replaced their DC. *)
HistoryTold(s, ended) ==
  LET open == {order \in s.orders : ~IsReplaced(s, order.epoch) /\ order.key \notin ended}
  IN Taken([s EXCEPT !.orders = open], Passed(s, open))

OrderOver(s, key) == Taken([s EXCEPT !.orders = Besides(s, key)], {})

-----------------------------------------------------------------------------
(* Results and failures *)

(* A probe counts for nothing. *)
IsFailure(result) ==
  /\ ~result.expected
  /\ \/ result.recurs
     \/ result.operation \in {"start", "stop", "promote", "demote", "migrate_to", "migrate_from"}

(* The CIB has new results. *)
ResultsSeen(s, results) ==
  LET own == {result \in results : result.key \in s.awaited}
  IN Taken(s, IF ~s.settled THEN {}
              ELSE {EndAction(result.key, result.expected) : result \in own}
                     \cup {Count(result) : result \in {r \in results : IsFailure(r)}})

(* A new DC counts the failures of the time without one: their dates differ from the counted. *)
Settled(s, failures) ==
  LET IsNew(result) == result.at # At(s.counted, result.counter, -1)
  IN Taken(s, {Count(result) : result \in {r \in failures : IsFailure(r) /\ IsNew(r)}})

Step(self, s, event) ==
  CASE event.type = "Ordered" -> Ordered(self, s, event)
    [] event.type = "HistoryTold" -> HistoryTold(s, event.ended)
    [] event.type = "OrderOver" -> OrderOver(s, event.key)
    [] event.type = "ResultsSeen" -> ResultsSeen(s, event.results)
    [] event.type = "Settled" -> Settled(s, event.failures)
=============================================================================
