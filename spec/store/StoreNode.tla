----------------------------- MODULE StoreNode -----------------------------
(* One replica of the store for applications. Code: StoreReplica, Trust.   *)
(* A copy has its commands as a log; the code keeps their result.          *)
(*   era       begins with each consent or restore; the revision jumps     *)
(*   holder    the node that may have gone on without a majority, or 0     *)
(*   alone     this node may go on without a majority                      *)
(*   doubtful  the journal was damaged, or is older than it has been       *)
EXTENDS Integers, Sequences, FiniteSets

Empty == [promised |-> 0, alone |-> FALSE, doubtful |-> FALSE,
          era |-> 0, restored |-> FALSE, holder |-> 0, term |-> 0, log |-> <<>>]

Started(copy) ==
  [copy |-> copy, inStep |-> FALSE, peerOut |-> FALSE, view |-> 0, phase |-> "GREETING"]

Greatest(numbers) == CHOOSE x \in numbers : \A y \in numbers : x >= y
Least(numbers) == CHOOSE x \in numbers : \A y \in numbers : x <= y

Hello(s) == [copy |-> s.copy, inStep |-> s.inStep]

Term(hellos) ==
  1 + Greatest(UNION {{hellos[m].copy.promised, hellos[m].copy.term} : m \in DOMAIN hellos})

AsNewInEra(a, b) == a.term > b.term \/ (a.term = b.term /\ Len(a.log) >= Len(b.log))
AsNew(a, b) == a.era > b.era \/ (a.era = b.era /\ AsNewInEra(a, b))
Level(a, b) == AsNew(a, b) /\ AsNew(b, a)

Source(hellos) ==
  LET newest == {m \in DOMAIN hellos : \A o \in DOMAIN hellos : AsNew(hellos[m].copy, hellos[o].copy)}
      alone == {m \in newest : hellos[m].copy.alone}
  IN Least(IF alone = {} THEN newest ELSE alone)

Newest(hellos) == hellos[Source(hellos)].copy

(* These members remember all that they have promised and stored. *)
Intact(hellos) == {m \in DOMAIN hellos : hellos[m].copy.promised > 0 /\ ~hellos[m].copy.doubtful}

Holder(hellos) == IF Newest(hellos).alone THEN Source(hellos) ELSE Newest(hellos).holder

BrandNew(hellos, size) ==
  /\ Cardinality(DOMAIN hellos) = size
  /\ \A m \in DOMAIN hellos : hellos[m].copy.term = 0 /\ hellos[m].copy.era = 0 /\ ~hellos[m].copy.doubtful

(* The newest copy of the members has all that its era has acknowledged. One node of two stands  *)
(* in for both if the other cannot have gone on without it.                                      *)
MayLead(hellos, peerOut, size) ==
  \/ BrandNew(hellos, size)
  \/ /\ Holder(hellos) \in Intact(hellos) \cup {0}
     /\ \/ 2 * Cardinality(Intact(hellos)) > size
        \/ \E m \in Intact(hellos) :
             \/ hellos[m].copy.alone
             \/ size = 2 /\ hellos[m].inStep /\ (peerOut \/ Cardinality(DOMAIN hellos) = 2)

(* A node gives up going on alone only after all others have promised, and so count again. *)
HasTurn(self, hellos, promised) ==
  (self = Source(hellos) /\ Newest(hellos).alone) => promised = DOMAIN hellos \ {self}

Needed(members, size) == Least({(size \div 2) + 1, Cardinality(members)})

BeginView(s, view, members, left) ==
  [s EXCEPT !.view = view, !.phase = "GREETING",
            !.peerOut = Cardinality(members) = 1 /\ (@ \/ left)]

StandAside(s) == [s EXCEPT !.view = 0, !.phase = "GREETING"]

(* The own copy may have acknowledged writes that the other lacks, so it is kept in a file. *)
Displaces(own, other) ==
  IF own.era = other.era THEN own.alone /\ ~own.doubtful /\ own.term < other.term
  ELSE own.term > 0 /\ (~other.restored \/ own.term > other.term)

CatchUp(s, other) ==
  [s EXCEPT !.copy = [other EXCEPT !.promised = s.copy.promised, !.doubtful = s.copy.doubtful,
                                   !.alone = s.copy.alone /\ s.copy.era = other.era]]

Promise(s, hellos, size) ==
  LET count == Cardinality(DOMAIN hellos)
  IN [s EXCEPT !.phase = "PROMISED", !.copy.promised = Term(hellos), !.copy.doubtful = FALSE,
               !.copy.alone = (count = 1 \/ (@ /\ 2 * count <= size))]

Adopt(s, members, size) ==
  [s EXCEPT !.phase = "SERVING", !.inStep = TRUE, !.copy.term = s.copy.promised,
            !.copy.holder = IF Cardinality(members) = 1 THEN Least(members)
                            ELSE IF 2 * Cardinality(members) > size THEN 0 ELSE @]

Accept(s, command) == [s EXCEPT !.copy.log = Append(@, command)]

Restore(s, era) == [StandAside(s) EXCEPT !.copy.era = era, !.copy.restored = TRUE]

Consent(s, self, era) ==
  [StandAside(s) EXCEPT !.copy.era = era, !.copy.restored = FALSE, !.copy.holder = self,
                        !.copy.alone = TRUE, !.copy.doubtful = FALSE,
                        !.copy.promised = Greatest({@, 1})]

=============================================================================
