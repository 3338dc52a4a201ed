------------------------------ MODULE Planning ------------------------------
(***************************************************************************)
(* The machine alone, with any event of an alphabet in any state. These    *)
(* graphs are compared with the code.                                      *)
(***************************************************************************)
EXTENDS Integers, Drafts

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

Events ==
  CASE Alphabet = "asking" -> Asking [] Alphabet = "starving" -> Starving
    [] Alphabet = "running" -> Running

InBounds(s) == s.questions <= 1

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

=============================================================================
