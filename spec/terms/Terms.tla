-------------------------------- MODULE Terms -------------------------------
(***************************************************************************)
(* The machine of node 1 alone, with any event of an alphabet in any       *)
(* state. These graphs are compared with the code.                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Drafts

CONSTANTS
  Alphabet,
  Size,      \* of the cluster
  Minority,  \* whether the engine may give quorum to a minority
  Readable   \* whether the stored votes could be read

VARIABLES node, does

Everybody == 1..Size

ListOf(nodes) ==
  [nodes |-> [n \in nodes |-> "id"], minorityQuorum |-> Minority, watchdogResetTime |-> 1000]

Listed == ListOf(Everybody)
N == INSTANCE TermsNode
Stored == IF Readable THEN Some(N!NoVotes) ELSE None

Round == <<2, 1>>
Replicas == <<5, 1>>

View(nodes, members, quorum) ==
  [nodes |-> nodes, members |-> members, quorum |-> quorum, quorate |-> Cardinality(nodes) >= quorum]

Home == [entries |-> [n \in Everybody |-> [moves |-> 0, holder |-> n]]]
Moved(owner, moves, holder) == [Home EXCEPT !.entries[owner] = [moves |-> moves, holder |-> holder]]

Report(sender, votes, withheld, leaving) ==
  [type |-> "ReportReceived", sender |-> sender,
   report |-> Some([votes |-> votes, withheld |-> withheld, leaving |-> leaving])]

Acknowledged(members, needed) ==
  [type |-> "Acknowledged", round |-> Round, members |-> members,
   keepers |-> IF needed = 0 THEN None ELSE Some([nodes |-> members, needed |-> needed, basis |-> None])]

Offer == Of("OfferObserved", "offer", Some(Round))
Leave(offer, leaving) == [type |-> "LeaveOrdered", offer |-> offer, leaving |-> leaving]

Leaving ==
  {Report(2, Home, FALSE, FALSE), Report(1, Moved(1, 1, 2), FALSE, TRUE), Acknowledged({1, 2}, 2),
   Acknowledged({1, 2}, 0), Offer, Leave(Some(Round), {1}), Leave(Some(Round), {1, 2}),
   Leave(None, {1}), Of("VotesStored", "votes", Moved(1, 1, 2)), Plain("VotesNotStored"),
   Plain("HandoverOverdue")}

Returning ==
  {Report(2, Moved(2, 1, 1), FALSE, FALSE), Report(2, Moved(2, 1, 1), FALSE, TRUE),
   Report(1, N!NoVotes, TRUE, TRUE), Acknowledged(Everybody, 2), Acknowledged(Everybody, 0), Offer,
   Of("OfferObserved", "offer", None), Of("VotesStored", "votes", Moved(2, 2, 2))}

RoundFacts(view, present) ==
  [view |-> view, present |-> present, synchronised |-> FALSE, replicas |-> Some(Replicas),
   choices |-> [ignoresQuorum |-> FALSE, freezes |-> FALSE, needsNoFencing |-> FALSE],
   peers |-> [expectedUp |-> Everybody, expectedDown |-> {}, fenced |-> {}, givenUp |-> {},
              withoutDisk |-> {}]]

(* Each variant differs from the plain facts in one field. *)
Variants(c) ==
  LET absent == Everybody \ c.present
  IN {c, [c EXCEPT !.synchronised = TRUE], [c EXCEPT !.peers.fenced = absent],
      [c EXCEPT !.peers.givenUp = absent], [c EXCEPT !.peers.withoutDisk = {1}],
      [c EXCEPT !.peers.expectedDown = absent, !.peers.expectedUp = c.present],
      [c EXCEPT !.choices.needsNoFencing = TRUE], [c EXCEPT !.choices.freezes = TRUE],
      [c EXCEPT !.choices.ignoresQuorum = TRUE, !.peers.fenced = absent]}

Half == 1..(Size \div 2)
Most == Size \div 2 + 1

AllFacts ==
  UNION {Variants(RoundFacts(view, view.members)) :
           view \in {View(Everybody, Everybody, Most), View(Everybody, {1}, Most),
                     View(Half, Half, Most), View(Half, Half, 1), View(1..Most, 1..Most, 1)}}

Chosen(facts, connected) ==
  [type : {"SourceChosen"}, round : {Round}, source : {1}, replicas : {Replicas},
   connected : connected, roundFacts : facts]

Decisions ==
  Chosen(AllFacts, {TRUE})
    \cup {Acknowledged(Everybody, 0), Report(1, N!NoVotes, FALSE, FALSE),
          Report(2, Moved(2, 1, 1), TRUE, FALSE), Of("SynchroniseFailed", "replicas", Some(Replicas)),
          [type |-> "ConfirmedOff", node |-> Size, view |-> Some(View(Half, Half, 1))],
          Of("ReplicaChanged", "survivors", Some([nodes |-> Half, basis |-> "FENCING"]))}

Reviews ==
  LET alone == RoundFacts(View({1}, {1}, 1), {1})
      all == RoundFacts(View(Everybody, Everybody, Most), Everybody)
      some == {alone, [alone EXCEPT !.peers.fenced = {2}], RoundFacts(View({1}, {1}, 2), {1}),
               [alone EXCEPT !.choices.needsNoFencing = TRUE], all, [all EXCEPT !.peers.withoutDisk = {2}]}
  IN Chosen(some, {TRUE}) \cup Chosen({all}, {FALSE}) \cup {Acknowledged(Everybody, 0)}
       \cup [type : {"RoundObserved"}, round : {Round, <<3, 1>>}, members : {{}, {1}}, roundFacts : some]
       \cup [type : {"SynchronisationObserved", "DiskGracePassed"}, round : {Round}, roundFacts : some]
       \cup [type : {"ConfigurationWanted"}, edits : {<<1>>}, roundFacts : some]
       \cup [type : {"SynchronisationOverdue"}, synchronising : BOOLEAN]

Members ==
  LET one == View({1}, {1}, 2)
      silent == View({1, 2}, {1}, 2)
      two == View({1, 2}, {1, 2}, 2)
  IN [type : {"ViewChanged"}, before : Maybe({one, silent}), view : {one, silent, two}]
       \cup {Report(3, [entries |-> <<[moves |-> 1, holder |-> 3]>>], FALSE, FALSE),
             [type |-> "ReportReceived", sender |-> 3, report |-> None]}
       \cup [type : {"NodesListed"}, present : {{}, {3}},
             list : {Listed, [ListOf({2}) EXCEPT !.watchdogResetTime = 2000]}]
       \cup [type : {"ConfirmedOff"}, node : {2, 4}, view : Maybe({silent, two})]
       \cup [type : {"ShutdownPlanned"}, node : {2}, staying : {{}, {1}}, letGo : {{2}, {3}}]

Events ==
  CASE Alphabet = "leaving" -> Leaving [] Alphabet = "returning" -> Returning
    [] Alphabet = "decisions" -> Decisions [] Alphabet = "reviews" -> Reviews
    [] Alphabet = "members" -> Members

Memories(s) ==
  Cardinality(DOMAIN s.ledger.reports) + Cardinality(s.part.confirmedOff) + Len(s.part.last)
    + Len(s.failedIn) + (IF s.part.companions = {} THEN 0 ELSE 1)

(* A decision is computed after at most two other events. *)
InBounds(s) ==
  /\ Alphabet = "decisions" => s.decided = None /\ Memories(s) <= 2
  /\ Alphabet = "members" => Memories(s) <= 1 /\ N!Entry(s.ledger.known, 1).moves < 2

Outcomes(kind) ==
  CASE kind = "NodesListed" -> {"SAME_NODES"} [] kind = "ConfirmedOff" -> {"NOT_ABSENT"}
    [] kind = "SynchronisationOverdue" -> {"TIMER_OVER"} [] kind = "ConfigurationWanted" -> {"NO_TERM"}
    [] kind = "ShutdownPlanned" -> {"NOT_ITS_TURN"} [] OTHER -> {}

vars == <<node, does>>
Init == node = N!Initial(Stored) /\ does = <<>>

Happens(e, kind, o) ==
  /\ does = <<>> /\ InBounds(node)
  /\ \E step \in {N!Step(1, node, e)} : step.outcome = o /\ node' = step.to /\ does' = step.does

EffectsCarriedOut == does # <<>> /\ does' = <<>> /\ UNCHANGED node

Next ==
  \/ EffectsCarriedOut
  \/ \E e \in Events : \E kind \in {e.type} : \E o \in {"Taken"} \cup Outcomes(kind) : Happens(e, kind, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Promise 3: a node that forgets a move would count a vote that it has given away. *)
ReportedMovesAreStored ==
  Among(does, "ReportVotes") # {} => node.ledger.moves = None /\ IsSome(node.ledger.storage.kept)

OnlyClusterNodesAreConfirmed == node.part.confirmedOff \subseteq Everybody

=============================================================================
