------------------------------ MODULE Failures ------------------------------
(***************************************************************************)
(* The attributes that the DC derives from results: fail counts            *)
(* (FailureCounter), retries of fence devices (DeviceRetries) and holds of *)
(* promoted instances (PromotionHolds).                                    *)
(***************************************************************************)
EXTENDS Histories

About(name, op, every) == name \o "#" \o op \o "_" \o ToString(every)
CountName(r) == "fail-count-" \o About(r.resource, r.entry.op, r.entry.every)
TimeName(r) == "last-failure-" \o About(r.resource, r.entry.op, r.entry.every)

(* A probe counts for nothing. Nor does a migration: the resource may still start on either node. *)
Increment(d, entry) ==
  LET Offset(name, default) ==
        IF (IF IsSome(d.x.plan) THEN At(The(d.x.plan).attributes, name, "INFINITY") ELSE default) = "INFINITY"
        THEN "INFINITY" ELSE "value++"
      fatal == Option(d.cib, "start-failure-is-fatal", "true") = "true"
  IN IF entry.every > 0 \/ entry.op \in {"promote", "demote"} THEN "value++"
     ELSE IF entry.op = "start" THEN Offset("failed-start-offset", IF fatal THEN "INFINITY" ELSE "1")
     ELSE IF entry.op = "stop" THEN Offset("failed-stop-offset", "INFINITY")
     ELSE ""

(* The date goes first. Beside the date of an earlier failure the new count could expire at once. *)
Count(d, r) ==
  LET value == Increment(d, r.entry)
  IN IF value = "" THEN d
     ELSE EmitIf(EmitIf(d, r.entry.at # 0, Update(r.node, TimeName(r), Some(ToString(r.entry.at)))),
                 value # "INFINITY" \/ Text(ValuesOf(d, r.node), CountName(r)) # "INFINITY",
                 BeforePlanning(r.node, CountName(r), value))

(* Somebody has cleared a count. Without the failure, the next DC cannot count it once more. *)
CountCleared(d, n, name) ==
  Fold(LAMBDA next, r : ForgetFailure(next, n, r.resource), d,
       SelectSeq(ResultsOf(d.cib, n), LAMBDA r : IsDc(d.x) /\ r.slot = Failure /\ CountName(r) = name))

ClearFailures(d, n, resource) ==
  LET names == {kind \o About(resource, op[1], op[2]) :
                  kind \in {"fail-count-", "last-failure-"}, op \in {<<"start", 0>>, <<"monitor", 10000>>}}
  IN ForgetFailure(EmitAll(d, Mapped(InOrder(DOMAIN ValuesOf(d, n) \cap names), LAMBDA name : Update(n, name, None))),
                   n, resource)

-----------------------------------------------------------------------------
(* A fence device that runs nowhere is started again after a pause that grows. *)

Retries == "#start-retries-" \o Device
RetriesSoFar(d) == Larger(0, Number(Text(ValuesOf(d, Self), Retries)))
Pause(d) == Emit(d, [type |-> "StartDeviceRetry", device |-> Device, failures |-> RetriesSoFar(d) + 1])

DeviceSeen(d, r) ==
  IF r.resource # Device \/ r.entry.op # "start" THEN d
  ELSE IF ~IsAsExpected(r.entry) THEN Pause(d)
  ELSE EmitIf(d, RetriesSoFar(d) > 0, Update(Self, Retries, None))

(* Without its failures the device could move away from a node on which it works. *)
DeviceRetryDue(d) ==
  LET Failed(n) == SelectSeq(ResultsOf(d.cib, n), LAMBDA r :
                               r.resource = Device /\ r.slot = Failure /\ r.entry.op = "start")
      failures == Flat(Sorted(Members(d.x)), Failed)
  IN IF failures = <<>> THEN d
     ELSE IF \E n \in Members(d.x) : LastIs(ResourceOf(d.cib, n, Device), "start", 0) THEN Pause(d)
     ELSE EmitAll(d, Flat(failures, LAMBDA r :
                            <<Update(r.node, CountName(r), None), Update(r.node, TimeName(r), None)>>)
                       \o <<Update(Self, Retries, Some("value++"))>>)

-----------------------------------------------------------------------------
(* An instance that a probe has found promoted stays so, until its agent gives a score. *)

Hold(name) == "#hold-" \o name
HasScore(d, n, name) == Has(ValuesOf(d, n) @@ Permanent(d.cib, n), "master-" \o name)

HoldSeen(d, r) ==
  IF Has(ValuesOf(d, r.node), Hold(r.resource))
  THEN EmitIf(d, r.entry.op \in {"start", "stop", "promote", "demote"}, Update(r.node, Hold(r.resource), None))
  ELSE EmitIf(d, r.entry.op = "monitor" /\ r.entry.every = 0 /\ r.entry.rc \in {8, 191}
                /\ ~HasScore(d, r.node, r.resource),
              BeforePlanning(r.node, Hold(r.resource), "true"))

(* A permanent score does not pass the attribute manager. *)
ReleaseScored(d) ==
  EmitAll(d, Flat(<<1, 2, 3, 4>>, LAMBDA n :
    Mapped(SelectSeq(<<"db", "web">>, LAMBDA name : Has(ValuesOf(d, n), Hold(name)) /\ HasScore(d, n, name)),
           LAMBDA name : Update(n, Hold(name), None))))

-----------------------------------------------------------------------------
ResultSeen(d, r) == HoldSeen(DeviceSeen(IF IsAsExpected(r.entry) THEN d ELSE Count(d, r), r), r)

(* A new DC counts the failures of the time without a DC. Their dates differ from the counted ones. *)
CatchUp(d) ==
  LET nodes == Sorted(Members(d.x)) \o Sorted(NodesWhose(d.cib, IsRemote) \ Members(d.x))
      failures == SelectSeq(Flat(nodes, LAMBDA n : ResultsOf(d.cib, n)),
                            LAMBDA r : r.slot = Failure /\ ~IsPending(r.entry) /\ ~IsAsExpected(r.entry))
      IsNew(r) == r.entry.at # 0 /\ Text(ValuesOf(d, r.node), TimeName(r)) # ToString(r.entry.at)
  IN IF IsDc(d.x) /\ IsSome(d.attributes)
     THEN Fold(LAMBDA next, r : DeviceSeen(IF IsNew(r) THEN Count(next, r) ELSE next, r), d, failures) ELSE d

=============================================================================
