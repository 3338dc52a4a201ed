----------------------------- MODULE RemoteCases -----------------------------
(* The connection to a remote node, its history and its fencing. *)
EXTENDS Status

FencedAt == [node_fenced |-> "9", in_ccm |-> "false"] @@ HeldBy(1)
Active == Resource(Last :> Entry("start", 0, 2) @@ Monitor :> Monitored(0, 3) @@ Pending :> Starting(4, 9))
Both == [db |-> Configured(<<>>), web |-> Configured(<<>>), fence |-> Configured(<<>>), r |-> Configured(<<>>)]

WithRemote(facts, history) ==
  [WithState(Cluster, "r", [State(Remote, facts) EXCEPT !.history = history]) EXCEPT !.resources = Both]
Remotes == {WithRemote(facts, [db |-> Active]) : facts \in {HeldBy(1), HeldBy(2), FencedAt}}
AsMember == [Member EXCEPT !.view = Some(View({1, Remote}, {1, Remote}, TRUE))]

Result(n, name, entries) ==
  [type |-> "WriteResult", key |-> 5, node |-> n, resource |-> name, result |-> Resource(entries), order |-> None,
   shown |-> FALSE, gathered |-> FALSE]
Ends == {Entry(op, 0, 5) : op \in {"start", "stop", "migrate_to", "migrate_from"}} \cup {Entry("start", 1, 5)}

Connections ==
  {Case(x, WithHistory(cib, "1", [r |-> Resource(Monitor :> Monitored(0, 1))]), Known, <<Result(1, name, entries)>>) :
     x \in {Member, AsMember}, cib \in Remotes \cup {Cluster}, name \in {"r", "web"},
     entries \in {Last :> entry : entry \in Ends} \cup {Monitor :> Monitored(0, 5)}}
  \cup {Case(Member, WithHistory(cib, "1", Ran("r", Entry("migrate_to", rc, 4))), Known,
             <<Result(1, "r", Last :> Entry("stop", 0, 5))>>) : cib \in Remotes, rc \in {0, 1}}
  \cup {Case(Member, cib, Known, <<event>>) :
          cib \in Remotes,
          event \in {Result(Remote, "db", entries) :
                       entries \in {Last :> Entry("stop", 0, 5), Last :> [Entry("stop", 1, 5) EXCEPT !.status = 4],
                                    Monitor :> Monitored(0, 5)}}
                      \cup {Of(type, "action", Operation(5, "start", "web", Remote)) :
                              type \in {"WritePending", "WriteRefusal"}}
                      \cup {Of("OrderArrived", "action", Operation(5, "start", on[1], on[2])) :
                              on \in {<<"web", Remote>>, <<"r", 1>>, <<"web", 1>>}}
                      \cup {[type |-> "Executed", key |-> 5, node |-> n, resource |-> "db", result |-> Active] :
                              n \in {1, Remote}}}

Whole(resources, remote) == [type |-> "WriteHistory", told |-> Told(resources, remote), forRound |-> TRUE, keys |-> {4}]

Reconciliations ==
  {Case(x, WithHistory(cib, "1", known), Known, <<Whole(told, remote)>>) :
     x \in {Member, AsMember}, cib \in Remotes, known \in {<<>>, Ran("r", Entry("start", 0, 5))},
     told \in {<<>>} \cup {Ran("r", Entry(op, 0, 5)) : op \in {"start", "stop"}},
     remote \in {None} \cup {Some([connected |-> connected, resources |-> history]) :
                               connected \in BOOLEAN,
                               history \in {[db |-> Resource(Failure :> Entry("start", 1, 1)), web |-> Active]}}}

Location(rsc, n, discovery, score) ==
  [rsc |-> rsc, node |-> Uname(n), score |-> score] @@ "resource-discovery" :> discovery
Locations ==
  {<<>>, <<Location("db", 1, "exclusive", "5"), Location("db", Remote, "exclusive", "5")>>,
   <<Location("db", 1, "exclusive", "5"), Location("tag", 1, "exclusive", "5")>>,
   <<Location("db", Remote, "never", "-INFINITY"), Location("db", Remote, "exclusive", "5")>>}
    \cup {<<Location("db", n, discovery, score)>> :
            n \in {1, Remote}, discovery \in {"always", "never", "exclusive"}, score \in {"5", "-INFINITY"}}
    \cup {<<[role |-> "Promoted"] @@ Location("db", Remote, "never", "-INFINITY")>>,
          <<Without(Location("db", 1, "exclusive", "5"), {"node"})>>}

Stopped == Ran("web", Probed(7, 1))
RemoteHistories ==
  {<<>>, Stopped, Stopped @@ [db |-> [Active EXCEPT !.lock = "7"]],
   Stopped @@ [db |-> Resource(Monitor :> Monitored(0, 3))]}
    \cup {Stopped @@ Ran("db", entry) :
            entry \in {Entry("stop", 0, 2), Entry("stop", 1, 2), [Entry("stop", 0, 2) EXCEPT !.status = 2]}}
Lost(history, failure) == WithHistory(WithRemote(HeldBy(1), history), "1", [r |-> Resource(failure)])
Reported == Failure :> Monitored(1, 2)
Fence == Action(1, "crm_event", "stonith", "", Remote)
Planning(actions) == [Dc EXCEPT !.plan = Some(Plan(actions))]

Probing ==
  {Case(Planning(<<Fence>>), [Lost(history, Reported) EXCEPT !.locations = locations], Known, <<event>>) :
     history \in RemoteHistories, locations \in Locations,
     event \in {Plain("TaskAsked"), Result(1, "r", Last :> Entry("start", 0, 5))}}
  \cup {Case(Member, [Lost([db |-> Active], Reported) EXCEPT !.resources = <<>>], Known,
             <<Result(1, "r", Last :> Entry("start", 0, 5))>>)}

Emptiness ==
  {Case([Planning(<<Fence>>) EXCEPT !.ledger = ledger, !.dcRound[1].members = members],
        Lost(Stopped @@ Ran("db", Probed(7, 2)), failure), Known, <<Plain("TaskAsked")>>) :
     members \in {{1}, {2}}, failure \in {Reported, Failure :> Entry("start", 1, 2), Monitor :> Monitored(0, 2)},
     ledger \in {<<>>} \cup {<<Intent(2, "db", op, n)>> : op \in {"start", "monitor"}, n \in {2, Remote}}}

Reconnections ==
  {Case([Planning(<<first>> \o rest) EXCEPT !.dcRound[1].fencing = fencing], cib, Known, <<Plain("TaskAsked")>>) :
     first \in {Operation(2, "start", "r", 1), Operation(2, "stop", "r", 1), Operation(2, "start", "db", 1)},
     rest \in {<<>>} \cup {<<one>> : one \in {Fence, [Fence EXCEPT !.status = "CONFIRMED"], [Fence EXCEPT !.node = 2],
                                             [Fence EXCEPT !.kind = "pseudo_event"],
                                             [Fence EXCEPT !.meta = [stonith_action |-> "on"]]}},
     fencing \in {{}, {Remote}}, cib \in {WithRemote(facts, <<>>) : facts \in {HeldBy(1), FencedAt}}}

Fencings ==
  {Case(Dc, cib, Known, <<[Arrives(cib) EXCEPT !.at = at], event>>) :
     cib \in Remotes, at \in {0, 9},
     event \in {Peer(Of("RecordRemoteFenced", "node", Remote)),
                Of("EditPlanned", "edit", Of("ForgetGuest", "guest", Remote))}}
  \cup {Case([Dc EXCEPT !.engine = engine], cib, Known, <<Of("NodeAsked", "node", Remote)>>) :
          engine \in {<<"1", "2">>, <<"1", "2", "3", "4">>},
          cib \in {Cluster, [Cluster EXCEPT !.resources = Both], WithState(Cluster, "r", State(Remote, HeldBy(1)))}
                    \cup {[Cluster EXCEPT !.nodes = With(@, "r", [Listed(Remote) EXCEPT !.kind = kind])] :
                            kind \in {"remote", "member"}}}

Table == Connections \cup Reconciliations \cup Probing \cup Emptiness \cup Reconnections \cup Fencings

-----------------------------------------------------------------------------
MayRun(cib, name) == Has(ResourceOf(cib, Remote, name).entries, Last) /\ ~IsStopped(ResourceOf(cib, Remote, name))

(* After a new connection, each resource that may run is probed or still in the history. *)
ActiveResourceIsNotForgotten ==
  After("WriteResult", LAMBDA c, e, a :
    e.node = 1 /\ MayRun(c.cib, "db") => MayRun(a.cib, "db") \/ "db" \in Probes(c.cib, LAMBDA l : TRUE))

FencingIsSkippedOnlyIfNothingRuns ==
  After("TaskAsked", LAMBDA c, e, a :
    \A fence \in {one \in Range(a.does) : Text(one, "type") = "Fence"} :
      fence.empty => ~MayRun(c.cib, "db") /\ \A intent \in Range(c.scope.ledger) :
          intent.call.node = Remote => intent.call.operation = "monitor")

(* The old host may connect again. *)
HandoverKeepsTheAttributes ==
  After("WriteResult", LAMBDA c, e, a :
    LastIs(ResourceOf(c.cib, 1, "r"), "migrate_to", 0) => Among(a.does, "PurgeAttributes") = {})

(* A late report of the old host must not end the new host's connection. *)
OnlyTheHostDisconnects ==
  After("WriteResult", LAMBDA c, e, a :
    Is(StateOf(c.cib, Remote), "connection_host", "n2") => IsReachable(StateOf(a.cib, Remote)))

=============================================================================
