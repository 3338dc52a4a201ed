-------------------------- MODULE StreaksNode --------------------------
(***************************************************************************)
(* Counts the fencings of each node since it has last worked               *)
(* (protocol.streaks.Streaks). A streak has the resources that have run    *)
(* since the last fencing, and whether the node's last history was sound.  *)
(***************************************************************************)
EXTENDS Integers, Drafts, Maps

Initial == [streaks |-> <<>>]

Length(s, n) == IF Has(s.streaks, n) /\ ~s.streaks[n].worked THEN s.streaks[n].length ELSE 0

(* Requests that one reset has answered end at the same time, and count once. *)
Fenced(s, e) ==
  IF Has(s.streaks, e.node) /\ s.streaks[e.node].finished = e.finished THEN Draft(s)
  ELSE LET length == Length(s, e.node) + 1
           streak == [length |-> length, finished |-> e.finished, ran |-> {}, worked |-> FALSE]
       IN EmitIf(Draft([streaks |-> With(s.streaks, e.node, streak)]), length > 1,
                 [type |-> "ReportStreak", node |-> e.node, length |-> length])

HistoryChanged(s, e) ==
  LET ran == s.streaks[e.node].ran \cup e.active
  IN Draft([s EXCEPT !.streaks[e.node].ran = ran, !.streaks[e.node].worked = e.unstopped \subseteq ran])

(* A history may change once more between a fencing and its erasure. *)
HistoryErased(s, e) == Draft([s EXCEPT !.streaks[e.node].ran = {}])

Step(self, s, e) ==
  IF e.type = "Fenced" THEN Fenced(s, e)
  ELSE IF ~Has(s.streaks, e.node) THEN Draft(s)
  ELSE IF e.type = "HistoryChanged" THEN HistoryChanged(s, e)
  ELSE HistoryErased(s, e)

=============================================================================
