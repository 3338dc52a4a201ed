---------------------------- MODULE HandoverNode ----------------------------
(***************************************************************************)
(* How a controller counts and moves votes: the classes Votes and          *)
(* VoteRules of the code. A table of votes maps each owner to              *)
(* [moves, holder]: how often the vote has moved, and who has it.          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANT Node

NoKeepers == <<>>
Majority == Cardinality(Node) \div 2 + 1
First(nodes) == CHOOSE n \in nodes : \A o \in nodes : n <= o

AtHome == [o \in Node |-> [moves |-> 0, holder |-> o]]

Merged(a, b) == [o \in Node |-> IF b[o].moves > a[o].moves THEN b[o] ELSE a[o]]

HeldBy(votes, holders) == {o \in Node : votes[o].holder \in holders}

HoldsOwn(votes, n) == votes[n].holder = n

(* A majority of the votes may begin a term, and so may all nodes together. If one of them     *)
(* lacks its own vote, a majority of nodes need not hold a majority of votes: all have to store. *)
Keepers(votes, present, withheld) ==
  LET counted == HeldBy(votes, present \ withheld)
      size == Cardinality(present)
      eachHasItsOwn == \A n \in present : n \in counted /\ HoldsOwn(votes, n)
  IN IF present = Node \/ Cardinality(counted) >= Majority
     THEN [nodes |-> present,
           needed |-> IF eachHasItsOwn /\ Majority < size THEN Majority ELSE size]
     ELSE NoKeepers

IsUnanimous(keepers) == keepers # NoKeepers /\ keepers.needed = Cardinality(keepers.nodes)

Moved(votes, owners, To(_)) ==
  [o \in Node |-> IF o \in owners THEN [moves |-> votes[o].moves + 1, holder |-> To(o)]
                  ELSE votes[o]]

(* A node that leaves keeps its votes if the rest does not need them. *)
HandedOver(votes, self, rest) ==
  IF rest = {} \/ Cardinality(HeldBy(votes, rest)) >= Majority THEN votes
  ELSE Moved(votes, HeldBy(votes, {self}), LAMBDA o : IF o \in rest THEN o ELSE First(rest))

Returned(votes, self, owners) == Moved(votes, HeldBy(votes, {self}) \cap owners, LAMBDA o : o)

=============================================================================
