------------------------------ MODULE Failures ------------------------------
(***************************************************************************)
(* Reads the results from which the planner derives attributes             *)
(* (ResultReader), and removes failures that were cleared                  *)
(* (CleanedFailures). The decisions are those of PlanningNode.             *)
(***************************************************************************)
EXTENDS Histories

Planner == INSTANCE PlanningNode

(* An answer has the planner's effects in place of its event. *)
Derive(d, event) == EmitAll(d, Planner!Step(Self, [Planner!Initial EXCEPT !.stage = "IDLE"], event).does)

HasScore(d, n, name) == Has(ValuesOf(d, n) @@ Permanent(d.cib, n), "master-" \o name)

OperationResult(d, r) ==
  [node |-> r.node, resource |-> r.resource, operation |-> r.entry.op, intervalMillis |-> r.entry.every,
   asExpected |-> IsAsExpected(r.entry), at |-> If(r.entry.at # 0, ToString(r.entry.at)),
   deviceStart |-> r.resource = Device /\ r.entry.op = "start",
   promotedWithoutScore |-> r.entry.rc \in {8, 191} /\ ~HasScore(d, r.node, r.resource)]

(* The running plan states which failures are fatal. Without a plan, the cluster options do. *)
ResultFacts(d) ==
  LET IsFatal(name, default) ==
        (IF IsSome(d.x.plan) THEN At(The(d.x.plan).attributes, name, "INFINITY") ELSE default) = "INFINITY"
  IN [dc |-> Self, attributes |-> IF IsSome(d.attributes) THEN The(d.attributes) ELSE <<>>,
      fatalStart |-> IsFatal("failed-start-offset",
                             IF Option(d.cib, "start-failure-is-fatal", "true") = "true" THEN "INFINITY" ELSE "1"),
      fatalStop |-> IsFatal("failed-stop-offset", "INFINITY")]

ResultSeen(d, r) == Derive(d, [type |-> "ResultRead", result |-> OperationResult(d, r), facts |-> ResultFacts(d)])

(* A new DC reads the last failure of each resource. *)
CatchUp(d) ==
  LET nodes == Sorted(Members(d.x)) \o Sorted(NodesWhose(d.cib, IsRemote) \ Members(d.x))
      failures == SelectSeq(Flat(nodes, LAMBDA n : ResultsOf(d.cib, n)),
                            LAMBDA r : r.slot = Failure /\ ~IsPending(r.entry) /\ ~IsAsExpected(r.entry))
  IN IF IsDc(d.x) /\ IsSome(d.attributes)
     THEN Derive(d, [type |-> "FailuresFound", facts |-> ResultFacts(d),
                     failures |-> Mapped(failures, LAMBDA r : OperationResult(d, r))])
     ELSE d

Retries == Planner!Retries(Device)

DeviceRetryDue(d) ==
  LET Failed(n) == SelectSeq(ResultsOf(d.cib, n), LAMBDA r :
                               r.resource = Device /\ r.slot = Failure /\ r.entry.op = "start")
  IN Derive(d, [type |-> "DeviceRetryDue", device |-> Device, facts |-> ResultFacts(d),
                failedOn |-> Mapped(Flat(Sorted(Members(d.x)), Failed), LAMBDA r : r.node),
                running |-> \E n \in Members(d.x) : LastIs(ResourceOf(d.cib, n, Device), "start", 0)])

(* A permanent score does not pass the attribute manager. *)
ReleaseScored(d) ==
  Derive(d, Of("HoldsScored", "holds", Flat(<<1, 2, 3, 4>>, LAMBDA n :
    Mapped(SelectSeq(<<"db", "web">>, LAMBDA name : Has(ValuesOf(d, n), Planner!Hold(name)) /\ HasScore(d, n, name)),
           LAMBDA name : [node |-> n, name |-> Planner!Hold(name)]))))

-----------------------------------------------------------------------------
(* Somebody has cleared a count. Without the failure, the next DC cannot count it once more. *)
CountCleared(d, n, name) ==
  Fold(LAMBDA next, r : ForgetFailure(next, n, r.resource), d,
       SelectSeq(ResultsOf(d.cib, n), LAMBDA r :
                   IsDc(d.x) /\ r.slot = Failure /\ Planner!CountName(OperationResult(d, r)) = name))

ClearFailures(d, n, resource) ==
  LET names == {kind \o Planner!About(resource, op[1], op[2]) :
                  kind \in {"fail-count-", "last-failure-"}, op \in {<<"start", 0>>, <<"monitor", 10000>>}}
  IN ForgetFailure(EmitAll(d, Mapped(InOrder(DOMAIN ValuesOf(d, n) \cap names), LAMBDA name : Update(n, name, None))),
                   n, resource)

=============================================================================
