--------------------------- MODULE WatchdogPolicy ---------------------------
(***************************************************************************)
(* Which watchdogs count as fencing (protocol.watchdog.WatchdogPolicy).    *)
(* Times are seconds. The policy p has the fields automatic, configured    *)
(* and ignoresQuorum.                                                      *)
(***************************************************************************)
EXTENDS Integers, Drafts

IsSet(p) == p.automatic \/ p.configured > 0

(* The cluster waits at least twice a watchdog's timeout. *)
IsLongEnough(p, timeout) == timeout > 0 /\ (p.automatic \/ p.configured >= 2 * timeout)

(* How long to wait for a node's reset, or why that proves nothing. A node without quorum may be *)
(* the one that is to be fenced, so it has no targets.                                           *)
Target(p, quorate, timeout, reset) ==
  IF ~quorate \/ ~IsSet(p) \/ timeout = 0 THEN None
  ELSE IF p.ignoresQuorum THEN Some([refusal |-> "QUORUM_IGNORED"])
  ELSE IF ~IsLongEnough(p, timeout) THEN Some([refusal |-> "WATCHDOG_TIMEOUT"])
  ELSE IF reset = 0 THEN Some([refusal |-> "OLD_TARGET"])
  ELSE Some([wait |-> Larger(reset, Larger(2 * timeout, p.configured))])

(* Why a node with this watchdog may not join. *)
Conflict(p, timeout) ==
  IF ~IsSet(p) \/ IsLongEnough(p, timeout) THEN "" ELSE IF timeout = 0 THEN "no watchdog" ELSE "too short"

=============================================================================
