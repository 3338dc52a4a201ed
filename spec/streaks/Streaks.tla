---------------------------- MODULE Streaks ----------------------------
(* The machine alone, with any event in any state. The graph is compared with the code. *)
EXTENDS Integers, Drafts, Maps

VARIABLES node, does

N == INSTANCE StreaksNode

Fencing(finished) == [type |-> "Fenced", node |-> 2, finished |-> finished]
Results(active, unstopped) == [type |-> "HistoryChanged", node |-> 2, active |-> active, unstopped |-> unstopped]
Erasure == Of("HistoryErased", "node", 2)

Events ==
  {Fencing("1"), Fencing("2"), Erasure}
    \cup {Results(active, unstopped) : active \in {{}, {"db"}, {"fence"}}, unstopped \in {{}, {"db"}}}

InBounds(s) == \A streak \in Values(s.streaks) : streak.length < 3

vars == <<node, does>>
Init == node = N!Initial /\ does = <<>>

Happens(e, kind, o) ==
  /\ does = <<>> /\ InBounds(node)
  /\ \E step \in {N!Step(1, node, e)} : step.outcome = o /\ node' = step.to /\ does' = step.does

EffectsCarriedOut == does # <<>> /\ does' = <<>> /\ UNCHANGED node

Next ==
  \/ EffectsCarriedOut
  \/ \E e \in Events : \E kind \in {e.type} : \E o \in {"Taken"} : Happens(e, kind, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
After(events) == N!Length(Fold(LAMBDA s, e : N!Step(1, s, e).to, node, events), 2)

(* The count after a fencing, these events, and another fencing. *)
Across(events) == After(<<Fencing("3")>> \o events \o <<Fencing("4")>>)

(* Promise 7: a node that does not join, or whose agent hangs, is held back in the end. *)
SickBootCounts ==
  \A events \in {<<>>, <<Results({}, {}), Results({"fence"}, {"db"})>>,
                 <<Results({"db"}, {}), Erasure, Results({}, {"db"})>>} :
    Across(events) = After(<<Fencing("3")>>) + 1

WorkEndsTheStreak ==
  \A events \in {<<Results({}, {})>>, <<Results({"db"}, {}), Results({}, {"db"})>>} : Across(events) = 1

OneResetCountsOnce == After(<<Fencing("3"), Fencing("3")>>) = After(<<Fencing("3")>>)

=============================================================================
