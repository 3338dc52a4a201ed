---------------------------- MODULE RecoveryPlan ----------------------------
(***************************************************************************)
(* The scheduler's rules for three resources:                              *)
(*   db  a promotable clone. Its instances are notified of a promotion     *)
(*   vm  can migrate. It starts after the promotion of db, and stops       *)
(*       before its demotion                                               *)
(*   ip  depends on nothing                                                *)
(* A plan is reduced to its front: the actions that wait for nothing. It   *)
(* has no memory, so these rules show that the ledger and the status are   *)
(* enough to continue any plan.                                            *)
(*                                                                         *)
(* The input v is [entries, status, seen, target]; see Recovery.           *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
  Resource,  \* the resources that are configured
  Replica,   \* the nodes with an instance of db
  Moved,     \* the resources that prefer the target; for db, its primary does
  Notifies   \* whether db has notifications

Node == 1..3
Remote == 4
Nobody == 0

Sites(r) == IF r = "db" THEN Replica ELSE Node
Least(numbers) == CHOOSE n \in numbers : \A m \in numbers : n <= m

(* A task is an operation, or "pre" or "post" for a notification. The peer *)
(* is the other end of a migration, or the node that is promoted.          *)
Action(r, task, n, peer, kept) ==
  [resource |-> r, task |-> task, node |-> n, peer |-> peer, kept |-> kept]

Of(v, r) == {e \in v.entries : e.call.resource = r}
Running(v, r) == {e \in Of(v, r) : e.stage = "OPEN"}
Ended(v, r, task) == {e \in Of(v, r) : e.task = task /\ e.stage # "OPEN"}
Done(v, r, task) == {e \in Of(v, r) : e.task = task /\ e.stage = "DONE"}
Nodes(entries) == {e.call.node : e \in entries}

In(v, r, roles) == {n \in Sites(r) : v.status[r, n].role \in roles}
Active(v, r) == In(v, r, {"Started", "Promoted"})
Online(v) == {n \in Node : v.seen[n] \in {"member", "unheard"}} \cup {Remote}
Down(v) == {n \in Node : v.seen[n] = "down"}

(* The node for a resource, or for the primary of db. *)
Goal(v, r) ==
  LET allowed == Online(v) \cap (IF r = "db" THEN Active(v, r) ELSE Node)
      present == allowed \cap In(v, r, {IF r = "db" THEN "Promoted" ELSE "Started"})
  IN IF r \in Moved /\ v.target \in allowed THEN v.target
     ELSE IF present # {} THEN Least(present)
     ELSE IF allowed # {} THEN Least(allowed)
     ELSE Nobody

-----------------------------------------------------------------------------
(* The ordering of db and vm *)

MayRun(v, r) ==
  (r = "vm" /\ "db" \in Resource) => Goal(v, "db") \in In(v, "db", {"Promoted"}) /\ Of(v, "db") = {}

DependentIsStopped(v) ==
  "vm" \in Resource => In(v, "vm", {"Stopped"}) = Node /\ Of(v, "vm") = {}

-----------------------------------------------------------------------------
(* The actions that ended entries demand *)

Ends(m) == {m.call.node, m.peer}

IsBroken(v, m) ==
  \/ m.stage # "DONE"
  \/ ~(Ends(m) \subseteq Online(v))
  \/ \E e \in Of(v, "vm") : e.task = "stop" \/ e.stage = "FAILED"

LeftBy(v, m) ==
  IF Done(v, "vm", "migrate_from") # {} THEN {m.call.node}
  ELSE IF IsBroken(v, m) THEN Ends(m)
  ELSE {}

(* The stops are kept, so that the next plan does not repeat them. *)
PossiblyActive(v, r) ==
  LET lost == Nodes({e \in Of(v, r) : e.stage = "LOST"})
      left == UNION {LeftBy(v, m) : m \in Ended(v, r, "migrate_to")}
  IN (lost \cup left) \ (Down(v) \cup Nodes(Done(v, r, "stop")))

Notifications(v, task, peer) ==
  LET notified == Nodes({e \in Ended(v, "db", task) : e.peer = peer})
  IN IF Notifies THEN {Action("db", task, n, peer, TRUE) : n \in Active(v, "db") \ notified} ELSE {}

Owed(v, r) ==
  LET stops == PossiblyActive(v, r) \cup In(v, r, {"Failed"})
  IN IF stops # {} THEN {Action(r, "stop", n, Nobody, TRUE) : n \in stops}
     ELSE UNION {Notifications(v, "post", n) : n \in Nodes(Ended(v, r, "promote"))}
            \cup {Action(r, "migrate_from", m.peer, m.call.node, TRUE) :
                    m \in {m \in Ended(v, r, "migrate_to") : LeftBy(v, m) = {}}}

(* A pre-notification stays while its promotion is still to come. *)
Releasable(v, r) ==
  IF Of(v, r) = {} \/ Running(v, r) # {} \/ Owed(v, r) # {} THEN {}
  ELSE IF Ended(v, r, "promote") # {} THEN Of(v, r)
  ELSE {e \in Of(v, r) : ~(e.task = "pre" /\ e.peer = Goal(v, r))}

-----------------------------------------------------------------------------
(* The actions that the configuration demands *)

Promotion(v) ==
  LET goal == Goal(v, "db")  primaries == In(v, "db", {"Promoted"})
  IN IF goal \in primaries \/ ~DependentIsStopped(v) THEN {}
     ELSE IF primaries # {} THEN {Action("db", "demote", n, Nobody, FALSE) : n \in primaries}
     ELSE IF goal = Nobody THEN {}
     ELSE IF Notifications(v, "pre", goal) # {} THEN Notifications(v, "pre", goal)
     ELSE {Action("db", "promote", goal, Nobody, Notifies)}

(* An order for an unclean node waits in the ledger until the fencing. *)
Placement(v, r) ==
  LET goal == Goal(v, r)  active == Active(v, r)
  IN IF ~MayRun(v, r) THEN {Action(r, "stop", n, Nobody, FALSE) : n \in active}
     ELSE IF active = {} THEN {Action(r, "start", goal, Nobody, FALSE)}
     ELSE IF r = "vm" THEN {Action(r, "migrate_to", n, goal, TRUE) : n \in active \ {goal}}
     ELSE {Action(r, "stop", n, Nobody, FALSE) : n \in active \ {goal}}

Due(v, r) ==
  IF Owed(v, r) # {} THEN Owed(v, r) ELSE IF r = "db" THEN Promotion(v) ELSE Placement(v, r)

(* Of one resource, only stops and equal notifications run side by side. *)
IsBeside(a, e) ==
  a.task \in {"stop", "pre", "post"} /\ a.task = e.task /\ a.peer = e.peer /\ a.node # e.call.node

Ready(v, r) == {a \in Due(v, r) : \A e \in Running(v, r) : IsBeside(a, e)}

=============================================================================
