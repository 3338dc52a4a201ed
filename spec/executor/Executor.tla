------------------------------ MODULE Executor ------------------------------
(***************************************************************************)
(* Promise 1 for one resource, in terms of processes. One node has an      *)
(* executor that may be killed at any time, a journal without room, and    *)
(* agents that outlive their executor. All other nodes are one variable.   *)
(* While no executor runs, an administrator starts and stops the service.  *)
(*                                                                         *)
(* The DC is assumed to start the resource elsewhere only when this        *)
(* executor has its epoch, has no work, and shows the resource as stopped; *)
(* and here only when it is not elsewhere. Orders of a replaced DC may     *)
(* still arrive. They are lost with the executor, whose socket holds them. *)
(* Where no journal is lost, the DC needs no probe: it trusts the claim.   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Steps

CONSTANTS
  Epochs, MostOrders,
  Tries,      \* max-fail-restart of start and stop
  Troubled    \* TRUE: full disks, lost journals and the administrator. FALSE: clean-ups, joins and orderly stops

VARIABLES
  executor,   \* None while no process runs
  journal,    \* the state that the next process begins with
  full,       \* whether the journal's folder is full; it is memory, so it never hangs
  agent,      \* None, or the operation of the agent that this executor waits for
  orphans,    \* the operations of agents that earlier executors have left
  active,     \* whether the service runs on this node
  elsewhere,  \* whether it runs on another
  epoch,      \* of the present DC
  orders      \* on their way: <<epoch, operation>>

vars == <<executor, journal, full, agent, orphans, active, elsewhere, epoch, orders>>

N == INSTANCE ExecutorNode

Operations == {"start", "stop", "monitor"}

Init ==
  /\ executor = Some(N!Started)
  /\ journal = N!Started
  /\ full = FALSE
  /\ agent = None
  /\ orphans = {}
  /\ active = FALSE
  /\ elsewhere = FALSE
  /\ epoch = 1
  /\ orders = {}

(* A journal that can't be written is emptied, and a start that it does not have is not run. *)
Take(step, writes, stillRuns) ==
  /\ executor' = Some(step.to)
  /\ journal' = IF ~writes THEN journal ELSE IF full THEN N!Started ELSE N!Lasting(step.to)
  /\ agent' = IF step.does = <<>> THEN stillRuns
              ELSE IF full /\ step.does = <<"start">> THEN None ELSE step.does

-----------------------------------------------------------------------------
(* The executor *)

EpochSeen ==
  /\ IsSome(executor)
  /\ The(executor).epoch < epoch
  /\ Take(N!EpochSeen(The(executor), epoch), TRUE, agent)
  /\ UNCHANGED <<full, orphans, active, elsewhere, epoch, orders>>

Ordered(e, op, o) ==
  /\ <<e, op>> \in orders
  /\ N!Ordered(The(executor), e, op).outcome = o
  /\ Take(N!Ordered(The(executor), e, op), o = "Taken", agent)
  /\ orders' = orders \ {<<e, op>>}
  /\ UNCHANGED <<full, orphans, active, elsewhere, epoch>>

(* An agent may fail at any time, and does not lie. *)
Ended(stopped) ==
  /\ IsSome(executor)
  /\ IsSome(The(executor).running)
  /\ stopped => (~active /\ The(The(executor).running).op # "start")
  /\ LET step == N!Ended(The(executor), stopped)
     IN Take(step, step.to # N!Lasting(The(executor)), None)
  /\ UNCHANGED <<full, orphans, active, elsewhere, epoch, orders>>

(* The agent has failed in a way that may pass, and its processes have ended. *)
Stumbled ==
  /\ Tries > 0
  /\ agent \in {Some("start"), Some("stop")}
  /\ Take(N!Stumbled(The(executor), Tries), TRUE, None)
  /\ UNCHANGED <<full, orphans, active, elsewhere, epoch, orders>>

AgentEnds == Stumbled \/ \E stopped \in BOOLEAN : Ended(stopped)

(* The unit tests have a clean-up during a reprobe. *)
CleanedUp ==
  /\ ~Troubled
  /\ IsSome(executor)
  /\ The(executor).last # "unknown"
  /\ agent # Some("reprobe")
  /\ Take(N!CleanedUp(The(executor)), TRUE, agent)
  /\ UNCHANGED <<full, orphans, active, elsewhere, epoch, orders>>

(* A host of the present DC connects. The earlier connection ends, with the orders that are in it. *)
Joined ==
  /\ ~Troubled
  /\ IsSome(executor)
  /\ Take(N!Joined(The(executor), epoch), TRUE, agent)
  /\ orders' = {}
  /\ UNCHANGED <<full, orphans, active, elsewhere, epoch>>

(* It kills what is left by the marks of open calls, whatever the journal has. *)
(* It writes the journal anew, and forgets all if it can't.                    *)
Restarted ==
  /\ executor = None
  /\ orphans' = {}
  /\ LET recalled == IF full THEN N!Started ELSE journal
     IN Take(N!Restarted(recalled), TRUE, None)
  /\ UNCHANGED <<full, active, elsewhere, epoch, orders>>

-----------------------------------------------------------------------------
(* The machine *)

Processes == orphans \cup {agent[i] : i \in DOMAIN agent}

AgentActs(op) ==
  /\ op \in Processes
  /\ active # (op = "start")
  /\ active' = ~active
  /\ UNCHANGED <<executor, journal, full, agent, orphans, elsewhere, epoch, orders>>

Crash ==
  /\ IsSome(executor)
  /\ executor' = None
  /\ agent' = None
  /\ orphans' = Processes
  /\ orders' = {}
  /\ UNCHANGED <<journal, full, active, elsewhere, epoch>>

DiskChanges ==
  /\ Troubled
  /\ full' = ~full
  /\ UNCHANGED <<executor, journal, agent, orphans, active, elsewhere, epoch, orders>>

(* The node has stopped in order, or it is a remote node. *)
JournalReduced ==
  /\ ~Troubled
  /\ executor = None
  /\ journal # N!OnlyClaim(journal)
  /\ journal' = N!OnlyClaim(journal)
  /\ UNCHANGED <<executor, full, agent, orphans, active, elsewhere, epoch, orders>>

(* It is damaged. *)
JournalLost ==
  /\ Troubled
  /\ executor = None
  /\ journal # N!Started
  /\ journal' = N!Started
  /\ UNCHANGED <<executor, full, agent, orphans, active, elsewhere, epoch, orders>>

(* The administrator knows where the service runs, and starts no second copy. *)
AdministratorActs ==
  /\ Troubled
  /\ executor = None
  /\ ~elsewhere
  /\ active' = ~active
  /\ UNCHANGED <<executor, journal, full, agent, orphans, elsewhere, epoch, orders>>

-----------------------------------------------------------------------------
(* The DC *)

Order(op) ==
  /\ IsSome(executor)
  /\ Cardinality(orders) + Len(The(executor).waiting) < MostOrders
  /\ <<epoch, op>> \notin orders
  /\ op = "start" => ~elsewhere
  /\ orders' = orders \cup {<<epoch, op>>}
  /\ UNCHANGED <<executor, journal, full, agent, orphans, active, elsewhere, epoch>>

StartElsewhere ==
  /\ ~elsewhere
  /\ IsSome(executor)
  /\ LET s == The(executor)
     IN IF Troubled
        THEN [s EXCEPT !.failed = FALSE] = [N!Started EXCEPT !.epoch = epoch, !.last = "stopped"]
        ELSE s.epoch = epoch /\ ~s.claim /\ \A i \in DOMAIN s.waiting : s.waiting[i] # "start"
  /\ <<epoch, "start">> \notin orders
  /\ elsewhere' = TRUE
  /\ UNCHANGED <<executor, journal, full, agent, orphans, active, epoch, orders>>

StopElsewhere ==
  /\ elsewhere
  /\ elsewhere' = FALSE
  /\ UNCHANGED <<executor, journal, full, agent, orphans, active, epoch, orders>>

ReplaceDc ==
  /\ epoch < Epochs
  /\ epoch' = epoch + 1
  /\ UNCHANGED <<executor, journal, full, agent, orphans, active, elsewhere, orders>>

Next ==
  \/ EpochSeen
  \/ \E e \in 1..Epochs, op \in Operations, o \in {"Taken", "STALE_EPOCH"} : Ordered(e, op, o)
  \/ \E stopped \in BOOLEAN : Ended(stopped)
  \/ Stumbled
  \/ CleanedUp
  \/ Joined
  \/ Restarted
  \/ \E op \in {"start", "stop"} : AgentActs(op)
  \/ Crash
  \/ DiskChanges
  \/ JournalReduced
  \/ JournalLost
  \/ AdministratorActs
  \/ \E op \in Operations : Order(op)
  \/ StartElsewhere
  \/ StopElsewhere
  \/ ReplaceDc

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

(* While it runs elsewhere it does not run here, and no process here is about to start it. *)
RunsOnce == elsewhere => (~active /\ "start" \notin Processes)

(* Whatever was forgotten, the next join reports a resource that may be active. *)
ActiveIsClaimed == (active \/ "start" \in Processes) => journal.claim

(* With the next property: an operation begins only after each earlier agent of the resource has ended. *)
EachAgentIsKnown ==
  IsSome(executor) => /\ orphans = {}
                      /\ IsSome(agent) => IsSome(The(executor).running)

NoAgentIsReplaced ==
  [][(IsSome(agent) /\ IsSome(executor') /\ agent' # agent) => AgentEnds]_vars

(* Only an order that waits can begin. Neither a new connection nor a new epoch leaves one. *)
NoOlderOrderBegins ==
  [][(Joined \/ EpochSeen) => (The(executor').waiting = <<>> /\ agent' = agent)]_vars

(* The DC does not know the call of an earlier connection, so it could not withdraw a change that waits for it. *)
NoChangeWaitsUnseen ==
  [][(/\ IsSome(executor) /\ IsSome(executor') /\ agent \in {Some("start"), Some("stop")}
      /\ ~The(The(executor).running).wanted /\ AgentEnds)
       => agent' \in {None, Some("monitor")}]_vars

(* A call has its further tries, and no more. A failure with a try left is in no history. *)
TriesAreBounded ==
  [][Stumbled => LET call == The(The(executor).running)
                 IN IF call.wanted /\ call.failures < Tries
                    THEN agent' = agent /\ [The(executor') EXCEPT !.running = None] = [The(executor) EXCEPT !.running = None]
                    ELSE ~call.wanted \/ The(executor').failed]_vars

(* The next executor finds the results of this one, or none. *)
JournalIsCurrent == IsSome(executor) => journal \in {N!Started, N!Lasting(The(executor))}

InterruptedStartsFail ==
  [][(executor = None /\ IsSome(executor') /\ ~full /\ IsSome(journal.running))
       => (The(journal.running).op = "start" /\ The(journal.running).wanted => The(executor').failed)]_vars

StartsAreRemembered ==
  [][(agent' = Some("start") /\ agent # agent') => Some(journal') = executor']_vars

=============================================================================
