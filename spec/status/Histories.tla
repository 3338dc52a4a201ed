------------------------------ MODULE Histories ------------------------------
(***************************************************************************)
(* How a node writes the operations of its executor (HistoryWriter,        *)
(* HistoryEdits, ShutdownLockWriter), and keeps the executor in step with  *)
(* clean-ups (CleanedFailures, DeletedResources).                          *)
(***************************************************************************)
EXTENDS RemoteStates

Queued(d, gathered) == Emit(d, Of("ProposeResults", "gathered", gathered))
Written(d, cib) == Queued([d EXCEPT !.written = cib], FALSE)
Added(d, n, name, resource) == WithResource(d.written, IdOf(d, n), n, name, resource)

(* The node whose history has the result of an order. *)
PlaceOf(order) == IF IsSome(order) THEN IF The(order).router = 0 THEN Self ELSE The(order).node ELSE Self

LedgerEntry(cib, key) == SelectSeq(cib.ledger, LAMBDA intent : intent.key = key)

-----------------------------------------------------------------------------
(* Shutdown locks. A lock ends when its resource does anything on the node but a probe that finds nothing. *)

Lock == "shutdown-lock"
IsLocked(resource) == resource.lock \notin {"", "0"}

WithLock(result, asked, known) ==
  IF asked # "" /\ ~LastIs(result, "start", 0) THEN [result EXCEPT !.lock = asked]
  ELSE IF IsLocked(known) /\ ~LastIs(result, "monitor", 7) THEN [result EXCEPT !.lock = "0"]
  ELSE result

(* A locked resource that the executor has forgotten has no entries, so it is probed. *)
WithLocksOf(history, known) ==
  [name \in {one \in DOMAIN known : IsLocked(known[one])} |->
     [At(history, name, [known[name] EXCEPT !.entries = <<>>]) EXCEPT !.lock = known[name].lock]] @@ history

-----------------------------------------------------------------------------
(* Clean-ups *)

(* The CIB lacks the failure, but has something later. A monitor keeps its call id. *)
IsCleaned(told, known) ==
  /\ Has(told.entries, Failure) /\ ~Has(known.entries, Failure)
  /\ \E entry \in Values(known.entries), failure \in Values(Only(told.entries, {Failure})) :
       entry.call > failure.call /\ (failure.every = 0 \/ entry.at > failure.at)

CleanedIn(history, known) == {name \in DOMAIN history : IsCleaned(history[name], At(known, name, NoResource))}

WithoutCleaned(history, known) ==
  [name \in DOMAIN history |->
     IF name \in CleanedIn(history, known) THEN [history[name] EXCEPT !.entries = Without(@, {Failure})]
     ELSE history[name]]

(* A failure that a command or the controller has written is in no journal. *)
Forget(d, results) ==
  EmitAll(d, Mapped(SelectSeq(results, LAMBDA r : r.slot = Failure /\ r.entry.call > 0 /\ r.entry.at # 0),
                    LAMBDA r : [type |-> "ForgetFailure", node |-> r.node, resource |-> r.resource]))

ForgetCleaned(d, n, history) == Forget(d, Results(n, Only(history, CleanedIn(history, StateOf(d.cib, n).history))))

IsOwn(state) == At(state.facts, "connection_host", Uname(state.node)) = Uname(Self)
Gone(before, after, n) ==
  SelectSeq(ResultsOf(before, n), LAMBDA r : ~Has(ResourceOf(after, n, r.resource).entries, r.slot))

(* While a node joins, a CIB may come from another partition, which has never seen its failures. *)
FollowCleanUps(d, before) ==
  LET deleted == DOMAIN before.resources \ DOMAIN d.cib.resources
      unprobed == \E state \in Values(d.cib.states) : IsOwn(state) /\ ~(deleted \subseteq DOMAIN state.history)
  IN IF ~d.x.confirmed THEN d
     ELSE EmitIf(Forget(d, Flat(Sorted(NodesWhose(before, IsOwn)), LAMBDA n : Gone(before, d.cib, n))),
                 unprobed, Plain("AskHistory"))

(* A monitor reports only changes. Its good result goes with a later failure, so that it is ordered anew. *)
ForgetFailure(d, n, name) ==
  LET entries == ResourceOf(d.cib, n, name).entries
      Goes(r) == \/ r.slot = Failure
                 \/ r.slot = Monitor /\ entries[Failure].every = 10000 /\ r.entry.call <= entries[Failure].call
  IN IF ~Has(entries, Failure) THEN d
     ELSE Propose(d, "UPKEEP",
                  WithoutResults(d.written, SelectSeq(ResultsOf(d.cib, n), LAMBDA r : r.resource = name /\ Goes(r))))

-----------------------------------------------------------------------------
(* Results *)

EndsMonitors(entry, ofConnection) ==
  entry.op \in {"stop", "promote", "demote"} \/ (entry.op = "migrate_to" /\ ~ofConnection)

Monitors(cib, n, name) == SelectSeq(ResultsOf(cib, n), LAMBDA r : r.resource = name /\ Recurs(r.slot, r.entry))

WriteResult(d, e) ==
  LET entry == LedgerEntry(d.cib, e.key)
      asked == IF IsSome(e.order) THEN Text(The(e.order).marks, Lock)
               ELSE IF entry = <<>> THEN "" ELSE Text(entry[1].details.meta, Lock)
      result == WithLock(e.result, asked, ResourceOf(d.cib, e.node, e.resource))
      added == [d EXCEPT !.written = WithoutPending(Added(d, e.node, e.resource, result),
          IF e.shown THEN {e.key} ELSE {})]
      after == Revived(AfterConnection(added, e.resource, result), e.node, result)
      ends == \E one \in Values(result.entries) : EndsMonitors(one, e.resource = Connection)
  IN Queued([after EXCEPT !.written = WithoutResults(@, IF ends THEN Monitors(d.cib, e.node, e.resource) ELSE <<>>)],
            e.gathered)

(* The executor refuses an order without a resource's agent, and reports that itself. *)
WritePending(d, order) ==
  IF order.resource = "" THEN d
  ELSE Written(d, Added(d, PlaceOf(Some(order)), order.resource, Resource(Pending :> Starting(order.id, d.at))))

WriteRefusal(d, order) ==
  LET every == Number(Text(order.meta, "interval"))
      entry == [Entry(order.op, 1, 0) EXCEPT !.status = 4, !.key = order.id, !.every = every]
  IN Written(d, Added(d, PlaceOf(Some(order)), order.resource,
                      Resource([slot \in {Failure} \cup (IF every = 0 THEN {Last} ELSE {}) |-> entry])))

RemoveMonitor(d, order) ==
  LET cancelled == SelectSeq(Monitors(d.cib, PlaceOf(Some(order)), order.resource), LAMBDA r :
                     r.entry.op = Text(order.meta, "operation") /\ r.entry.every = Number(Text(order.meta, "interval")))
  IN IF cancelled = <<>> THEN d ELSE Written(d, WithoutResults(d.written, cancelled))

-----------------------------------------------------------------------------
(* The whole history. told.remote is that of the remote node, if this executor has one. *)

OwnHistory(cib, told) ==
  LET known == StateOf(cib, Self).history IN WithLocksOf(WithoutCleaned(told.resources, known), known)

Magic(resource) == {<<e.status, e.rc, e.key, e.expects>> : e \in Values(Only(resource.entries, {Last}))}

(* The history of a remote node is merged: operations before a hand-over are only in the CIB. *)
MergeRemote(d, history) ==
  LET kept == WithoutCleaned(history, StateOf(d.cib, Remote).history)
      held == Ceased(d, WithRemoteFacts(d, d.written, Remote, [connection_host |-> Uname(Self)]))
      Add(cib, name) == WithResource(cib, IdOf(d, Remote), Remote, name, kept[name])
  IN [ForgetCleaned(d, Remote, history) EXCEPT !.written = Fold(Add, held, InOrder(DOMAIN kept))]

Reconciled(d, told) ==
  LET connection == told.resources[Connection]
      lost == \E remote \in Range(told.remote) : ~remote.connected
      unseen == ~lost /\ Magic(connection) # Magic(ResourceOf(d.cib, Self, Connection))
      after == IF unseen THEN AfterConnection(d, Connection, connection) ELSE d
  IN IF ~Has(told.resources, Connection) \/ RunsEngine(d.x, Remote) THEN d
     ELSE IF IsSome(told.remote) /\ (unseen \/ (IsHost(d) /\ ~IsFencedRemote(StateOf(d.cib, Remote))))
     THEN MergeRemote(after, The(told.remote).resources) ELSE after

OwnPlaces(x) == IF x.ownLimit > 0 THEN "action-limit" :> ToString(x.ownLimit) ELSE "default-action-limit" :> "4"

WriteHistory(d, e) ==
  LET replaced == Changed(WithoutPending(d.written, IF IsSome(e.told.remote) THEN e.keys ELSE {}), IdOf(d, Self),
                    LAMBDA s : [s EXCEPT !.node = Self, !.history = OwnHistory(d.cib, e.told),
                                !.places = OwnPlaces(d.x)])
      whole == Reconciled([ForgetCleaned(d, Self, e.told.resources) EXCEPT !.written = replaced], e.told)
  IN Propose(Emit(whole, Plain("DropResults")), IF e.forRound THEN "HISTORY" ELSE "RESULTS", whole.written)

=============================================================================
