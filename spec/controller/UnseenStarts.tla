---------------------------- MODULE UnseenStarts ----------------------------
(***************************************************************************)
(* One resource, a DC on a healthy node, and a member whose executor may   *)
(* stop answering for good. A start on the member is in the CIB only when  *)
(* the member has reported it. The member's controller may come and go     *)
(* without end. The resource never runs twice, and it runs in the end.     *)
(*                                                                         *)
(* The code is UnseenStarts and MissingControllers. A round takes one step *)
(* here; JoinSick shows that it ends.                                      *)
(***************************************************************************)
EXTENDS Integers

CONSTANT Limit  \* controller-return-timeout, in ticks

VARIABLES
  place,      \* of the member: "confirmed", "absent", "joining" or "fenced"
  sick,       \* whether its executor has stopped answering
  restarted,  \* whether its controller has had its one routine restart
  left,       \* ticks until it is given up, or Off
  runs,       \* whether the resource runs on the member
  shown,      \* whether the CIB shows that
  awaited,    \* whether the DC's transition waits for that start
  elsewhere   \* whether the resource runs on the DC

vars == <<place, sick, restarted, left, runs, shown, awaited, elsewhere>>

Off == -1

Init ==
  /\ place = "confirmed" /\ sick = FALSE /\ restarted = FALSE /\ left = Off
  /\ runs = FALSE /\ shown = FALSE /\ awaited = FALSE /\ elsewhere = FALSE

-----------------------------------------------------------------------------
(* The DC *)

IsStopped == ~shown /\ ~awaited /\ ~elsewhere

StartOnMember ==
  /\ place = "confirmed" /\ IsStopped
  /\ runs' = TRUE /\ awaited' = TRUE
  /\ UNCHANGED <<place, sick, restarted, left, shown, elsewhere>>

(* The CIB has the history of a node that cannot report. *)
Forbidden == place = "absent"

StartOnDc ==
  /\ place # "joining" /\ IsStopped /\ ~Forbidden
  /\ elsewhere' = TRUE
  /\ UNCHANGED <<place, sick, restarted, left, runs, shown, awaited>>

(* A start without a result is recorded as pending. *)
Overdue ==
  /\ awaited
  /\ awaited' = FALSE /\ shown' = TRUE
  /\ UNCHANGED <<place, sick, restarted, left, runs, elsewhere>>

Tick ==
  /\ left > 0
  /\ left' = left - 1
  /\ UNCHANGED <<place, sick, restarted, runs, shown, awaited, elsewhere>>

Fence ==
  /\ left = 0
  /\ place' = "fenced" /\ left' = Off /\ runs' = FALSE /\ shown' = FALSE
  /\ UNCHANGED <<sick, restarted, awaited, elsewhere>>

-----------------------------------------------------------------------------
(* The member *)

Reports ==
  /\ place = "confirmed" /\ ~sick /\ awaited
  /\ shown' = runs /\ awaited' = FALSE
  /\ UNCHANGED <<place, sick, restarted, left, runs, elsewhere>>

(* A new view ends the DC's transition. *)
Goes ==
  /\ place \in {"confirmed", "joining"}
  /\ place' = "absent" /\ awaited' = FALSE
  /\ left' = IF left = Off THEN Limit ELSE left
  /\ UNCHANGED <<sick, runs, shown, elsewhere>>

Restarts == ~restarted /\ restarted' = TRUE /\ Goes

StandsAside == sick /\ UNCHANGED restarted /\ Goes

Returns ==
  /\ place = "absent"
  /\ place' = "joining" /\ left' = left
  /\ UNCHANGED <<sick, restarted, runs, shown, awaited, elsewhere>>

Confirms ==
  /\ place = "joining" /\ ~sick
  /\ place' = "confirmed" /\ left' = Off /\ shown' = runs
  /\ UNCHANGED <<sick, restarted, runs, awaited, elsewhere>>

FallsSick ==
  /\ sick' = TRUE
  /\ UNCHANGED <<place, restarted, left, runs, shown, awaited, elsewhere>>

-----------------------------------------------------------------------------
LiveSpec ==
  /\ Init
  /\ [][\/ StartOnMember \/ StartOnDc \/ Overdue \/ Tick \/ Fence
        \/ Reports \/ Restarts \/ StandsAside \/ Returns \/ Confirms \/ FallsSick]_vars
  /\ WF_vars(StartOnDc) /\ WF_vars(Overdue) /\ WF_vars(Tick) /\ WF_vars(Fence)
  /\ WF_vars(StandsAside) /\ WF_vars(Confirms)

(* Promise 1. *)
RunsOnce == ~(runs /\ elsewhere)

(* Promise 8: a restart that ends in time costs no fencing. *)
ConfirmedIsNotAwaited == place = "confirmed" => left = Off

(* Promise 7: from some time on the resource runs on a healthy node. *)
RunsOnAHealthyNode == elsewhere \/ (runs /\ ~sick)

=============================================================================
