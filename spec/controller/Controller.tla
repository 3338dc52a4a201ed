----------------------------- MODULE Controller -----------------------------
(***************************************************************************)
(* One controller, node 1, with an executor that restarts, and any DCs.    *)
(* Orders come late and from anybody. Node 1 may become the DC itself.     *)
(*                                                                         *)
(* Assumed: a count is known to the next DC, and two failures of one       *)
(* operation have different dates. Otherwise a failure at a change of DC   *)
(* may count twice, or not at all. A clock may be set back.                *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Epochs, Maps, Steps
CONSTANTS Key, MaxEpoch, MaxResults
VARIABLES
  c,        \* the controller
  ended,    \* the keys whose results the executor has
  results,  \* all that has come into the CIB, in order
  counts,   \* how often each date was counted
  last      \* the last step: [event, does]
vars == <<c, ended, results, counts, last>>

N == INSTANCE ControllerNode
Node == {1, 2}
Epoch == (1..MaxEpoch) \X Node
Nothing == [event |-> [type |-> "None"], does |-> {}]
Did(type) == {effect \in last.does : effect.type = type}

Init ==
  /\ c = [orders |-> {}, seen |-> <<1, 2>>, confirmed |-> None, executor |-> TRUE,
          settled |-> FALSE, awaited |-> {}, counted |-> <<>>]
  /\ ended = {}
  /\ results = <<>>
  /\ counts = [i \in 1..MaxResults |-> 0]
  /\ last = Nothing

Take(s, event) ==
  LET step == N!Step(1, s, event)
      times == {effect.at : effect \in {e \in step.does : e.type = "Count"}}
      over == {effect.key : effect \in {e \in step.does : e.type = "EndAction"}}
  IN /\ step.outcome = "Taken"
     /\ c' = [step.to EXCEPT !.awaited = @ \ over,
                             !.counted = IF times = {} THEN @ ELSE With(@, "r", Least(times))]
     /\ counts' = [i \in DOMAIN counts |-> counts[i] + IF i \in times THEN 1 ELSE 0]
     /\ last' = [event |-> event, does |-> step.does]

(* A step of another machine. *)
Becomes(s) == c' = s /\ last' = Nothing /\ UNCHANGED <<ended, results, counts>>

-----------------------------------------------------------------------------
(* As a member *)

Ordered(from, to, epoch, key) ==
  /\ key \notin ended
  /\ Take(c, [type |-> "Ordered", from |-> from, to |-> to, epoch |-> epoch, key |-> key])
  /\ UNCHANGED <<ended, results>>

(* The controller may miss the result. *)
OrderRuns(order) ==
  /\ ended' = ended \cup {order.key}
  /\ \/ Take(c, [type |-> "OrderOver", key |-> order.key])
     \/ c' = [c EXCEPT !.executor = FALSE] /\ last' = Nothing /\ UNCHANGED counts
  /\ UNCHANGED results

ExecutorReturns ==
  /\ Take([c EXCEPT !.executor = TRUE], [type |-> "HistoryTold", ended |-> ended])
  /\ UNCHANGED <<ended, results>>

AsMember ==
  \/ \E from \in Node, to \in Node, epoch \in Epoch, key \in Key : Ordered(from, to, epoch, key)
  \/ \E order \in c.orders : OrderRuns(order)
  \/ ExecutorReturns
  \/ Becomes([c EXCEPT !.executor = FALSE])
  \/ Becomes([c EXCEPT !.confirmed = Some(c.seen)])

-----------------------------------------------------------------------------
(* As the DC *)

ResultWritten(key, expected, operation) ==
  /\ Len(results) < MaxResults
  /\ \E at \in (1..MaxResults) \ {results[i].at : i \in DOMAIN results} :
       LET result == [key |-> key, expected |-> expected, operation |-> operation,
                      recurs |-> FALSE, counter |-> "r", at |-> at]
       IN /\ results' = Append(results, result)
          /\ Take(c, [type |-> "ResultsSeen", results |-> {result}])
  /\ UNCHANGED ended

(* The CIB keeps a resource's last failure. *)
LastFailure ==
  {results[i] : i \in {j \in DOMAIN results :
     ~results[j].expected /\ \A k \in DOMAIN results : k > j => results[k].expected}}

Settles ==
  /\ Coordinator(c.seen) = 1 /\ ~c.settled
  /\ Take([c EXCEPT !.settled = TRUE], [type |-> "Settled", failures |-> LastFailure])
  /\ UNCHANGED <<ended, results>>

AsDc ==
  \/ Settles
  \/ \E key \in Key : c.settled /\ Becomes([c EXCEPT !.awaited = {key}])
  \/ \E key \in Key, expected \in BOOLEAN, operation \in {"start", "monitor"} :
       ResultWritten(key, expected, operation)

EpochSeen(epoch) ==
  /\ Before(c.seen, epoch)
  /\ Becomes([c EXCEPT !.seen = epoch, !.settled = FALSE, !.awaited = {}])

(* The two parts share only the epoch, so each has a model of its own. *)
MemberSpec == Init /\ [][AsMember \/ \E epoch \in Epoch : EpochSeen(epoch)]_vars
DcSpec == Init /\ [][AsDc \/ \E epoch \in Epoch : EpochSeen(epoch)]_vars

-----------------------------------------------------------------------------
PassedOrders == {order \in c.orders : N!Pass(order) \in last.does}
WasOrdered == last.event.type = "Ordered"

(* Promise 4, for operations. *)
NothingOfAReplacedDc == \A order \in PassedOrders : ~Before(order.epoch, c.seen)

OrdersAreForThisNode == WasOrdered => last.event.to = 1

OrdersAreOfTheDc == WasOrdered => last.event.from = Coordinator(last.event.epoch)

(* The DC has this node's history before it orders anything here. *)
HistoryComesFirst == WasOrdered => c.confirmed = Some(last.event.epoch)

EndedIsNotRepeated == \A order \in PassedOrders : order.key \notin ended

NoOrderIsLost == last.event.type = "HistoryTold" => PassedOrders = c.orders

OnlyItsResultEndsAnAction == [][\A effect \in Did("EndAction")' : effect.key \in c.awaited]_vars

FailureCountsOnce == \A i \in DOMAIN counts : counts[i] <= 1

OnlyFailuresCount ==
  \A i \in DOMAIN results :
    counts[results[i].at] > 0 => ~results[i].expected /\ results[i].operation = "start"

LastFailureIsCounted ==
  c.settled => \A result \in LastFailure : result.operation = "start" => counts[result.at] > 0

(* For the steps of a simulation. *)
TraceStep(self, s, event) == N!Step(self, s, event)
=============================================================================
