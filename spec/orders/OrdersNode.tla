----------------------------- MODULE OrdersNode -----------------------------
(***************************************************************************)
(* The way of an order from the ledger to an executor, and of its end back *)
(* (protocol.operations.Orders). States, events and effects have the       *)
(* fields of the Java records. A key is a number, and expects the exit     *)
(* status 0.                                                               *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Drafts, Epochs, Maps

CONSTANT Places  \* how many operations the executor runs at once

Initial == [outstanding |-> <<>>, shown |-> {}, historyFor |-> None]

NotDone == -1
Key(type, key) == Of(type, "key", key)
Order(type, order) == Of(type, "order", order)
Report(key, rc) == [type |-> "ReportEnd", key |-> key, rc |-> rc]
Ends(type, key, ending) == [type |-> type, key |-> key, ending |-> ending]
ToWitness(witness, order) == [type |-> "SendToWitness", witness |-> witness, order |-> order]
OrderOf(s, key) == IF Has(s.outstanding, key) THEN Some(s.outstanding[key]) ELSE None

-----------------------------------------------------------------------------
(* The DC *)

(* Before a migration, each member has to show that its replica has the entry. *)
Onward(s, e) ==
  Taken(s, <<IF IsSome(e.next) THEN ToWitness(The(e.next), e.order) ELSE Order("SendOrder", e.order)>>)

WitnessAnsweredOutcome(e) ==
  IF e.order.epoch # e.seen \/ ~e.underWay THEN "NOT_ASKED"
  ELSE "Taken"

WitnessAnswered(s, e) == Guarded(WitnessAnsweredOutcome(e), s, Onward(s, e))

EndReportedOutcome(e) ==
  IF ~e.underWay THEN "NOT_ASKED"
  ELSE "Taken"

EndReported(s, e) ==
  Guarded(EndReportedOutcome(e), s,
    Taken(s, <<Ends("EndOperation", e.key,
                    IF e.expected \/ e.notification THEN "SUCCEEDED" ELSE "NEVER_BEGUN")>>))

(* Recovery!WithResults and Recovery!WithReports. *)
Ending(x) ==
  IF IsSome(x.succeeded) THEN IF The(x.succeeded) THEN "SUCCEEDED" ELSE "FAILED"
  ELSE IF ~x.connected \/ (x.migration /\ ~x.active) THEN "UNKNOWN"
  ELSE "NEVER_BEGUN"

EntryInheritedOutcome(x) ==
  IF x.succeeded = None /\ (~x.reported \/ (x.connected /\ x.running)) THEN "MAY_STILL_RUN"
  ELSE "Taken"

EntryInherited(s, e) ==
  Guarded(EntryInheritedOutcome(e.inherited), s,
          Taken(s, <<Ends("EndInherited", e.key, Ending(e.inherited))>>))

-----------------------------------------------------------------------------
(* A member *)

ObeysOutcome(self, e, epoch, to) ==
  IF to # self THEN "NOT_ADDRESSED"
  ELSE IF Before(epoch, e.authority.seen) THEN "OLD_EPOCH"
  ELSE IF Coordinator(epoch) # e.sender THEN "NOT_FROM_DC"
  ELSE IF e.authority.confirmed # Some(epoch) THEN "NOT_CONFIRMED"
  ELSE "Taken"

Ordered(self, s, e) ==
  LET order == e.order
      to == [s EXCEPT !.outstanding = With(@, order.key, order)]
      shows == \/ order.display = "ALWAYS"
               \/ order.display = "IF_PLACE_IS_FREE" /\ Cardinality(DOMAIN to.outstanding) <= Places
  IN Guarded(ObeysOutcome(self, e, order.epoch, order.to), s,
       EmitIf(EmitIf(Draft(to), e.executor, Order("Pass", order)),
              shows, Key("StartPendingTimer", order.key)))

WitnessAsked(self, s, e) ==
  Guarded(ObeysOutcome(self, e, e.order.epoch, e.witness), s,
          Taken(s, <<ToWitness(e.witness, e.order)>>))

ShutdownOrdered(self, s, e) ==
  Guarded(ObeysOutcome(self, e, e.epoch, e.to), s, Taken(s, <<Plain("Leave")>>))

PendingDueOutcome(s, key) ==
  IF ~Has(s.outstanding, key) \/ key \in s.shown THEN "TIMER_OVER"
  ELSE "Taken"

PendingDue(s, key) ==
  Guarded(PendingDueOutcome(s, key), s,
          Taken([s EXCEPT !.shown = @ \cup {key}], <<Order("WritePending", s.outstanding[key])>>))

Finish(d, key) ==
  EmitIf([d EXCEPT !.to.outstanding = Without(@, {key}), !.to.shown = @ \ {key}],
         Has(d.to.outstanding, key), Key("CancelPendingTimer", key))

FinishWithoutResult(d, key) == EmitIf(Finish(d, key), key \in d.to.shown, Key("RemovePending", key))

(* Only the expected result of an order may wait for further ones. *)
WriteResult(s, e) ==
  LET d == Finish(Draft(s), e.key)
      rest == d.to.outstanding
      kind == s.outstanding[e.key].kind
      further == [kind |-> kind, busy |-> DOMAIN rest # {},
                  coming |-> Cardinality({key \in DOMAIN rest \ d.to.shown : rest[key].kind = kind})]
  IN Emit(d, [type |-> "WriteResult", key |-> e.key, order |-> OrderOf(s, e.key),
              shown |-> e.key \in s.shown,
              further |-> IF Has(s.outstanding, e.key) /\ e.rc = 0 THEN Some(further) ELSE None])

(* The late result of a monitor must not revive a fenced remote node. *)
Executed(s, e) ==
  CASE e.form = "NOTHING" -> Emit(FinishWithoutResult(Draft(s), e.key), Report(e.key, e.rc))
    [] e.form = "NOTIFICATION" ->
         FinishWithoutResult(Taken(s, <<Key("WriteNotification", e.key)>>), e.key)
    [] e.form = "ENTRIES_OF_FENCED_NODE" /\ ~Has(s.outstanding, e.key) ->
         FinishWithoutResult(Draft(s), e.key)
    [] OTHER -> WriteResult(s, e)

OfOrderOutcome(s, key) ==
  IF ~Has(s.outstanding, key) THEN "NOT_ASKED"
  ELSE "Taken"

ExecuteRefused(s, e) ==
  LET order == s.outstanding[e.key]
  IN Guarded(OfOrderOutcome(s, e.key), s,
       EmitIf(FinishWithoutResult(Draft(s), e.key), ~Before(order.epoch, e.seen),
              IF order.recorded THEN Order("WriteRefusal", order) ELSE Report(e.key, NotDone)))

OrderOutdated(s, key) ==
  Guarded(OfOrderOutcome(s, key), s, Emit(FinishWithoutResult(Draft(s), key), Report(key, NotDone)))

Removed(s, key, removal) ==
  Taken([s EXCEPT !.outstanding = Without(@, {key})], <<removal, Report(key, 0)>>)

OperationCancelled(s, key) ==
  Guarded(OfOrderOutcome(s, key), s, Removed(s, key, Order("RemoveMonitor", s.outstanding[key])))

ResourceForgotten(s, e) ==
  Removed(s, e.key, [type |-> "RemoveResource", order |-> OrderOf(s, e.key), resource |-> e.resource])

HistoryWanted(s, round) == Taken([s EXCEPT !.historyFor = Some(round)], <<Plain("AskHistory")>>)

(* A restarted executor may have lost orders, and the epoch that replaced their DC. *)
HistoryArrived(s, e) ==
  LET forRound == s.historyFor = Some(e.seen) \/ e.queued
      open == {key \in DOMAIN s.outstanding \ e.keys.ended : ~Before(s.outstanding[key].epoch, e.seen)}
      to == [outstanding |-> Only(s.outstanding, open), shown |-> e.keys.pending, historyFor |-> None]
      write == [type |-> "WriteHistory", forRound |-> forRound, shown |-> s.shown]
      passed == Each(IF e.executor THEN open ELSE {}, LAMBDA key : Order("Pass", s.outstanding[key]))
  IN EmitIf(Taken(to, <<write>> \o passed), ~forRound /\ ~(e.keys.missing \subseteq open),
            Plain("RefuseRound"))

Step(self, s, e) ==
  CASE e.type = "OrderRecorded" -> Onward(s, e)
    [] e.type = "WitnessAnswered" -> WitnessAnswered(s, e)
    [] e.type = "EndReported" -> EndReported(s, e)
    [] e.type = "EntryInherited" -> EntryInherited(s, e)
    [] e.type = "Ordered" -> Ordered(self, s, e)
    [] e.type = "WitnessAsked" -> WitnessAsked(self, s, e)
    [] e.type = "ShutdownOrdered" -> ShutdownOrdered(self, s, e)
    [] e.type = "PendingDue" -> PendingDue(s, e.key)
    [] e.type = "Executed" -> Executed(s, e)
    [] e.type = "ExecuteRefused" -> ExecuteRefused(s, e)
    [] e.type = "OrderOutdated" -> OrderOutdated(s, e.key)
    [] e.type = "OperationCancelled" -> OperationCancelled(s, e.key)
    [] e.type = "ResourceForgotten" -> ResourceForgotten(s, e)
    [] e.type = "HistoryWanted" -> HistoryWanted(s, e.round)
    [] e.type = "HistoryArrived" -> HistoryArrived(s, e)

=============================================================================
