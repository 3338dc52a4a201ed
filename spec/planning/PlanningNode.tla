---------------------------- MODULE PlanningNode ----------------------------
(***************************************************************************)
(* When the DC asks the scheduler, and how far a plan runs                 *)
(* (protocol.planning.Planner). States, events and effects have the fields *)
(* of the Java records, without graphs, requests and reasons.              *)
(***************************************************************************)
EXTENDS ResultRules

MaxChanges == 6
NoLinks == [awaited |-> <<>>, waiting |-> {}, stalled |-> {}]

Off(questions) ==
  [stage |-> "OFF", demand |-> [level |-> "NONE", changes |-> 0, delay |-> "NOT_BEGUN"],
   questions |-> questions, owed |-> {}, links |-> NoLinks]

Initial == Off(0)

Rank == [NONE |-> 0, INCOMPLETE |-> 1, OUTDATED |-> 2, REFUTED |-> 3]

(* After so many changes in a row, one outdated plan sends its first orders. *)
IsStarved(s) == s.demand.changes >= MaxChanges
EndsPlan(s) == s.demand.level = "REFUTED" \/ (s.demand.level = "OUTDATED" /\ ~IsStarved(s))

Start(timer) == Of("StartTimer", "timer", timer)
Cancel(timer) == Of("CancelTimer", "timer", timer)

Idle(d) == [d EXCEPT !.to.stage = "IDLE"]
Drop(d) == Emit(Idle(d), Plain("DropPlan"))
Stall(d, action) == [d EXCEPT !.to.links.stalled = @ \cup {action}]
Progressed(d) == [d EXCEPT !.to.demand.changes = 0]

Raise(d, level) ==
  LET raised == [(IF level = "REFUTED" THEN Progressed(d) ELSE d) EXCEPT
                   !.to.demand.level = IF Rank[level] > Rank[@] THEN level ELSE @]
  IN IF raised.to.stage = "RUNNING" /\ EndsPlan(raised.to) THEN Drop(raised) ELSE raised

Want(d) == Raise(d, "REFUTED")

AsDcOutcome(s) ==
  IF s.stage = "OFF" THEN "NOT_DC"
  ELSE "Taken"

AsDc(s, step) == Guarded(AsDcOutcome(s), s, step)

WhileRunningOutcome(s) ==
  IF s.stage # "RUNNING" THEN "NOT_RUNNING"
  ELSE "Taken"

-----------------------------------------------------------------------------
(* The round, and reasons to plan *)

BecameDc(s) == Want(Draft([Off(s.questions) EXCEPT !.stage = "SETTLING"]))

SteppedDown(s) ==
  AsDc(s, Taken(Off(s.questions), <<Cancel("FENCING_RETRY"), Cancel("SCHEDULE_RETRY"),
                                    Cancel("RECHECK"), Cancel("TRANSITION_DELAY")>>))

StatesWrittenOutcome(s) ==
  IF s.stage # "SETTLING" THEN "OTHER_STAGE"
  ELSE "Taken"

StatesWritten(s) ==
  AsDc(s, Guarded(StatesWrittenOutcome(s), s, Emit(Idle(Draft(s)), Plain("CountFailures"))))

CibCaughtUpOutcome(s) ==
  IF s.stage = "SETTLING" THEN "OTHER_STAGE"
  ELSE "Taken"

CibCaughtUp(s) == AsDc(s, Guarded(CibCaughtUpOutcome(s), s, Taken(s, <<Plain("OpenLedger")>>)))

(* A plan must not overtake an attribute that it has to see. *)
PlanWanted(s, level) ==
  LET changes == IF s.owed # {} THEN 0 ELSE IF IsStarved(s) THEN MaxChanges ELSE s.demand.changes + 1
      counted == IF level = "OUTDATED" THEN [s EXCEPT !.demand.changes = changes] ELSE s
  IN AsDc(s, Raise(Draft(counted), level))

(* The plan after a stopped connection connects the node again, so the present one may end first. *)
LevelOf(change) ==
  CASE change \in {"REMOTE_CONNECTION", "TICKET", "HISTORY_REMOVAL"} -> "REFUTED"
    [] change \in {"CONFIGURATION", "ATTRIBUTES"} -> "OUTDATED"
    [] change = "ATTRIBUTES_OF_DISCONNECTED_NODE" -> "INCOMPLETE"

RetryDue(s) == AsDc(s, Want(Draft([s EXCEPT !.owed = {}])))

AttributeWanted(s, e) == AsDc(s, SetBeforePlanning(Draft(s), e.attribute, e.value))

AttributeSeen(s, e) == AsDc(s, Draft([s EXCEPT !.owed = @ \ {e.attribute}]))

RemoteFenced(s) == AsDc(s, IF s.links.stalled = {} THEN Draft(s) ELSE Want(Draft(s)))

-----------------------------------------------------------------------------
(* The scheduler *)

IsReady(r) == r.ledger /\ ~r.held /\ r.scheduler /\ r.current
WantsToAsk(s) == s.stage = "IDLE" /\ s.owed = {} /\ s.demand.level # "NONE"

AskDueOutcome(s, e) ==
  IF ~WantsToAsk(s) \/ (e.early /\ ~IsStarved(s)) THEN "NOT_WANTED"
  ELSE IF ~IsReady(e.readiness) THEN "NOT_READY"
  ELSE "Taken"

AskDue(s, e) ==
  AsDc(s, Guarded(AskDueOutcome(s, e), s,
    IF ~e.delayed \/ s.demand.delay = "OVER"
      THEN Taken([s EXCEPT !.stage = "ASKED", !.demand.level = "NONE", !.questions = @ + 1],
                 <<Cancel("FENCING_RETRY"), Cancel("SCHEDULE_RETRY"),
                   Of("AskScheduler", "number", s.questions + 1)>>)
    ELSE EmitIf(Draft([s EXCEPT !.demand.delay = "RUNNING"]), s.demand.delay = "NOT_BEGUN",
                Start("TRANSITION_DELAY"))))

DelayPassed(s) == AsDc(s, Draft([s EXCEPT !.demand.delay = IF @ = "RUNNING" THEN "OVER" ELSE @]))

AnswerOutcome(s, number) ==
  IF s.stage # "ASKED" \/ s.questions # number THEN "NOT_ASKED"
  ELSE "Taken"

PlanArrived(s, e) ==
  AsDc(s, Guarded(AnswerOutcome(s, e.number), s,
    IF EndsPlan(s) THEN Idle(Draft(s)) ELSE Taken(s, <<[e EXCEPT !.type = "ReadPlan"]>>)))

PlanFailed(s, number) ==
  AsDc(s, Guarded(AnswerOutcome(s, number), s, Emit(Idle(Draft(s)), Start("SCHEDULE_RETRY"))))

PlanReadOutcome(s) ==
  IF s.stage # "ASKED" \/ EndsPlan(s) THEN "NOT_ASKED"
  ELSE "Taken"

PlanRead(s, e) ==
  AsDc(s, Guarded(PlanReadOutcome(s), s,
    Taken([s EXCEPT !.stage = "RUNNING", !.demand.delay = "NOT_BEGUN", !.links = NoLinks],
          <<IF IsSome(e.recheck) THEN Of("StartRecheck", "after", The(e.recheck)) ELSE Cancel("RECHECK"),
            Of("StartPlan", "nowSeconds", e.nowSeconds)>>)))

SchedulerLost(s) == AsDc(s, IF s.stage = "ASKED" THEN Want(Idle(Draft(s))) ELSE Draft(s))

-----------------------------------------------------------------------------
(* The running plan *)

Unrunnable(s, action) == Emit(Stall(Draft(s), action), Start("SCHEDULE_RETRY"))

Ended(s, action, succeeded) ==
  IF succeeded /\ ~action.replans THEN Taken(s, <<Of("ConfirmAction", "action", action.id)>>)
  ELSE Want(Draft(s))

(* A connection to a remote node waits until the CIB has its fencing. *)
OperationDue(s, e) ==
  AsDc(s, Guarded(WhileRunningOutcome(s), s,
    IF ~e.reachable THEN Unrunnable(s, e.action)
    ELSE CASE e.fencing = "NONE" -> Taken(s, <<Plain("RequestOrder")>>)
           [] e.fencing = "UNDER_WAY" -> Stall(Draft(s), e.action)
           [] e.fencing = "UNRECORDED" -> Want(Draft(s))))

AwaitDue(s, e) ==
  AsDc(s, Guarded(WhileRunningOutcome(s), s,
    IF e.key = None THEN Ended(s, e.action, TRUE)
    ELSE Draft([s EXCEPT !.links.awaited = With(@, The(e.key), e.action.id),
                         !.links.waiting = @ \cup {e.action.id}])))

ActionUnrunnable(s, action) == AsDc(s, Guarded(WhileRunningOutcome(s), s, Unrunnable(s, action)))

ActionEnded(s, e) == AsDc(s, Guarded(WhileRunningOutcome(s), s, Ended(s, e.action, e.succeeded)))

OrderSent(s) == AsDc(s, Progressed(Draft(s)))

(* A plan that the scheduler is still making assumes a success. *)
ResultSeen(s, e) ==
  LET assumed == e.ending = "SUCCEEDED" /\ (s.stage = "ASKED" \/ EndsPlan(s))
  IN AsDc(s, IF e.key = None THEN Want(Draft(s))
             ELSE Emit(IF assumed \/ e.awaited THEN Draft(s) ELSE Want(Draft(s)),
                       [type |-> "EndOperation", key |-> The(e.key), ending |-> e.ending]))

FencingEnded(s, e) ==
  AsDc(s, IF s.stage = "RUNNING" /\ IsSome(e.action)
          THEN IF e.succeeded THEN Ended(s, The(e.action), TRUE) ELSE Stall(Draft(s), The(e.action).id)
          ELSE IF e.succeeded THEN Want(Draft(s)) ELSE Draft(s))

(* A plan is over when it only waits for what it cannot bring about. *)
RunObserved(s, e) ==
  LET d == IF e.writing THEN Draft(s) ELSE Progressed(Draft(s))
      passive == s.links.stalled \cup (IF s.demand.level = "NONE" THEN {} ELSE s.links.waiting)
  IN AsDc(s, Guarded(WhileRunningOutcome(s), s,
       IF EndsPlan(d.to) \/ e.started \subseteq passive THEN Emit(Drop(d), Plain("Dispatch")) ELSE d))

RunEnded(s, complete) ==
  AsDc(s, EmitIf(Progressed(Idle(Draft(s))), ~complete, Start("SCHEDULE_RETRY")))

Step(self, s, e) ==
  CASE e.type = "BecameDc" -> BecameDc(s)
    [] e.type = "SteppedDown" -> SteppedDown(s)
    [] e.type = "StatesWritten" -> StatesWritten(s)
    [] e.type = "CibCaughtUp" -> CibCaughtUp(s)
    [] e.type = "PlanWanted" -> PlanWanted(s, e.level)
    [] e.type = "ChangeSeen" -> PlanWanted(s, LevelOf(e.change))
    [] e.type = "ResultRead" -> ResultRead(s, e)
    [] e.type = "FailuresFound" -> FailuresFound(s, e)
    [] e.type = "DeviceRetryDue" -> DeviceRetryDue(s, e)
    [] e.type = "HoldsScored" -> HoldsScored(s, e)
    [] e.type = "RetryDue" -> RetryDue(s)
    [] e.type = "AttributeWanted" -> AttributeWanted(s, e)
    [] e.type = "AttributeSeen" -> AttributeSeen(s, e)
    [] e.type = "RemoteFenced" -> RemoteFenced(s)
    [] e.type = "AskDue" -> AskDue(s, e)
    [] e.type = "DelayPassed" -> DelayPassed(s)
    [] e.type = "PlanArrived" -> PlanArrived(s, e)
    [] e.type = "PlanRead" -> PlanRead(s, e)
    [] e.type = "PlanFailed" -> PlanFailed(s, e.number)
    [] e.type = "SchedulerLost" -> SchedulerLost(s)
    [] e.type = "OperationDue" -> OperationDue(s, e)
    [] e.type = "AwaitDue" -> AwaitDue(s, e)
    [] e.type = "ActionUnrunnable" -> ActionUnrunnable(s, e.action)
    [] e.type = "OrderSent" -> OrderSent(s)
    [] e.type = "ResultSeen" -> ResultSeen(s, e)
    [] e.type = "ActionEnded" -> ActionEnded(s, e)
    [] e.type = "FencingEnded" -> FencingEnded(s, e)
    [] e.type = "RunObserved" -> RunObserved(s, e)
    [] e.type = "RunEnded" -> RunEnded(s, e.complete)

=============================================================================
