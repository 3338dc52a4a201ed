------------------------------ MODULE Handover ------------------------------
(***************************************************************************)
(* Leaving in order is a handover. Each node has one vote on who may begin *)
(* a term of the CIB. A node that leaves gives its votes to one that       *)
(* stays, and gets its own back when it has the newest CIB again.          *)
(*                                                                         *)
(* The engine is not trusted: any set of running nodes may be quorate, as  *)
(* with two nodes, a quorum device or last_man_standing. Nodes stop and    *)
(* start in any order, also in the middle of a handover, and any report    *)
(* may be lost. A round and a change are one step each; Cib has how they   *)
(* come about. One of two nodes may also lead after a fencing, as in       *)
(* Leadership.                                                             *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
  Node,
  Movable,  \* whose votes may move
  MaxMoves  \* how often each

VARIABLES
  node,     \* each controller: Down, or [known, moves, inStep, fenced]
  disk,     \* the votes on stable storage
  term,     \* the keepers of the term in which each replica takes changes
  current   \* the replicas that have stored every acknowledged change

vars == <<node, disk, term, current>>

N == INSTANCE HandoverNode

Down == <<>>
NoMoves == <<>>
Up(n) == node[n] # Down
Running == {n \in Node : Up(n)}
Two == Cardinality(Node) = 2

Started(votes) == [known |-> votes, moves |-> NoMoves, inStep |-> FALSE, fenced |-> FALSE]

Init ==
  /\ node = [n \in Node |-> Started(N!AtHome)]
  /\ disk = [n \in Node |-> N!AtHome]
  /\ term = [n \in Node |-> N!NoKeepers]
  /\ current = Node

Intended(n) ==
  IF node[n].moves = NoMoves THEN node[n].known ELSE N!Merged(node[n].known, node[n].moves)

RECURSIVE Reported(_)
Reported(nodes) ==
  IF nodes = {} THEN N!AtHome
  ELSE N!Merged(node[N!First(nodes)].known, Reported(nodes \ {N!First(nodes)}))

(* The keepers of the term that these nodes may begin. *)
KeepersOf(nodes) ==
  LET withheld == {n \in nodes : node[n].moves # NoMoves}
      byVotes == N!Keepers(Reported(nodes), nodes, withheld)
      dc == N!First(nodes)
  IN IF byVotes # N!NoKeepers THEN byVotes
     ELSE IF Two /\ node[dc].inStep /\ node[dc].fenced /\ N!HoldsOwn(Intended(dc), dc)
          THEN [nodes |-> nodes, needed |-> 1]
          ELSE N!NoKeepers

-----------------------------------------------------------------------------
(* These nodes report their votes and promise a round. It reaches its end on who, or on nobody. *)
Round(nodes, who) ==
  /\ nodes # {} /\ nodes \subseteq Running /\ who \subseteq nodes
  /\ IF who = {} THEN TRUE
     ELSE KeepersOf(nodes) # N!NoKeepers /\ Cardinality(who) >= KeepersOf(nodes).needed
  /\ node' = [n \in Node |->
               IF n \in nodes
               THEN [node[n] EXCEPT !.known = Reported(nodes),
                                    !.fenced = @ /\ nodes # Node,
                                    !.inStep = @ \/ (Two /\ who = Node)]
               ELSE node[n]]
  /\ term' = [n \in Node |-> IF n \in who THEN KeepersOf(nodes)
                             ELSE IF n \in nodes THEN N!NoKeepers ELSE term[n]]
  /\ current' = current \cup who
  /\ UNCHANGED disk

InTerm(keepers) == {n \in Node : term[n] = keepers}

TakesChanges(keepers) == keepers # N!NoKeepers /\ Cardinality(InTerm(keepers)) >= keepers.needed

(* A change is acknowledged that only these replicas have stored. *)
Changed(who) ==
  /\ who # {}
  /\ LET keepers == term[N!First(who)] IN
     /\ keepers # N!NoKeepers
     /\ who \subseteq InTerm(keepers) /\ Cardinality(who) >= keepers.needed
  /\ current' = who
  /\ UNCHANGED <<node, disk, term>>

(* Votes move only to nodes that have, and will have, every change of the term. *)
MayMoveTo(n, others) ==
  /\ Up(n)
  /\ N!IsUnanimous(term[n])
  /\ others \subseteq term[n].nodes \ {n}

Moves(n, after) ==
  /\ after # Intended(n)
  /\ \A o \in Node : after[o].moves <= IF o \in Movable THEN MaxMoves ELSE 0
  /\ node' = [node EXCEPT ![n].moves = after]
  /\ UNCHANGED <<disk, term, current>>

Leaves(n, rest) == MayMoveTo(n, rest) /\ Moves(n, N!HandedOver(Intended(n), n, rest))

Returns(n, owners) == MayMoveTo(n, owners) /\ Moves(n, N!Returned(Intended(n), n, owners))

(* Only now may the moves be reported. *)
Stored(n) ==
  /\ Up(n) /\ disk[n] # Intended(n)
  /\ disk' = [disk EXCEPT ![n] = Intended(n)]
  /\ node' = [node EXCEPT ![n].known = Intended(n), ![n].moves = NoMoves]
  /\ UNCHANGED <<term, current>>

Received(n, from) ==
  /\ Up(n) /\ Up(from)
  /\ node' = [node EXCEPT ![n].known = N!Merged(@, node[from].known)]
  /\ node' # node
  /\ UNCHANGED <<disk, term, current>>

(* The controller ends, in order or not. Its replica may go on for some time. *)
Stopped(n) ==
  /\ Up(n)
  /\ node' = [node EXCEPT ![n] = Down]
  /\ UNCHANGED <<disk, term, current>>

Booted(n) ==
  /\ ~Up(n)
  /\ node' = [node EXCEPT ![n] = Started(disk[n])]
  /\ term' = [term EXCEPT ![n] = N!NoKeepers]
  /\ UNCHANGED <<disk, current>>

Fenced(n) ==
  /\ Two /\ Up(n)
  /\ node' = [m \in Node |-> IF m = n THEN [node[n] EXCEPT !.fenced = TRUE] ELSE Down]
  /\ term' = [m \in Node |-> IF m = n THEN term[n] ELSE N!NoKeepers]
  /\ UNCHANGED <<disk, current>>

Next ==
  \/ \E nodes \in SUBSET Node, who \in SUBSET Node : Round(nodes, who)
  \/ \E who \in SUBSET Node : Changed(who)
  \/ \E n \in Node, rest \in SUBSET Node : Leaves(n, rest)
  \/ \E n \in Node, owners \in SUBSET Node : Returns(n, owners)
  \/ \E n \in Node, from \in Node : Received(n, from)
  \/ \E n \in Node : Stored(n) \/ Stopped(n) \/ Booted(n) \/ Fenced(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
MayLead(nodes) == nodes # {} /\ nodes \subseteq Running /\ KeepersOf(nodes) # N!NoKeepers

(* Promise 3: whoever may begin a term has every acknowledged change. *)
LeadersHaveAll == \A nodes \in SUBSET Node : MayLead(nodes) => nodes \cap current # {}

(* Promise 4: a term that was replaced acknowledges nothing. *)
OneTermTakesChanges ==
  \A a, b \in Node : TakesChanges(term[a]) /\ TakesChanges(term[b]) => term[a] = term[b]

(* Both stop, and the one that left first starts alone: it waits, whomever it fences. *)
FirstToLeaveWaits ==
  Two => \A n \in Running : ~N!HoldsOwn(node[n].known, n) => ~MayLead({n})

(* However the nodes have stopped, they come back when all are there. *)
AllComeBack == Running = Node => MayLead(Node)

=============================================================================
