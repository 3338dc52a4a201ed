------------------------------ MODULE Planning ------------------------------
(***************************************************************************)
(* The machine alone, with any event of an alphabet in any state. These    *)
(* graphs are compared with the code.                                      *)
(***************************************************************************)
EXTENDS Integers, TLC, Drafts

CONSTANT Alphabet
VARIABLES node, does

N == INSTANCE PlanningNode

Ready == [ledger |-> TRUE, held |-> FALSE, scheduler |-> TRUE, current |-> TRUE]
Ask == [type |-> "AskDue", readiness |-> Ready, delayed |-> FALSE, early |-> FALSE]
Read == [type |-> "PlanRead", recheck |-> None, nowSeconds |-> 7]
Wanted(levels) == [type : {"PlanWanted"}, level : levels]
Count == [node |-> 2, name |-> "count"]
Owes == [type |-> "AttributeWanted", attribute |-> Count, value |-> "1"]
Observed(started) == [type : {"RunObserved"}, started : started, writing : BOOLEAN]
Beginning == {Plain("BecameDc"), Plain("StatesWritten"), Ask, Read}

Asking ==
  Beginning \cup Wanted({"REFUTED"})
    \cup [type : {"SteppedDown", "CibCaughtUp", "RetryDue", "DelayPassed", "SchedulerLost"}]
    \cup {Owes, Of("AttributeSeen", "attribute", Count), [Read EXCEPT !.recheck = Some(1000)],
          [Ask EXCEPT !.delayed = TRUE], [Ask EXCEPT !.readiness.held = TRUE]}
    \cup {[Ask EXCEPT !.readiness[fact] = FALSE] : fact \in {"ledger", "scheduler", "current"}}
    \cup [type : {"PlanArrived"}, number : {0, 1}, nowSeconds : {7}]
    \cup [type : {"PlanFailed"}, number : {0, 1}]

Starving ==
  Beginning \cup Wanted({"OUTDATED"}) \cup Observed({{1}})
    \cup {[Ask EXCEPT !.early = TRUE], Owes, Plain("OrderSent"), Of("RunEnded", "complete", TRUE)}

Action(replans) == [id |-> 1, replans |-> replans]

Running ==
  Beginning \cup Wanted({"INCOMPLETE"}) \cup Observed({{1}, {1, 2}})
    \cup [type : {"OperationDue"}, action : {2}, reachable : BOOLEAN,
          fencing : {"NONE", "UNDER_WAY", "UNRECORDED"}]
    \cup [type : {"AwaitDue"}, action : {Action(FALSE)}, key : Maybe({5})]
    \cup [type : {"ResultSeen"}, key : Maybe({5}), ending : {"SUCCEEDED", "FAILED"}, awaited : BOOLEAN]
    \cup [type : {"ActionEnded"}, action : {Action(TRUE), Action(FALSE)}, succeeded : BOOLEAN]
    \cup [type : {"FencingEnded"}, action : Maybe({Action(FALSE)}), succeeded : BOOLEAN]
    \cup {Of("ActionUnrunnable", "action", 2), Of("RemoteFenced", "node", 4),
          Of("RunEnded", "complete", FALSE)}

Changes ==
  Beginning \cup [type : {"ChangeSeen"}, change : {"REMOTE_CONNECTION", "CONFIGURATION", "TICKET", "ATTRIBUTES",
                                                   "ATTRIBUTES_OF_DISCONNECTED_NODE", "HISTORY_REMOVAL"}]

Failed(op) ==
  [node |-> 2, resource |-> "db", operation |-> op, intervalMillis |-> 0, asExpected |-> FALSE,
   at |-> Some("20"), deviceStart |-> FALSE, promotedWithoutScore |-> FALSE]
Counted == 2 :> ("fail-count-db#start_0" :> "INFINITY" @@ "last-failure-db#start_0" :> "20")
Facts ==
  {[dc |-> 1, attributes |-> attributes, fatalStart |-> fatal, fatalStop |-> fatal] :
     fatal \in BOOLEAN,
     attributes \in {<<>>, Counted, 1 :> ("#start-retries-db" :> "2") @@ 2 :> ("#hold-db" :> "true")}}
Failures ==
  {Failed(op) : op \in {"start", "stop", "promote", "migrate_to"}}
    \cup {[Failed("start") EXCEPT !.at = None], [Failed("start") EXCEPT !.deviceStart = TRUE]}
    \cup {[Failed("monitor") EXCEPT !.intervalMillis = every, !.promotedWithoutScore = promoted] :
            every \in {0, 10000}, promoted \in BOOLEAN}

Results ==
  {Plain("BecameDc"), Of("HoldsScored", "holds", <<[node |-> 2, name |-> "#hold-db"]>>)}
    \cup [type : {"ResultRead"}, facts : Facts,
          result : {[r EXCEPT !.asExpected = expected] : r \in Failures, expected \in BOOLEAN}]
    \cup [type : {"FailuresFound"}, failures : {<<r>> : r \in Failures}, facts : Facts]
    \cup [type : {"DeviceRetryDue"}, device : {"db"}, failedOn : {<<>>, <<1, 2>>}, running : BOOLEAN, facts : Facts]

Events ==
  CASE Alphabet = "asking" -> Asking [] Alphabet = "starving" -> Starving
    [] Alphabet = "running" -> Running [] Alphabet = "changes" -> Changes
    [] Alphabet = "results" -> Results

InBounds(s) == s.questions <= 1 /\ (Alphabet = "results" => s.owed = {})

Outcomes(kind) ==
  {"NOT_DC"} \cup
    CASE kind \in {"StatesWritten", "CibCaughtUp"} -> {"OTHER_STAGE"}
      [] kind = "AskDue" -> {"NOT_WANTED", "NOT_READY"}
      [] kind \in {"PlanArrived", "PlanRead", "PlanFailed"} -> {"NOT_ASKED"}
      [] kind \in {"OperationDue", "AwaitDue", "ActionUnrunnable", "ActionEnded", "RunObserved"} ->
           {"NOT_RUNNING"}
      [] OTHER -> {}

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
(* Promise 4. *)
OnlyTheDcPlans == node.stage = "OFF" => node = N!Off(node.questions)

(* An assumption of Recovery. A plan that is only outdated is still safe. *)
RefutedPlanDoesNotRun == node.stage = "RUNNING" => node.demand.level # "REFUTED"

OrdersAreOfARunningPlan == Among(does, "RequestOrder") # {} => node.stage = "RUNNING"

PlanSeesTheDcsAttributes == Among(does, "AskScheduler") # {} => node.owed = {}

LedgerOpensAfterTheStates == Among(does, "OpenLedger") # {} => node.stage # "SETTLING"

(* A law about the effects that each event of a type would have now. *)
ForEach(type, Law(_, _)) == \A e \in {e \in Events : e.type = type} : Law(e, N!Step(1, node, e).does)

CountedFailureIsNotCountedAgain ==
  ForEach("FailuresFound", LAMBDA e, effects :
    e.facts.attributes = Counted /\ e.failures[1].operation = "start" => Among(effects, "UpdateAttribute") = {})

(* Otherwise a failed stop could be repeated on a node that is not fenced. *)
FailedStopIsFatal ==
  ForEach("ResultRead", LAMBDA e, effects :
    e.result = Failed("stop") /\ e.facts.fatalStop /\ node.stage # "OFF"
      => \E set \in Among(effects, "SetAttribute") : set.value = "INFINITY")

WorkingDeviceKeepsItsFailures ==
  ForEach("DeviceRetryDue", LAMBDA e, effects : e.running => Among(effects, "UpdateAttribute") = {})

=============================================================================
