---------------------------- MODULE ResultRules -----------------------------
(***************************************************************************)
(* The node attributes that the planner derives from results: fail counts  *)
(* (FailureCounter), retries of fence devices (FenceDeviceStartRetries)    *)
(* and holds of promoted instances (PromotionHolds). r is an               *)
(* OperationResult, and f the ResultFacts.                                 *)
(***************************************************************************)
EXTENDS Integers, Sequences, TLC, Drafts, Maps

Value(f, n, name) == IF Has(At(f.attributes, n, <<>>), name) THEN Some(f.attributes[n][name]) ELSE None
Update(n, name, value) == [type |-> "UpdateAttribute", node |-> n, name |-> name, value |-> value]

(* The scheduler is asked once it can see the value, or after a pause. *)
SetBeforePlanning(d, attribute, value) ==
  IF d.to.stage = "OFF" THEN d
  ELSE EmitAll([d EXCEPT !.to.owed = @ \cup {attribute}],
               <<[type |-> "SetAttribute", attribute |-> attribute, value |-> value],
                 Of("StartTimer", "timer", "SCHEDULE_RETRY")>>)

-----------------------------------------------------------------------------
About(name, op, every) == name \o "#" \o op \o "_" \o ToString(every)
CountName(r) == "fail-count-" \o About(r.resource, r.operation, r.intervalMillis)
TimeName(r) == "last-failure-" \o About(r.resource, r.operation, r.intervalMillis)

(* A probe does not count. Nor does a migration: the resource may still start on either node. *)
Increment(r, f) ==
  IF r.intervalMillis > 0 \/ r.operation \in {"promote", "demote"} THEN "value++"
  ELSE IF r.operation = "start" THEN IF f.fatalStart THEN "INFINITY" ELSE "value++"
  ELSE IF r.operation = "stop" THEN IF f.fatalStop THEN "INFINITY" ELSE "value++"
  ELSE ""

(* The date goes first. Beside the date of an earlier failure the new count could expire at once. *)
Count(d, r, f) ==
  LET value == Increment(r, f)
      dated == EmitIf(d, IsSome(r.at), Update(r.node, TimeName(r), r.at))
  IN IF value = "" THEN d
     ELSE IF value = "INFINITY" /\ Value(f, r.node, CountName(r)) = Some("INFINITY") THEN dated
     ELSE SetBeforePlanning(dated, [node |-> r.node, name |-> CountName(r)], value)

(* No DC has counted a failure whose date differs from that of the last counted one. *)
IsNew(r, f) == IsSome(r.at) /\ Value(f, r.node, TimeName(r)) # r.at

-----------------------------------------------------------------------------
(* A fence device that runs nowhere is started again after a pause that grows. *)

Retries(device) == "#start-retries-" \o device
RetriesSoFar(device, f) ==
  LET Is(n) == Value(f, f.dc, Retries(device)) = Some(ToString(n))
  IN IF \E n \in 1..9 : Is(n) THEN CHOOSE n \in 1..9 : Is(n) ELSE 0

Pause(d, device, f) ==
  Emit(d, [type |-> "StartDeviceRetry", device |-> device, failures |-> RetriesSoFar(device, f) + 1])

DeviceSeen(d, r, f) ==
  IF ~r.deviceStart THEN d
  ELSE IF ~r.asExpected THEN Pause(d, r.resource, f)
  ELSE EmitIf(d, RetriesSoFar(r.resource, f) > 0, Update(f.dc, Retries(r.resource), None))

(* Without its failures the device could move away from a node on which it works. *)
DeviceRetryDue(s, e) ==
  LET start == [resource |-> e.device, operation |-> "start", intervalMillis |-> 0]
      Clear(d, n) == EmitAll(d, <<Update(n, CountName(start), None), Update(n, TimeName(start), None)>>)
  IN IF e.failedOn = <<>> THEN Draft(s)
     ELSE IF e.running THEN Pause(Draft(s), e.device, e.facts)
     ELSE Emit(Fold(Clear, Draft(s), e.failedOn), Update(e.facts.dc, Retries(e.device), Some("value++")))

-----------------------------------------------------------------------------
(* An instance that a probe has found promoted stays so, until its agent gives a score. *)

Hold(name) == "#hold-" \o name

HoldSeen(d, r, f) ==
  IF IsSome(Value(f, r.node, Hold(r.resource)))
  THEN EmitIf(d, r.operation \in {"start", "stop", "promote", "demote"}, Update(r.node, Hold(r.resource), None))
  ELSE IF r.operation = "monitor" /\ r.intervalMillis = 0 /\ r.promotedWithoutScore
  THEN SetBeforePlanning(d, [node |-> r.node, name |-> Hold(r.resource)], "true") ELSE d

HoldsScored(s, e) == Fold(LAMBDA d, hold : Emit(d, Update(hold.node, hold.name, None)), Draft(s), e.holds)

-----------------------------------------------------------------------------
ResultRead(s, e) ==
  LET counted == IF e.result.asExpected THEN Draft(s) ELSE Count(Draft(s), e.result, e.facts)
  IN HoldSeen(DeviceSeen(counted, e.result, e.facts), e.result, e.facts)

(* A new DC counts the failures of the time without a DC. *)
FailuresFound(s, e) ==
  Fold(LAMBDA d, r : DeviceSeen(IF IsNew(r, e.facts) THEN Count(d, r, e.facts) ELSE d, r, e.facts),
       Draft(s), e.failures)

=============================================================================
