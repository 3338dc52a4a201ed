---------------------------- MODULE PolicyCases -----------------------------
(* The laws of WatchdogPolicy. The table DeviceCases of status compares the rules with the code. *)
EXTENDS WatchdogPolicy

VARIABLE c

Init == c \in [policy : [automatic : BOOLEAN, configured : {0, 9, 10, 30}, ignoresQuorum : BOOLEAN],
               quorate : BOOLEAN, timeout : {0, 5}, reset : {0, 7, 12}]
Spec == Init /\ [][UNCHANGED c]_c

Answer == Target(c.policy, c.quorate, c.timeout, c.reset)

(* An assumption of module Watchdog. *)
OnlyQuorumWaitsForAWatchdog == ~c.quorate => Answer = None

WaitCoversTheReset ==
  IF Answer = None THEN TRUE
  ELSE "wait" \in DOMAIN The(Answer) => \A least \in {2 * c.timeout, c.reset} : least > 0 /\ The(Answer).wait >= least

=============================================================================
