------------------------------ MODULE Survivors ------------------------------
(***************************************************************************)
(* Parts without a majority. The engine lets any of Parts run resources,   *)
(* as two_node, a quorum device, a tie breaker or no-quorum-policy=ignore  *)
(* can. Nodes fence each other, reboot and meet in any order.              *)
(*                                                                         *)
(* The terms of majorities and of fencing halves form the trunk, which     *)
(* loses no acknowledged change. All other terms are branches; Histories   *)
(* specifies what happens to them. A round and a change are one step each. *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
  Node,
  Parts,     \* the sets of nodes that can form a view, each written as a number: 12 is {1, 2}
  Choices,   \* of the administrator: a subset of {"CONFIRMED", "LOWERED_QUORUM", "NEEDS_NO_FENCING"}
  MaxTerms

VARIABLES
  node,      \* each controller: [companions, fenced, confirmed]
  disk,      \* each replica: [trunk, term, last]
  open,      \* the keepers of each term of the trunk that still takes changes
  current,   \* the replicas that have every acknowledged change of the trunk
  terms      \* how many have begun

vars == <<node, disk, open, current, terms>>

N == INSTANCE SurvivorsNode

RECURSIVE Digits(_)
Digits(number) == IF number = 0 THEN {} ELSE {number % 10} \cup Digits(number \div 10)
Views == {Digits(part) : part \in Parts}

First(nodes) == CHOOSE n \in nodes : \A o \in nodes : n <= o
Dcs == {First(nodes) : nodes \in Views}
IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Node)
IsHalf(nodes) == 2 * Cardinality(nodes) = Cardinality(Node)
Started == [companions |-> {}, fenced |-> {}, confirmed |-> FALSE]

Init ==
  /\ node = [n \in Node |-> [Started EXCEPT !.companions = IF n \in Dcs THEN Node ELSE {}]]
  /\ disk = [n \in Node |-> [trunk |-> 0, term |-> 0, last |-> N!NoSurvivors]]
  /\ open = {Node}
  /\ current = Node
  /\ terms = 0

Newest(nodes) ==
  disk[CHOOSE n \in nodes : \A o \in nodes :
         \/ disk[o].trunk < disk[n].trunk
         \/ disk[o].trunk = disk[n].trunk /\ disk[o].term <= disk[n].term]

If(condition, fact) == IF condition THEN {fact} ELSE {}

AllDown(nodes) == Node \ nodes \subseteq node[First(nodes)].fenced
InStep(nodes) == nodes \subseteq node[First(nodes)].companions

Facts(nodes) ==
  LET dc == node[First(nodes)] IN
  {"RUNS_RESOURCES", IF IsHalf(nodes) THEN "HALF_OF_THE_VOTES" ELSE "MINORITY"}
    \cup (Choices \ {"CONFIRMED"})
    \cup If(AllDown(nodes), "ALL_DOWN")
    \cup If(dc.fenced \ nodes # {}, "FENCED")
    \cup If(dc.confirmed, "CONFIRMED")
    \cup If(InStep(nodes), "IN_STEP")

Basis(nodes) ==
  IF IsMajority(nodes) THEN "VOTES"
  ELSE N!Basis([nodes |-> nodes, facts |-> Facts(nodes), last |-> Newest(nodes).last])

OnTrunk(nodes) == Basis(nodes) \in {"VOTES", "FENCING"}

-----------------------------------------------------------------------------
Seeing(memory, nodes) ==
  [companions |-> memory.companions \cap nodes,
   fenced |-> memory.fenced \ nodes,
   confirmed |-> memory.confirmed /\ memory.fenced \cap nodes = {}]

Without(nodes) == {keepers \in open : keepers \cap nodes = {}}

(* These nodes promise a round. Its term reaches the disks of all, of one, or of none. *)
Round(nodes, who) ==
  /\ who \subseteq nodes /\ (who = nodes \/ Cardinality(who) <= 1)
  /\ who # {} => Basis(nodes) # "NONE" /\ terms < MaxTerms
  /\ terms' = IF who = {} THEN terms ELSE terms + 1
  /\ node' = [n \in Node |->
               IF n \notin nodes \cap Dcs THEN node[n]
               ELSE IF who = nodes /\ IsMajority(nodes)
                    THEN [Seeing(node[n], nodes) EXCEPT !.companions = nodes]
                    ELSE Seeing(node[n], nodes)]
  /\ disk' = [n \in Node |->
               IF n \notin who THEN disk[n]
               ELSE [trunk |-> IF OnTrunk(nodes) THEN terms' ELSE Newest(nodes).trunk,
                     term |-> terms',
                     last |-> IF IsMajority(nodes) THEN N!NoSurvivors
                              ELSE [nodes |-> nodes, basis |-> Basis(nodes)]]]
  /\ open' = Without(nodes) \cup If(who = nodes /\ OnTrunk(nodes), nodes)
  /\ current' = IF nodes \cap current = {} THEN current ELSE current \cup who

Changed(nodes) ==
  /\ nodes \in open
  /\ current' = nodes
  /\ UNCHANGED <<node, disk, open, terms>>

(* A node that boots has left the view of each other node. *)
AfterBoot(target) ==
  [n \in Node |-> IF n = target THEN Started ELSE [node[n] EXCEPT !.companions = @ \ {target}]]

Rebooted(target) ==
  /\ node' = AfterBoot(target)
  /\ open' = Without({target})
  /\ UNCHANGED <<disk, current, terms>>

Fenced(nodes, target) ==
  /\ target \notin nodes
  /\ node' = [AfterBoot(target) EXCEPT ![First(nodes)].fenced = @ \cup {target}]
  /\ open' = Without({target})
  /\ UNCHANGED <<disk, current, terms>>

(* The administrator confirms that the others are off, and may be wrong. *)
Confirmed(nodes) ==
  /\ "CONFIRMED" \in Choices /\ nodes # Node
  /\ node' = [node EXCEPT ![First(nodes)].fenced = Node \ nodes, ![First(nodes)].confirmed = TRUE]
  /\ UNCHANGED <<disk, open, current, terms>>

Next ==
  \/ \E nodes \in Views, who \in SUBSET Node : Round(nodes, who)
  \/ \E nodes \in Views : Changed(nodes) \/ Confirmed(nodes)
  \/ \E nodes \in Views, target \in Node : Fenced(nodes, target)
  \/ \E target \in Node : Rebooted(target)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Promise 3. So the fenced half that returns alone does not continue the trunk. *)
TrunkHasAll == \A nodes \in Views : OnTrunk(nodes) => nodes \cap current # {}

OneTermOnTheTrunk == Cardinality(open) <= 1

(* A half branches only by the administrator's choice, or if a smaller part has branched. *)
HalvesDoNotBranch ==
  (Choices = {} /\ \A nodes \in Views : IsHalf(nodes) \/ IsMajority(nodes))
    => \A nodes \in Views : Basis(nodes) = "NONE" \/ OnTrunk(nodes)

SurvivorsCarryOn == \A nodes \in Views : InStep(nodes) /\ AllDown(nodes) => Basis(nodes) # "NONE"

(* The keepers of the last term need no memory but their disks. *)
RebootedSurvivorsCarryOn ==
  \A nodes \in Views :
    (\A n \in nodes : disk[n].term = terms /\ disk[n].last # N!NoSurvivors /\ disk[n].last.nodes = nodes)
      => Basis(nodes) # "NONE"

ChoicesAreObeyed ==
  \A nodes \in Views :
    (\/ "NEEDS_NO_FENCING" \in Choices
     \/ AllDown(nodes) /\ (node[First(nodes)].confirmed \/ "LOWERED_QUORUM" \in Choices))
      => Basis(nodes) # "NONE"

=============================================================================
