------------------------------ MODULE Watchdog ------------------------------
(***************************************************************************)
(* Promise 2 for a node that only its own watchdog can fence: the target,  *)
(* its device, its engine, and one peer with quorum that waits.            *)
(*                                                                         *)
(* No daemon of the target has to take a step, so each of them may hang    *)
(* for any time. Two things are certain: the device resets the machine,    *)
(* and an engine that runs notices the loss of quorum within Lag.          *)
(*                                                                         *)
(* The device is that of Linux (watchdog_dev.c). To open it, to set its    *)
(* timeout and to write to it feed it. A close stops it if the magic       *)
(* character came before, or if the driver has no magic close; with        *)
(* nowayout it never does. A close that does not stop it feeds it.         *)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

CONSTANTS Timeout, Patience, Lag

VARIABLES
  setup,       \* None, or [magicClose, twoNode]
  left,        \* ticks until the device resets the machine; 0 while it does not count
  power,       \* FALSE after the reset
  runs,        \* whether a resource runs on the target
  supervisor,  \* None while no process runs
  marked,      \* the file by which a supervisor knows that it inherits the device
  admitted,    \* FALSE if the target can only join after the order; that voids the result
  engine,      \* of the target: "quorate", "inquorate", or "hung" with a quorate view
  lag,         \* ticks until a lost target has noticed it
  revoked,     \* whether the target's fencer has received a reset
  peer

vars == <<setup, left, power, runs, supervisor, marked, admitted, engine, lag, revoked, peer>>

N == INSTANCE WatchdogNode

Init ==
  /\ setup = None
  /\ left = 0
  /\ power = TRUE
  /\ runs = FALSE
  /\ supervisor = None
  /\ marked = FALSE
  /\ admitted = TRUE
  /\ engine = "quorate"
  /\ lag = 0
  /\ revoked = FALSE
  /\ peer = N!Idle

Open == IsSome(setup) /\ peer.phase # "succeeded"
Alive == Open /\ power
Supervised == Alive /\ IsSome(supervisor)

Closed(magic, nowayout) ==
  IF (magic \/ ~The(setup).magicClose) /\ ~nowayout THEN 0 ELSE Timeout

Take(step) ==
  /\ supervisor' = Some(step.to)
  /\ left' = IF step.does = <<>> THEN left ELSE Timeout
  /\ marked' = (marked \/ step.does # <<>>)

(* The peer takes a step. A member receives its reset and acknowledges it. *)
Peer(p) ==
  LET told == power /\ p.member /\ N!SendsReset(p)
  IN /\ peer' = [p EXCEPT !.acknowledged = @ \/ told]
     /\ revoked' = (revoked \/ told)

Installed(magicClose, twoNode, o) ==
  /\ setup = None
  /\ N!Installed(magicClose, twoNode).outcome = o
  /\ setup' = IF o = "Taken" THEN Some([magicClose |-> magicClose, twoNode |-> twoNode]) ELSE None
  /\ UNCHANGED <<left, power, runs, supervisor, marked, admitted, engine, lag, revoked, peer>>

(* With two_node a lost node keeps its quorum for ever. *)
MustNotice == power /\ ~peer.member /\ engine = "quorate" /\ ~The(setup).twoNode

Tick ==
  /\ Open
  /\ ~(MustNotice /\ lag = 0)
  /\ peer' = [peer EXCEPT !.timer = N!Older(@)]
  /\ left' = N!Older(left)
  /\ IF left = 1
     THEN /\ power' = FALSE /\ runs' = FALSE /\ supervisor' = None /\ marked' = FALSE
          /\ admitted' = FALSE /\ engine' = "inquorate" /\ lag' = 0 /\ revoked' = FALSE
     ELSE /\ supervisor' = IF IsSome(supervisor) THEN Some(N!Aged(The(supervisor))) ELSE None
          /\ lag' = N!Older(lag)
          /\ UNCHANGED <<power, runs, marked, admitted, engine, revoked>>
  /\ UNCHANGED setup

-----------------------------------------------------------------------------
(* The target's supervisor *)

Started ==
  /\ Alive
  /\ supervisor = None
  /\ supervisor' = Some(N!Started(marked))
  /\ UNCHANGED <<setup, left, power, runs, marked, admitted, engine, lag, revoked, peer>>

Answered ==
  /\ Supervised
  /\ Take(N!Answered(The(supervisor), runs, engine # "inquorate"))
  /\ UNCHANGED <<setup, power, runs, admitted, engine, lag, revoked, peer>>

(* The fencer's own message returns. The peer receives it too if the target is a member. *)
Granted ==
  /\ Supervised
  /\ ~revoked
  /\ engine = "quorate"
  /\ supervisor' = Some(N!Granted(The(supervisor)))
  /\ Peer(IF peer.member THEN N!AliveDelivered(peer) ELSE peer)
  /\ UNCHANGED <<setup, left, power, runs, marked, admitted, engine, lag>>

Revoked ==
  /\ Supervised
  /\ revoked
  /\ Take(N!Revoked(The(supervisor)))
  /\ UNCHANGED <<setup, power, runs, admitted, engine, lag, revoked, peer>>

Looked(o) ==
  /\ Supervised
  /\ The(supervisor).device # "STOPPED"
  /\ N!Looked(The(supervisor)).outcome = o
  /\ Take(N!Looked(The(supervisor)))
  /\ UNCHANGED <<setup, power, runs, admitted, engine, lag, revoked, peer>>

Crash ==
  /\ Supervised
  /\ supervisor' = None
  /\ left' = IF The(supervisor).device = "ARMED" THEN Closed(FALSE, FALSE) ELSE left
  /\ UNCHANGED <<setup, power, runs, marked, admitted, engine, lag, revoked, peer>>

(* The cluster has moved the resources away. A supervisor opens the device to disarm it. *)
Stopped(nowayout) ==
  /\ Supervised
  /\ ~runs
  /\ The(supervisor).heard > 0
  /\ LET disarms == N!Stopped(The(supervisor))
     IN /\ left' = IF disarms \/ The(supervisor).device = "ARMED"
                   THEN Closed(disarms, nowayout) ELSE left
        /\ marked' = ~disarms
  /\ supervisor' = None
  /\ admitted' = (peer.phase = "idle")
  /\ UNCHANGED <<setup, power, runs, engine, lag, revoked, peer>>

-----------------------------------------------------------------------------
(* The target's resource, engine and fencer *)

ResourceStarts ==
  /\ Alive
  /\ ~runs /\ marked /\ admitted /\ peer.member
  /\ runs' = TRUE
  /\ UNCHANGED <<setup, left, power, supervisor, marked, admitted, engine, lag, revoked, peer>>

ResourceStops ==
  /\ Alive
  /\ runs
  /\ runs' = FALSE
  /\ UNCHANGED <<setup, left, power, supervisor, marked, admitted, engine, lag, revoked, peer>>

(* The peer forms a view without the target. A hanging engine reports nothing of that. *)
TargetLeft(hangs) ==
  /\ Open
  /\ peer.member
  /\ hangs => power
  /\ peer' = N!TargetLeft(peer)
  /\ engine' = IF hangs THEN "hung" ELSE engine
  /\ lag' = IF power /\ ~hangs THEN Lag ELSE 0
  /\ UNCHANGED <<setup, left, power, runs, supervisor, marked, admitted, revoked>>

(* The engine of a lost target notices it, or hangs before that. *)
EngineBecomes(next) ==
  /\ Alive
  /\ ~peer.member
  /\ engine \notin {"inquorate", next}
  /\ engine' = next
  /\ lag' = 0
  /\ UNCHANGED <<setup, left, power, runs, supervisor, marked, admitted, revoked, peer>>

TargetJoined ==
  /\ Alive
  /\ ~peer.member
  /\ engine' = "quorate"
  /\ lag' = 0
  /\ Peer(N!TargetJoined(peer))
  /\ UNCHANGED <<setup, left, power, runs, supervisor, marked, admitted>>

(* For a member, the restart is a leave and a join. *)
FencerRestarts ==
  /\ Alive
  /\ revoked
  /\ ~peer.member
  /\ revoked' = N!Recalled(revoked)
  /\ UNCHANGED <<setup, left, power, runs, supervisor, marked, admitted, engine, lag, peer>>

-----------------------------------------------------------------------------
(* The peer *)

WaitOrdered ==
  /\ Open
  /\ peer.phase = "idle"
  /\ Peer(N!Begin(peer))
  /\ admitted' = marked
  /\ UNCHANGED <<setup, left, power, runs, supervisor, marked, engine, lag>>

TimerFired ==
  /\ peer.phase = "waiting"
  /\ peer.timer = 0
  /\ peer' = N!TimerFired(peer)
  /\ UNCHANGED <<setup, left, power, runs, supervisor, marked, admitted, engine, lag, revoked>>

(* The target returns from its reset, and its first message has another boot. *)
Rebooted ==
  /\ ~power /\ ~peer.member /\ peer.known
  /\ N!IsWaiting(peer)
  /\ peer' = N!Succeed(N!TargetJoined(peer))
  /\ UNCHANGED <<setup, left, power, runs, supervisor, marked, admitted, engine, lag, revoked>>

Next ==
  \/ \E magicClose \in BOOLEAN, twoNode \in BOOLEAN, o \in {"Taken", "NO_MAGIC_CLOSE", "TWO_NODE"} :
       Installed(magicClose, twoNode, o)
  \/ Tick
  \/ Started
  \/ Answered
  \/ Granted
  \/ Revoked
  \/ \E o \in {"Taken", "FENCED", "NO_QUORUM", "NO_SIGN_OF_LIFE", "SILENT_ROLE"} : Looked(o)
  \/ Crash
  \/ \E nowayout \in BOOLEAN : Stopped(nowayout)
  \/ ResourceStarts
  \/ ResourceStops
  \/ \E hangs \in BOOLEAN : TargetLeft(hangs)
  \/ \E next \in {"inquorate", "hung"} : EngineBecomes(next)
  \/ TargetJoined
  \/ FencerRestarts
  \/ WaitOrdered
  \/ TimerFired
  \/ Rebooted

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

(* Promise 2: a node that holds a resource is not treated as safe. *)
FencedIsHarmless == peer.phase = "succeeded" => ~runs

(* A target that is a member learns of the order as soon as the peer has seen it. *)
MemberIsTold == (power /\ peer.member /\ peer.known /\ peer.phase = "waiting") => revoked

(* Promise 7: the device of a supervisor that has learned of it counts. *)
FencedIsArmed ==
  (IsSome(supervisor) /\ The(supervisor).revoked) => The(supervisor).device # "STOPPED"

(* A supervisor that has learned of it feeds no more, also without resources. *)
FencedIsNotFed ==
  [][(IsSome(supervisor) /\ IsSome(supervisor') /\ The(supervisor).revoked /\ marked)
       => left' <= left]_vars

(* Promise 8: without nowayout, an orderly stop costs no reset. *)
OrderlyStopDisarms == [][(peer.phase = "idle" /\ Stopped(FALSE)) => left' = 0]_vars

=============================================================================
