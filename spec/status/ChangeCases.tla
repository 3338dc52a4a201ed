----------------------------- MODULE ChangeCases -----------------------------
(* A new CIB arrives. *)
EXTENDS Status

Watched == Last :> Entry("start", 0, 2) @@ Monitor :> Monitored(0, 3)
Entries ==
  {<<>>, Last :> Entry("start", 0, 2), Watched, Watched @@ Failure :> Monitored(7, 3),
   Watched @@ Pending :> Starting(5, 9),
   Last :> Entry("stop", 0, 5), Failed(Entry("stop", 1, 5)).entries, Monitor :> Monitored(0, 3),
   Last :> Entry("stop", 0, 5) @@ Monitor :> Monitored(0, 3), Last :> Entry("start", 0, 5),
   Last :> Entry("start", 0, 2) @@ Failure :> Entry("promote", 1, 4)}

WithRemote(facts) == WithState(Cluster, "r", State(Remote, facts))
Db(entries) == IF entries = <<>> THEN <<>> ELSE [db |-> Resource(entries)]
Fenced2 == [Dc EXCEPT !.dcRound[1].fenced = {2}]

OfHistories ==
  {Case(on[1], WithHistory(on[2], on[3], Db(before)), Known, <<Arrives(WithHistory(on[2], on[3], Db(after)))>>) :
     before \in Entries, after \in Entries, on \in {<<Dc, Cluster, "1">>, <<Dc, Cluster, "2">>}}
  \cup {Case(on[1], WithHistory(on[2], on[3], Db(Watched @@ Failure :> Monitored(7, 3))), Known, <<Arrives(after)>>) :
          on \in {<<x, Cluster, "1">> : x \in {Member, [Member EXCEPT !.confirmed = FALSE]}}
              \cup {<<Fenced2, Cluster, "2">>}
                   \cup {<<Dc, WithRemote(facts), "r">> : facts \in {HeldBy(1), HeldBy(2)}},
          after \in {Cluster, WithRemote(HeldBy(1)), WithRemote([node_fenced |-> "9"] @@ HeldBy(1))}}
  \cup {Case(Dc, WithHistory(Cluster, "2", before), Known,
             <<Arrives(WithHistory(WithHistory(Cluster, "1", one), "2", two))>>) :
          before \in {<<>>, Ran("web", Entry("stop", 1, 2))}, one \in {<<>>, Db(Watched)},
          two \in {Db(Watched) @@ Ran("web", Entry("stop", 1, 2)), Db(Watched) @@ Ran("web", Entry("start", 0, 2))}}

Valued(cib, ids) == [cib EXCEPT !.states = [id \in DOMAIN @ |-> IF id \in ids THEN [@[id] EXCEPT !.values = [a |-> "1"]]
  ELSE @[id]]]

OfAttributes ==
  {Case([x EXCEPT !.ledger = ledger], WithRemote(facts), Known, <<Arrives(Valued(WithRemote(facts), ids))>>) :
     x \in {Dc, Fenced2}, ids \in {{"2"}, {"r"}, {"1", "2", "r"}},
     facts \in {HeldBy(1), [in_ccm |-> "false"] @@ HeldBy(1), [node_fenced |-> "9"] @@ HeldBy(1)},
     ledger \in {<<>>, <<Intent(1, "r", "stop", 1)>>, <<Intent(1, "r", "start", 1), Intent(2, "db", "stop", 1)>>}}
  \cup {Case(Dc, WithState(Cluster, "3", State(3, Down)), Known,
             <<Arrives(Valued(WithState(Cluster, "3", State(3, Down)), {"3"}))>>)}

Scored == [Cluster EXCEPT !.nodes["2"].values = "master-db" :> "5"]

OfTheRest ==
  {Case(x, WithRemote(HeldBy(1)), attributes, <<Arrives(WithHistory(after, "1", history))>>) :
     x \in {Dc, [Dc EXCEPT !.settled = FALSE]}, history \in {<<>>, Db(Watched)},
     attributes \in {None, Some(1 :> ("#hold-db" :> "true")
                                  @@ 2 :> ("#hold-db" :> "true" @@ "#hold-web" :> "true" @@ [a |-> "1"]))},
     after \in {WithRemote([connection_key |-> "5"] @@ HeldBy(1)), [WithRemote(HeldBy(1)) EXCEPT !.granted = TRUE],
                Cluster, Scored}}

Having(names) == [name \in names |-> Configured(<<>>)]

Deletions ==
  {Case([Member EXCEPT !.confirmed = confirmed], [cib EXCEPT !.resources = Having({"db", "web"})], Known,
        <<Arrives([cib EXCEPT !.resources = Having(left)])>>) :
     confirmed \in BOOLEAN, left \in {{"db"}, {"web"}, {"db", "web"}, {"db", "web", "fence"}},
     cib \in {WithHistory(base, "1", history) :
                base \in {Cluster, WithRemote(HeldBy(1)), WithRemote(HeldBy(2))}, history \in {<<>>, Db(Watched)}}}

Notifications ==
  {Case([Dc EXCEPT !.ledger = <<[Intent(5, "db", op, 2) EXCEPT !.stage = stage]>>], Cluster, Known,
        <<Arrives(WithHistory(Cluster, "2", [db |-> resource]))>>) :
     op \in {"notify", "start"}, stage \in {"OPEN", "DONE"},
     resource \in {NoResource, [NoResource EXCEPT !.notified = 5], Resource(Failure :> Entry("notify", 1, 5))}}

Table == OfHistories \cup OfAttributes \cup OfTheRest \cup Deletions \cup Notifications

-----------------------------------------------------------------------------
(* A result would let an outdated plan go on. *)
ReasonsComeBeforeResults ==
  After("CibChanged", LAMBDA c, e, a :
    \A i, j \in DOMAIN a.does : a.does[i].type = "Plan" /\ a.does[j].type = "PassResult" => i < j)

EachNewResultIsPassedOnce ==
  After("CibChanged", LAMBDA c, e, a :
    \A r \in Range(ResultsOf(e.cib, 2)) \ Range(ResultsOf(c.cib, 2)) :
      c.scope.settled /\ ~IsPending(r.entry)
        => Cardinality({p \in Among(a.does, "PassResult") :
                          p.node = 2 /\ p.resource = r.resource
                              /\ ResourceOf(e.cib, 2, p.resource).entries[p.slot] = r.entry}) = 1)

(* The plan has relied on the result that a clean-up has removed. *)
CleanUpRefutesThePlan ==
  After("CibChanged", LAMBDA c, e, a :
    c.scope = Dc /\ Has(ResourceOf(c.cib, 2, "db").entries, Last) /\ ~Has(ResourceOf(e.cib, 2, "db").entries, Last)
      => \E seen \in Among(a.does, "Plan") : Planner!LevelOf(seen.event.change) = "REFUTED")

=============================================================================
