------------------------------ MODULE Histories ------------------------------
(***************************************************************************)
(* Parts without a majority take changes at any time, and meet again. One  *)
(* history wins. A node whose copy loses stores it aside before it stores  *)
(* the winner, so no acknowledged change disappears. A round may end on    *)
(* only one of its nodes.                                                  *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
  Node,
  Bases,     \* on which a part without a majority begins a term; "NONE" begins none
  MaxRounds,
  MaxChanges

VARIABLES
  copy,      \* on the disk of each node
  seen,      \* the number of the last epoch that each node has promised
  open,      \* the keepers of each term that takes changes
  aside,     \* the contents of the copies that are set aside
  interrupted,  \* whether a round has ended on only one of its nodes
  rounds, changes

vars == <<copy, seen, open, aside, interrupted, rounds, changes>>

N == INSTANCE HistoriesNode

First(nodes) == CHOOSE n \in nodes : \A o \in nodes : n <= o
IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Node)

Init ==
  /\ copy = [n \in Node |->
              [holds |-> {}, term |-> 11, trunk |-> [term |-> 11, holds |-> {}],
               branches |-> [o \in Node |-> N!Origin], takeovers |-> 0,
               survivors |-> N!NoSurvivors, displaced |-> [o \in Node |-> 0]]]
  /\ seen = [n \in Node |-> 1]
  /\ open = {}
  /\ aside = {}
  /\ interrupted = FALSE /\ rounds = 0 /\ changes = 0

Round(nodes, who, basis) ==
  /\ rounds < MaxRounds
  /\ who # {} /\ who \subseteq nodes /\ (who = nodes \/ Cardinality(who) = 1)
  /\ IF basis = "NONE" THEN Cardinality(nodes) > 1 ELSE IsMajority(nodes) = (basis = "VOTES")
  /\ LET number == N!Max({seen[n] : n \in nodes}) + 1
         epoch == 10 * number + First(nodes)
         joined == N!Joined([n \in nodes |-> copy[n]], epoch)
         survivors == IF basis = "VOTES" THEN N!NoSurvivors ELSE [nodes |-> nodes, basis |-> basis]
         next == IF basis = "NONE" THEN joined ELSE N!Begun(joined, epoch, survivors)
     IN /\ copy' = [n \in Node |-> IF n \in who THEN next ELSE copy[n]]
        /\ seen' = [n \in Node |-> IF n \in nodes THEN number ELSE seen[n]]
        /\ aside' = aside \cup {copy[n].holds : n \in {m \in who : N!SetsAside(m, copy[m], joined)}}
  /\ open' = {keepers \in open : keepers \cap nodes = {}}
               \cup IF who = nodes /\ basis # "NONE" THEN {nodes} ELSE {}
  /\ interrupted' = (interrupted \/ who # nodes)
  /\ rounds' = rounds + 1
  /\ UNCHANGED changes

Changed(nodes) ==
  /\ nodes \in open /\ changes < MaxChanges
  /\ changes' = changes + 1
  /\ copy' = [n \in Node |-> IF n \in nodes THEN N!Changed(copy[n], changes') ELSE copy[n]]
  /\ UNCHANGED <<seen, open, aside, interrupted, rounds>>

Next ==
  \/ \E nodes \in SUBSET Node, who \in SUBSET Node, basis \in Bases \cup {"VOTES"} : Round(nodes, who, basis)
  \/ \E nodes \in SUBSET Node : Changed(nodes)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
NothingIsLostInSilence == 1..changes \subseteq UNION (aside \cup {copy[n].holds : n \in Node})

(* A history that only one part has changed goes on, whatever terms the others have begun. *)
(* A term of the trunk that only one node has stored can look like a conflict later.       *)
OnlyConflictsAreSetAside == changes < 2 /\ ~interrupted => aside = {}

=============================================================================
