------------------------------ MODULE StatusCib ------------------------------
(***************************************************************************)
(* The CIB as the controller sees it, without XML. Maps have the names and *)
(* values of Pacemaker's attributes. A missing text is "", and a missing   *)
(* number is 0.                                                            *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, Drafts, Maps

Self == 1
Remote == 4
Uname(n) == <<"n1", "n2", "n3", "r">>[n]
Connection == Uname(Remote)  \* the resource that connects to the remote node
Device == "fence"

(* TLC cannot sort texts, so this is the order of all that are sorted. *)
Alphabet ==
  <<"#digests-all", "#digests-secure", "#hold-db", "#hold-web", "1", "2", "3", "4",
    "cib-bootstrap-options", "db", "fail-count-db#monitor_10000", "fail-count-db#start_0",
    "fail-count-web#start_0", "fence", "last-failure-db#monitor_10000",
    "last-failure-db#start_0", "last_0", "last_failure_0", "monitor_10000", "n1", "n2", "n3",
    "own", "pending_start_0", "r", "web">>
InOrder(texts) == SelectSeq(Alphabet, LAMBDA text : text \in texts)
First(texts) == InOrder(texts)[1]

Range(seq) == {seq[i] : i \in DOMAIN seq}
Mapped(seq, Op(_)) == Fold(LAMBDA all, x : Append(all, Op(x)), <<>>, seq)
Flat(seq, Op(_)) == Fold(LAMBDA all, x : all \o Op(x), <<>>, seq)
If(condition, x) == IF condition THEN Some(x) ELSE None
Text(map, name) == At(map, name, "")

Numbers == {-1, 0, 1, 2, 3, 4, 5, 7, 9, 10, 12, 50, 60, 10000, 20000}
Number(text) == IF \E n \in Numbers : ToString(n) = text THEN CHOOSE n \in Numbers : ToString(n) = text ELSE 0
InSeconds(n) == ToString(n) \o "s"
Seconds(text) == IF \E n \in Numbers : InSeconds(n) = text THEN CHOOSE n \in Numbers : InSeconds(n) = text ELSE 0

-----------------------------------------------------------------------------
(* Histories. The slot of an entry is the end of its id. *)

Last == "last_0"
Failure == "last_failure_0"
Monitor == "monitor_10000"
Pending == "pending_start_0"

(* status is Pacemaker's op-status. A transition key is a number and the expected exit code. *)
Entry(op, rc, call) ==
  [op |-> op, every |-> 0, rc |-> rc, status |-> 0, call |-> call, key |-> call, expects |-> 0,
   at |-> 10 * call]
Monitored(rc, call) == [Entry("monitor", rc, call) EXCEPT !.every = 10000]
Probed(rc, call) == [Entry("monitor", rc, call) EXCEPT !.expects = 7]
Starting(key, at) == [Entry("start", 193, -1) EXCEPT !.status = -1, !.key = key, !.at = at]
KeyText(key, expects) == ToString(key) \o ":1:" \o ToString(expects) \o ":dc"

IsPending(entry) == entry.status = -1
IsAsExpected(entry) == entry.status = 0 /\ entry.rc = entry.expects
IsOf(entry, key) == entry.key = key /\ entry.expects = 0
Recurs(slot, entry) == entry.every # 0 /\ slot # Failure

(* notified is the key of the last notification. *)
Resource(entries) == [entries |-> entries, lock |-> "", notified |-> 0]
NoResource == Resource(<<>>)
LastIs(resource, op, rc) ==
  IF Has(resource.entries, Last) THEN resource.entries[Last].op = op /\ resource.entries[Last].rc = rc
  ELSE FALSE

(* Whether the operation of an order has succeeded, if its end is there. *)
SuccessOf(key, resource) ==
  LET ends == {slot \in DOMAIN resource.entries :
                 IsOf(resource.entries[slot], key) /\ ~IsPending(resource.entries[slot])}
  IN IF resource.notified = key THEN Some(TRUE)
     ELSE IF ends = {} THEN None ELSE Some(IsAsExpected(resource.entries[First(ends)]))

-----------------------------------------------------------------------------
(* States of nodes. places has the attributes of the history, values the transient attributes. *)

State(n, facts) == [node |-> n, facts |-> facts, history |-> <<>>, places |-> <<>>, values |-> <<>>]
NoState == State(0, <<>>)

Joined == [in_ccm |-> "true", crmd |-> "online", join |-> "member", expected |-> "member"]
Down == [in_ccm |-> "false", crmd |-> "offline", join |-> "down", expected |-> "down"]
HeldBy(n) == [remote_node |-> "true", in_ccm |-> "true", node_fenced |-> "0", connection_host |-> Uname(n)]

Is(state, name, value) == Text(state.facts, name) = value
IsRemote(state) == Is(state, "remote_node", "true")
IsReachable(state) == Is(state, "in_ccm", "true")
HasController(state) == Is(state, "crmd", "online")
HasJoined(state) == Is(state, "join", "member")
IsOnline(state) == IsReachable(state) \/ HasController(state)
IsExpectedUp(state) == Is(state, "expected", "member")
IsExpectedDown(state) == Is(state, "expected", "down")
IsFencedRemote(state) == At(state.facts, "node_fenced", "0") # "0"

-----------------------------------------------------------------------------
(* The document. nodes and states are maps by id; options by the id of their set. *)

Listed(n) == [node |-> n, kind |-> "", values |-> <<>>]
Configured(meta) == [meta |-> meta, parameters |-> <<>>]

(* ban is the kind of a rule that keeps the device off this node; levels have targets. *)
NoCib ==
  [root |-> <<>>, options |-> <<>>, nodes |-> <<>>, resources |-> <<>>, locations |-> <<>>,
   ban |-> "", levels |-> <<>>, states |-> <<>>, ledger |-> <<>>, duties |-> <<>>, granted |-> FALSE]

(* In these tables a duty is a stop on node 2. *)
Duty(name) == [resource |-> name, node |-> 2, task |-> "STOP", lastCall |-> "", grounds |-> ""]

Bootstrap == "cib-bootstrap-options"

Cluster ==
  [NoCib EXCEPT !.nodes = "1" :> Listed(1) @@ "2" :> Listed(2),
                !.states = "1" :> State(1, Joined) @@ "2" :> State(2, Joined)]

ConfigurationOf(cib) == <<cib.options, cib.nodes, cib.resources, cib.locations, cib.ban, cib.levels>>

SetsWith(cib, name) == {set \in DOMAIN cib.options : Has(cib.options[set], name)}
Option(cib, name, default) ==
  IF SetsWith(cib, name) = {} THEN default ELSE cib.options[First(SetsWith(cib, name))][name]
IsFencingEnabled(cib) == Option(cib, "fencing-enabled", "true") = "true"

EntryIds(cib, n) == {id \in DOMAIN cib.nodes : cib.nodes[id].node = n}
IsListed(cib, n) == EntryIds(cib, n) # {}
Permanent(cib, n) == IF IsListed(cib, n) THEN cib.nodes[First(EntryIds(cib, n))].values ELSE <<>>

StateIds(cib, n) == {id \in DOMAIN cib.states : cib.states[id].node = n}
HasState(cib, n) == StateIds(cib, n) # {}
StateId(cib, n) ==
  IF Uname(n) \in {id \in StateIds(cib, n) : IsRemote(cib.states[id])} THEN Uname(n)
  ELSE First(StateIds(cib, n))
StateOf(cib, n) == IF HasState(cib, n) THEN cib.states[StateId(cib, n)] ELSE NoState
NodesWhose(cib, Holds(_)) == {state.node : state \in {state \in Values(cib.states) : Holds(state)}}
ResourceOf(cib, n, name) == At(StateOf(cib, n).history, name, NoResource)

(* The entries of a node's history, in the order of their ids. *)
Results(n, history) ==
  Flat(InOrder(DOMAIN history), LAMBDA name :
    Mapped(InOrder(DOMAIN history[name].entries), LAMBDA slot :
      [node |-> n, resource |-> name, slot |-> slot, entry |-> history[name].entries[slot]]))
ResultsOf(cib, n) == Results(n, StateOf(cib, n).history)

-----------------------------------------------------------------------------
(* Edits *)

WithOption(cib, set, name, value) ==
  [cib EXCEPT !.options = With(@, set, With(At(@, set, <<>>), name, value))]

Changed(cib, id, Change(_)) == [cib EXCEPT !.states = With(@, id, Change(At(@, id, NoState)))]
ChangedIfThere(cib, id, Change(_)) == IF Has(cib.states, id) THEN Changed(cib, id, Change) ELSE cib

WithFacts(cib, id, n, facts) == Changed(cib, id, LAMBDA s : [s EXCEPT !.node = n, !.facts = facts @@ @])
WithoutValues(cib, id) == ChangedIfThere(cib, id, LAMBDA s : [s EXCEPT !.values = <<>>])
WithoutHistory(cib, id) == ChangedIfThere(cib, id, LAMBDA s : [s EXCEPT !.history = <<>>, !.places = <<>>])

(* An edit that merges leaves each attribute that it does not name. *)
Merged(old, new) ==
  [entries |-> [slot \in DOMAIN new.entries |->
                  IF new.entries[slot].at = 0 /\ Has(old.entries, slot)
                  THEN [new.entries[slot] EXCEPT !.at = old.entries[slot].at] ELSE new.entries[slot]]
                 @@ old.entries,
   lock |-> IF new.lock = "" THEN old.lock ELSE new.lock,
   notified |-> IF new.notified = 0 THEN old.notified ELSE new.notified]

WithResource(cib, id, n, name, resource) ==
  Changed(cib, id, LAMBDA s :
    [s EXCEPT !.node = n, !.history = With(@, name, Merged(At(@, name, NoResource), resource))])

WithoutResource(cib, id, n, name) ==
  Changed(cib, id, LAMBDA s : [s EXCEPT !.node = n, !.history = Without(@, {name})])

WithoutEntries(cib, Goes(_, _, _, _)) ==
  LET Left(n, name, entries) == Without(entries, {slot \in DOMAIN entries : Goes(n, name, slot, entries[slot])})
      Rest(s) == [name \in DOMAIN s.history |-> [s.history[name] EXCEPT !.entries = Left(s.node, name, @)]]
  IN [cib EXCEPT !.states = [id \in DOMAIN @ |-> [@[id] EXCEPT !.history = Rest(cib.states[id])]]]

WithoutResults(cib, results) ==
  WithoutEntries(cib, LAMBDA n, name, slot, entry :
    \E result \in Range(results) : result.node = n /\ result.resource = name /\ result.slot = slot)

WithoutPending(cib, keys) ==
  WithoutEntries(cib, LAMBDA n, name, slot, entry : IsPending(entry) /\ \E key \in keys : IsOf(entry, key))

=============================================================================
