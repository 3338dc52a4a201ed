----------------------------- MODULE FailureCases -----------------------------
(* Results that change attributes. *)
EXTENDS Status

Seen(name) == [type |-> "ResultSeen", node |-> 2, resource |-> name]
On2(history) == WithHistory(Cluster, "2", history)
Offsets(attributes) == [Dc EXCEPT !.plan = Some([Plan(<<>>) EXCEPT !.attributes = attributes])]
Counted == "fail-count-db#start_0" :> "INFINITY" @@ "last-failure-db#start_0" :> "20"

Counts ==
  {Case(x, WithOptions(On2(Ran("db", entry)), "start-failure-is-fatal" :> fatal), Some(2 :> values), <<Seen("db")>>) :
     x \in {Dc, Offsets(<<>>), Offsets("failed-start-offset" :> "1"), Offsets("failed-stop-offset" :> "1")},
     fatal \in {"true", "false"}, values \in {<<>>, Counted},
     entry \in {Entry(op, 1, 2) : op \in {"start", "stop", "promote", "demote", "monitor", "migrate_to"}}
                 \cup {Entry("start", 0, 2), Monitored(7, 2), [Entry("start", 1, 2) EXCEPT !.at = 0]}}

CatchingUp ==
  {Case(x, WithState(cib, "r", [State(Remote, HeldBy(1)) EXCEPT !.history = [web |-> Failed(Entry("stop", 1, 1))]]),
        attributes, <<Plain("StatesWritten")>>) :
     x \in {Dc, Member, [Dc EXCEPT !.dcRound = Some(DcRound({1}))]},
     attributes \in {None, Known, Some(2 :> Counted), Some(2 :> ("last-failure-db#start_0" :> "10"))},
     cib \in {On2(Ran("db", Entry("start", 1, 2))), On2([fence |-> Failed(Entry("start", 1, 2))])}
               \cup {On2([db |-> Failed(entry)]) :
                       entry \in {Entry("start", 1, 2), Entry("start", 0, 2), Starting(2, 20),
                                  [Entry("start", 1, 2) EXCEPT !.at = 0]}}}

Clearing ==
  {Case(x, On2([db |-> Resource(entries), web |-> Failed(Entry("start", 1, 1))]),
        Some(2 :> (Counted @@ "fail-count-web#start_0" :> "1" @@ [other |-> "1"])), <<event>>) :
     x \in {Dc, Member},
     entries \in {Last :> Entry("start", 0, 2), Failed(Entry("start", 1, 2)).entries @@ Monitor :> Monitored(0, 1)}
                   \cup {Failure :> Monitored(7, 3) @@ Monitor :> Monitored(0, call) : call \in {3, 4}},
     event \in {Of("EditPlanned", "edit", [type |-> "ClearFailures", node |-> 2, resource |-> "db"]),
                Attribute(2, "fail-count-db#start_0", Some("2"))}
                 \cup {Attribute(2, name, None) :
                         name \in {"fail-count-db#start_0", "fail-count-db#monitor_10000", "other"}}}

DeviceStarts ==
  {Case(x, WithHistory(On2([fence |-> two] @@ [db |-> Failed(Entry("start", 1, 1))]), "1", one), Some(1 :> retries),
        <<event>>) :
     x \in {Dc, Member}, retries \in {<<>>} \cup {Retries :> n : n \in {"2", "-1", "many"}},
     two \in {Failed(Entry("start", 1, 2)), Failed(Entry("stop", 1, 2)), Resource(Last :> Entry("start", 0, 2))},
     one \in {Ran("db", Entry("start", 0, 1)), Ran(Device, Entry("start", 0, 1)), Ran(Device, Entry("stop", 0, 1)),
              [fence |-> Failed(Entry("start", 1, 1))], [fence |-> Resource(Failure :> Entry("start", 0, 1))]},
     event \in {Seen(Device), Of("DeviceRetryDue", "device", Device)}}

Holds ==
  {Case(Dc, [On2(Ran("db", entry)) EXCEPT !.nodes[id].values = permanent], Some(2 :> values), <<Seen("db")>>) :
     entry \in {Probed(rc, 2) : rc \in {0, 8, 191}}
         \cup {Monitored(8, 2), Entry("promote", 0, 2), Entry("start", 8, 2)},
     id \in {"1", "2"}, permanent \in {"master-web" :> "5", "master-db" :> "5"},
     values \in {<<>>, "#hold-db" :> "true", "master-db" :> "5"}}

Table == Counts \cup CatchingUp \cup Clearing \cup DeviceStarts \cup Holds

-----------------------------------------------------------------------------
CountedFailureIsNotCountedAgain ==
  After("StatesWritten", LAMBDA c, e, a :
    c.attributes = Some(2 :> Counted) => \A effect \in Range(a.does) : Text(effect, "name") # "last-failure-db#start_0")

(* Otherwise a failed stop could be repeated on a node that is not fenced. *)
FailedStopIsFatal ==
  After("ResultSeen", LAMBDA c, e, a :
    c.scope = Dc /\ LastIs(ResourceOf(c.cib, 2, "db"), "stop", 1) /\ e.resource = "db"
      => \E set \in Among(a.does, "SetAttribute") :
           set.attribute = [node |-> 2, name |-> "fail-count-db#stop_0"] /\ set.value = "INFINITY")

WorkingDeviceKeepsItsFailures ==
  After("DeviceRetryDue", LAMBDA c, e, a :
    LastIs(ResourceOf(c.cib, 1, Device), "start", 0) => Among(a.does, "UpdateAttribute") = {})

=============================================================================
