----------------------------- MODULE StatusScope -----------------------------
(***************************************************************************)
(* The facts of the other machines, and a step while it is being taken.    *)
(* In a draft d, cib is the newest CIB that has arrived, and written is    *)
(* that CIB with all edits that were proposed since.                       *)
(***************************************************************************)
EXTENDS StatusCib

View(nodes, members, quorate) == [nodes |-> nodes, members |-> members, quorum |-> 2, quorate |-> quorate]
DcRound(members) == [quorate |-> TRUE, members |-> members, fenced |-> {}, fencing |-> {}, held |-> FALSE]

(* A member that has confirmed its round. engine has the ids of the engine's nodes. *)
Member ==
  [engine |-> <<"1", "2", "3">>, facts |-> <<>>, watchdog |-> 0, resetMillis |-> 0, uuid |-> "dc",
   ownLimit |-> 0, seen |-> 3, view |-> Some(View({1, 2}, {1, 2}, TRUE)), confirmed |-> TRUE,
   leading |-> FALSE, dcRound |-> None, awaited |-> {}, givenUp |-> {}, fenced |-> {}, barred |-> {},
   daemons |-> {"EXECUTOR", "FENCER"}, overdue |-> FALSE, quorateOnce |-> TRUE, obstacle |-> FALSE,
   settled |-> FALSE, queue |-> <<>>, ledger |-> <<>>, transition |-> 1, plan |-> None, links |-> <<>>]

Dc == [Member EXCEPT !.leading = TRUE, !.dcRound = Some(DcRound({1, 2})), !.settled = TRUE]

IsDc(x) == IsSome(x.dcRound)
Members(x) == IF IsDc(x) THEN The(x.dcRound).members ELSE {}
IsQuorate(x) == IF IsSome(x.view) THEN The(x.view).quorate ELSE FALSE

(* A node that runs the engine now is no remote node. *)
RunsEngine(x, n) == n = Self \/ (IF IsSome(x.view) THEN n \in The(x.view).members ELSE FALSE)

Batch(purpose, subject, round) == [purpose |-> purpose, subject |-> subject, round |-> round]

(* The CIB has all edits that the next plan has to see. *)
IsCurrent(x) == \A batch \in Range(x.queue) : batch.purpose \in {"RESULTS", "HISTORY", "LEDGER"}

-----------------------------------------------------------------------------
(* Entries of the ledger, and actions of plans. The names in meta lack the prefix CRM_meta_. *)

Agent(name) ==
  CASE name = Device -> [standard |-> "stonith", provider |-> "", type |-> "fence_test"]
    [] name = Connection -> [standard |-> "ocf", provider |-> "pacemaker", type |-> "remote"]
    [] OTHER -> [standard |-> "ocf", provider |-> "test", type |-> "Dummy"]

Intent(key, resource, op, n) ==
  [key |-> key, stage |-> "OPEN", kept |-> FALSE,
   call |-> [resource |-> resource, agent |-> Agent(resource), operation |-> op, intervalMillis |-> 0,
             node |-> n, performer |-> IF n = Remote THEN Self ELSE n],
   details |-> [digest |-> "", sinceSeconds |-> 0, timeout |-> 0, meta |-> <<>>]]

UnderWay(x) == SelectSeq(x.ledger, LAMBDA intent : intent.stage = "OPEN")

Action(id, kind, op, resource, n) ==
  [id |-> id, kind |-> kind, op |-> op, resource |-> resource, node |-> n,
   router |-> IF n = Remote /\ kind = "rsc_op" THEN Self ELSE 0,
   marks |-> <<>>, meta |-> <<>>, released |-> <<>>, status |-> "STARTED"]
Operation(id, op, resource, n) == Action(id, "rsc_op", op, resource, n)
Plan(actions) == [actions |-> actions, attributes |-> <<>>]

-----------------------------------------------------------------------------
(* Drafts *)

Places(count, withProbes) == [count |-> count, withProbes |-> withProbes]
NoLimits == [places |-> <<>>, otherPlaces |-> Places(8, FALSE), batch |-> 0, migrations |-> -1]
Arrival == 50  \* the time at which the first CIB has arrived

Begin(x, cib, attributes) ==
  [x |-> x, cib |-> cib, written |-> cib, at |-> Arrival, attributes |-> attributes,
   synchronised |-> FALSE, held |-> None, disk |-> None, waiting |-> None, setAside |-> None,
   pushed |-> None, reported |-> <<>>, limits |-> NoLimits, shownAt |-> Arrival, does |-> <<>>]

ValuesOf(d, n) == IF IsSome(d.attributes) THEN At(The(d.attributes), n, <<>>) ELSE <<>>

Proposal(purpose, subject) == [type |-> "Propose", purpose |-> purpose, subject |-> subject]
Propose(d, purpose, written) == Emit([d EXCEPT !.written = written], Proposal(purpose, ""))
ProposeIfChanged(d, purpose, written) == IF written = d.written THEN d ELSE Propose(d, purpose, written)
Configure(d, written) ==
  IF written = d.written THEN d ELSE Emit([d EXCEPT !.written = written], Plain("Configure"))

Update(n, name, value) == [type |-> "UpdateAttribute", node |-> n, name |-> name, value |-> value]
Purge(n) == Of("PurgeAttributes", "node", n)
ToPlanner(event) == Of("Plan", "event", event)
ToLedger(event) == Of("UpdateLedger", "event", event)
BeforePlanning(n, name, value) ==
  ToPlanner([type |-> "AttributeWanted", attribute |-> [node |-> n, name |-> name], value |-> value])

=============================================================================
