------------------------------ MODULE Admission ------------------------------
(***************************************************************************)
(* A DC, and a node that crashes once and boots at any speed. The fence    *)
(* device resets the node at any time between request and result, or it    *)
(* fails. A fencing counts only if its target has not joined since the     *)
(* request. A node that always joins before the reset would thus be fenced *)
(* without end. After one such fencing the DC bars it until the next ends. *)
(*                                                                         *)
(* The code is Admission and NodeTracker. A round takes one step here.     *)
(***************************************************************************)
VARIABLES
  place,      \* of the node: "off", "arrived", "barred" or "member"
  crashed,    \* whether it has had its crash
  runs,       \* whether it may run resources
  unclean,    \* whether the DC assumes that it may
  request,    \* "none", "open", or "acted" while the success is on its way
  counts,     \* whether the node has not joined since the request
  overtaken   \* whether a success has come that did not count

vars == <<place, crashed, runs, unclean, request, counts, overtaken>>

Init ==
  /\ place = "member" /\ crashed = FALSE /\ runs = TRUE /\ unclean = TRUE
  /\ request = "none" /\ counts = FALSE /\ overtaken = FALSE

-----------------------------------------------------------------------------
(* The node and the device *)

Crashes ==
  /\ ~crashed /\ crashed' = TRUE /\ place' = "off" /\ runs' = FALSE
  /\ UNCHANGED <<unclean, request, counts, overtaken>>

Boots ==
  /\ place = "off" /\ place' = "arrived"
  /\ UNCHANGED <<crashed, runs, unclean, request, counts, overtaken>>

Resets ==
  /\ request = "open" /\ request' = "acted" /\ place' = "off" /\ runs' = FALSE
  /\ UNCHANGED <<crashed, unclean, counts, overtaken>>

Fails ==
  /\ request = "open" /\ request' = "none"
  /\ UNCHANGED <<place, crashed, runs, unclean, counts, overtaken>>

-----------------------------------------------------------------------------
(* The DC *)

IsAwaited == request # "none" /\ counts

(* A barred node has its request. Another would bar it again after a failure. *)
Requested ==
  /\ place = "off" /\ unclean /\ request = "none"
  /\ request' = "open" /\ counts' = TRUE
  /\ UNCHANGED <<place, crashed, runs, unclean, overtaken>>

Succeeded ==
  /\ request = "acted" /\ request' = "none"
  /\ unclean' = (unclean /\ ~counts)
  /\ overtaken' = (overtaken \/ ~counts)
  /\ UNCHANGED <<place, crashed, runs, counts>>

Opened ==
  /\ place = "arrived"
  /\ IF overtaken /\ IsAwaited
     THEN place' = "barred" /\ UNCHANGED <<runs, unclean, counts>>
     ELSE place' = "member" /\ runs' = TRUE /\ unclean' = TRUE /\ counts' = FALSE
  /\ UNCHANGED <<crashed, request, overtaken>>

Released ==
  /\ place = "barred" /\ ~IsAwaited /\ place' = "arrived"
  /\ UNCHANGED <<crashed, runs, unclean, request, counts, overtaken>>

-----------------------------------------------------------------------------
LiveSpec ==
  /\ Init
  /\ [][Crashes \/ Boots \/ Resets \/ Fails \/ Requested \/ Succeeded \/ Opened \/ Released]_vars
  /\ WF_vars(Boots) /\ WF_vars(Resets) /\ WF_vars(Succeeded)
  /\ WF_vars(Opened) /\ WF_vars(Released)

(* Promise 2. *)
CleanRunsNothing == runs => unclean

(* From some time on the node is a member. *)
StaysAMember == place = "member"

=============================================================================
