---------------------------- MODULE HistoriesNode ----------------------------
(***************************************************************************)
(* How replicas compare and join their histories: the classes Lineage and  *)
(* BestCib of the code. A copy is a record of                              *)
(*   holds      its changes. Their number is its version, their set is its *)
(*              digest                                                     *)
(*   term       10 * the number of the epoch + its coordinator             *)
(*   trunk      the last position [term, holds] on the trunk that it knows *)
(*   branches   the same for the branch of each coordinator                *)
(*   takeovers  how often survivors have taken over without a proof        *)
(*   survivors  [nodes, basis] of its term, or NoSurvivors                 *)
(*   displaced  the last round in which each node's copy has lost, or 0    *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANT Node

NoSurvivors == <<>>
Origin == [term |-> 0, holds |-> {}]

Max(numbers) == CHOOSE a \in numbers : \A b \in numbers : a >= b
Order(position) == 10 * position.term + Cardinality(position.holds)
Latest(positions) == CHOOSE a \in positions : \A b \in positions : Order(a) >= Order(b)

(* A term without changes adds nothing. *)
Includes(a, b) == Order(a) >= Order(b) \/ a.holds = b.holds

Covers(a, b) == Includes(a.trunk, b.trunk) /\ \A n \in Node : Includes(a.branches[n], b.branches[n])

Rank(c) == ((c.takeovers * 100 + c.trunk.term) * 10 + Cardinality(c.holds)) * 100 + c.term

(* The winner among the copies that no other copy extends; of equals the first node. *)
Best(copies) ==
  LET Extends(a, b) == Covers(copies[a], copies[b]) /\ ~Covers(copies[b], copies[a])
      heads == {n \in DOMAIN copies : \A o \in DOMAIN copies : ~Extends(o, n)}
  IN CHOOSE n \in heads : \A o \in heads : Rank(copies[n]) * 10 - n >= Rank(copies[o]) * 10 - o

Joined(copies, round) ==
  LET best == copies[Best(copies)]
      all == {copies[n] : n \in DOMAIN copies}
      trunk == Latest({c.trunk : c \in all})
  IN [holds |-> best.holds,
      term |-> Max({c.term : c \in all}),
      trunk |-> trunk,
      branches |-> [n \in Node |-> Latest({c.branches[n] : c \in all})],
      takeovers |-> Max({c.takeovers : c \in all}),
      survivors |-> IF trunk = best.trunk THEN best.survivors ELSE NoSurvivors,
      displaced |-> [n \in Node |-> IF n \in DOMAIN copies /\ ~Covers(best, copies[n]) THEN round
                                    ELSE Max({c.displaced[n] : c \in all})]]

(* Also if the copy has lost in a round whose end the node has missed. *)
SetsAside(self, own, joined) == joined.displaced[self] # own.displaced[self] /\ own.holds # joined.holds

IsBranch(survivors) == survivors # NoSurvivors /\ survivors.basis # "FENCING"

Begun(c, term, survivors) ==
  [c EXCEPT !.term = term,
            !.survivors = survivors,
            !.trunk = IF IsBranch(survivors) THEN @ ELSE [term |-> term, holds |-> c.holds],
            !.takeovers = IF survivors # NoSurvivors /\ survivors.basis = "TAKEOVER" /\ survivors # c.survivors
                          THEN @ + 1 ELSE @]

Changed(c, change) ==
  LET position == [term |-> c.term, holds |-> c.holds \cup {change}] IN
  IF IsBranch(c.survivors)
  THEN [c EXCEPT !.holds = position.holds, !.branches[c.term % 10] = position]
  ELSE [c EXCEPT !.holds = position.holds, !.trunk = position]

=============================================================================
