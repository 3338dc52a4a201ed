----------------------------- MODULE LedgerNode -----------------------------
(***************************************************************************)
(* The DC's ledger of operations (io.systole.protocol.operations.Ledger).  *)
(*                                                                         *)
(* An entry is [key, call, target, digest, stage, kept]; keys are numbers. *)
(* A call is [resource, agent, operation, recurs, node, performer], and    *)
(* its agent is "service", "connection" or "device". A request is [intent, *)
(* urgent, priority]. A state is a record of                               *)
(*   open        whether this node is the DC and has taken the ledger over *)
(*   entries     the admitted operations, until they end or are released   *)
(*   foreign     the keys that only an executor has reported               *)
(*   waiting     the requests that are not admitted yet, by turn           *)
(*   claims      with around, as in ClaimRules                             *)
(*   refused     the orders that the last dispatch has refused             *)
(*   refusals    how many were refused in all                              *)
(*   last        the entries of the last write to the CIB; lastClaims and  *)
(*               lastRefused are the rest of it                            *)
(*   writing     whether that write is not confirmed yet                   *)
(*   unsent      the keys whose orders wait for that confirmation          *)
(*   settledFor  the limits of the last dispatch, if nothing has changed   *)
(***************************************************************************)
EXTENDS ClaimRules

Closed ==
  [open |-> FALSE, entries |-> {}, foreign |-> {}, waiting |-> <<>>, claims |-> {},
   around |-> NoSurroundings, refused |-> <<>>, refusals |-> 0, last |-> {}, lastClaims |-> {},
   lastRefused |-> <<>>, writing |-> FALSE, unsent |-> <<>>, settledFor |-> None]

HasEffect(c) == ~c.recurs /\ c.operation \notin {"monitor", "delete", "cancel"}

Range(seq) == {seq[i] : i \in DOMAIN seq}
Keys(entries) == {e.key : e \in entries}
Entry(s, key) == CHOOSE e \in s.entries : e.key = key
Unended(s) == {e \in s.entries : e.stage = "OPEN"}
UnderWay(s) == {e \in Unended(s) : e.key \notin Range(s.unsent)}

RECURSIVE ByKey(_)
ByKey(entries) ==
  IF entries = {} THEN <<>>
  ELSE LET first == CHOOSE e \in entries : \A other \in entries : e.key <= other.key
       IN <<first>> \o ByKey(entries \ {first})

Put(s, entry) ==
  [s EXCEPT !.entries = {e \in @ : e.key # entry.key} \cup {entry}, !.settledFor = None]

Remove(s, keys) ==
  [s EXCEPT !.entries = {e \in @ : e.key \notin keys},
            !.unsent = SelectSeq(@, LAMBDA key : key \notin keys), !.settledFor = None]

StartDeadline(e) == [type |-> "StartDeadline", intent |-> e]
CancelDeadline(e) == [type |-> "CancelDeadline", key |-> e.key]
Send(e) == <<[type |-> "SendOrder", intent |-> e], StartDeadline(e)>>
ForEach(entries, Effect(_)) == Fold(LAMBDA does, e : Append(does, Effect(e)), <<>>, ByKey(entries))

-----------------------------------------------------------------------------
(* Places (Occupancy). Limits are [members, unheard, places, withProbes,   *)
(* batch, migrations]. The fixed bounds of the lanes are left out.         *)

Lane(limits, c) ==
  IF ~HasEffect(c) /\ ~IsProbe(c) THEN "UPKEEP"
  ELSE IF IsProbe(c) /\ ~limits.withProbes THEN "PROBE"
  ELSE IF c.agent = "connection" THEN "CONNECTION"
  ELSE "WORK"

(* The operations of a lost node take no place. *)
Count(s, limits, Counts(_)) ==
  Cardinality({e \in Unended(s) : e.call.performer \in limits.members /\ Counts(e.call)})

Fits(s, limits, c) ==
  /\ Lane(limits, c) = "WORK" =>
       Count(s, limits, LAMBDA d : d.node = c.node /\ Lane(limits, d) = "WORK") < limits.places
  /\ (limits.batch # 0 /\ Lane(limits, c) # "UPKEEP") =>
       Count(s, limits, LAMBDA d : Lane(limits, d) # "UPKEEP") < limits.batch
  /\ (limits.migrations >= 0 /\ Migrates(c)) =>
       Count(s, limits, LAMBDA d : d.node = c.node /\ Migrates(d)) < limits.migrations

HasPlaceFor(s, limits, request) ==
  /\ request.intent.call.performer \in limits.members
  /\ ~(limits.unheard /\ Activates(request.intent.call))
  /\ request.urgent \/ Fits(s, limits, request.intent.call)

IsBusy(s, c) ==
  /\ HasEffect(c)
  /\ \E e \in Unended(s) : HasEffect(e.call) /\ e.call.node = c.node /\ e.call.resource = c.resource

(* Urgent requests come first, probes last, then priority and age decide. *)
Overtakes(a, b) ==
  IF a.urgent # b.urgent THEN a.urgent
  ELSE IF IsProbe(a.intent.call) # IsProbe(b.intent.call) THEN IsProbe(b.intent.call)
  ELSE a.priority > b.priority

-----------------------------------------------------------------------------
WhenOpenOutcome(s) ==
  IF ~s.open THEN "CLOSED"
  ELSE "Taken"

WhenOpen(s, step) == Guarded(WhenOpenOutcome(s), s, step)

LedgerOpenedOutcome(s) ==
  IF s.open THEN "ALREADY_OPEN"
  ELSE "Taken"

LedgerOpened(s, recorded, reported) ==
  LET all == recorded \cup {e \in reported : e.key \notin Keys(recorded)}
      to == [Closed EXCEPT !.open = TRUE, !.entries = all, !.last = recorded,
                           !.foreign = Keys(reported) \ Keys(recorded)]
  IN Guarded(LedgerOpenedOutcome(s), s, Taken(to, ForEach(UnderWay(to), StartDeadline)))

Unsettled(s) == [s EXCEPT !.settledFor = None]
OpenClaimIf(condition) == IF condition THEN <<[type |-> "ReportOpenClaim"]>> ELSE <<>>
AnyBecameLate(s, to) == \E c \in to.claims \ s.claims : c.arrival = "LATE"

ClaimsInherited(s, e) ==
  LET first == [s EXCEPT !.lastClaims = e.recorded, !.refused = <<>>, !.refusals = e.refusals]
  IN WhenOpen(s, Taken(Unsettled(Inherited(first, e.recorded, e.found, e.around)), <<>>))

SurroundingsRead(s, around) == WhenOpen(s, Taken(Unsettled(Amid(s, around)), <<>>))

(* A foreign migration may lower its claim to "LEFT", which still counts against a start. *)
Answers(s, x, key) ==
  /\ x.exact /\ IsSome(key) /\ (The(key) \in s.foreign => x.role = Some("LEFT"))
  /\ \E e \in UnderWay(s) :
       e.key = The(key) /\ IsDecisive(e.call) /\ e.call.resource = x.resource /\ e.call.node = x.node

ResourceSeen(s, x, key) ==
  LET to == IF Answers(s, x, key) THEN Answered(s, x) ELSE Seen(s, x)
  IN WhenOpen(s, Taken(Unsettled(to), OpenClaimIf(AnyBecameLate(s, to)) \o OpenClaimIf(IsRefuted(to, x))))

FencingOrdered(s, n, again) == WhenOpen(s, Taken(Unsettled(Ordered(s, n, again)), <<>>))

FencingConfirmed(s, n) ==
  LET to == Fenced(s, n)
  IN WhenOpen(s, Taken(Unsettled(to), OpenClaimIf(AnyBecameLate(s, to) \/ \E c \in to.claims : c.node = n)))

LedgerClosed(s) == WhenOpen(s, Taken(Closed, ForEach(UnderWay(s), CancelDeadline)))

OrderRequested(s, request) ==
  LET ahead == SelectSeq(s.waiting, LAMBDA other : ~Overtakes(request, other))
      behind == SelectSeq(s.waiting, LAMBDA other : Overtakes(request, other))
      to == [s EXCEPT !.waiting = Append(ahead, request) \o behind, !.settledFor = None]
  IN WhenOpen(s, Taken(to, <<>>))

PlanDropped(s) == WhenOpen(s, Taken(Remove([s EXCEPT !.waiting = <<>>], Range(s.unsent)), <<>>))

Admit(step, limits, request) ==
  LET s == step.to  e == request.intent
      waits == [s EXCEPT !.waiting = Append(@, request)]
      objection == Objection(s, s.entries, e)
      refused == SelectSeq(objection, LAMBDA one : ~Excuses(s, s.entries, one))
  IN IF ~HasPlaceFor(s, limits, request) \/ IsBusy(s, e.call) \/ Overlaps(s, s.entries, e) \/ AwaitsReport(s, e)
       THEN Taken(waits, step.does)
     ELSE IF IsSome(objection) THEN Taken([waits EXCEPT !.refused = @ \o refused], step.does)
     ELSE IF HasEffect(e.call) THEN Taken([Put(s, e) EXCEPT !.unsent = Append(@, e.key)], step.does)
     ELSE Taken(Put(s, e), step.does \o Send(e))

Dispatch(s, limits) ==
  LET admitted == Fold(LAMBDA step, request : Admit(step, limits, request),
                       Taken([s EXCEPT !.waiting = <<>>, !.refused = <<>>], <<>>), s.waiting)
      fresh == SelectSeq(admitted.to.refused, LAMBDA one : one \notin Range(s.refused))
      does == Fold(LAMBDA all, one : Append(all, [type |-> "ReportRefusal", order |-> one]),
                   admitted.does, fresh)
      to == [admitted.to EXCEPT !.settledFor = Some(limits), !.refusals = @ + Len(fresh)]
      recordable == {e \in to.entries : HasEffect(e.call)}
      write == [type |-> "WriteLedger", entries |-> recordable, changed |-> s.claims \ s.lastClaims,
                ended |-> {c \in s.lastClaims : At(s, c.resource, c.node) = {}},
                refused |-> to.refused, refusals |-> to.refusals]
  IN IF recordable = s.last /\ s.claims = s.lastClaims /\ to.refused = s.lastRefused /\ to.unsent = <<>>
     THEN Taken(to, does)
     ELSE Taken([to EXCEPT !.last = recordable, !.lastClaims = s.claims, !.lastRefused = to.refused,
                           !.writing = TRUE], Append(does, write))

DispatchDueOutcome(s, limits) ==
  IF s.writing \/ s.settledFor = Some(limits) THEN "NOTHING_NEW"
  ELSE "Taken"

DispatchDue(s, limits) ==
  WhenOpen(s, Guarded(DispatchDueOutcome(s, limits), s, Dispatch(s, limits)))

LedgerWrittenOutcome(s) ==
  IF ~s.writing THEN "NOT_WRITING"
  ELSE "Taken"

LedgerWritten(s) ==
  LET to == [s EXCEPT !.writing = FALSE, !.unsent = <<>>, !.settledFor = None]
      orders == Fold(LAMBDA does, key : does \o Send(Entry(s, key)), <<>>, s.unsent)
  IN WhenOpen(s, Guarded(LedgerWrittenOutcome(s), s, Taken(to, orders)))

End(step, e, ending) ==
  LET stays == CASE ending \in {"SUCCEEDED", "FAILED"} -> e.kept
                 [] ending = "UNKNOWN" -> ChangesRole(e.call)
                 [] ending = "NEVER_BEGUN" -> FALSE
      stage == CASE ending = "SUCCEEDED" -> "DONE"
                 [] ending = "UNKNOWN" -> "LOST"
                 [] OTHER -> "FAILED"
      report == [type |-> "ReportEnd", intent |-> e, ending |-> ending]
      s == IF e.key \in Range(step.to.unsent) THEN step.to ELSE After(step.to, e, ending)
  IN Taken(IF stays THEN Put(s, [e EXCEPT !.stage = stage]) ELSE Remove(s, {e.key}),
           step.does \o OpenClaimIf(AnyBecameLate(step.to, s)) \o <<CancelDeadline(e), report>>)

OperationEndedOutcome(s, key) ==
  IF key \notin Keys(UnderWay(s)) THEN "NOT_UNDER_WAY"
  ELSE "Taken"

OperationEnded(s, key, ending) ==
  WhenOpen(s, Guarded(OperationEndedOutcome(s, key), s, End(Taken(s, <<>>), Entry(s, key), ending)))

(* An operation on a remote node may outlast its performer, and a          *)
(* migration may have reached its target.                                  *)
Fence(step, e, n) ==
  LET harmless == e.call.node = n /\ e.call.operation # "migrate_to"
  IN IF e.key \in Range(step.to.unsent) THEN End(step, e, "NEVER_BEGUN")
     ELSE IF e.stage = "OPEN" THEN End(step, e, IF harmless THEN "FAILED" ELSE "UNKNOWN")
     ELSE IF harmless /\ e.stage = "LOST"
       THEN Taken(Put(step.to, [e EXCEPT !.stage = "FAILED"]), step.does)
     ELSE step

NodeFenced(s, n) ==
  WhenOpen(s, Fold(LAMBDA step, e : Fence(step, e, n), Taken(s, <<>>),
                   ByKey({e \in s.entries : n \in {e.call.node, e.call.performer}})))

EntryReleasedOutcome(s, key) ==
  IF key \notin Keys(s.entries \ Unended(s)) THEN "NOT_ENDED"
  ELSE "Taken"

EntryReleased(s, key) ==
  WhenOpen(s, Guarded(EntryReleasedOutcome(s, key), s, Taken(Remove(s, {key}), <<>>)))

DeadlinePassedOutcome(s, key) ==
  IF key \notin Keys(UnderWay(s)) THEN "NOT_UNDER_WAY"
  ELSE "Taken"

DeadlinePassed(s, key) ==
  LET e == Entry(s, key)
      asks == <<StartDeadline(e), [type |-> "AskExecutor", performer |-> e.call.performer]>>
  IN WhenOpen(s, Guarded(DeadlinePassedOutcome(s, key), s, Taken(s, asks)))

Step(s, event) ==
  CASE event.type = "LedgerOpened" -> LedgerOpened(s, event.recorded, event.reported)
    [] event.type = "ClaimsInherited" -> ClaimsInherited(s, event)
    [] event.type = "SurroundingsRead" -> SurroundingsRead(s, event.around)
    [] event.type = "ResourceSeen" -> ResourceSeen(s, event.sighting, event.key)
    [] event.type = "FencingOrdered" -> FencingOrdered(s, event.node, event.again)
    [] event.type = "FencingConfirmed" -> FencingConfirmed(s, event.node)
    [] event.type = "OrderRequested" -> OrderRequested(s, event.request)
    [] event.type = "PlanDropped" -> PlanDropped(s)
    [] event.type = "DispatchDue" -> DispatchDue(s, event.limits)
    [] event.type = "LedgerWritten" -> LedgerWritten(s)
    [] event.type = "OperationEnded" -> OperationEnded(s, event.key, event.ending)
    [] event.type = "NodeFenced" -> NodeFenced(s, event.node)
    [] event.type = "EntryReleased" -> EntryReleased(s, event.key)
    [] event.type = "DeadlinePassed" -> DeadlinePassed(s, event.key)
    [] event.type = "LedgerClosed" -> LedgerClosed(s)

=============================================================================
