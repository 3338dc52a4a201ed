------------------------------- MODULE Ledger -------------------------------
(***************************************************************************)
(* One ledger that receives its events in any order. LedgerGraphTest       *)
(* compares this graph with that of the machine. A behaviour first chooses *)
(* a scenario: a few orders, and the limits under which they compete. A    *)
(* scenario about claims also has events that may each happen once.        *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Steps, TLC

CONSTANTS
  Scenarios,  \* names from Scenario
  Disturbed   \* FALSE: orders only wait, run and succeed

VARIABLES
  scenario,
  node,       \* the ledger
  does,       \* the effects of the last step, until they are carried out
  requested,  \* the keys that are used up
  happened,   \* the scenario's events that are used up
  deadlines,  \* the keys whose timer runs
  handover    \* while the ledger is closed: the entries in the CIB, and those of the executors

vars == <<scenario, node, does, requested, happened, deadlines, handover>>

N == INSTANCE LedgerNode

Node == 1..3
Endings == {"SUCCEEDED", "FAILED", "NEVER_BEGUN", "UNKNOWN"}

(* Node 3 is a remote node of node 1. *)
Order(resource, operation, n, marks) ==
  [urgent |-> "urgent" \in marks, priority |-> IF "preferred" \in marks THEN 1 ELSE 0,
   intent |->
     [key |-> 0, stage |-> "OPEN", kept |-> "kept" \in marks, target |-> n, digest |-> "",
      call |-> [resource |-> <<resource, "">>, operation |-> operation, recurs |-> "recurs" \in marks,
                agent |-> IF resource \in {"connection", "device"} THEN resource ELSE "service",
                node |-> n, performer |-> IF n = 3 THEN 1 ELSE n]]]

Plain == [members |-> {1, 2}, unheard |-> FALSE, places |-> 1, withProbes |-> FALSE, batch |-> 0,
          migrations |-> -1]

Case(orders, limits) == [orders |-> orders, limits |-> limits, claims |-> <<>>, events |-> <<>>]

A == <<"a", "">>
Machine == <<"vm", "">>
Numbered(order, number) == [order EXCEPT !.intent.call.resource[2] = number]
Migration(from, to) == [Order("a", "migrate_to", from, {"kept"}) EXCEPT !.intent.target = to]
Started(r, n) == N!Claim(r, n, "STARTED", "")

AllPresent == [N!NoSurroundings EXCEPT !.nodes = Node, !.present = Node, !.targets = {<<"a", {1, 2}>>}]
Allowing(field, value) == [AllPresent EXCEPT !.resources = {<<"a", [N!Once EXCEPT ![field] = value]>>}]
Awaiting(around, first) == [around EXCEPT !.present = {1, 2}, !.awaited = {<<3, first>>}]

Inherits(recorded, found, around) ==
  [type |-> "ClaimsInherited", recorded |-> recorded, found |-> found, around |-> around, refusals |-> 0]
Reads(around) == [type |-> "SurroundingsRead", around |-> around]
Sees(r, n, role, key) ==
  [type |-> "ResourceSeen", key |-> key,
   sighting |-> [resource |-> r, node |-> n, role |-> role, exact |-> TRUE, digest |-> ""]]
Confirms(n) == [type |-> "FencingConfirmed", node |-> n]
FencesAgain(n) == [type |-> "FencingOrdered", node |-> n, again |-> TRUE]

Claimed(orders, claims, events) ==
  [orders |-> orders, limits |-> <<[Plain EXCEPT !.places = 2]>>, claims |-> <<claims>>, events |-> events]

WithClaims ==
  [twice |-> Claimed(<<Order("a", "stop", 1, {}), Order("a", "start", 2, {})>>,
                     Inherits({}, <<Started(A, 1)>>, AllPresent),
                     <<Sees(A, 1, None, Some(1)), Confirms(1)>>),
   roles |-> Claimed(<<Order("a", "demote", 1, {}), Order("a", "promote", 2, {})>>,
                     Inherits({Started(A, 2)}, <<N!Claim(A, 1, "PROMOTED", "")>>, Allowing("instances", 2)),
                     <<Sees(A, 1, Some("STARTED"), Some(1))>>),
   unique |-> Claimed(<<Numbered(Order("a", "promote", 1, {}), ":0"), Numbered(Order("a", "start", 1, {}), ":1")>>,
                      Inherits({Started(<<"a", ":0">>, 1)}, <<>>, AllPresent),
                      <<Sees(<<"a", ":1">>, 2, Some("PROMOTED"), None)>>),
   renamed |-> Claimed(<<Order("a", "demote", 1, {})>>,
                       Inherits({N!Claim(<<"a", ":1">>, n, "PROMOTED", "") : n \in {1, 2}}, <<>>, AllPresent),
                       <<Reads(Allowing("anonymous", TRUE)), Sees(A, 1, Some("STARTED"), Some(1))>>),
   arrival |-> Claimed(<<Migration(1, 2)>>, Inherits({Started(A, 1)}, <<>>, AllPresent),
                       <<Confirms(1), Confirms(2), FencesAgain(2), Confirms(2)>>),
   delivery |-> Claimed(<<Order("a", "stop", 2, {}), Order("a", "monitor", 3, {})>>,
                        Inherits({[Started(A, 2) EXCEPT !.sender = Some(3), !.arrival = "FENCED_AGAIN"]},
                                 <<>>, AllPresent),
                        <<Sees(A, 3, None, Some(2))>>),
   barred |-> Claimed(<<Migration(1, 3)>>, Inherits({Started(A, 1)}, <<>>, AllPresent), <<>>),
   handover |-> Claimed(<<Migration(3, 2), Order("a", "migrate_from", 2, {})>>,
                        Inherits({Started(A, 3)}, <<>>, AllPresent), <<Sees(A, 3, Some("LEFT"), Some(1))>>),
   clone |-> Claimed(<<Migration(1, 2), Order("a", "start", 3, {})>>,
                     Inherits({Started(A, 1)}, <<>>, Allowing("instances", 2)),
                     <<Sees(A, 1, Some("PROMOTED"), None)>>),
   risks |-> Claimed(<<Order("a", "start", 1, {})>>,
                     Inherits({Started(A, 2), Started(N!Any, 3)}, <<>>,
                              [AllPresent EXCEPT !.present = {1}, !.unfenced = {2}]),
                     <<Reads([Allowing("needsFencing", FALSE) EXCEPT !.present = {1}]),
                       Reads([AllPresent EXCEPT !.nodes = {1}, !.present = {1, 3}]), Confirms(2)>>),
   nested |-> Claimed(<<Order("vm", "start", 3, {})>>,
                      Inherits({Started(Machine, 1)}, <<Started(Machine, 3)>>,
                               [AllPresent EXCEPT !.machines = {<<3, Machine>>}]), <<>>),
   booting |-> Claimed(<<Order("vm", "start", 1, {}), Order("a", "start", 3, {})>>,
                       Inherits({}, <<>>, [AllPresent EXCEPT !.machines = {<<3, Machine>>}]), <<>>),
   unheard |-> Claimed(<<Order("a", "start", 1, {}), Order("a", "promote", 2, {})>>,
                       Inherits({}, <<Started(N!Any, 3)>>, Awaiting(AllPresent, {})),
                       <<Reads(Awaiting(Allowing("instances", N!Unlimited), {})),
                         Reads(Awaiting(AllPresent, {"a"})), Confirms(3)>>),
   guest |-> Claimed(<<Order("vm", "stop", 1, {}), Order("a", "start", 2, {})>>,
                     Inherits({}, <<Started(A, 3), Started(Machine, 1)>>,
                              [AllPresent EXCEPT !.machines = {<<3, Machine>>}]),
                     <<Sees(Machine, 1, None, Some(1)), Sees(A, 3, Some("STARTED"), None)>>)]

Scenario ==
  WithClaims @@
  [none |-> Case(<<>>, <<>>),
   migration |-> Case(<<Order("a", "migrate_to", 1, {"kept"}), Order("b", "stop", 3, {})>>, <<Plain>>),
   notification |-> Case(<<Order("a", "notify", 3, {"kept"}), Order("a", "monitor", 1, {})>>, <<Plain>>),
   turns |-> Case(<<Order("a", "monitor", 1, {"preferred"}), Order("b", "start", 1, {}),
                    Order("c", "start", 1, {"preferred"})>>, <<[Plain EXCEPT !.withProbes = TRUE]>>),
   urgency |-> Case(<<Order("a", "start", 1, {}), Order("b", "start", 1, {}),
                      Order("a", "stop", 1, {"urgent"})>>, <<Plain>>),
   busy |-> Case(<<Order("a", "notify", 1, {}), Order("a", "notify", 1, {}),
                   Order("b", "notify", 1, {})>>, <<[Plain EXCEPT !.places = 2]>>),
   lanes |-> Case(<<Order("a", "start", 1, {}), Order("a", "monitor", 1, {"recurs"}),
                    Order("connection", "start", 1, {})>>, <<Plain, [Plain EXCEPT !.batch = 1]>>),
   migrations |-> Case(<<Order("a", "migrate_to", 1, {}), Order("b", "migrate_from", 1, {})>>,
                       <<[Plain EXCEPT !.places = 2, !.migrations = 1]>>),
   absence |-> Case(<<Order("a", "promote", 2, {}), Order("device", "start", 1, {})>>,
                    <<[Plain EXCEPT !.batch = 1], [Plain EXCEPT !.batch = 1, !.members = {1}],
                      [Plain EXCEPT !.unheard = TRUE]>>)]

Orders == Scenario[scenario].orders
Limits == Scenario[scenario].limits
NoHandover == [recorded |-> {}, reported |-> {}]

Init ==
  /\ scenario = "none" /\ node = N!LedgerOpened(N!Closed, {}, {}).to /\ does = <<>>
  /\ requested = {} /\ happened = {} /\ deadlines = {} /\ handover = NoHandover

Effects(type) == {effect \in N!Range(does) : effect.type = type}
IsIdle == does = <<>> /\ scenario # "none"

Take(next, o) ==
  /\ \E step \in {next} : o = step.outcome /\ node' = step.to /\ does' = step.does
  /\ UNCHANGED <<scenario, happened, deadlines>>

ScenarioChosen(name) ==
  /\ scenario = "none" /\ scenario' = name
  /\ node' = Fold(LAMBDA s, e : N!Step(s, e).to, node, Scenario[name].claims)
  /\ UNCHANGED <<does, requested, happened, deadlines, handover>>

EffectsCarriedOut ==
  /\ does # <<>> /\ does' = <<>>
  /\ deadlines' = (deadlines \cup {effect.intent.key : effect \in Effects("StartDeadline")})
                    \ N!Keys(Effects("CancelDeadline"))
  /\ UNCHANGED <<scenario, node, requested, happened, handover>>

LedgerOpened(o) ==
  /\ IsIdle /\ Disturbed
  /\ Take(N!LedgerOpened(node, handover.recorded, handover.reported), o)
  /\ handover' = NoHandover /\ UNCHANGED requested

(* An executor does not know whether an entry is kept. *)
LedgerClosed(o) ==
  /\ IsIdle /\ Disturbed /\ Take(N!LedgerClosed(node), o)
  /\ handover' = IF o # "Taken" THEN handover
                 ELSE [recorded |-> node.last,
                       reported |-> {[e EXCEPT !.kept = FALSE] : e \in N!UnderWay(node)}]
  /\ UNCHANGED requested

OrderRequested(key, o) ==
  /\ IsIdle /\ key \in DOMAIN Orders \ requested
  /\ Take(N!OrderRequested(node, [Orders[key] EXCEPT !.intent.key = key]), o)
  /\ requested' = requested \cup {key} /\ UNCHANGED handover

PlanDropped(o) ==
  /\ IsIdle /\ Disturbed /\ Take(N!PlanDropped(node), o)
  /\ UNCHANGED <<requested, handover>>

DispatchDue(limits, o) ==
  /\ IsIdle /\ limits \in DOMAIN Limits /\ Take(N!DispatchDue(node, Limits[limits]), o)
  /\ UNCHANGED <<requested, handover>>

LedgerWritten(o) ==
  /\ IsIdle /\ Take(N!LedgerWritten(node), o)
  /\ UNCHANGED <<requested, handover>>

PossibleEndings ==
  IF Disturbed THEN Endings
  ELSE IF scenario \in {"arrival", "handover"} THEN {"SUCCEEDED", "FAILED", "UNKNOWN"}
  ELSE {"SUCCEEDED"}

OperationEnded(key, ending, o) ==
  /\ IsIdle /\ key \in requested /\ ending \in PossibleEndings
  /\ Take(N!OperationEnded(node, key, ending), o)
  /\ UNCHANGED <<requested, handover>>

NodeFenced(n, o) ==
  /\ IsIdle /\ Disturbed /\ Take(N!NodeFenced(node, n), o)
  /\ UNCHANGED <<requested, handover>>

EntryReleased(key, o) ==
  /\ IsIdle /\ Disturbed /\ key \in requested /\ Take(N!EntryReleased(node, key), o)
  /\ UNCHANGED <<requested, handover>>

DeadlinePassed(key, o) ==
  /\ IsIdle /\ Disturbed /\ key \in requested /\ Take(N!DeadlinePassed(node, key), o)
  /\ UNCHANGED <<requested, handover>>

Happens(number) ==
  /\ IsIdle /\ number \in DOMAIN Scenario[scenario].events \ happened
  /\ \E step \in {N!Step(node, Scenario[scenario].events[number])} : node' = step.to /\ does' = step.does
  /\ happened' = happened \cup {number}
  /\ UNCHANGED <<scenario, requested, deadlines, handover>>

Usual == {"Taken", "CLOSED"}

Next ==
  \/ \E name \in Scenarios : ScenarioChosen(name)
  \/ EffectsCarriedOut
  \/ \E number \in 1..4 : Happens(number)
  \/ \E o \in {"Taken", "ALREADY_OPEN"} : LedgerOpened(o)
  \/ \E o \in Usual : LedgerClosed(o) \/ PlanDropped(o)
  \/ \E key \in 1..3, o \in Usual : OrderRequested(key, o)
  \/ \E limits \in 1..3, o \in Usual \cup {"NOTHING_NEW"} : DispatchDue(limits, o)
  \/ \E o \in Usual \cup {"NOT_WRITING"} : LedgerWritten(o)
  \/ \E key \in 1..3, o \in Usual \cup {"NOT_UNDER_WAY"} :
       DeadlinePassed(key, o) \/ \E ending \in Endings : OperationEnded(key, ending, o)
  \/ \E n \in Node, o \in Usual : NodeFenced(n, o)
  \/ \E key \in 1..3, o \in Usual \cup {"NOT_ENDED"} : EntryReleased(key, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
ClosedIsEmpty == node.open \/ node = N!Closed
UnsentAwaitAWrite == node.writing \/ node.unsent = <<>>
UnsentAreEntries == N!Range(node.unsent) \subseteq N!Keys(node.entries)

SentIsRecorded ==
  \A effect \in Effects("SendOrder") :
    N!HasEffect(effect.intent.call) => ~node.writing /\ effect.intent \in node.last

UnderWayMeansDeadline == does = <<>> => deadlines = N!Keys(N!UnderWay(node))

OneWriteAtATime == [][node.writing => Effects("WriteLedger")' = {}]_vars

EntryEndsOnlyWithItsOperation ==
  [][node'.open =>
       N!UnderWay(node) \ N!UnderWay(node') \subseteq {e.intent : e \in Effects("ReportEnd")'}]_vars

Work(n) == {e \in N!Unended(node) : e.call.node = n /\ N!Lane(Limits[1], e.call) = "WORK"}

PlacesSuffice ==
  \A n \in Node :
    Work(n) # {} => Cardinality({e \in Work(n) : ~Orders[e.key].urgent}) <= Limits[1].places

OneOperationPerInstance ==
  \A a, b \in {e \in N!Unended(node) : N!HasEffect(e.call)} :
    (a.call.node = b.call.node /\ a.call.resource = b.call.resource) => a = b

LeftWaiting == IF IsSome(node.settledFor) THEN N!Range(node.waiting) ELSE {}

MonitorsDoNotWait == \A request \in LeftWaiting : ~request.intent.call.recurs

OneClaimPerPlace == \A c \in node.claims : N!At(node, c.resource, c.node) = {c}

SettledIsWritten == IsSome(node.settledFor) => node.claims = node.lastClaims

UrgentNeedsNoPlace == \A request \in LeftWaiting : request.urgent => N!IsBusy(node, request.intent.call)

=============================================================================
