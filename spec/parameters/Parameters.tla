----------------------------- MODULE Parameters -----------------------------
(***************************************************************************)
(* One service whose parameters say which instance it is, such as an       *)
(* address or a mount point. Its agent finds and stops it only with the    *)
(* parameters of its start. The configuration changes at any time.         *)
(***************************************************************************)
EXTENDS Integers, Steps

CONSTANT Values   \* how many sets of parameters there are

VARIABLES
  executor,
  configured,   \* the parameters that the DC puts into an order
  active        \* None, or the parameters with which the service runs

vars == <<executor, configured, active>>

N == INSTANCE ParametersNode

Init == executor = N!Started /\ configured = 1 /\ active = None

world == <<configured, active>>

Call == The(executor.running)

(* The ledger refuses a start beside a claim. *)
Ordered(op) ==
  /\ executor.running = None
  /\ op = "start" => ~executor.claim
  /\ executor' = N!Ordered(executor, op, configured).to
  /\ UNCHANGED world

AgentActs ==
  /\ IsSome(executor.running)
  /\ \/ Call.op = "start" /\ active = None /\ active' = Some(Call.value)
     \/ Call.op = "stop" /\ active = Some(Call.value) /\ active' = None
  /\ UNCHANGED <<executor, configured>>

(* An agent does not lie. It may fail, except in the repeated probe of a service that runs. *)
Ended(result) ==
  /\ IsSome(executor.running)
  /\ CASE result = "active" -> Call.op # "stop" /\ active = Some(Call.value)
       [] result = "stopped" -> Call.op # "start" /\ active # Some(Call.value)
       [] result = "failed" -> ~(Call.repeats /\ IsSome(active))
  /\ executor' = N!Ended(executor, result).to
  /\ UNCHANGED world

Joined == executor' = N!Joined(executor).to /\ UNCHANGED world

(* The daemon ends with its agent. The next one reads only the claim from the journal. *)
Restarted == executor' = N!OnlyClaim(executor) /\ UNCHANGED world

Configure(value) == value # configured /\ configured' = value /\ UNCHANGED <<executor, active>>

Next ==
  \/ \E op \in {"start", "stop", "monitor"} : Ordered(op)
  \/ AgentActs
  \/ \E result \in {"active", "stopped", "failed"} : Ended(result)
  \/ Joined
  \/ Restarted
  \/ \E value \in 1..Values : Configure(value)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

ActiveIsClaimed == IsSome(active) => executor.claim

StopsAsStarted ==
  (IsSome(active) /\ IsSome(executor.running) /\ Call.op = "stop") => active = Some(Call.value)

=============================================================================
