----------------------------- MODULE Supervisor -----------------------------
(***************************************************************************)
(* A supervisor with its processes, its host, an administrator and one     *)
(* resource. The host and each healthy process react within the minute.    *)
(* A behaviour has at most MaxIncidents incidents, of the kinds that the   *)
(* model names.                                                            *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps

CONSTANTS Roles, RestartsPerMinute, LeaveTimeout, StayAway, HasWatchdog, Incidents, MaxIncidents

VARIABLES
  node,       \* the supervisor's machine
  process,    \* of each role: "none", "well", "hung", or "frozen", which no signal ends
  foreign,    \* the roles whose process is of another build than the supervisor
  open,       \* requests without an answer, and signals to processes that still live
  host,       \* begun: the supervisor has started; updated: another build is installed
  done,       \* the effects that last: on the watchdog, on the disk, and the end
  resource,   \* "none", "started", or "barred": none, and the executor will begin no start
  incidents   \* how many there were

vars == <<node, process, foreign, open, host, done, resource, incidents>>

N == INSTANCE SupervisorNode

Outcomes == {"Taken", "OTHER_PROCESS", "OUT_OF_PHASE"}
Requests == {"Find", "Launch", "Ping", "DumpStacks", "Finish", "Terminate", "Kill", "AskLeave",
             "CloseExecutor"}
Endings == {"STOP", "NEW_BUILD", "GIVE_UP", "MISCONFIGURED", "FENCED"}
Strays == {"GaveUpBefore", "Found", "Launched", "Ponged", "Exited", "StoodStill", "Finished"}

Init ==
  /\ node = N!Initial /\ process = [r \in Roles |-> "none"] /\ foreign = {} /\ open = {}
  /\ host = [begun |-> FALSE, updated |-> FALSE] /\ done = {} /\ resource = "none" /\ incidents = 0

EndedBy(why) == <<"End", why>> \in done
Ended == \E why \in Endings : EndedBy(why)
Counts == <<"ArmWatchdog", "">> \in done /\ <<"DisarmWatchdog", "">> \notin done

Lives == host.begun /\ node.phase # "ENDED"
Asked(type, r) == <<type, r>> \in open
May(kind) == kind \in Incidents /\ incidents < MaxIncidents
Spend(yes) == incidents' = IF yes THEN incidents + 1 ELSE incidents

(* With a watchdog, each ping also asks the executor for its resources. *)
Take(step, stillOpen) ==
  LET effects == {step.does[i] : i \in DOMAIN step.does}
      question == IF HasWatchdog /\ <<"Ping", "executor">> \in effects
                  THEN {<<"Question", "executor">>} ELSE {}
  IN /\ node' = step.to
     /\ open' = stillOpen \cup {e \in effects : e[1] \in Requests} \cup question
     /\ done' = done \cup {e \in effects : e[1] \notin Requests}

Act(step, o, stillOpen) == o = step.outcome /\ Take(step, stillOpen)
Without(type, r) == open \ {<<type, r>>}

Born(r, isForeign) ==
  /\ process' = [process EXCEPT ![r] = "well"]
  /\ foreign' = IF isForeign THEN foreign \cup {r} ELSE foreign

-----------------------------------------------------------------------------
(* The start *)

SupervisorBegan ==
  /\ ~host.begun /\ host' = [host EXCEPT !.begun = TRUE]
  /\ Take(N!Began(node), open)
  /\ UNCHANGED <<process, foreign, resource, incidents>>

GaveUpBefore(ago, o) ==
  /\ ~host.begun /\ May("mark") /\ Spend(TRUE) /\ host' = [host EXCEPT !.begun = TRUE]
  /\ Act(N!GaveUpBefore(node, ago), o, open)
  /\ UNCHANGED <<process, foreign, resource>>

(* The process is one that no signal could end, or one of an earlier supervisor. *)
Found(r, isForeign, o) ==
  /\ Asked("Find", r)
  /\ IF process[r] = "none" THEN May("adopt") /\ Born(r, isForeign)
     ELSE isForeign = (r \in foreign) /\ UNCHANGED <<process, foreign>>
  /\ Spend(process[r] = "none")
  /\ Act(N!Found(node, r), o, Without("Find", r))
  /\ UNCHANGED <<host, resource>>

Missed(r, o) ==
  /\ Asked("Find", r) /\ process[r] = "none"
  /\ Act(N!Missed(node, r), o, Without("Find", r))
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

Launched(r, o) ==
  /\ Asked("Launch", r) /\ Born(r, host.updated)
  /\ Act(N!Launched(node, r), o, Without("Launch", r))
  /\ UNCHANGED <<host, resource, incidents>>

LaunchFailed(r, o) ==
  /\ Asked("Launch", r) /\ May("launch") /\ Spend(TRUE)
  /\ Act(N!LaunchFailed(node, r), o, Without("Launch", r))
  /\ UNCHANGED <<process, foreign, host, resource>>

OwesItsFirstAnswer(r) == process[r] = "well" /\ Asked("Ping", r) /\ N!Is(node, r, "STARTING")

Ponged(r, o) ==
  /\ OwesItsFirstAnswer(r)
  /\ Act(N!Ponged(node, r, TRUE, r \in foreign), o, Without("Ping", r))
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

-----------------------------------------------------------------------------
(* The processes *)

MayFail(r, kind) == May(kind) /\ Lives /\ process[r] = "well" /\ node.phase # "ABANDONED"

Obeys(r) ==
  \/ process[r] = "well" /\ Asked("Terminate", r)
  \/ process[r] \in {"well", "hung"} /\ Asked("Kill", r)

(* A request to leave fails with the controller that has it. *)
Orphaned(r) ==
  {e \in open : e[2] # r} \cup (IF Asked("AskLeave", r) THEN {<<"Broken", "">>} ELSE {})

Exited(r, how, o) ==
  /\ IF how = "signal" THEN Lives /\ Obeys(r) ELSE MayFail(r, how)
  /\ Spend(how # "signal")
  /\ process' = [process EXCEPT ![r] = "none"] /\ foreign' = foreign \ {r}
  /\ resource' = IF r = "executor" /\ resource = "barred" THEN "none" ELSE resource
  /\ Act(N!Exited(node, r, TRUE, how = "misconfiguration", host.updated), o, Orphaned(r))
  /\ UNCHANGED host

Hangs(r, how) ==
  /\ MayFail(r, how) /\ Spend(TRUE)
  /\ process' = [process EXCEPT ![r] = how]
  /\ UNCHANGED <<node, foreign, open, host, done, resource>>

StoodStill(r, o) ==
  /\ "standstill" \in Incidents /\ Lives /\ process[r] = "hung"
  /\ Act(N!StoodStill(node, r, TRUE), o, open)
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

Updated ==
  /\ May("update") /\ Lives /\ ~host.updated /\ Spend(TRUE)
  /\ host' = [host EXCEPT !.updated = TRUE]
  /\ UNCHANGED <<node, process, foreign, open, done, resource>>

-----------------------------------------------------------------------------
(* Time *)

IsBusy ==
  \/ Asked("Broken", "")
  \/ \E r \in Roles :
       \/ Asked("Find", r) \/ Asked("Launch", r) \/ OwesItsFirstAnswer(r) \/ Obeys(r)
       \/ process[r] = "well" /\ \E type \in {"Finish", "Question", "CloseExecutor"} : Asked(type, r)

Answer(s, r) ==
  IF process[r] = "well" /\ N!Is(s, r, "RUNNING") THEN N!Ponged(s, r, TRUE, r \in foreign)
  ELSE N!Quiet(s)

(* A minute passes, each healthy role answers, and the supervisor looks at all roles. *)
MinutePassed ==
  /\ Lives /\ ~IsBusy
  /\ LET answered == N!ForEach(Answer, N!Aged(node))
     IN Take(N!Also(answered, N!Ticked(answered.to)), open)
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

-----------------------------------------------------------------------------
(* The stop *)

StopAsked(how, o) ==
  /\ May(how) /\ Lives /\ Spend(o = "Taken")
  /\ Act(N!StopAsked(node, how = "stop"), o, open)
  /\ UNCHANGED <<process, foreign, host, resource>>

(* The cluster may never let the node leave. *)
Left(o) ==
  /\ Asked("AskLeave", "controller") /\ process["controller"] = "well"
  /\ resource' = "barred"
  /\ Act(N!LeaveEnded(node, TRUE), o, Without("AskLeave", "controller"))
  /\ UNCHANGED <<process, foreign, host, incidents>>

LeaveFailed(o) ==
  /\ Lives /\ Asked("Broken", "")
  /\ Act(N!LeaveEnded(node, FALSE), o, Without("Broken", ""))
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

Finished(r, o) ==
  /\ Asked("Finish", r) /\ process[r] = "well"
  /\ Act(N!Finished(node, r, TRUE), o, Without("Finish", r))
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

FencedAlive(how, o) ==
  /\ May(how) /\ Lives /\ process["controller"] = "well" /\ Spend(o = "Taken")
  /\ Act(N!FencedAlive(node, how = "panic"), o, open)
  /\ UNCHANGED <<process, foreign, host, resource>>

-----------------------------------------------------------------------------
(* The resource, on a node with a watchdog *)

Serves(r) == process[r] = "well" /\ N!Is(node, r, "RUNNING")

QuorumTold ==
  /\ HasWatchdog /\ Serves("controller") /\ ~node.quorate
  /\ Take(N!QuorumTold(node), open)
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

HoldingTold ==
  /\ Asked("Question", "executor") /\ process["executor"] = "well"
  /\ Take(N!HoldingTold(node, resource = "started"), Without("Question", "executor"))
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

ExecutorClosed ==
  /\ Asked("CloseExecutor", "executor") /\ process["executor"] = "well"
  /\ resource' = IF resource = "none" THEN "barred" ELSE resource
  /\ Take(N!ExecutorClosed(node, resource = "started"), Without("CloseExecutor", "executor"))
  /\ UNCHANGED <<process, foreign, host, incidents>>

(* It needs no quorum, and the executor may read the order after the controller's end. *)
ResourceStarts ==
  /\ Counts /\ process["executor"] = "well" /\ resource = "none"
  /\ resource' = "started"
  /\ UNCHANGED <<node, process, foreign, open, host, done, incidents>>

-----------------------------------------------------------------------------
IsStray(kind, r, own) ==
  CASE kind = "GaveUpBefore" -> own /\ r = "controller" /\ ~N!Is(node, r, "DOWN")
    [] kind = "Found" -> own /\ ~Asked("Find", r)
    [] kind = "Launched" -> own /\ ~Asked("Launch", r)
    [] kind = "Ponged" -> ~own \/ Asked("Kill", r) \/ Asked("Terminate", r)
    [] kind = "Finished" -> ~own \/ ~Asked("Finish", r)
    [] OTHER -> ~own

Stray(kind, r, own, o) ==
  /\ "stray" \in Incidents /\ Lives /\ IsStray(kind, r, own) = TRUE
  /\ Act(N!Unexpected(node, [type |-> kind, role |-> r, own |-> own]), o, open)
  /\ UNCHANGED <<process, foreign, host, resource, incidents>>

Next ==
  \/ SupervisorBegan \/ Updated \/ MinutePassed \/ QuorumTold \/ HoldingTold \/ ResourceStarts
  \/ ExecutorClosed
  \/ \E r \in Roles, how \in {"hung", "frozen"} : Hangs(r, how)
  \/ \E o \in Outcomes :
       \/ \E ago \in {0, 3, 4} : GaveUpBefore(ago, o)
       \/ \E how \in {"stop", "force"} : StopAsked(how, o)
       \/ \E how \in {"fenced", "panic"} : FencedAlive(how, o)
       \/ Left(o) \/ LeaveFailed(o)
       \/ \E r \in Roles :
            \/ Missed(r, o) \/ Launched(r, o) \/ LaunchFailed(r, o) \/ Ponged(r, o)
            \/ StoodStill(r, o) \/ Finished(r, o)
            \/ \E isForeign \in BOOLEAN : Found(r, isForeign, o)
            \/ \E how \in {"signal", "crash", "misconfiguration"} : Exited(r, how, o)
            \/ \E kind \in (IF "stray" \in Incidents THEN Strays ELSE {}), own \in BOOLEAN :
                 Stray(kind, r, own, o)

Spec == Init /\ [][Next]_vars

Reacts ==
  \E o \in Outcomes, r \in Roles, isForeign \in BOOLEAN :
    \/ Found(r, isForeign, o) \/ Missed(r, o) \/ Launched(r, o) \/ Ponged(r, o) \/ Finished(r, o)
    \/ Exited(r, "signal", o) \/ LeaveFailed(o)

LiveSpec == Spec /\ WF_vars(SupervisorBegan) /\ WF_vars(MinutePassed) /\ WF_vars(Reacts)

-----------------------------------------------------------------------------
IsGone(r) == process[r] \in {"none", "frozen"}
Place(r) == CHOOSE i \in DOMAIN N!Order : N!Order[i] = r

RestartsAreBounded == N!IsWanted(node) => node.restarts <= RestartsPerMinute

FailuresAreBounded == \A r \in Roles : node.roles[r].failures <= N!FailuresInARow

(* So no process is started beside another of its role, and none is forgotten. *)
EveryProcessIsWatched ==
  \A r \in Roles : process[r] # "frozen" => (N!HasProcess(node, r) <=> process[r] # "none")

(* Promise 8. *)
OnlyTheSickAreKilled ==
  \A r \in Roles : Asked("Kill", r) /\ process[r] = "well" => node.phase = "ABANDONED"

GivingUpKillsAll ==
  node.phase = "ABANDONED" => \A r \in Roles : IsGone(r) \/ Asked("Kill", r) \/ N!AwaitsClosing(node, r)

RolesStopInOrder ==
  \A r \in Roles : process[r] = "well" /\ (Asked("Terminate", r) \/ Asked("Finish", r))
                     => \A q \in Roles : Place(q) > Place(r) => IsGone(q)

NoProcessIsLeft == Ended => \A r \in Roles : IsGone(r) \/ (r = "messaging" /\ EndedBy("NEW_BUILD"))

BuildsAreNotMixed ==
  node.phase = "UP" => \A r \in foreign \ {"messaging"} : ~N!Is(node, r, "RUNNING")

(* Promise 2: the peers count on the watchdog of a node that has ended. *)
ResourcesKeepTheWatchdog == resource = "started" => Counts

(* This must not hold: an empty node is not reset after a misconfiguration. *)
MisconfigurationKeepsTheWatchdog ==
  EndedBy("MISCONFIGURED") => <<"DisarmWatchdog", "">> \notin done

Begins(r) == N!Is(node, r, "DOWN") /\ N!Is(node', r, "SOUGHT")

RolesStartInOrder ==
  [][\A r \in Roles \ {"messaging"} :
       Begins(r) => \A q \in Roles \cap (IF r = "controller" THEN {"messaging", "cib"} ELSE {"messaging"}) :
                      N!Is(node', q, "RUNNING")]_vars

(* An orderly stop asks the cluster to move the resources before any role is stopped. *)
StopLeavesFirst ==
  [][node.phase = "UP" /\ Serves("controller") /\ StopAsked("stop", "Taken")
       => node'.phase = "LEAVING" /\ <<"AskLeave", "controller">> \in open']_vars

(* Promise 8: without its engine the node would be fenced. *)
EngineOutlivesAnUpdate ==
  [][\A r \in Roles \cap {"messaging"} :
       Serves(r) /\ N!IsRenewing(node') => <<"Terminate", r>> \notin open']_vars

(* Only this ending ends the resources. *)
FencedStaysFenced == [][node.ending = "FENCED" => node'.ending = "FENCED"]_vars

(* Each member of these sets leaves them in the end. *)
HungDaemons == {r \in Roles : process[r] = "hung" /\ ~Ended}
WayDown == {node.phase} \cap {"LEAVING", "STOPPING", "ABANDONED"}

(* Promise 7: from some time on, the node is whole or has ended. *)
WholeOrEnded == Ended \/ (node.phase = "UP" /\ \A r \in Roles : Serves(r))

=============================================================================
