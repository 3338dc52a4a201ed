----------------------------- MODULE StoreNode -----------------------------
(* One replica of the store for applications. Code: StoreReplica, Hellos.  *)
(* A copy has its commands as a log; the code keeps their result.          *)
(*   era       begins with each consent or restore; the revision jumps     *)
(*   holder    the node that may have gone on without a majority, or 0     *)
(*   alone     this node may go on without a majority                      *)
(*   doubtful  the journal was damaged, or is older than it has been       *)
(*   voters    the members of the store; none before its first term        *)
(*   former    the voters before a change, until an entry follows it       *)
(* A process also knows:                                                   *)
(*   inStep    it has been in a term                                       *)
(*   out       these processes have ended since they shared a view with it *)
EXTENDS Integers, Sequences, FiniteSets

Empty == [promised |-> 0, alone |-> FALSE, doubtful |-> FALSE, voters |-> {}, former |-> {},
          era |-> 0, restored |-> FALSE, holder |-> 0, term |-> 0, log |-> <<>>]

Started(copy) ==
  [copy |-> copy, inStep |-> FALSE, out |-> {}, view |-> 0, phase |-> "GREETING"]

Greatest(numbers) == CHOOSE x \in numbers : \A y \in numbers : x >= y
Least(numbers) == CHOOSE x \in numbers : \A y \in numbers : x <= y

Majority(nodes, voters) == 2 * Cardinality(nodes \cap voters) > Cardinality(voters)

(* The engine's configuration of this node has the nodes `listed`. *)
Hello(s, listed) == [copy |-> s.copy, inStep |-> s.inStep, out |-> s.out, listed |-> listed]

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

Lone(hellos) == {m \in Intact(hellos) : hellos[m].copy.alone /\ hellos[m].copy.era = Newest(hellos).era}

Listed(hellos) == UNION {hellos[m].listed : m \in DOMAIN hellos}

Voters(hellos) == IF Newest(hellos).voters = {} THEN Listed(hellos) ELSE Newest(hellos).voters

BrandNew(hellos) ==
  /\ Voters(hellos) \subseteq DOMAIN hellos
  /\ \A m \in DOMAIN hellos : hellos[m].copy.term = 0 /\ hellos[m].copy.era = 0 /\ ~hellos[m].copy.doubtful

(* Half of the voters has each write of a majority. It stands in for all if the other half cannot *)
(* have gone on without it, and cannot do so later.                                               *)
Suffice(hellos, voters) ==
  \/ Majority(Intact(hellos), voters)
  \/ /\ 2 * Cardinality(Intact(hellos) \cap voters) = Cardinality(voters)
     /\ \A m \in Intact(hellos) \cap voters :
          hellos[m].inStep /\ voters \subseteq DOMAIN hellos \cup hellos[m].out

(* The newest copy of the members has all that its era has acknowledged. *)
MayLead(hellos) ==
  \/ BrandNew(hellos)
  \/ /\ Holder(hellos) \in Intact(hellos) \cup {0}
     /\ \/ Lone(hellos) # {}
        \/ Suffice(hellos, Voters(hellos)) /\ Suffice(hellos, Newest(hellos).former)

(* A term adds or removes one voter: first an absent one goes, then a new one comes, then one   *)
(* that is present goes. Half of the voters drops the others, so that it outlasts its restart.  *)
NextVoters(hellos) ==
  LET voters == Voters(hellos)
      here == DOMAIN hellos
      wanted == {n \in Listed(hellos) : \A m \in here : n \in hellos[m].listed}
      half == Cardinality(here) > 1 /\ ~Majority(here, voters) /\ Lone(hellos) = {}
      With(n) == IF n \in voters THEN voters \ {n} ELSE voters \cup {n}
      Able(nodes) == {n \in nodes : With(n) # {} /\ (Majority(here, With(n)) \/ Lone(hellos) # {})}
      gone == Able({n \in voters \ here : half \/ n \notin wanted})
      new == Able((here \cap wanted) \ voters)
      leaving == Able((here \cap voters) \ wanted)
  IN IF Newest(hellos).voters = {} \/ Newest(hellos).former # {} THEN voters
     ELSE IF gone # {} THEN With(Least(gone))
     ELSE IF new # {} THEN With(Least(new))
     ELSE IF leaving # {} THEN With(Least(leaving))
     ELSE voters

NextFormer(hellos) == IF NextVoters(hellos) = Voters(hellos) THEN Newest(hellos).former ELSE Voters(hellos)

HasMajorities(hellos) ==
  \A voters \in {NextVoters(hellos), NextFormer(hellos)} \ {{}} : Majority(DOMAIN hellos, voters)

NextHolder(hellos) ==
  IF Cardinality(DOMAIN hellos) = 1 THEN Source(hellos)
  ELSE IF HasMajorities(hellos) THEN 0
  ELSE IF Lone(hellos) # {} THEN Least(Lone(hellos))
  ELSE Newest(hellos).holder

(* A node gives up going on alone only after all others have promised, and so count again. *)
HasTurn(self, hellos, promised) ==
  (self = Source(hellos) /\ Newest(hellos).alone) => promised = DOMAIN hellos \ {self}

(* The sets of members whose disks commit an entry. *)
Quorums(hellos) ==
  LET voters == NextVoters(hellos)
  IN IF NextHolder(hellos) = 0 /\ Majority(DOMAIN hellos, voters)
     THEN {nodes \in SUBSET DOMAIN hellos : Majority(nodes, voters)}
     ELSE {DOMAIN hellos}

BeginView(s, view, members, ended) ==
  [s EXCEPT !.view = view, !.phase = "GREETING", !.out = (@ \cup ended) \ members]

StandAside(s) == [s EXCEPT !.view = 0, !.phase = "GREETING"]

(* The own copy may have acknowledged writes that the other lacks, so it is kept in a file. *)
Displaces(own, other) ==
  IF own.era = other.era THEN \/ own.alone /\ ~own.doubtful /\ own.term < other.term
                              \/ {} \notin {own.voters, other.voters} /\ own.voters \cap other.voters = {}
  ELSE own.term > 0 /\ (~other.restored \/ own.term > other.term)

CatchUp(s, other) ==
  [s EXCEPT !.copy = [other EXCEPT !.promised = s.copy.promised, !.doubtful = s.copy.doubtful,
                                   !.alone = s.copy.alone /\ s.copy.era = other.era]]

Promise(s, hellos) ==
  [s EXCEPT !.phase = "PROMISED", !.copy.promised = Term(hellos), !.copy.doubtful = FALSE,
            !.copy.alone = (Cardinality(DOMAIN hellos) = 1 \/ (@ /\ ~s.copy.doubtful /\ ~HasMajorities(hellos)))]

Adopt(s, hellos) ==
  [s EXCEPT !.phase = "SERVING", !.inStep = TRUE, !.copy.term = s.copy.promised,
            !.copy.holder = NextHolder(hellos),
            !.copy.voters = NextVoters(hellos), !.copy.former = NextFormer(hellos)]

(* An entry shows that all members have the term, so the former voters cannot go on unaware. *)
Accept(s, command) == [s EXCEPT !.copy.log = Append(@, command), !.copy.former = {}]

Restore(s, era) == [StandAside(s) EXCEPT !.copy.era = era, !.copy.restored = TRUE]

Consent(s, self, era) ==
  [StandAside(s) EXCEPT !.copy.era = era, !.copy.restored = FALSE, !.copy.holder = self,
                        !.copy.alone = TRUE, !.copy.doubtful = FALSE,
                        !.copy.promised = Greatest({@, 1})]

=============================================================================
