-------------------------- MODULE RecoveryPromises --------------------------
(***************************************************************************)
(* The properties of Recovery. Most are judged by what agents receive.     *)
(***************************************************************************)
EXTENDS Recovery

CN == INSTANCE ClusterNode

Abstract == [CN!Initial EXCEPT !.holds = holds, !.unsure = unsure]

C == INSTANCE Cluster
       WITH cluster <- Abstract, Node <- Node \cup {Remote}, Change <- {}, MaxEpoch <- 0

(* A migration is two steps of Cluster at once: a stop and an allowed start. *)
IsHandover ==
  \E from, to \in Node :
    LET stopped == CN!Step(Abstract, [type |-> "STOP", who |-> from, what |-> "vm"]).to
    IN Abstract' = CN!Step(stopped, [type |-> "START", who |-> to, what |-> "vm"]).to

(* Promises 1 and 2. At first the resources run, as after their starts in Cluster. *)
RefinesCluster == [][UNCHANGED <<holds, unsure>> \/ C!Next \/ IsHandover]_vars

AtMostOnePrimary == \A p, q \in holds \cup unsure : (p[2] = "db" /\ q[2] = "db") => p = q

(* Everybody sees what is under way. *)
RunningIsRecorded == \A o \in running : o.call.performer # Nobody => o \in recorded

Begun == (running' \ running) \cap orders

(* No order runs twice, and no second order repeats the operation. *)
OperationRunsOnce == [][\A o \in Begun : Stem(o.key) # Stem(memory[InstanceOf(o)].key)]_vars

Holders(r) == {p[1] : p \in {p \in holds : p[2] = r}}

(* The primary may be lost after the start of vm was sent. *)
IsInOrder(o) ==
  /\ (o.call.resource = "vm" /\ o.task = "start" /\ "db" \in Resource) =>
       /\ Holders("db") # {} \/ wiped \cap Replica # {}
       /\ \A other \in running \cup orders : other.call.resource = "db" => other.call.node \in wiped
  /\ o.task = "demote" => Holders("vm") = {}

OrderingsHold == [][\A o \in Begun : IsInOrder(o)]_vars

(* Promise 8. Only the loss of one of its ends, or a failure, breaks a migration. *)
MigrationStaysLive ==
  \A o \in running : (o.call.resource = "vm" /\ o.task = "start") => wiped \cap {1, 2} # {}

NothingIsSentInMaintenance == [][maintenance => orders' \subseteq orders]_vars

-----------------------------------------------------------------------------
AllHave(task, peer) ==
  \A n \in Replica : memory["db", n].role \in {"Started", "Promoted"} => notified[n] = <<task, peer>>

(* Nothing happens any more without a further fault. *)
IsAtRest ==
  /\ orders = {} /\ running = {} /\ write = None /\ round = None /\ ~ledger.writing /\ ~maintenance
  /\ \A n \in Node : power[n] \in {"up", "fenced"}
  /\ status = memory /\ ledger.entries = ledger.last
  /\ \A r \in Resource : Releasable(View(ledger), r) = {}
  /\ \E s \in {Requested(ledger)} : ~N!DispatchDue(s, Limits).to.writing

NotificationsAreComplete ==
  /\ \A o \in running : o.task = "promote" => AllHave("pre", o.call.node)
  /\ (\E n \in Holders("db") : ~AllHave("post", n)) => ~IsAtRest

(* A notification on the remote node is repeated if its result was lost with the host. *)
IsRepeated(o) ==
  /\ IsNotification(o) /\ notified[o.call.node] = <<o.task, o.peer>>
  /\ ~(o.call.node = Remote /\ 1 \in wiped)

NoNotificationIsRepeated == [][\A o \in Begun : ~IsRepeated(o)]_vars

(* No entry is left over, and each resource runs where it should. *)
RestIsComplete ==
  IsAtRest =>
    /\ recorded = {} /\ ledger.waiting = <<>>
    /\ \A r \in Resource :
         Holders(r) = IF MayRun(View(ledger), r) THEN {Goal(View(ledger), r)} \ {Nobody} ELSE {}

-----------------------------------------------------------------------------
(* Promise 9. No operation of db or vm has to begin, end or be reported. *)

Unrelated == {"ip"}

LiveSpec ==
  /\ Spec
  /\ WF_vars(Plans) /\ WF_vars(Records) /\ WF_vars(Sends)
  /\ WF_vars(Notices) /\ WF_vars(Joins) /\ WF_vars(Opens) /\ WF_vars(Fences)
  /\ \A r \in Unrelated : WF_vars(Begins(r)) /\ WF_vars(Finishes(r)) /\ WF_vars(Reports(r))

UnrelatedRuns == \E n \in Holders("ip") : memory["ip", n].role = "Started"

=============================================================================
