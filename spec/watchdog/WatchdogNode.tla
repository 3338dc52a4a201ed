---------------------------- MODULE WatchdogNode ----------------------------
(***************************************************************************)
(* The rules of watchdog fencing: those of the target's supervisor         *)
(* (WatchdogFeedingRules) and those of the peer that waits                 *)
(* (WatchdogMachine). Times are ticks.                                     *)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

CONSTANTS
  Timeout,    \* of the device
  Patience,   \* how long an answer or a lease counts
  Lag         \* how long a lost node may keep its quorum: a quorum device answers late

(* The second timeout is that of a close: the supervisor may die just before the reset. *)
ResetTime == Lag + Patience + 2 * Timeout

InstalledOutcome(magicClose, twoNode) ==
  IF ~magicClose THEN "NO_MAGIC_CLOSE"
  ELSE IF twoNode THEN "TWO_NODE"
  ELSE "Taken"

Installed(magicClose, twoNode) == [outcome |-> InstalledOutcome(magicClose, twoNode)]

-----------------------------------------------------------------------------
(* The supervisor. heard and lease count down; 0 is too old. *)

Fresh == Patience + 1
Older(age) == IF age = 0 THEN 0 ELSE age - 1

Started(inherited) ==
  [device |-> IF inherited THEN "INHERITED" ELSE "STOPPED", holding |-> inherited,
   quorate |-> FALSE, heard |-> 0, lease |-> 0, revoked |-> FALSE]

Aged(s) == [s EXCEPT !.heard = Older(@), !.lease = Older(@)]

(* All roles have answered. *)
Answered(s, holding, quorate) ==
  LET t == [s EXCEPT !.holding = holding, !.quorate = quorate, !.heard = Fresh]
  IN IF s.device = "STOPPED" THEN Taken([t EXCEPT !.device = "ARMED"], <<"open">>)
     ELSE Taken(t, <<>>)

Granted(s) == [s EXCEPT !.lease = Fresh]

(* A node whose executor has never answered is reset too: as a member it would block its peers. *)
Revoked(s) ==
  LET t == [s EXCEPT !.revoked = TRUE]
  IN IF t.device = "STOPPED" THEN Taken([t EXCEPT !.device = "ARMED"], <<"open">>)
     ELSE Taken(t, <<>>)

LookedOutcome(s) ==
  IF s.revoked THEN "FENCED"
  ELSE IF s.holding /\ ~s.quorate THEN "NO_QUORUM"
  ELSE IF (s.holding \/ s.quorate) /\ s.lease = 0 THEN "NO_SIGN_OF_LIFE"
  ELSE IF s.holding /\ s.heard = 0 THEN "SILENT_ROLE"
  ELSE "Taken"

(* A tick of the supervisor. A silent executor may have started a resource. *)
Looked(s) ==
  LET t == [s EXCEPT !.holding = @ \/ s.heard = 0]
  IN Guarded(LookedOutcome(t), t,
             Taken([t EXCEPT !.device = "ARMED"],
                   IF s.device = "ARMED" THEN <<"write">> ELSE <<"open", "write">>))

(* The node has left in order. Does the supervisor write the magic character? *)
Stopped(s) == ~s.revoked

-----------------------------------------------------------------------------
(* The target's fencer stores a reset before it acknowledges it. *)

Recalled(revoked) == revoked

-----------------------------------------------------------------------------
(* The peer. known: it has seen the target's boot, and so can send it a reset. *)

Idle == [phase |-> "idle", timer |-> 0, member |-> TRUE, known |-> FALSE, acknowledged |-> FALSE]

IsWaiting(p) == p.phase \in {"waiting", "passed"}

Begin(p) == [p EXCEPT !.phase = "waiting", !.timer = ResetTime]

(* Each sign of the target starts the wait anew. *)
Seen(p) == IF IsWaiting(p) THEN Begin(p) ELSE p

SendsReset(p) == p.phase = "waiting" /\ p.known

Succeed(p) == [p EXCEPT !.phase = "succeeded", !.timer = 0, !.acknowledged = FALSE]

Conclude(p) == IF p.phase = "passed" /\ ~p.member THEN Succeed(p) ELSE p

TimerFired(p) == Conclude([p EXCEPT !.phase = "passed"])

(* A target that has not acknowledged may get one more lease, which the peer does not see. *)
TargetLeft(p) ==
  LET q == [p EXCEPT !.member = FALSE] IN IF p.acknowledged THEN Conclude(q) ELSE Seen(q)

TargetJoined(p) == Seen([p EXCEPT !.member = TRUE])
AliveDelivered(p) == Seen([p EXCEPT !.known = TRUE])

=============================================================================
