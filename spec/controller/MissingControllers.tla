------------------------- MODULE MissingControllers -------------------------
(***************************************************************************)
(* One resource, a DC on a healthy node, and a member whose executor may   *)
(* stop answering for good. The ledger holds a start on the member until   *)
(* its result, the executor's report or a fencing. The member may have     *)
(* been the DC, and its last entry may have reached no other node. Its     *)
(* controller may come and go without end. The resource never runs twice,  *)
(* and it runs in the end.                                                 *)
(*                                                                         *)
(* The code is MissingControllers and the ledger's limit "unheard". A      *)
(* round takes one step here; JoinSick shows that it ends.                 *)
(***************************************************************************)
EXTENDS Integers

CONSTANT Limit  \* controller-return-timeout, in ticks

VARIABLES
  place,      \* of the member: "confirmed", "absent", "joining" or "fenced"
  sick,       \* whether its executor has stopped answering
  restarted,  \* whether its controller has had its one routine restart
  left,       \* ticks until it is given up, or Off
  runs,       \* whether the resource runs on the member
  shown,      \* whether its history in the CIB shows that
  entered,    \* whether the ledger has an open entry for that start
  elsewhere   \* whether the resource runs on the DC

vars == <<place, sick, restarted, left, runs, shown, entered, elsewhere>>

Off == -1

Init ==
  /\ place = "confirmed" /\ sick = FALSE /\ restarted = FALSE /\ left = Off
  /\ runs = FALSE /\ shown = FALSE /\ entered = FALSE /\ elsewhere = FALSE

-----------------------------------------------------------------------------
(* The DC *)

IsStopped == ~shown /\ ~entered /\ ~elsewhere

StartOnMember ==
  /\ place = "confirmed" /\ IsStopped
  /\ runs' = TRUE /\ entered' = TRUE
  /\ UNCHANGED <<place, sick, restarted, left, shown, elsewhere>>

(* The CIB has the history of a node that cannot report. *)
Unheard == place = "absent"

StartOnDc ==
  /\ place # "joining" /\ IsStopped /\ ~Unheard
  /\ elsewhere' = TRUE
  /\ UNCHANGED <<place, sick, restarted, left, runs, shown, entered>>

(* A deadline ends no entry. It begins a round, which asks the executor. *)
Overdue ==
  /\ entered /\ place = "confirmed"
  /\ place' = "joining" /\ entered' = entered
  /\ UNCHANGED <<sick, restarted, left, runs, shown, elsewhere>>

Tick ==
  /\ left > 0
  /\ left' = left - 1
  /\ UNCHANGED <<place, sick, restarted, runs, shown, entered, elsewhere>>

Fence ==
  /\ left = 0
  /\ place' = "fenced" /\ left' = Off /\ runs' = FALSE /\ shown' = FALSE /\ entered' = FALSE
  /\ UNCHANGED <<sick, restarted, elsewhere>>

-----------------------------------------------------------------------------
(* The member *)

Reports ==
  /\ place = "confirmed" /\ ~sick /\ entered
  /\ shown' = runs /\ entered' = FALSE
  /\ UNCHANGED <<place, sick, restarted, left, runs, elsewhere>>

(* The entry stays, unless the member was the DC and alone had it. *)
Goes ==
  /\ place \in {"confirmed", "joining"}
  /\ place' = "absent" /\ entered' \in {entered, FALSE}
  /\ left' = IF left = Off THEN Limit ELSE left
  /\ UNCHANGED <<sick, runs, shown, elsewhere>>

Restarts == ~restarted /\ restarted' = TRUE /\ Goes

StandsAside == sick /\ UNCHANGED restarted /\ Goes

Returns ==
  /\ place = "absent"
  /\ place' = "joining" /\ left' = left
  /\ UNCHANGED <<sick, restarted, runs, shown, entered, elsewhere>>

(* The executor reports the start as ended, or as running. *)
Confirms ==
  /\ place = "joining" /\ ~sick
  /\ place' = "confirmed" /\ left' = Off
  /\ shown' \in {shown, runs} /\ entered' = (runs /\ ~shown')
  /\ UNCHANGED <<sick, restarted, runs, elsewhere>>

FallsSick ==
  /\ sick' = TRUE
  /\ UNCHANGED <<place, restarted, left, runs, shown, entered, elsewhere>>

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
