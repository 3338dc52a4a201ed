------------------------------- MODULE Holds -------------------------------
(***************************************************************************)
(* One instance with hold-failed-primary on one node. The DC plans at any  *)
(* time, and may be replaced between any two steps: its memory is no       *)
(* variable. A fencing erases the history, also before any plan has seen   *)
(* the loss. The status outlasts the node, and the configuration outlasts  *)
(* the status.                                                             *)
(***************************************************************************)
VARIABLES
  role,     \* of the process: "stopped", "started" or "promoted"
  up,       \* whether the node runs
  history,  \* "unknown" after a refresh, "erased" with its claim by a fencing, "absent" after a probe,
            \* "stopped", "started", "promoted" or "failed"
  duty,     \* in the ledger: "none", "resign" or "hold"
  ban,      \* whether the configuration has the constraint
  fell      \* whether the instance has failed as a primary since the last release

vars == <<role, up, history, duty, ban, fell>>

Init == role = "stopped" /\ up = TRUE /\ history = "absent" /\ duty = "none" /\ ban = FALSE /\ fell = FALSE

(* The duty that a plan stores before its first operation. *)
Plan ==
  CASE ban -> "none"
    [] ~ban /\ (duty = "hold" \/ history = "failed") -> "hold"
    [] ~ban /\ duty = "resign" /\ history \in {"absent", "erased"} -> "hold"
    [] ~ban /\ duty = "resign" /\ history = "unknown" -> "resign"
    [] ~ban /\ duty # "hold" /\ history = "promoted" -> "resign"
    [] OTHER -> "none"

Held == ban \/ Plan = "hold"

Stores == duty' = Plan /\ UNCHANGED <<role, up, history, ban, fell>>

Call(from, to, owed) ==
  /\ up /\ history \in from
  /\ role' = to /\ history' = to /\ duty' = owed
  /\ UNCHANGED <<up, ban, fell>>

(* With resource-discovery=never, a start follows a fencing without a probe. *)
Starts == ~Held /\ Call({"absent", "stopped", "erased"}, "started", Plan)
Promotes == ~Held /\ role = "started" /\ Call({"started"}, "promoted", "resign")
Demotes == role = "promoted" /\ Call({"promoted"}, "started", IF Plan = "hold" THEN "hold" ELSE "none")
Stops == role # "promoted" /\ Call({"started", "failed"}, "stopped", Plan)

Probes ==
  /\ up /\ history \in {"unknown", "erased"}
  /\ history' = IF role = "stopped" THEN "absent" ELSE role
  /\ UNCHANGED <<role, up, duty, ban, fell>>

Writes == duty = "hold" /\ ban' = TRUE /\ UNCHANGED <<role, up, history, duty, fell>>

-----------------------------------------------------------------------------

Crashes ==
  /\ role = "promoted"
  /\ role' = "stopped" /\ fell' = TRUE
  /\ UNCHANGED <<up, history, duty, ban>>

MonitorFails ==
  /\ up /\ history = "promoted" /\ role = "stopped"
  /\ history' = "failed"
  /\ UNCHANGED <<role, up, duty, ban, fell>>

Fenced ==
  /\ up' = FALSE /\ role' = "stopped" /\ history' = "erased"
  /\ fell' = (fell \/ role = "promoted")
  /\ UNCHANGED <<duty, ban>>

Returns == ~up /\ up' = TRUE /\ UNCHANGED <<role, history, duty, ban, fell>>

Refreshed == up /\ history # "erased" /\ history' = "unknown" /\ UNCHANGED <<role, up, duty, ban, fell>>

(* The constraint has caused a plan by the time that an administrator has seen it. *)
Released ==
  /\ ban /\ duty = "none" /\ history # "failed"
  /\ ban' = FALSE /\ fell' = FALSE
  /\ UNCHANGED <<role, up, history, duty>>

Next ==
  \/ Stores \/ Starts \/ Promotes \/ Demotes \/ Stops \/ Probes \/ Writes
  \/ Crashes \/ MonitorFails \/ Fenced \/ Returns \/ Refreshed \/ Released

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

FailedPrimaryStaysStopped == fell => role = "stopped"

OnlyAFailedPrimaryIsHeld == Held => fell

=============================================================================
