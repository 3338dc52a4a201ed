----------------------------- MODULE ReadingCases -----------------------------
(* Plans, orders and the takeover of the ledger. *)
EXTENDS Status

Planning(actions) == [Dc EXCEPT !.plan = Some(Plan(actions))]
Start(at) == [type |-> "PlanStarted", batch |-> 2, migrations |-> 1, at |-> at]
Reports == {<<>>, "action-limit" :> "3", "default-action-limit" :> "2",
            "action-limit" :> "0" @@ "default-action-limit" :> "1"}
Reporting(one, two) == [Cluster EXCEPT !.states["1"].places = one, !.states["2"].places = two]

OfPlaces ==
  {Case(Dc, WithOptions(Reporting(<<>>, places), "node-action-limit" :> limit), Known,
        events \o <<Plain("LimitsAsked")>>) :
     places \in Reports, limit \in {"0", "5"},
     events \in {<<Plain("LedgerWanted"), Start(60)>>, <<Start(60), Plain("LedgerWanted")>>,
                 <<Of("TimeSeen", "nowSeconds", 70)>>,
                 <<[Arrives(Cluster) EXCEPT !.at = 80]>>}}
  \cup {Case([Dc EXCEPT !.awaited = awaited, !.dcRound[1].fencing = fencing], WithState(Cluster, "3", State(3, facts)),
             Known,
             <<Plain("LimitsAsked")>>) : awaited \in {{}, {3}}, fencing \in {{}, {2}}, facts \in {Joined, Down}}

Traces ==
  {<<>>, Pending :> Starting(5, 9), Pending :> Starting(4, 9), Last :> Entry("start", 0, 5),
   Last :> Entry("start", 1, 5),
   Last :> Entry("stop", 0, 2), Last :> Entry("start", 190, 2),
   Last :> Entry("start", 0, 5) @@ Pending :> Starting(5, 9)}
OnRemote(history, host) == WithState(Cluster, "r", [State(Remote, HeldBy(host)) EXCEPT !.history = history])

Takeovers ==
  {Case([Dc EXCEPT !.dcRound[1].members = members],
        [WithHistory(Cluster, "2", [db |-> Resource(entries)]) EXCEPT !.ledger = <<Intent(3, "web", "stop", 1)>>],
        Known, <<event>>) :
     members \in {{1}, {1, 2}}, entries \in Traces,
     event \in {Plain("LedgerWanted")}
         \cup {Of("InheritedAsked", "intent", Intent(5, "db", op, 2)) : op \in {"start", "migrate_to"}}}
  \cup {Case(Dc, WithHistory(OnRemote([db |-> Resource(entries)], 1), "1", connection), Known,
             <<Of("InheritedAsked", "intent", Intent(5, "db", "start", Remote))>>) :
          entries \in Traces, connection \in {<<>>, Ran("r", Entry("start", 0, 1)), Ran("r", Entry("stop", 0, 1))}}
  \cup {Case(Dc, OnRemote([db |-> Resource(Pending :> Starting(5, 9))], 1), Known,
             <<Of("InheritedAsked", "intent", [Intent(5, "db", "start", Remote) EXCEPT !.call.performer = Remote])>>)}
  \cup {Case([Dc EXCEPT !.dcRound[1].members = members,
              !.ledger = <<Intent(1, "db", "start", 3), Intent(2, "web", "start", 2), Intent(3, "db", "stop", 2)>>],
             WithOptions(WithState([Cluster EXCEPT !.nodes = Only(@, listed)], "2", state),
                         "fencing-enabled" :> fencing), Known,
             <<Plain("AbsenteesAsked")>>) :
          members \in {{1}, {1, 2}}, listed \in {{"1"}, {"1", "2"}}, fencing \in {"true", "false"},
          state \in {NoState} \cup {State(2, facts @@ Joined) :
                                      facts \in {<<>>, Down, [crmd |-> "offline"], [join |-> "nack"]}}}

Marks == {<<>>, [kept |-> "true", priority |-> "3"], [urgent |-> "true", replans |-> "true"] @@ Lock :> "9"}
Metas == {<<>>, [interval |-> "10000", op_target_rc |-> "7"],
          [timeout |-> "20000", notify_type |-> "pre", migrate_target |-> "n2", record_pending |-> "false",
           name |-> "x"]}
Event(op, n, meta) == [Action(1, "crm_event", op, "db", n) EXCEPT !.meta = meta]
Pseudo(op, n) == [Action(1, "pseudo_event", op, "", n) EXCEPT !.released = <<[intent |-> KeyText(5, 0)],
  [action |-> "2"]>>]

Tasks ==
  {Case([Planning(<<action>>) EXCEPT !.transition = 2, !.awaited = awaited,
                                     !.ledger = <<Intent(5, "db", "stop", 1),
                                                  [Intent(4, "web", "stop", 1) EXCEPT !.stage = "DONE"]>>],
        WithOptions(Cluster, "fencing-action" :> "off"), Known, <<Plain("TaskAsked")>>) :
     awaited \in {{}, {3}},
     action \in {[Operation(1, op, "db", n) EXCEPT !.marks = marks, !.meta = meta] :
                   op \in {"start", "monitor"}, n \in {3, Remote}, marks \in Marks, meta \in Metas}
                  \cup {Pseudo(op, n) : op \in {"release", "running", "stonith"}, n \in {0, Remote}}
                  \cup {[Pseudo(op, 0) EXCEPT !.released = <<[resource |-> "db", node |-> "n2", task |-> "stop"]>>] :
                          op \in {"owe", "discharge"}}
                  \cup {Event(op, n, <<>>) :
                          op \in {"do_shutdown", "clear_failcount", "lrm_delete", "other"}, n \in {0, 2}}
                  \cup {[Event("do_shutdown", n, <<>>) EXCEPT !.router = 1] : n \in {0, 2}}
                  \cup {[Event("await", 2, <<>>) EXCEPT !.marks = marks @@ [intent |-> KeyText(key, 0)]] :
                          key \in {4, 5}, marks \in Marks}
                  \cup {Event("stonith", 2, meta) :
                          meta \in {<<>>, [stonith_action |-> "on", digests_all |-> "a", digests_secure |-> "b",
                                           priority_fencing_delay |-> "5"],
                                    [digests_all |-> "", priority_fencing_delay |-> "-1"]}}}

Plans ==
  {Case(Dc, WithOptions(Cluster, "cluster-recheck-interval" :> interval), Known,
        <<[type |-> "PlanArrived", attributes |-> attributes, at |-> 10]>>) :
     interval \in {"0s", "5s", "60s"}, attributes \in {<<>>} \cup {"recheck-by" :> by : by \in {"5", "50", "soon"}}}
  \cup {Case([Dc EXCEPT !.uuid = uuid, !.transition = number, !.links = links, !.plan = plan], Cluster, Known,
             <<Of("ActionAsked", "key", 1)>>) :
          uuid \in {"dc", "other"}, number \in {1, 2}, links \in {<<>>, <<2>>},
          plan \in {None} \cup {Some(Plan(<<[Operation(1, "start", "db", 1) EXCEPT !.status = status],
                                            [Operation(2, "start", "web",
                                                       1) EXCEPT !.marks = [replans |-> "true"]]>>)) :
                                  status \in {"STARTED", "CONFIRMED"}}}

Orders ==
  {Case(Member, Cluster, Known,
        <<Of("OrderArrived", "action", [Operation(5, op[1], op[2], 1) EXCEPT !.meta = admitted @@ meta])>>) :
     op \in {"start", "notify", "delete", "cancel"} \X {"db"} \cup {<<"start", "">>},
     admitted \in {<<>>, [admitted |-> "true"], [admitted |-> "false"]}, meta \in Metas}
  \cup {Case(Planning(<<[Operation(5, op, "db", 2) EXCEPT !.marks = marks]>>), Reporting("action-limit" :> "1", places),
             Known,
             <<Plain("LedgerWanted"), Start(60),
               Of("OrderRecorded", "intent",
                  [Intent(5, "db", op, 2) EXCEPT !.details.meta = [migrate_target |-> target]])>>) :
          op \in {"monitor", "migrate_to", "migrate_from"}, marks \in Marks, places \in Reports,
          target \in {"n2", "n3"}}
  \cup {Case(Member, [Cluster EXCEPT !.ledger = <<Intent(key, "db", "notify", 1)>>], Known,
             <<[type |-> "Executed", key |-> 5, node |-> 1, resource |-> "db",
                result |-> [NoResource EXCEPT !.notified = notified]]>>) :
          key \in {4, 5}, notified \in {0, 5}}

Tells(told) == [type |-> "HistoryTold", told |-> told,
                outstanding |-> <<Operation(5, "start", "db", 1), Operation(2, "stop", "web", 1)>>]
Running5 == [db |-> Resource(Pending :> Starting(5, 9))]

Standings ==
  {Case(Member, cib, Known, <<Tells(told)>>) :
     cib \in {WithHistory(Cluster, "1", Running5), WithHistory(Cluster, "2", Running5), OnRemote(Running5, 1),
              OnRemote(Running5, 2)},
     told \in {Told([db |-> Resource(entries)], None) : entries \in Traces}
                \cup {Told(<<>>, Some([connected |-> TRUE, resources |-> [db |-> Resource(entries)]])) :
                        entries \in Traces}}
  \cup {Case(Member, Cluster, Known, <<Tells(Told(name :> Resource(entries), None))>>) :
          name \in {"db", Device},
          entries \in {Last :> Probed(rc, 1) : rc \in {0, 2, 5, 7}}
                        \cup {Last :> Entry("stop", 1, 1),
                              Monitor :> [Starting(3, 9) EXCEPT !.op = "monitor", !.every = 10000],
                              Failure :> Entry("start", 1, 1)}}
  \cup {Case([Member EXCEPT !.view = view, !.daemons = daemons, !.queue = queue], Cluster, Known,
             <<Tells(Told(<<>>, None))>>) :
          view \in {None, Member.view}, daemons \in {{}, {"EXECUTOR"}},
          queue \in {<<Batch("HISTORY", "", 3)>>, <<Batch("HISTORY", "", 2), Batch("RESULTS", "", 3)>>}}

Table == OfPlaces \cup Takeovers \cup Tasks \cup Plans \cup Orders \cup Standings

-----------------------------------------------------------------------------
(* Recovery's guard missesNoReported. *)
PendingEntryShowsItRunning ==
  After("InheritedAsked", LAMBDA c, e, a :
    (\E r \in Range(Running(c.cib)) : r.entry.key = e.intent.key) => a.does[1].running /\ a.does[1].succeeded = None)

(* Recovery's guard releasesOnlyDown. *)
LostPerformerKeepsItsEntries ==
  After("AbsenteesAsked", LAMBDA c, e, a :
    IsFencingEnabled(c.cib) /\ IsExpectedUp(StateOf(c.cib, 2)) => 2 \notin Range(a.does[1].nodes))

(* Only then does a new round prove that the order will never end. *)
ForgottenOperationIsNoticed ==
  After("HistoryTold", LAMBDA c, e, a :
    StateOf(c.cib, 1).history = Running5 /\ e.told = Told([db |-> NoResource], None) => 5 \in a.does[2].keys.missing)

=============================================================================
