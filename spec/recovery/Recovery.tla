------------------------------ MODULE Recovery ------------------------------
(***************************************************************************)
(* Three nodes and a remote node carry out the plans of RecoveryPlan       *)
(* through the ledger. An operation is admitted, recorded, sent, begun,    *)
(* ended and reported in separate steps. A fault may come between any two. *)
(*                                                                         *)
(* The other protocols enter by their properties:                          *)
(*   election  there is one DC. Any round may have a new one, which knows  *)
(*             only the CIB and the members' reports                       *)
(*   cib       replicas refuse a write of an old epoch. An accepted write  *)
(*             outlasts the DC                                             *)
(*   executor  after it has adopted an epoch, it begins no older order. It *)
(*             runs one operation per resource at a time                   *)
(*   fencing   a fenced node runs nothing                                  *)
(* So epochs need no numbers: a message that will be refused is removed.   *)
(*                                                                         *)
(* These resources have no claims, so the models judge the plans alone.    *)
(* Claims.tla judges the ledger alone.                                     *)
(***************************************************************************)
EXTENDS RecoveryPlan, Sequences, Steps

CONSTANTS
  Primary,   \* the node on which db is promoted at first
  Target,    \* the first target
  Places,    \* node-action-limit
  Faults,    \* the kinds of faults that may happen
  MaxFaults  \* how many of them

VARIABLES
  ledger,       \* of the DC
  seen,         \* per node, for the DC: "member", "joining", "unheard", "unclean" or "down"
  round,        \* during a join round, Some(the operations that were reported as running)
  target,       \* the node that the resources of Moved prefer
  maintenance,  \* whether the DC has seen maintenance mode
  write,        \* Some(entries) on their way to the CIB
  recorded,     \* the entries in the CIB
  status,       \* per instance, its history in the CIB
  orders,       \* sent and not begun
  running,      \* begun and not ended
  memory,       \* per instance, its history in the executor
  power,        \* per node: "up", "silent" (no controller), "lost", "fenced" or "back"
  wiped,        \* the nodes whose executor has lost its memory
  host,         \* the node that is connected to the remote node
  holds,        \* as in ClusterNode; "db" stands for its primary
  unsure,       \* as in ClusterNode
  notified,     \* per instance of db, the last notification that its agent has received
  faults        \* how many have happened

dc == <<ledger, seen, round, target, maintenance>>
cib == <<write, recorded, status>>
executors == <<orders, running, memory>>
nodes == <<power, wiped, host>>
services == <<holds, unsure, notified>>
vars == <<dc, cib, executors, nodes, services, faults>>

N == INSTANCE LedgerNode

Instance == UNION {{r} \X Sites(r) : r \in Resource}
InstanceOf(e) == <<e.call.resource, e.call.node>>
Performer(n) == IF n = Remote THEN host ELSE n
Seen(state) == {n \in Node : seen[n] = state}
IsNotification(e) == e.task \in {"pre", "post"}

(* A history has the keys of the last operation and the last notification. *)
NoKey == 0
History(role) == [role |-> role, key |-> NoKey, notification |-> NoKey]

Home(r) == CASE r = "db" -> Primary [] r = "vm" -> 1 [] r = "ip" -> 3

FirstRole(r, n) ==
  IF r = "db" THEN IF n = Primary THEN "Promoted" ELSE "Started"
  ELSE IF n = Home(r) THEN "Started" ELSE "Stopped"

Init ==
  /\ ledger = N!LedgerOpened(N!Closed, {}, {}).to
  /\ seen = [n \in Node |-> "member"] /\ round = None /\ target = Target /\ maintenance = FALSE
  /\ write = None /\ recorded = {} /\ status = [i \in Instance |-> History(FirstRole(i[1], i[2]))]
  /\ orders = {} /\ running = {} /\ memory = status
  /\ power = [n \in Node |-> "up"] /\ wiped = {} /\ host = 1
  /\ holds = {<<Home(r), r>> : r \in Resource} /\ unsure = {}
  /\ notified = [n \in Replica |-> <<"post", Primary>>] /\ faults = 0

Fault(kind) == kind \in Faults /\ faults < MaxFaults /\ faults' = faults + 1

-----------------------------------------------------------------------------
(* The DC *)

(* The digits of a key are resource, task, node and a serial number. A key *)
(* is used again when nothing refers to it, which keeps the models finite. *)
Digit == [db |-> 1, vm |-> 2, ip |-> 3, start |-> 1, stop |-> 2, promote |-> 3, demote |-> 4,
          migrate_to |-> 5, migrate_from |-> 6, pre |-> 7, post |-> 8]
Stem(key) == key \div 10
StemOf(a) == 100 * Digit[a.resource] + 10 * Digit[a.task] + a.node

NewKey(a) ==
  LET i == <<a.resource, a.node>>
      used == N!Keys(ledger.entries \cup ledger.last \cup recorded \cup orders \cup running)
                \cup {memory[i].key, memory[i].notification, status[i].key, status[i].notification}
      first == 10 * StemOf(a)
  IN Least(first..(first + 9) \ used)

Intent(a) ==
  [key |-> NewKey(a), stage |-> "OPEN", kept |-> a.kept, task |-> a.task, peer |-> a.peer,
   call |-> [resource |-> a.resource, agent |-> "unclaimed", recurs |-> FALSE, node |-> a.node,
             operation |-> IF IsNotification(a) THEN "notify" ELSE a.task,
             performer |-> Performer(a.node)]]

Limits ==
  [members |-> Seen("member"), unheard |-> Seen("unheard") # {}, places |-> Places,
   withProbes |-> FALSE, batch |-> 0, migrations |-> -1]

View(s) == [entries |-> s.entries, status |-> status, seen |-> seen, target |-> target]
Dropped(s) == N!PlanDropped(s).to

Released(s) ==
  Fold(LAMBDA t, e : N!EntryReleased(t, e.key).to, s,
       N!ByKey(UNION {Releasable(View(s), r) : r \in Resource}))

Requested(s) ==
  LET waiting == {Stem(request.intent.key) : request \in N!Range(s.waiting)}
      new == {a \in UNION {Ready(View(s), r) : r \in Resource} : StemOf(a) \notin waiting}
  IN Fold(LAMBDA t, e : N!OrderRequested(t, [intent |-> e, urgent |-> FALSE, priority |-> 0]).to,
          s, N!ByKey({Intent(a) : a \in new}))

Effects(step, type) == {effect \in N!Range(step.does) : effect.type = type}

(* The field settledFor only saves work. Without it there are fewer states. *)
Take(step) ==
  /\ ledger' = [step.to EXCEPT !.settledFor = None]
  /\ orders' = orders \cup {effect.intent : effect \in Effects(step, "SendOrder")}
  /\ write' = IF Effects(step, "WriteLedger") = {} THEN write ELSE Some(step.to.last)
  /\ UNCHANGED <<seen, round, target, maintenance, recorded, status>>
  /\ UNCHANGED <<running, memory, nodes, services, faults>>

(* The quantifiers over one value make TLC compute it once. *)
Plans ==
  /\ round = None /\ ~ledger.writing
  /\ \E released \in {Released(ledger)} :
       \E s \in {IF maintenance THEN ledger ELSE Requested(released)} :
         \E step \in {N!DispatchDue(s, Limits)} : Take(step)

Records ==
  /\ IsSome(write)
  /\ recorded' = The(write) /\ write' = None
  /\ UNCHANGED <<dc, status, executors, nodes, services, faults>>

Sends ==
  /\ ledger.writing /\ write = None
  /\ \E step \in {N!LedgerWritten(ledger)} : Take(step)

(* Ends the entries whose results are in the histories. *)
WithResults(s, histories) ==
  LET Ending(e) == IF histories[InstanceOf(e)].role = "Failed" /\ ~IsNotification(e)
                   THEN "FAILED" ELSE "SUCCEEDED"
      HasResult(e) == LET h == histories[InstanceOf(e)] IN e.key \in {h.key, h.notification}
  IN Fold(LAMBDA t, e : N!OperationEnded(t, e.key, Ending(e)).to, s,
          N!ByKey({e \in N!UnderWay(s) : HasResult(e)}))

(* Any event that changes nothing for these resources. *)
Replans ==
  /\ Fault("event") /\ Dropped(ledger) # ledger
  /\ ledger' = Dropped(ledger)
  /\ UNCHANGED <<seen, round, target, maintenance, cib, executors, nodes, services>>

(* The administrator takes the move back. *)
SeesEdit ==
  /\ Fault("edit") /\ target = Target
  /\ target' \in {Home(r) : r \in Moved} /\ ledger' = Dropped(ledger)
  /\ UNCHANGED <<seen, round, maintenance, cib, executors, nodes, services>>

SeesMaintenance ==
  /\ Fault("maintenance") /\ ~maintenance
  /\ maintenance' = TRUE /\ ledger' = Dropped(ledger)
  /\ UNCHANGED <<seen, round, target, cib, executors, nodes, services>>

-----------------------------------------------------------------------------
(* Join rounds *)

Found == [up |-> "joining", back |-> "joining", silent |-> "unheard", lost |-> "unclean",
          fenced |-> "down"]

IsUnnoticed(n) == power[n] # "up" /\ seen[n] # Found[power[n]]

(* Each round closes the ledger, so a DC that stays equals a new one.      *)
(* With "expiry", the preference for the target ends at the same time.     *)
NewRound ==
  /\ ledger' = N!LedgerClosed(ledger).to
  /\ seen' = [n \in Node |-> Found[power[n]]] /\ round' = Some({}) /\ write' = None
  /\ target' = IF "expiry" \in Faults THEN Nobody ELSE target
  /\ UNCHANGED <<maintenance, recorded, status, executors, nodes, services>>

(* An election, a deadline, or a node that joins. *)
BeginsRound == Fault("round") /\ NewRound

Notices == {n \in Node : IsUnnoticed(n)} # {} /\ NewRound /\ UNCHANGED faults

(* An executor adopts the epoch and reports. Nodes do so in a fixed order. *)
Joins ==
  /\ Seen("joining") # {}
  /\ LET n == Least(Seen("joining"))
     IN /\ power[n] \in {"up", "back"}
        /\ power' = [power EXCEPT ![n] = "up"] /\ seen' = [seen EXCEPT ![n] = "member"]
        /\ orders' = {o \in orders : o.call.performer # n}
        /\ round' = Some(The(round) \cup {o \in running : o.call.performer = n})
        /\ status' = [i \in Instance |-> IF Performer(i[2]) = n THEN memory[i] ELSE status[i]]
  /\ UNCHANGED <<ledger, target, maintenance, write, recorded>>
  /\ UNCHANGED <<running, memory, wiped, host, services, faults>>

(* Whether an operation may have outlasted its executor's memory. An empty *)
(* history is no reliable sign of a boot: a probe may have filled it.      *)
MayBeForgotten(e) ==
  \/ e.task = "migrate_to" /\ status[InstanceOf(e)].role # "Started"
  \/ e.call.node = Remote /\ e.call.performer \in wiped

(* Ends the entries of members that have neither a result nor a running operation. *)
WithReports(s) ==
  LET Ending(e) == IF MayBeForgotten(e) THEN "UNKNOWN" ELSE "NEVER_BEGUN"
      IsMissing(e) == seen[e.call.performer] = "member" /\ e.key \notin N!Keys(The(round))
  IN Fold(LAMBDA t, e : N!OperationEnded(t, e.key, Ending(e)).to, s,
          N!ByKey({e \in N!UnderWay(s) : IsMissing(e)}))

(* An earlier DC may have fenced a node without writing the ledger afterwards. *)
WithFencings(s) ==
  Fold(LAMBDA t, n : IF seen[n] = "down" THEN N!NodeFenced(t, n).to ELSE t, s, <<1, 2, 3>>)

Opens ==
  /\ IsSome(round) /\ Seen("joining") = {}
  /\ \E s \in {WithResults(N!LedgerOpened(ledger, recorded, The(round)).to, status)} :
       \E t \in {WithReports(s)} : ledger' = WithFencings(t)
  /\ round' = None
  /\ UNCHANGED <<seen, target, maintenance, cib, executors, nodes, services, faults>>

-----------------------------------------------------------------------------
(* Executors and agents *)

Held(o) == <<o.call.node, o.call.resource>>

Begins(r) ==
  /\ \E o \in orders :
       /\ o.call.resource = r /\ power[o.call.performer] \in {"up", "silent"}
       /\ \A other \in running : InstanceOf(other) # InstanceOf(o)
       /\ orders' = orders \ {o} /\ running' = running \cup {o}
       /\ holds' = IF o.task \in {"start", "promote"} THEN holds \cup {Held(o)} ELSE holds
       /\ notified' = IF IsNotification(o)
                      THEN [notified EXCEPT ![o.call.node] = <<o.task, o.peer>>] ELSE notified
  /\ UNCHANGED <<dc, cib, memory, nodes, unsure, faults>>

(* An assumption: a fenced node that boots accepts no migration before it joins. *)
Accepts(n) == power[n] \notin {"lost", "fenced"} /\ seen[n] # "down"

(* The machine reaches its target before migrate_to returns. *)
HandsOver ==
  /\ \E o \in running :
       /\ o.task = "migrate_to" /\ Held(o) \in holds /\ Accepts(o.peer)
       /\ holds' = (holds \ {Held(o)}) \cup {<<o.peer, "vm">>}
  /\ UNCHANGED <<dc, cib, executors, nodes, unsure, notified, faults>>

RoleAfter(o) ==
  CASE o.task = "stop" -> "Stopped"
    [] o.task = "promote" -> "Promoted"
    [] o.task = "migrate_to" -> IF Held(o) \in holds THEN "Failed" ELSE "Started"
    [] o.task = "migrate_from" -> IF Held(o) \in holds THEN "Started" ELSE "Failed"
    [] OTHER -> "Started"

Finish(o, role) ==
  /\ running' = running \ {o}
  /\ memory' = IF o.call.performer = Nobody THEN memory
               ELSE IF IsNotification(o) THEN [memory EXCEPT ![InstanceOf(o)].notification = o.key]
               ELSE [memory EXCEPT ![InstanceOf(o)].role = role, ![InstanceOf(o)].key = o.key]
  /\ holds' = IF o.task \in {"stop", "demote"} /\ role # "Failed" THEN holds \ {Held(o)} ELSE holds
  /\ UNCHANGED <<dc, cib, orders, nodes, unsure, notified>>

Finishes(r) ==
  /\ \E o \in running :
       /\ o.call.resource = r
       /\ ~(o.task = "migrate_to" /\ Held(o) \in holds /\ Accepts(o.peer))
       /\ Finish(o, RoleAfter(o))
  /\ UNCHANGED faults

(* A failed stop leads to a fencing, as a lost node does. *)
Fails ==
  /\ Fault("failure")
  /\ \E o \in running : o.task \notin {"stop", "pre", "post"} /\ Finish(o, "Failed")

MonitorFails ==
  /\ Fault("monitor")
  /\ \E n \in Node : /\ memory["ip", n].role = "Started"
                     /\ memory' = [memory EXCEPT !["ip", n].role = "Failed"]
  /\ UNCHANGED <<dc, cib, orders, running, nodes, services>>

(* The DC reads a result from the CIB. *)
Reports(r) ==
  /\ \E n \in Sites(r) :
       /\ status[r, n] # memory[r, n]
       /\ power[Performer(n)] = "up" /\ seen[Performer(n)] = "member"
       /\ status' = [status EXCEPT ![r, n] = memory[r, n]]
       /\ ledger' = WithResults(IF memory[r, n].role = "Failed" THEN Dropped(ledger) ELSE ledger,
                                status')
  /\ UNCHANGED <<seen, round, target, maintenance, write, recorded>>
  /\ UNCHANGED <<executors, nodes, services, faults>>

-----------------------------------------------------------------------------
(* Nodes. One is away at a time, so the others keep their quorum. *)

AllAreUp == \A n \in Node : power[n] = "up"
On(pairs, n) == {p \in pairs : p[1] = n}

(* An operation on the remote node goes on, and nobody receives its result. *)
(* No probe follows, as with resource-discovery=never.                      *)
PowerOff(n, state) ==
  /\ power' = [power EXCEPT ![n] = state] /\ wiped' = wiped \cup {n}
  /\ holds' = holds \ On(holds, n)
  /\ orders' = {o \in orders : n # o.call.performer}
  /\ running' = {[o EXCEPT !.call.performer = IF @ = n THEN Nobody ELSE @] :
                   o \in {o \in running : o.call.node # n}}
  /\ memory' = [i \in Instance |-> IF i[2] = n THEN History("Stopped")
                                   ELSE IF Performer(i[2]) = n THEN History(status[i].role)
                                   ELSE memory[i]]

IsLost(n) ==
  /\ Fault("loss") /\ AllAreUp
  /\ PowerOff(n, "lost") /\ unsure' = unsure \cup On(holds, n)
  /\ UNCHANGED <<dc, cib, host, notified>>

LosesController(n) ==
  /\ Fault("silence") /\ AllAreUp
  /\ power' = [power EXCEPT ![n] = "silent"]
  /\ UNCHANGED <<dc, cib, executors, wiped, host, services>>

Fences ==
  /\ round = None
  /\ \E n \in Seen("unclean") \cup Seen("unheard") :
       /\ PowerOff(n, "fenced") /\ unsure' = unsure \ On(unsure, n)
       /\ seen' = [seen EXCEPT ![n] = "down"]
       /\ status' = [i \in Instance |-> IF i[2] = n THEN History("Stopped") ELSE status[i]]
       /\ ledger' = N!NodeFenced(Dropped(ledger), n).to
       /\ host' = IF host = n THEN Least(Node \ {n}) ELSE host
  /\ UNCHANGED <<round, target, maintenance, write, recorded, notified, faults>>

(* A controller returns, or a node boots before it is fenced. *)
Returns(n) ==
  /\ \/ "return" \in Faults /\ power[n] \in {"silent", "lost"} /\ UNCHANGED faults
     \/ Fault("boot") /\ power[n] = "fenced"
  /\ power' = [power EXCEPT ![n] = "back"] /\ unsure' = unsure \ On(unsure, n)
  /\ UNCHANGED <<dc, cib, executors, wiped, host, holds, notified>>

-----------------------------------------------------------------------------
Next ==
  \/ Plans \/ Records \/ Sends \/ Replans \/ SeesEdit \/ SeesMaintenance
  \/ BeginsRound \/ Notices \/ Joins \/ Opens \/ Fences
  \/ HandsOver \/ Fails \/ MonitorFails
  \/ \E r \in Resource : Begins(r) \/ Finishes(r) \/ Reports(r)
  \/ \E n \in Node : IsLost(n) \/ LosesController(n) \/ Returns(n)

Spec == Init /\ [][Next]_vars

=============================================================================
