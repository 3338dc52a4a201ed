------------------------------- MODULE Orders -------------------------------
(***************************************************************************)
(* The machine of node 1 alone, with any event of an alphabet in any       *)
(* state. These graphs are compared with the code.                         *)
(***************************************************************************)
EXTENDS Integers, Drafts, Epochs

CONSTANT Alphabet
VARIABLES node, does

N == INSTANCE OrdersNode WITH Places <- 1

Old == <<1, 2>>
New == <<2, 2>>

Order(key, kind, display, recorded) ==
  [epoch |-> Old, to |-> 1, key |-> key, kind |-> kind, display |-> display, recorded |-> recorded]

Start == Order(1, "OPERATION", "ALWAYS", TRUE)
Authorities == [seen : {Old, New}, confirmed : Maybe({Old, New})]

Messages ==
  [type : {"OrderRecorded"}, order : {Start}, next : Maybe({2})]
    \cup [type : {"WitnessAnswered"}, order : {Start}, seen : {Old, New}, underWay : BOOLEAN, next : Maybe({3})]
    \cup [type : {"EndReported"}, key : {1}, underWay : BOOLEAN, expected : BOOLEAN,
          notification : BOOLEAN]
    \cup [type : {"EntryInherited"}, key : {1},
          inherited : [succeeded : Maybe(BOOLEAN), reported : BOOLEAN, connected : BOOLEAN,
                      running : BOOLEAN, migration : BOOLEAN, active : BOOLEAN]]
    \cup [type : {"Ordered"}, sender : {2, 3}, order : {Start, [Start EXCEPT !.to = 3]},
          authority : Authorities, executor : BOOLEAN]
    \cup [type : {"WitnessAsked"}, sender : {2, 3}, witness : {1, 3},
          order : {[Start EXCEPT !.to = 3]}, authority : Authorities]
    \cup [type : {"ShutdownOrdered"}, sender : {2, 3}, epoch : {Old}, to : {1, 3},
          authority : Authorities]

Arrived(pending, ended, missing, seen) ==
  [type |-> "HistoryArrived", keys |-> [pending |-> pending, ended |-> ended, missing |-> missing],
   seen |-> seen, executor |-> TRUE, queued |-> FALSE]

Results ==
  [type : {"Ordered"}, sender : {2}, authority : {[seen |-> Old, confirmed |-> Some(Old)]},
   order : {Start, Order(1, "PROBE", "IF_PLACE_IS_FREE", FALSE), Order(2, "OPERATION", "NEVER", TRUE)},
   executor : {TRUE}]
    \cup [type : {"PendingDue"}, key : {1, 2}]
    \cup [type : {"OrderOutdated", "OperationCancelled"}, key : {1}]
    \cup [type : {"Executed"}, key : {1}, rc : {0, 7},
          form : {"ENTRIES", "ENTRIES_OF_FENCED_NODE", "NOTIFICATION", "NOTHING"}]
    \cup [type : {"ExecuteRefused"}, key : {1}, seen : {Old, New}]
    \cup {[type |-> "ResourceForgotten", key |-> 1, resource |-> "db"],
          Of("HistoryWanted", "round", Old), Arrived({2}, {1}, {}, Old), Arrived({}, {}, {1}, Old),
          Arrived({}, {}, {1}, New),
          [Arrived({}, {}, {1}, Old) EXCEPT !.executor = FALSE, !.queued = TRUE]}

Events == IF Alphabet = "messages" THEN Messages ELSE Results

InBounds(s) == TRUE

Outcomes(kind) ==
  CASE kind \in {"Ordered", "WitnessAsked", "ShutdownOrdered"} ->
         {"NOT_ADDRESSED", "OLD_EPOCH", "NOT_FROM_DC", "NOT_CONFIRMED"}
    [] kind = "EntryInherited" -> {"MAY_STILL_RUN"} [] kind = "PendingDue" -> {"TIMER_OVER"}
    [] kind \in {"Executed", "HistoryArrived"} -> {} [] OTHER -> {"NOT_ASKED"}

vars == <<node, does>>
Init == node = N!Initial /\ does = <<>>

Happens(e, kind, o) ==
  /\ does = <<>> /\ InBounds(node)
  /\ \E step \in {N!Step(1, node, e)} : step.outcome = o /\ node' = step.to /\ does' = step.does

EffectsCarriedOut == does # <<>> /\ does' = <<>> /\ UNCHANGED node

Next ==
  \/ EffectsCarriedOut
  \/ \E e \in Events : \E kind \in {e.type} : \E o \in {"Taken"} \cup Outcomes(kind) : Happens(e, kind, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Whether each event of a type that has this effect meets a condition. *)
Whenever(type, effect, Holds(_)) ==
  does = <<>> => \A e \in {e \in Events : e.type = type} :
                   Among(N!Step(1, node, e).does, effect) # {} => Holds(e)

(* Promise 4. *)
OnlyThePresentDcIsObeyed ==
  Whenever("Ordered", "Pass",
           LAMBDA e : /\ e.order.to = 1 /\ e.sender = Coordinator(e.order.epoch)
                      /\ e.authority.confirmed = Some(e.order.epoch)
                      /\ ~Before(e.order.epoch, e.authority.seen))

(* An assumption of Recovery: an operation that may still run keeps its entry. *)
OnlyAReportEndsAnEntry ==
  Whenever("EntryInherited", "EndInherited",
           LAMBDA e : IsSome(e.inherited.succeeded) \/ e.inherited.reported)

OnlyRecordedOrdersAreSent == Whenever("WitnessAnswered", "SendOrder", LAMBDA e : e.underWay /\ e.next = None)

=============================================================================
