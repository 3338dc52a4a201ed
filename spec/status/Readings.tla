------------------------------ MODULE Readings ------------------------------
(***************************************************************************)
(* The events of other machines that are read from plans, orders and       *)
(* histories (PlanReader, Intents, OrderReader, LedgerTakeover,            *)
(* NodePlaces).                                                            *)
(***************************************************************************)
EXTENDS Changes, Devices

Performer(action) == IF action.router = 0 THEN action.node ELSE action.router
Interval(action) == Number(Text(action.meta, "interval"))
IsProbe(op, every) == op = "monitor" /\ every = 0

-----------------------------------------------------------------------------
(* Places: a node's own limit, or else the cluster's, or else the node's default. *)

ReportedIn(state) ==
  LET Read(name, own) == If(Number(Text(state.places, name)) > 0, Places(Number(Text(state.places, name)), own))
  IN Read("action-limit", TRUE) \o Read("default-action-limit", FALSE)

PlanStarted(d, e) ==
  LET set == Number(Option(d.cib, "node-action-limit", "0"))
      Limited(own) == IF set > 0 /\ ~own.withProbes THEN Places(set, TRUE) ELSE own
  IN [d EXCEPT !.shownAt = e.at,
               !.limits = [places |-> [n \in Members(d.x) |-> Limited(At(d.reported, n, Places(4, FALSE)))],
                           otherPlaces |-> Limited(NoLimits.otherPlaces), batch |-> e.batch,
                           migrations |-> e.migrations]]

(* The scheduler trusts the history of a node that counts as online, although it cannot report. *)
Limits(d) ==
  [members |-> Members(d.x) \ The(d.x.dcRound).fencing,
   unheard |-> \E n \in d.x.awaited : HasController(StateOf(d.cib, n))] @@ d.limits

-----------------------------------------------------------------------------
(* The takeover of the ledger *)

Running(cib) ==
  SelectSeq(Flat(<<1, 2, 3, 4>>, LAMBDA n : ResultsOf(cib, n)),
            LAMBDA r : IsPending(r.entry) /\ SuccessOf(r.entry.key, ResourceOf(cib, r.node, r.resource)) = None)
PerformerOf(cib, n) == CHOOSE host \in 1..4 : At(StateOf(cib, n).facts, "connection_host", Uname(n)) = Uname(host)

OpenLedger(d) ==
  LET reporting == {n \in Members(d.x) : ReportedIn(StateOf(d.cib, n)) # <<>>}
  IN Emit([d EXCEPT !.reported = [n \in reporting |-> ReportedIn(StateOf(d.cib, n))[1]], !.limits = NoLimits],
          [type |-> "LedgerOpened", recorded |-> d.cib.ledger,
           reported |-> Mapped(Running(d.cib), LAMBDA r : r.entry.key)])

ShowsActive(resource) == \E e \in Values(Only(resource.entries, {Last})) : e.rc \in {0, 190} /\ e.op # "stop"

InheritedOperation(d, intent) ==
  LET call == intent.call
      history == ResourceOf(d.cib, call.node, call.resource)
      hostless == call.performer = Remote  \* a pending entry whose host the status has lost
  IN [succeeded |-> SuccessIn(d.cib, intent), reported |-> hostless \/ call.performer \in Members(d.x),
      connected |-> \/ call.node = call.performer /\ ~hostless
                    \/ ShowsActive(ResourceOf(d.cib, call.performer, Uname(call.node))),
      running |-> \E entry \in Values(history.entries) : IsOf(entry, intent.key),
      migration |-> call.operation = "migrate_to", active |-> ShowsActive(history)]

(* They are down, although this DC has not fenced them. *)
AbsentPerformers(d) ==
  {n \in {intent.call.performer : intent \in Range(UnderWay(d.x))} \ Members(d.x) :
     LET state == StateOf(d.cib, n)
     IN \/ IF HasState(d.cib, n) THEN IsExpectedDown(state) ELSE ~IsListed(d.cib, n)
        \/ ~IsFencingEnabled(d.cib) /\ ~(HasController(state) /\ HasJoined(state))}

-----------------------------------------------------------------------------
(* The running plan *)

Actions(x) == IF IsSome(x.plan) THEN The(x.plan).actions ELSE <<>>
WithId(x, id) == SelectSeq(Actions(x), LAMBDA action : action.id = id)

(* Keys are of the first plan of the coordinator "dc". links maps keys of earlier plans to actions. *)
Awaiting(x, key) ==
  SelectSeq(WithId(x, IF x.uuid = "dc" /\ x.transition = 1 THEN key ELSE At(x.links, key, 0)),
            LAMBDA action : action.status = "STARTED")

Planned(action) == [id |-> action.id, replans |-> Has(action.marks, "replans")]

KeyOf(x, id, expects) ==
  ToString(id) \o ":" \o ToString(x.transition) \o ":" \o ToString(expects) \o ":dc-8000-8000-000000000003"

(* The ledger has a digest for the parameters, which may be secret. No later plan needs a probe's details. *)
Request(x, action) ==
  LET probe == IsProbe(action.op, Interval(action))
      meta == Only(action.meta,
                   IF probe THEN {} ELSE {"notify_type", "migrate_source", "migrate_target", "record_pending"})
      base == Intent(action.id, action.resource, action.op, action.node)
  IN [key |-> KeyOf(x, action.id, Number(Text(action.meta, "op_target_rc"))),
      urgent |-> Has(action.marks, "urgent"), priority |-> Number(Text(action.marks, "priority")),
      intent |-> [base EXCEPT !.kept = Has(action.marks, "kept"),
                              !.call.intervalMillis = Interval(action), !.call.performer = Performer(action),
                              !.details = [digest |-> IF probe THEN "" ELSE "digest", sinceSeconds |-> 0,
                                           timeout |-> Number(Text(action.meta, "timeout")),
                                           meta |-> Only(action.marks, {Lock}) @@ meta]]]

Fencing(d, action) ==
  LET Digest(name, meta) == IF Text(action.meta, meta) = "" THEN <<>> ELSE name :> action.meta[meta]
  IN [transition |-> d.x.transition, id |-> action.id, timeout |-> 60000,
      action |-> At(action.meta, "stonith_action", Option(d.cib, "fencing-action", "reboot")),
      delay |-> 1000 * Larger(0, Number(Text(action.meta, "priority_fencing_delay"))),
      digests |-> Digest("#digests-all", "digests_all") @@ Digest("#digests-secure", "digests_secure")]

KeyIn(text) == {key \in 1..9 : KeyText(key, 0) = text}

Released(x, action) ==
  IF action.op # "release" THEN <<>>
  ELSE Mapped(action.released, LAMBDA entry :
         IF KeyIn(Text(entry, "intent")) # {} THEN entry.intent ELSE KeyOf(x, Number(Text(entry, "action")), 0))

Task(d, action) ==
  LET ForPlanner(event) == <<event>>
      unrunnable == <<Plain("Unrunnable")>>
      n == IF action.node = 0 THEN action.router ELSE action.node
      awaited == KeyIn(Text(action.marks, "intent")) \cap {intent.key : intent \in Range(UnderWay(d.x))}
  IN IF action.kind = "pseudo_event"
     THEN IF action.node # 0 /\ Fences(action) THEN <<Of("ForgetGuest", "guest", action.node)>>
          ELSE IF action.op \in {"owe", "discharge"}
          THEN <<Of(IF action.op = "owe" THEN "StoreDuties" ELSE "EndDuties", "duties",
                    Mapped(action.released, LAMBDA duty : Duty(duty.resource)))>>
          ELSE <<Of("Release", "keys", Released(d.x, action))>>
     ELSE IF Performer(action) = 0 THEN unrunnable
     ELSE IF action.kind = "rsc_op"
     THEN ForPlanner([type |-> "OperationDue", action |-> action.id, fencing |-> FencingBefore(d, action),
                      reachable |-> Performer(action) \in Members(d.x) \cup d.x.awaited]) \o <<Request(d.x, action)>>
     ELSE CASE action.op = "await" -> ForPlanner([type |-> "AwaitDue", action |-> Planned(action),
         key |-> Sorted(awaited)])
            [] action.op = "stonith" ->
                 <<[type |-> "Fence", target |-> n, task |-> Fencing(d, action), empty |-> IsCertainlyEmpty(d, n)]>>
            [] action.op = "do_shutdown" -> <<Of("Shutdown", "node", n)>>
            [] action.op = "clear_failcount" -> <<[type |-> "ClearFailures", node |-> n, resource |-> action.resource]>>
            [] action.op = "lrm_delete" -> <<[type |-> "ForgetResource", node |-> n, resource |-> action.resource]>>
            [] OTHER -> unrunnable

(* The scheduler's times come from one clock. The next plan is due after a second at least. *)
PlanRead(d, e) ==
  LET by == Text(e.attributes, "recheck-by")
      interval == Seconds(Option(d.cib, "cluster-recheck-interval", "60s"))
      due == Range(If(interval > 0, interval) \o If(by # "", Larger(1, Number(by) - e.at)))
  IN IF by = "soon" THEN Of("PlanFailed", "number", 7)
     ELSE [type |-> "PlanRead", nowSeconds |-> e.at,
           recheck |-> IF due = {} THEN None ELSE Some(1000 * Sorted(due)[1])]

-----------------------------------------------------------------------------
(* Orders *)

(* A DC without a ledger admits nothing, and would take the removal of a pending entry for a clean-up. *)
Order(x, action) ==
  LET admitted == Text(action.meta, "admitted")
      shown == admitted # "" /\ Interval(action) = 0 /\ action.op # "delete"
          /\ Text(action.meta, "record_pending") # "false"
  IN [epoch |-> <<x.seen, Self>>, to |-> Performer(action), key |-> action.id,
      kind |-> IF admitted # "true" THEN "PROBE" ELSE IF Interval(action) = 0 THEN "OPERATION" ELSE "MONITOR",
      display |-> IF ~shown THEN "NEVER" ELSE IF admitted = "true" THEN "ALWAYS" ELSE "IF_PLACE_IS_FREE",
      recorded |-> action.resource # "" /\ action.op \notin {"notify", "delete", "cancel"}]

Contents(action) == [marks |-> action.marks, meta |-> action.meta]

ForExecutor(d, action) ==
  IF action.router # 0 \/ action.resource = Connection
  THEN [action EXCEPT !.meta = With(@, "last_remote_call", ToString(LastRemoteCall(d.cib)))] ELSE action

Working(x) == Members(x) \ The(x.dcRound).fencing

WitnessAfter(x, last) ==
  LET rest == {n \in Working(x) \ {Self} : n > last}
  IN IF rest = {} THEN None ELSE Some(Sorted(rest)[1])

(* Members of an earlier release report no places, and cannot be witnesses. *)
OrderRecorded(d, intent) ==
  LET call == intent.call
      counted == ~IsProbe(call.operation, call.intervalMillis)
          \/ At(d.limits.places, call.node, d.limits.otherPlaces).withProbes
      action == [Awaiting(d.x, intent.key)[1] EXCEPT
                   !.meta = With(@, "admitted", IF counted THEN "true" ELSE "false"),
                   !.marks = With(Without(@, {"kept", "urgent", "replans", "priority"}), "transition-key",
                                  KeyText(intent.key, 0))]
      witnessed == call.operation = "migrate_to" /\ Members(d.x) \subseteq DOMAIN d.reported
  IN <<[type |-> "OrderRecorded", order |-> Order(d.x, action),
        next |-> IF witnessed THEN WitnessAfter(d.x, 0) ELSE None], Contents(action)>>

Executed(d, e) ==
  [type |-> "Executed", key |-> e.key, rc |-> 0,
   form |-> IF e.result.entries # <<>>
            THEN IF IsFencedRemote(StateOf(d.cib, e.node)) THEN "ENTRIES_OF_FENCED_NODE" ELSE "ENTRIES"
            ELSE IF e.result.notified # 0 /\ LedgerEntry(d.cib, e.key) # <<>> THEN "NOTIFICATION" ELSE "NOTHING"]

(* missing has the operations that the CIB shows as running here, and that the executor does not know. *)
HistoryRead(d, e) ==
  LET histories == <<e.told.resources>> \o Mapped(e.told.remote, LAMBDA remote : remote.resources)
      entries == {r.entry : r \in Range(Flat(histories, LAMBDA history : Results(Self, history)))}
      HasEnded(order) == \E history \in Range(histories) :
          IsSome(SuccessOf(order.id, At(history, order.resource, NoResource)))
      own == {r.entry.key : r \in {r \in Range(Running(d.cib)) : PerformerOf(d.cib, r.node) = Self}}
  IN <<[holding |-> MayHoldAny(OwnHistory(d.cib, e.told)), conflict |-> WatchdogConflict(d),
        inView |-> IsSome(d.x.view)],
       [type |-> "HistoryArrived", seen |-> <<d.x.seen, Self>>, executor |-> "EXECUTOR" \in d.x.daemons,
        queued |-> Batch("HISTORY", "", d.x.seen) \in Range(d.x.queue),
        keys |-> [pending |-> {entry.key : entry \in {entry \in entries : IsPending(entry)}},
                  ended |-> {order.id : order \in {order \in Range(e.outstanding) : HasEnded(order)}},
                  missing |-> own \ {entry.key : entry \in entries}]]>>

=============================================================================
