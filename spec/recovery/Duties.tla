------------------------------- MODULE Duties -------------------------------
(***************************************************************************)
(* A base resource is lost. It starts on any allowed node, and its         *)
(* dependent restarts in place. The start of the base removes the reason   *)
(* for that restart, and a fresh plan may choose another node. The DC      *)
(* plans anew at any time, and a new DC lacks a write that was under way.  *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

VARIABLES
  active,    \* the instances that run, as <<resource, node>>
  calls,     \* the steps that agents have received
  allowed,   \* the nodes that the base may use. They are the grounds of a plan
  plan,      \* the steps that the running plan has left
  write,     \* the duties that the DC has proposed, in a sequence of at most one
  stored,    \* the duties in the CIB
  promised,  \* the plan of which a step has run first under the present grounds
  resting    \* whether the last plan was empty

vars == <<active, calls, allowed, plan, write, stored, promised, resting>>

Node == {1, 2}
Step(resource, task, n) == [resource |-> resource, task |-> task, node |-> n]
Place(step) == <<step.resource, step.node>>
Received == {calls[i] : i \in DOMAIN calls}
LastCall(resource) == Cardinality({i \in DOMAIN calls : calls[i].resource = resource})
Runs(resource) == \E n \in Node : <<resource, n>> \in active

Restart == {Step("dependent", "stop", 1), Step("dependent", "start", 1)}
Missing == IF Runs("dependent") THEN {} ELSE {Step("dependent", "start", 1)}

(* The plans that follow from the histories alone. *)
Fresh ==
  IF Runs("base") THEN {Missing}
  ELSE {{Step("base", "start", n)} \cup IF Runs("dependent") THEN Restart ELSE Missing : n \in allowed}

(* A later call shows that the instance has been restarted. *)
IsOpen(duty) ==
  IF duty.step.task = "start" THEN Place(duty.step) \notin active
  ELSE Place(duty.step) \in active /\ LastCall(duty.step.resource) <= duty.lastCall

Binding == {duty \in stored : duty.grounds = allowed /\ \E other \in stored : IsOpen(other)}

Owed ==
  LET open == {duty.step : duty \in {duty \in Binding : IsOpen(duty)}}
  IN open \cup IF Step("dependent", "stop", 1) \in open THEN Restart ELSE {}

Stated(steps) == {[step |-> step, grounds |-> allowed, lastCall |-> LastCall(step.resource)] : step \in steps}

(* After the last step, a fresh plan has to check the result. *)
Review == [step |-> Step("base", "review", 0), grounds |-> {}, lastCall |-> 0]

Init ==
  /\ active = {<<"dependent", 1>>} /\ calls = <<>> /\ allowed = Node /\ plan = {}
  /\ write = <<>> /\ stored = {} /\ promised = {} /\ resting = FALSE

Planned ==
  IF Binding # {} THEN plan' = Owed /\ write' = <<>>
  ELSE plan' \in Fresh /\ write' = <<Stated(plan')>>

Plans == Planned /\ resting' = (plan' = {}) /\ UNCHANGED <<active, calls, allowed, stored, promised>>

Writes ==
  /\ write # <<>> /\ stored' = write[1] /\ write' = <<>>
  /\ UNCHANGED <<active, calls, allowed, plan, promised, resting>>

(* The entry of an order is written after the duties, since the DC's writes keep their order. *)
Calls(step) ==
  /\ write = <<>>
  /\ step.task = "start" /\ step.resource = "dependent" => plan = {step}
  /\ active' = IF step.task = "start" THEN active \cup {Place(step)} ELSE active \ {Place(step)}
  /\ calls' = Append(calls, step) /\ plan' = plan \ {step}
  /\ promised' = IF promised = {} THEN plan ELSE promised
  /\ UNCHANGED <<allowed, write, stored, resting>>

Finishes ==
  /\ plan = {} /\ write = <<>> /\ calls # <<>> /\ ~resting /\ Review \notin stored
  /\ write' = <<{Review}>>
  /\ UNCHANGED <<active, calls, allowed, plan, stored, promised, resting>>

(* A cause: an administrator bans a node. The plan for it is not part of this step. *)
Bans(n) ==
  /\ allowed = Node /\ ~Runs("base") /\ allowed' = Node \ {n}
  /\ plan' = {} /\ write' = <<>> /\ promised' = {} /\ calls' = <<>> /\ resting' = FALSE
  /\ UNCHANGED <<active, stored>>

Next == Plans \/ Writes \/ Finishes \/ (\E step \in plan : Calls(step)) \/ \E n \in Node : Bans(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Promise 11: a new plan changes only what its cause requires. *)
CallsAreThoseOfTheFirstPlan == Received \subseteq promised /\ Len(calls) = Cardinality(Received)

CauseIsHonoured == \A n \in Node : <<"base", n>> \in active => n \in allowed

(* Promise 11: a cluster at rest is as configured. *)
NothingIsLeftAtRest == resting => Received = promised /\ Fresh = {{}}

=============================================================================
