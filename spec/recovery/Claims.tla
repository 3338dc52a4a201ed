------------------------------- MODULE Claims -------------------------------
(***************************************************************************)
(* One resource, the ledger of LedgerNode, and an arbitrary planner: any   *)
(* operation may be requested on any node at any time. The ledger alone    *)
(* has to keep promises 1 and 2.                                           *)
(*                                                                         *)
(* No history is in the model. A result reaches the DC, or it is lost.     *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Steps

CONSTANTS
  Remote,      \* the nodes whose operations a host relays
  Role,        \* "STARTED", or "PROMOTED" for the primary of a clone
  Operations,  \* those that the planner may request
  MaxOrders,   \* how many it gets admitted
  Faults,      \* the kinds of faults that may happen
  MaxFaults    \* how many of them

VARIABLES
  ledger,    \* of the DC
  write,     \* Some(entries and claims) on their way to the CIB
  recorded,  \* the entries and claims in the CIB
  issued,    \* the admitted orders; the index is the key
  orders,    \* the keys that are sent and not begun
  running,   \* begun and not ended
  begun,     \* running or ended
  empty,     \* those that have seen their node without the role
  results,   \* ended, with a result that the DC has not read
  holds,     \* the nodes that have the resource in Role
  reset,     \* the nodes that a fence device has reset since they last joined
  fresh,     \* those that it has reset since the DC last ordered that
  faults     \* how many have happened

cib == <<write, recorded>>
executors == <<orders, running, begun, empty, results>>
world == <<holds, reset, fresh>>
vars == <<ledger, cib, issued, executors, world, faults>>

N == INSTANCE LedgerNode

Node == 1..2
Host == 3
R == <<"r", "">>

Around ==
  [N!NoSurroundings EXCEPT !.nodes = Node, !.present = Node \ reset, !.targets = {<<"r", Node>>},
                           !.other.instances = IF Role = "PROMOTED" THEN 2 ELSE 1]

Limits ==
  [members |-> Node \cup {Host}, unheard |-> FALSE, places |-> 9, withProbes |-> FALSE, batch |-> 0,
   migrations |-> -1]

Copy(s) == [entries |-> s.last, claims |-> s.lastClaims]

(* These fields only save work or report refusals. Without them there are fewer states. *)
Plain(s) ==
  [s EXCEPT !.settledFor = None, !.waiting = <<>>, !.refused = <<>>, !.lastRefused = <<>>, !.refusals = 0]

Opened(copy) ==
  Plain(N!ClaimsInherited(N!LedgerOpened(N!Closed, copy.entries, {}).to,
                          [recorded |-> copy.claims, found |-> <<>>, around |-> Around, refusals |-> 0]).to)

Init ==
  /\ holds = {1} /\ reset = {} /\ fresh = {} /\ faults = 0 /\ issued = <<>> /\ write = None
  /\ recorded = [entries |-> {},
                 claims |-> {N!Claim(R, 1, Role, "")}
                              \cup IF Role = "PROMOTED" THEN {N!Claim(R, 2, "STARTED", "")} ELSE {}]
  /\ ledger = Opened(recorded)
  /\ orders = {} /\ running = {} /\ begun = {} /\ empty = {} /\ results = {}

Fault(kind) == kind \in Faults /\ faults < MaxFaults /\ faults' = faults + 1

NodeOf(key) == issued[key].call.node
Does(key, operations) == issued[key].call.operation \in operations
On(keys, n) == {key \in keys : NodeOf(key) = n}
IsLive(key) == key \in orders \cup running

(* Some agents start the resource in migrate_from. *)
Starting == IF Role = "PROMOTED" THEN {"promote"} ELSE {"start", "migrate_from"}

-----------------------------------------------------------------------------
(* The DC *)

Intent(operation, n) ==
  [key |-> Len(issued) + 1, stage |-> "OPEN", kept |-> FALSE, digest |-> "",
   target |-> IF operation = "migrate_to" THEN 3 - n ELSE n,
   call |-> [resource |-> R, agent |-> "service", operation |-> operation, recurs |-> FALSE,
             node |-> n, performer |-> IF n \in Remote THEN Host ELSE n]]

Effects(step, type) == {effect \in N!Range(step.does) : effect.type = type}

(* A node that was reset takes no order until it joins. *)
Take(step) ==
  LET sent == {effect.intent : effect \in Effects(step, "SendOrder")}
  IN /\ ledger' = Plain(step.to)
     /\ orders' = orders \cup N!Keys({e \in sent : e.call.node \notin reset})
     /\ write' = IF Effects(step, "WriteLedger") = {} THEN write ELSE Some(Copy(step.to))
     /\ UNCHANGED <<recorded, running, begun, empty, holds, reset>>

Decides(step) == Take(step) /\ UNCHANGED <<issued, results, fresh>>

Admits(operation, n) ==
  /\ Len(issued) < MaxOrders /\ ~ledger.writing
  /\ \E e \in {Intent(operation, n)} :
       \E step \in {N!DispatchDue(N!OrderRequested(ledger, [intent |-> e, urgent |-> FALSE, priority |-> 0]).to,
                                  Limits)} :
         e \in step.to.entries /\ Take(step) /\ issued' = Append(issued, e)
  /\ UNCHANGED <<results, fresh, faults>>

Writes ==
  /\ "round" \in Faults /\ faults < MaxFaults /\ ~ledger.writing
  /\ \E step \in {N!DispatchDue(ledger, Limits)} : step.to.writing /\ Decides(step)
  /\ UNCHANGED faults

Records ==
  /\ IsSome(write) /\ recorded' = The(write) /\ write' = None
  /\ UNCHANGED <<ledger, issued, executors, world, faults>>

Sends ==
  /\ ledger.writing /\ write = None /\ UNCHANGED faults
  /\ \E step \in {N!LedgerWritten(ledger)} : Decides(step)

Withdraws == Fault("event") /\ ledger.unsent # <<>> /\ Decides(N!PlanDropped(ledger))

Shown(key) ==
  IF key \notin empty THEN Some(Role)
  ELSE IF Does(key, {"migrate_to"}) THEN Some("LEFT")
  ELSE IF Does(key, {"demote"}) THEN Some("STARTED")
  ELSE None

Reads(key) ==
  LET sighting == [resource |-> R, node |-> NodeOf(key), role |-> Shown(key), digest |-> "",
                   exact |-> key \in empty \/ Does(key, {"monitor"})]
  IN /\ key \in results /\ results' = results \ {key}
     /\ \E step \in {N!ResourceSeen(ledger, sighting, Some(key))} : Take(step)
     /\ UNCHANGED <<issued, fresh, faults>>

(* With its result, or because the executor reports that it does not run the order. *)
Concludes(key) ==
  /\ key \in N!Keys(N!UnderWay(ledger)) /\ ~IsLive(key) /\ key \notin results /\ UNCHANGED faults
  /\ Decides(N!OperationEnded(ledger, key, IF key \in begun THEN "SUCCEEDED" ELSE "NEVER_BEGUN"))

(* The operation goes on. A plan can cause the same on any node, with a fencing that does nothing. *)
LosesConnection(key) ==
  /\ Fault("connection") /\ key \in N!Keys(N!UnderWay(ledger)) /\ IsLive(key)
  /\ Decides(N!OperationEnded(ledger, key, IF NodeOf(key) \in Remote THEN "FAILED" ELSE "UNKNOWN"))

Refreshes ==
  /\ Fault("refresh") /\ results # {} /\ results' = {}
  /\ UNCHANGED <<ledger, cib, issued, orders, running, begun, empty, world>>

(* A new DC knows only the CIB. *)
TakesOver ==
  /\ Fault("round") /\ ledger' = Opened(recorded) /\ write' = None
  /\ UNCHANGED <<recorded, issued, executors, world>>

-----------------------------------------------------------------------------
(* Executors and agents *)

Begins(key) ==
  /\ key \in orders /\ On(running, NodeOf(key)) = {}
  /\ orders' = orders \ {other \in On(orders, NodeOf(key)) : other <= key}
  /\ running' = running \cup {key} /\ begun' = begun \cup {key}
  /\ UNCHANGED <<ledger, cib, issued, empty, results, world, faults>>

(* The agent has its effect. The target of a migration may be any node that has power. *)
Acts(key) ==
  /\ key \in running /\ key \notin empty
  /\ holds' = IF Does(key, Starting) THEN holds \cup {NodeOf(key)}
              ELSE IF Does(key, {"stop", "demote"}) THEN holds \ {NodeOf(key)}
              ELSE IF Does(key, {"migrate_to"}) /\ NodeOf(key) \in holds
                THEN (holds \ {NodeOf(key)}) \cup {issued[key].target}
              ELSE holds
  /\ empty' = IF ~Does(key, Starting) /\ NodeOf(key) \notin holds' THEN empty \cup {key} ELSE empty
  /\ <<holds, empty>>' # <<holds, empty>>
  /\ UNCHANGED <<ledger, cib, issued, orders, running, begun, results, reset, fresh, faults>>

HasActed(key) ==
  key \in empty \/ (NodeOf(key) \in holds /\ Does(key, Starting \cup {"monitor"}))

Finishes(key) ==
  /\ key \in running /\ IF HasActed(key) THEN UNCHANGED faults ELSE Fault("failure")
  /\ running' = running \ {key} /\ results' = results \cup {key}
  /\ UNCHANGED <<ledger, cib, issued, orders, begun, empty, world>>

-----------------------------------------------------------------------------
(* Fencing. A node boots at once, so it accepts a migration before the DC learns of its reset. *)

OrdersFencing(n) ==
  /\ Fault("fencing") /\ fresh' = fresh \ {n}
  /\ Take(N!FencingOrdered(ledger, n, n \in reset)) /\ UNCHANGED <<issued, results>>

Resets(n) ==
  /\ n \notin ledger.around.present /\ n \notin fresh
  /\ holds' = holds \ {n} /\ reset' = reset \cup {n} /\ fresh' = fresh \cup {n}
  /\ orders' = orders \ On(orders, n) /\ running' = running \ On(running, n)
  /\ UNCHANGED <<ledger, cib, issued, begun, empty, results, faults>>

(* A result may come late, and more than once. *)
Confirms(n) ==
  /\ n \in reset \cap fresh /\ UNCHANGED faults
  /\ \E step \in {N!FencingConfirmed(ledger, n)} : Decides(step)

Joins(n) ==
  /\ "join" \in Faults /\ n \in reset /\ reset' = reset \ {n}
  /\ UNCHANGED <<ledger, cib, issued, executors, holds, fresh, faults>>

-----------------------------------------------------------------------------
Next ==
  \/ Writes \/ Records \/ Sends \/ Withdraws \/ Refreshes \/ TakesOver
  \/ \E operation \in Operations, n \in Node : Admits(operation, n)
  \/ \E key \in DOMAIN issued :
       Begins(key) \/ Acts(key) \/ Finishes(key) \/ Reads(key) \/ Concludes(key) \/ LosesConnection(key)
  \/ \E n \in Node : OrdersFencing(n) \/ Resets(n) \/ Confirms(n) \/ Joins(n)

Spec == Init /\ [][Next]_vars

(* Promise 1 *)
RunsOnce == Cardinality(holds) <= 1

(* Promise 2: a node that holds the resource does not count as empty. *)
HolderIsClaimed ==
  \A n \in holds : \E c \in N!Held(ledger, ledger.entries, R) : c.node = n /\ N!Rank[c.role] >= N!Rank[Role]

=============================================================================
