----------------------------- MODULE StoreNode -----------------------------
(* One replica of the store for applications. Code: StoreReplica. A copy   *)
(* has the commands that made it as a log; the code keeps their result.    *)
EXTENDS Integers, Sequences, FiniteSets

Empty == [promised |-> 0, alone |-> FALSE, term |-> 0, log |-> <<>>]

Started(copy) ==
  [copy |-> copy, inStep |-> FALSE, peerOut |-> FALSE, view |-> 0, phase |-> "GREETING"]

Greatest(numbers) == CHOOSE x \in numbers : \A y \in numbers : x >= y
Least(numbers) == CHOOSE x \in numbers : \A y \in numbers : x <= y

Hello(s) == <<s.copy.promised, s.copy.term, Len(s.copy.log)>>

Term(hellos) == 1 + Greatest({hellos[m][1] : m \in DOMAIN hellos})

AsNew(a, b) == a[2] > b[2] \/ (a[2] = b[2] /\ a[3] >= b[3])

Source(hellos) ==
  Least({m \in DOMAIN hellos : \A other \in DOMAIN hellos : AsNew(hellos[m], hellos[other])})

(* One node of two stands in for both if the other cannot, and has nothing that this one lacks. *)
MayLead(s, members, size) ==
  \/ 2 * Cardinality(members) > size
  \/ size = 2 /\ (s.copy.alone \/ (s.inStep /\ s.peerOut))

Needed(members, size) == Least({(size \div 2) + 1, Cardinality(members)})

BeginView(s, view, members, left) ==
  [s EXCEPT !.view = view, !.phase = "GREETING",
            !.peerOut = Cardinality(members) = 1 /\ (@ \/ left)]

Promise(s, hellos) ==
  [s EXCEPT !.phase = "PROMISED", !.copy.promised = Term(hellos),
            !.copy.alone = Cardinality(DOMAIN hellos) = 1]

Adopt(s, log) ==
  [s EXCEPT !.phase = "SERVING", !.inStep = TRUE, !.copy.term = s.copy.promised, !.copy.log = log]

Accept(s, command) == [s EXCEPT !.copy.log = Append(@, command)]

=============================================================================
