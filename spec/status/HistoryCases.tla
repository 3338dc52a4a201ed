----------------------------- MODULE HistoryCases -----------------------------
(* A node writes the operations of its own executor. *)
EXTENDS Status

Started == Entry("start", 0, 2)
Watched == Last :> Started @@ Monitor :> Monitored(0, 3)
Beside(history) ==
  WithHistory(WithHistory(Cluster, "1", history @@ [web |-> Resource(Watched)]), "2",
              [db |-> Resource(Watched @@ Failure :> Monitored(7, 3) @@ Pending :> Starting(4, 9))])
Holding(entries, lock) == Beside([db |-> [Resource(entries) EXCEPT !.lock = lock]])

Order5(op, meta) == [Operation(5, op, "db", 1) EXCEPT !.meta = meta]
Locking == [Order5("stop", <<>>) EXCEPT !.marks = Lock :> "9"]

Result(entries, order, shown) ==
  [type |-> "WriteResult", key |-> 5, node |-> 1, resource |-> "db", result |-> Resource(entries), order |-> order,
   shown |-> shown, gathered |-> shown]

NewResult ==
  {Case(Member, [cib EXCEPT !.ledger = ledger], Known, <<Result(entries, order, shown)>>) :
     cib \in {Cluster} \cup {Holding(Watched @@ Failure :> Monitored(7, 3) @@ Pending :> Starting(5, 9), lock) :
                               lock \in {"", "0", "7"}},
     entries \in {Last :> Entry(op, 0, 5) : op \in {"start", "stop", "demote", "migrate_to", "monitor"}}
                   \cup {Last :> Probed(7, 5), Failed(Entry("start", 1, 5)).entries, Last :> Entry("stop", 7, 5),
                         Monitor :> Monitored(0, 5), Failure :> Entry("start", 0, 5)},
     order \in {None, Some(Order5("stop", <<>>)), Some(Locking)}, shown \in BOOLEAN,
     ledger \in {<<>>, <<Intent(4, "db", "stop", 2),
                         [Intent(5, "db", "stop", 1) EXCEPT !.details.meta = Lock :> "8"]>>}}

Others ==
  {Case(Member, [cib EXCEPT !.ledger = <<Intent(4, "web", "stop", 2), Intent(5, "db", "notify", 1)>>], Known,
        <<event>>) :
     cib \in {Cluster, Holding(Watched @@ Failure :> Monitored(7, 3) @@ Pending :> Starting(5, 9), "")},
     event \in {Of("WritePending", "action", action) : action \in {Order5("start", <<>>), Operation(5, "start", "", 1)}}
                 \cup {Of("WriteRefusal", "action", action) :
                         action \in {Order5("start", <<>>), Order5("monitor", [interval |-> "10000"])}}
                 \cup {Of("RemoveMonitor", "action", Order5("cancel", [operation |-> op, interval |-> every])) :
                         op \in {"monitor", "start"}, every \in {"0", "10000", "20000"}}
                 \cup {[type |-> "RemoveResource", order |-> order, resource |-> "db"] :
                         order \in {None, Some(Order5("delete", <<>>))}}
                 \cup {Of("RemovePending", "key", 5), [type |-> "WriteNotification", key |-> 5, resource |-> "db"],
                       Of("LedgerChanged", "entries", <<Intent(1, "db", "start", 2)>>),
                       Of("EditPlanned", "edit", [type |-> "ForgetResource", node |-> 2, resource |-> "db"])}}

Duties ==
  {Case(Dc, [Cluster EXCEPT !.ledger = <<Intent(4, "web", "stop", 2)>>, !.duties = stored], Known, <<event>>) :
     stored \in {<<>>, <<Duty("db"), Duty("web")>>},
     event \in {Of("EditPlanned", "edit", Of("StoreDuties", "duties", new)) : new \in {<<>>, <<Duty("web")>>}}
                 \cup {Of("EditPlanned", "edit", Of("EndDuties", "duties", <<Duty("db")>>)),
                       Of("LedgerChanged", "entries", <<>>)}}

Whole(resources, forRound) ==
  [type |-> "WriteHistory", told |-> Told(resources, None), forRound |-> forRound, keys |-> {4}]

WholeHistory ==
  {Case([Member EXCEPT !.ownLimit = IF lock = "" THEN 0 ELSE 3], Holding(known, lock), Known,
        <<Whole(told, lock # "0")>>) :
     lock \in {"", "0", "7"},
     known \in {Last :> Started, Watched @@ Failure :> Entry("start", 1, 1), Watched}
                 \cup {Last :> [Entry("start", 0, 4) EXCEPT !.at = at] : at \in {0, 30, 40}},
     told \in {<<>>, [db |-> Resource(Watched @@ Pending :> Starting(5, 9))], [fence |-> Failed(Entry("start", 1, 1))]}
                \cup {[db |-> Resource(Watched @@ Failure :> failure)] :
                        failure \in {Entry("start", 1, 1), Entry("start", 1, 2), [Entry("start", 1, 0) EXCEPT !.at = 9],
                                     Monitored(7, 3),
                                     [Entry("start", 1, 1) EXCEPT !.at = 0], [Entry("start", 1, 1) EXCEPT !.at = 99]}}}

Table == NewResult \cup Others \cup Duties \cup WholeHistory

-----------------------------------------------------------------------------
(* Recovery's guards reportsHistory and reportsRunning. *)
HistoryIsReported ==
  After("WriteHistory", LAMBDA c, e, a :
    LET Kept(history) == {r \in Range(Results(Self, history)) : r.slot # Failure}
    IN Kept(StateOf(a.cib, Self).history) = Kept(e.told.resources))

ResultReplacesPendingEntry ==
  After("WriteResult", LAMBDA c, e, a :
    e.shown => \A r \in Range(ResultsOf(a.cib, Self)) : ~(IsPending(r.entry) /\ r.entry.key = e.key))

(* The ids of entries are the same on all nodes. *)
OtherNodesAreUntouched ==
  \A type \in {"WriteResult", "WriteHistory", "RemovePending", "RemoveMonitor", "RemoveResource"} :
    After(type, LAMBDA c, e, a : StateOf(a.cib, 2) = StateOf(c.cib, 2))

=============================================================================
