----------------------------- MODULE ClaimCases -----------------------------
(* The claims with which a DC begins, and the nodes that it can trust. *)
EXTENDS Status

Asked(writer) == <<Of("ClaimsAsked", "writer", writer)>>
Writers == {None, Some(1), Some(3)}
Three == [Cluster EXCEPT !.nodes = With(@, "3", Listed(3))]

Lasts ==
  {Entry(op, rc, 2) : op \in {"start", "stop", "promote", "demote", "migrate_to", "migrate_from"}, rc \in {0, 1}}
    \cup {Probed(rc, 2) : rc \in {0, 1, 2, 5, 7, 8, 9}} \cup {[Probed(7, 2) EXCEPT !.status = 2]}

Besides ==
  {<<>>, Pending :> Starting(5, 9), Monitor :> Monitored(0, 1)}
    \cup {Monitor :> Monitored(rc, 3) : rc \in {0, 7, 8}}

OfHistories ==
  {Case(Dc, WithHistory(Cluster, "2", [db |-> Resource(last @@ beside)]), Known,
        Asked(Some(1)) \o <<[type |-> "SightingAsked", node |-> 2, resource |-> "db"]>>) :
     last \in {<<>>} \cup {Last :> entry : entry \in Lasts}, beside \in Besides}
  \cup {Case(Dc, WithHistory(Cluster, "2", Ran(which[1], Entry(which[2], 0, 2))), Known, Asked(None)) :
          which \in {<<Device, "start">>} \cup {"db", Connection} \X {"start", "migrate_to", "migrate_from"}}

OfEntries ==
  {Case(Dc, [Cluster EXCEPT !.ledger = <<[Intent(5, name, op, 2) EXCEPT
                                            !.stage = stage,
                                            !.details.meta = IF op = "migrate_to" THEN [migrate_target |-> "n1"]
                                                             ELSE <<>>]>>],
        Known, Asked(writer)) :
     name \in {"db", Connection}, op \in {"start", "promote", "stop", "migrate_to", "migrate_from"},
     stage \in {"OPEN", "DONE", "LOST"}, writer \in {None, Some(1)}}

OfLostNodes ==
  {Case([x EXCEPT !.dcRound[1].quorate = quorate], WithOptions(WithState(Three, "3", state), options), Known,
        <<Of("FencingAsked", "node", 3)>> \o Asked(Some(1))) :
     x \in {Dc, [Dc EXCEPT !.fenced = {3}], [Dc EXCEPT !.awaited = {3}], [Dc EXCEPT !.dcRound[1].fencing = {3}],
            [Dc EXCEPT !.dcRound[1].members = {1, 2, 3}, !.dcRound[1].fencing = {3}]},
     quorate \in BOOLEAN, options \in {<<>>, "no-quorum-policy" :> "freeze", "startup-fencing" :> "false"},
     state \in {NoState} \cup {State(3, facts) : facts \in {Joined, Down, [crmd |-> "offline"] @@ Joined}}}

OfLeftHosts ==
  {Case([Dc EXCEPT !.fenced = fenced],
        [WithHistory(WithState(WithState(Three, "r", State(Remote, HeldBy(3))), "3", State(3, facts)), "3", history)
           EXCEPT !.resources = Connection :> Configured(<<>>)],
        Known, Asked(Some(3))) :
     fenced \in {{}, {3}}, facts \in {Joined, Down}, history \in {<<>>, Ran(Connection, Entry("start", 0, 1))}}

OfRemoteNodes ==
  {Case([Dc EXCEPT !.dcRound[1].fencing = fencing],
        [WithHistory(WithState(Cluster, "r", state), "2", Connection :> Resource(connection)) EXCEPT
           !.resources = Connection :> Configured(<<>>)],
        Known, <<Of("FencingAsked", "node", Remote)>> \o Asked(writer)) :
     fencing \in {{}, {2}, {Remote}}, writer \in Writers,
     state \in {NoState} \cup {State(Remote, facts) :
                                 facts \in {HeldBy(2), HeldBy(3), [in_ccm |-> "false"] @@ HeldBy(2),
                                            [node_fenced |-> "9"] @@ HeldBy(2)}},
     connection \in {<<>>, Last :> Entry("start", 0, 1), Last :> Entry("stop", 0, 1),
                     Last :> Entry("start", 0, 1) @@ Monitor :> Monitored(0, 2) @@ Failure :> Monitored(1, 2)}}

OfUnseenNodes ==
  {Case(Dc, WithOptions([Cluster EXCEPT !.resources = Connection :> Configured(<<>>)], "startup-fencing" :> "false"),
        Known, Asked(None))}

OfArrivals ==
  {Case(Dc, [cib EXCEPT !.resources = [db |-> Configured("allow-migrate" :> migrates)] @@ remote], Known,
        Asked(writer)) :
     cib \in {Cluster, Three}, migrates \in {"true", "false"}, writer \in Writers,
     remote \in {<<>>, Connection :> Configured(<<>>)}}

OfLostJournals ==
  {Case(Dc, [WithHistory(Cluster, "2", history) EXCEPT !.states["2"].places = places,
                                                       !.resources = [db |-> Configured(<<>>)]],
        Known, Asked(writer)) :
     history \in {<<>>, Ran("db", Probed(7, 2)), [db |-> Resource(Pending :> Starting(5, 9))]},
     places \in {<<>>, [forgotten |-> "true"]}, writer \in Writers}

OfGuests ==
  {Case(Dc, [WithHistory(Cluster, "2", history) EXCEPT
               !.resources = [db |-> Configured(<<>>)] @@ Connection :> Configured(meta), !.ledger = ledger],
        Known, Asked(Some(1))) :
     history \in {<<>>, Ran("db", Entry("start", 0, 2))}, meta \in {<<>>, [container |-> "db"]},
     ledger \in {<<>>, <<Intent(5, "db", "start", 2)>>}}

OfReturns ==
  {Case([Dc EXCEPT !.fenced = fenced], WithHistory(Three, "2", history), Known,
        <<[type |-> "ReturnsAsked", writer |-> writer, epoch |-> epoch]>>) :
     fenced \in SUBSET {2, 3}, history \in {<<>>, Ran("db", Entry("start", 0, 2))}, writer \in {1, 3},
     epoch \in 2..4}

OfWitnesses ==
  {Case([Dc EXCEPT !.dcRound[1].members = members, !.dcRound[1].fencing = fencing], Three, Known,
        <<Of("WitnessAsked", "node", n)>>) : members \in {{1, 2}, {1, 2, 3}}, fencing \in {{}, {3}}, n \in {2, 3}}

Table == OfWitnesses \cup OfHistories \cup OfEntries \cup OfLostNodes \cup OfLeftHosts \cup OfRemoteNodes \cup OfLostJournals
           \cup OfArrivals \cup OfUnseenNodes \cup OfReturns \cup OfGuests

-----------------------------------------------------------------------------
Answered(a) == a.does[Len(a.does)]

(* Only a stop, a demotion, a probe and a migration can lower a claim. *)
OnlySuccessIsExact ==
  After("SightingAsked", LAMBDA c, e, a :
    Answered(a).exact => \E entry \in Values(ResourceOf(c.cib, e.node, e.resource).entries) :
                           entry.op = "monitor" \/ (entry.rc = 0 /\ entry.op \in {"stop", "demote", "migrate_to"}))

(* Another DC may have given orders to a node that is lost. *)
LostNodeMayHoldAnything ==
  After("ClaimsAsked", LAMBDA c, e, a :
    (/\ c.cib.options = <<>> /\ 3 \notin Members(c.scope) \cup c.scope.fenced \cup c.scope.awaited
     /\ IsListed(c.cib, 3) /\ ~IsExpectedDown(StateOf(c.cib, 3)))
      => 3 \in Answered(a).unfenced)

(* The resources in a guest go on without a connection. *)
FoundMachineMayHoldAnything ==
  After("ClaimsAsked", LAMBDA c, e, a :
    (/\ Has(c.cib.resources, Connection) /\ Has(c.cib.resources[Connection].meta, "container")
     /\ c.cib.ledger = <<>> /\ Claim("db", 2, "STARTED") \in Answered(a).found)
      => Claim("*", Remote, "STARTED") \in Answered(a).found)

(* Claims!Resets: a node may be reset as soon as its fencing is ordered. *)
NodeInFencingIsAbsent ==
  After("ClaimsAsked", LAMBDA c, e, a : Answered(a).present \cap The(c.scope.dcRound).fencing = {})

=============================================================================
