----------------------------- MODULE RemoteStates -----------------------------
(***************************************************************************)
(* The state of a remote node (RemoteNodeWriter, RemoteFencing), and       *)
(* whether a history shows that nothing runs (StoppedResourcesCheck).      *)
(***************************************************************************)
EXTENDS NodeIds

IsRemoteNode(x, cib, n) ==
  /\ ~Has(x.engine, n)
  /\ \/ IsRemote(StateOf(cib, n))
     \/ \E id \in EntryIds(cib, n) : cib.nodes[id].kind = "remote"
     \/ n = Remote /\ Has(cib.resources, Connection)

IsHost(d) == Is(StateOf(d.cib, Remote), "connection_host", Uname(Self))
WithRemoteFacts(d, cib, n, facts) == WithFacts(cib, IdOf(d, n), n, [remote_node |-> "true"] @@ facts)

-----------------------------------------------------------------------------
(* Which resources the scheduler probes on the remote node. In doubt it is all. *)

Discovery(location) == Text(location, "resource-discovery")

IsPlain(cib, location) ==
  Has(cib.resources, Text(location, "rsc")) /\ Has(location, "node") /\ ~Has(location, "role")

Unprobed(cib, Trusted(_)) ==
  LET Subjects(locations) == {Text(location, "rsc") : location \in locations}
      here == {l \in Range(cib.locations) : Text(l, "node") = Uname(Remote)}
      exclusive == {l \in Range(cib.locations) : Discovery(l) = "exclusive"}
      never == {l \in here : Discovery(l) = "never" /\ IsPlain(cib, l) /\ Trusted(l)}
      elsewhere == IF \A l \in exclusive : IsPlain(cib, l) THEN exclusive \ here ELSE {}
  IN Subjects(never \cup elsewhere) \ Subjects(exclusive \cap here)

Probes(cib, Trusted(_)) == DOMAIN cib.resources \ ({Device, Connection} \cup Unprobed(cib, Trusted))

IsStopped(resource) ==
  IF LastIs(resource, "stop", 0) \/ LastIs(resource, "monitor", 7) THEN resource.entries[Last].status = 0
  ELSE FALSE

(* Only a negative score keeps a resource away that is never probed. *)
AreAllStopped(cib) ==
  LET history == StateOf(cib, Remote).history
  IN /\ \A resource \in Values(history) : IsStopped(resource)
     /\ Probes(cib, LAMBDA l : Text(l, "score") = "-INFINITY") \subseteq DOMAIN history

(* Of a cluster node's executor. A probe also finds nothing with the exit codes 2 and 5. *)
MayHoldAny(history) ==
  \E result \in Range(Results(Self, Without(history, {Device}))) :
    LET e == result.entry
    IN /\ result.slot = Last \/ (IsPending(e) /\ e.every = 0)
       /\ ~(e.op = "stop" /\ e.rc = 0) /\ ~(e.op = "monitor" /\ e.rc \in {2, 5, 7})

-----------------------------------------------------------------------------
(* The host *)

(* A new connection drops the history, except for active resources that no probe would find again. *)
Reconnected(d, cib, start) ==
  LET history == StateOf(d.cib, Remote).history
      kept == {name \in DOMAIN history \ Probes(d.cib, LAMBDA l : TRUE) :
                 Has(history[name].entries, Last) /\ ~IsStopped(history[name])}
      up == WithRemoteFacts(d, cib, Remote, [connection_key |-> KeyText(start.key, start.expects)] @@ HeldBy(Self))
      Restore(c, name) ==
        WithResource(c, IdOf(d, Remote), Remote, name, [history[name] EXCEPT !.entries = Only(@, {Last})])
  IN Fold(Restore, WithoutHistory(up, IdOf(d, Remote)), InOrder(kept))

(* Monitors and pending entries end with their executor. *)
Ceased(d, cib) ==
  WithoutResults(cib, SelectSeq(ResultsOf(d.cib, Remote), LAMBDA r : Recurs(r.slot, r.entry) \/ IsPending(r.entry)))

(* The stop after a hand-over changes nothing, also if no other host has connected. *)
AfterConnection(d, name, resource) ==
  IF name # Connection \/ RunsEngine(d.x, Remote) THEN d
  ELSE IF LastIs(resource, "start", 0)
  THEN [d EXCEPT !.written = Reconnected(d, @, resource.entries[Last])]
  ELSE IF LastIs(resource, "migrate_from", 0)
  THEN [d EXCEPT !.written = Ceased(d, WithRemoteFacts(d, @, Remote, HeldBy(Self)))]
  ELSE IF LastIs(resource, "stop", 0) /\ IsHost(d) /\ ~LastIs(ResourceOf(d.cib, Self, Connection), "migrate_to", 0)
  THEN Emit([d EXCEPT !.written = WithRemoteFacts(d, @, Remote, [in_ccm |-> "false"])], Purge(Remote))
  ELSE d

(* A node that counts as fenced has run an agent, so its next loss needs a fencing again. *)
Revived(d, n, resource) ==
  IF IsFencedRemote(StateOf(d.cib, n)) /\ \E entry \in Values(Only(resource.entries, {Last})) : entry.status = 0
  THEN [d EXCEPT !.written = WithRemoteFacts(d, @, n, [in_ccm |-> "true", node_fenced |-> "0"])] ELSE d

(* The executor continues the numbers of a remote node's calls. *)
LastRemoteCall(cib) ==
  Fold(LAMBDA most, result : Larger(most, result.entry.call), 0, ResultsOf(cib, Remote))

-----------------------------------------------------------------------------
(* The DC *)

ForgetNode(d, n) ==
  EmitAll(Propose(d, "UPKEEP", WithoutHistory(d.written, IdOf(d, n))),
          <<Purge(n), ToLedger(Of("NodeFenced", "node", n))>>)

(* The time 0 would mean that the node is not fenced. *)
RecordRemoteFenced(d, n) ==
  LET fenced == WithRemoteFacts(d, d.written, n, [in_ccm |-> "false", node_fenced |-> ToString(Larger(1, d.at))])
  IN Emit(ForgetNode(Propose(d, "UPKEEP", fenced), n), ToPlanner(Of("RemoteFenced", "node", n)))

Fences(action) == action.op = "stonith" /\ Text(action.meta, "stonith_action") # "on"

(* A connection waits for the fencing of its node, until the CIB has it. *)
FencingBefore(d, action) ==
  LET planned == SelectSeq(The(d.x.plan).actions, LAMBDA a : a.kind # "pseudo_event" /\ Fences(a) /\ a.node = Remote)
  IN IF action.op # "start" \/ action.resource # Connection \/ IsFencedRemote(StateOf(d.cib, Remote)) THEN "NONE"
     ELSE IF planned # <<>> THEN IF planned[1].status = "CONFIRMED" THEN "UNRECORDED" ELSE "UNDER_WAY"
     ELSE IF Remote \in The(d.x.dcRound).fencing THEN "UNDER_WAY" ELSE "NONE"

ChangesRole(op) == op \in {"start", "promote", "migrate_to", "migrate_from", "stop", "demote"}

(* The host has reported the loss itself, so no start is unknown. *)
IsCertainlyEmpty(d, n) ==
  /\ \E host \in Members(d.x) :
       /\ Is(StateOf(d.cib, n), "connection_host", Uname(host))
       /\ \E failure \in Values(Only(ResourceOf(d.cib, host, Uname(n)).entries, {Failure})) : failure.every # 0
  /\ \A intent \in Range(d.x.ledger) : ~(ChangesRole(intent.call.operation) /\ intent.call.node = n)
  /\ AreAllStopped(d.cib)

=============================================================================
