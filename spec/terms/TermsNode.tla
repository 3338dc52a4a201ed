------------------------------ MODULE TermsNode -----------------------------
(***************************************************************************)
(* Whether a DC's round begins a term of the CIB, and how a controller     *)
(* moves its votes (protocol.leadership.Leadership). States, events and    *)
(* effects have the fields of the Java records. The rules are those of     *)
(* HandoverNode and SurvivorsNode, whose properties spec/leadership        *)
(* checks.                                                                 *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Drafts, Maps

CONSTANT Listed  \* the nodes with which the controller was started

H(all) == INSTANCE HandoverNode WITH Node <- all
S == INSTANCE SurvivorsNode

NoVotes == [entries |-> <<>>]

Initial(stored) ==
  [part |-> [companions |-> {}, confirmedOff |-> {}, last |-> None], decided |-> None,
   quorateOnce |-> FALSE, listed |-> None, failedIn |-> None,
   ledger |-> [known |-> IF IsSome(stored) THEN The(stored) ELSE NoVotes, moves |-> None,
               storage |-> [kept |-> stored, busy |-> FALSE], reports |-> <<>>, term |-> None,
               leaving |-> FALSE]]

List(s) == IF IsSome(s.listed) THEN The(s.listed) ELSE Listed
All(s) == DOMAIN List(s).nodes
HandsOver(s) == List(s).minorityQuorum \/ Cardinality(All(s)) = 2
Majority(s) == H(All(s))!Majority
IsMajority(s, nodes) == Cardinality(nodes \cap All(s)) >= Majority(s)

-----------------------------------------------------------------------------
(* Votes. A node without an entry holds its own vote, as does one whose holder was removed. *)

Entry(votes, owner) == At(votes.entries, owner, [moves |-> 0, holder |-> owner])

Table(s, votes) ==
  [owner \in All(s) |-> [Entry(votes, owner) EXCEPT !.holder = IF @ \in All(s) THEN @ ELSE owner]]

IsNewer(a, b) == a.moves > b.moves \/ (a.moves = b.moves /\ a.holder > b.holder)

Merged(a, b) ==
  [entries |-> [o \in DOMAIN a.entries \cup DOMAIN b.entries |->
                  IF ~Has(a.entries, o) \/ (Has(b.entries, o) /\ IsNewer(b.entries[o], a.entries[o]))
                  THEN b.entries[o] ELSE a.entries[o]]]

WithMoves(votes, table) ==
  LET moved == {o \in DOMAIN table : table[o].moves > Entry(votes, o).moves}
  IN Merged(votes, [entries |-> Only(table, moved)])

Intended(s) ==
  IF IsSome(s.ledger.moves) THEN Merged(s.ledger.known, The(s.ledger.moves)) ELSE s.ledger.known

AnyAway(s) == \E o \in All(s) : Table(s, s.ledger.known)[o].holder # o
Reporting(s, flag) == {n \in DOMAIN s.ledger.reports : s.ledger.reports[n][flag]}
HasReports(s, nodes) == nodes \subseteq DOMAIN s.ledger.reports

(* An entry for its own vote shows the others that this node counts votes. *)
Enter(self, s) ==
  LET own == Entry(s.ledger.known, self)
      entry == IF own.holder \in All(s) THEN own ELSE [moves |-> own.moves + 1, holder |-> self]
  IN IF HandsOver(s) \/ s.ledger.known # NoVotes
     THEN [s EXCEPT !.ledger.known = Merged(@, [entries |-> [o \in {self} |-> entry]])] ELSE s

ReportReceived(self, s, e) ==
  LET report == The(e.report)
  IN IF e.report = None THEN Draft([s EXCEPT !.ledger.reports = Without(@, {e.sender})])
     ELSE EmitIf(Draft([s EXCEPT !.ledger.known = Merged(@, report.votes),
                                 !.ledger.reports = With(@, e.sender, report)]),
                 e.sender = self /\ report.leaving /\ ~report.withheld, Plain("Leave"))

(* A node that could not read its votes counts them again after a term of all nodes. *)
Acknowledged(s, e) ==
  LET counted == IsSome(e.keepers)
      hasTerm == counted \/ ~HasReports(s, e.members)
      ofAll == hasTerm /\ All(s) \subseteq e.members
      unanimous == counted /\ H(All(s))!IsUnanimous(The(e.keepers))
      TermOf(keepers) == Some([epoch |-> e.round, keepers |-> keepers, counted |-> counted])
      noted == [s EXCEPT
        !.part.companions = IF counted \/ (hasTerm /\ IsMajority(s, e.members)) THEN e.members ELSE @,
        !.ledger.term = IF unanimous THEN TermOf(The(e.keepers).nodes)
                        ELSE IF ofAll /\ Cardinality(All(s)) = 2 THEN TermOf(All(s)) ELSE None]
  IN Draft(IF ofAll /\ s.ledger.storage.kept = None
           THEN [noted EXCEPT !.ledger.storage = [kept |-> Some(NoVotes), busy |-> FALSE],
                              !.ledger.moves = Some(s.ledger.known)]
           ELSE noted)

MayMove(s, offer) ==
  IsSome(s.ledger.term) /\ offer = Some(The(s.ledger.term).epoch) /\ IsSome(s.ledger.storage.kept)

Others(self, s) == (The(s.ledger.term).keepers \ {self}) \ Reporting(s, "leaving")

LeaveOrdered(self, s, e) ==
  LET rest == IF Cardinality(All(s)) = 2 THEN Others(self, s) ELSE Others(self, s) \ e.leaving
      after == WithMoves(Intended(s), H(All(s))!HandedOver(Table(s, Intended(s)), self, rest))
  IN IF s.ledger.leaving THEN Draft(s)
     ELSE IF /\ MayMove(s, e.offer) /\ The(s.ledger.term).counted
             /\ All(s) \subseteq DOMAIN s.ledger.known.entries /\ after # s.ledger.known
       THEN Taken([s EXCEPT !.ledger.leaving = TRUE, !.ledger.moves = Some(after)],
                  <<Plain("StartHandoverTimer")>>)
     ELSE Taken(s, <<Plain("Leave")>>)

OfferObserved(self, s, offer) ==
  LET after == WithMoves(Intended(s), H(All(s))!Returned(Table(s, Intended(s)), self, Others(self, s)))
      t == IF MayMove(s, offer) /\ ~s.ledger.leaving /\ after # Intended(s)
           THEN [s EXCEPT !.ledger.moves = Some(after)] ELSE s
      storage == t.ledger.storage
      news == IsSome(t.ledger.moves) \/ storage.kept # Some(t.ledger.known)
  IN IF IsSome(storage.kept) /\ ~storage.busy /\ news
     THEN Taken([t EXCEPT !.ledger.storage.busy = TRUE], <<Of("StoreVotes", "votes", Intended(t))>>)
     ELSE Draft(t)

(* A move is reported only when it is stored. *)
VotesStored(s, votes) ==
  LET t == [s EXCEPT !.ledger.known = Merged(@, votes),
                     !.ledger.storage = [kept |-> Some(votes), busy |-> FALSE]]
  IN IF IsSome(s.ledger.moves) /\ Merged(votes, The(s.ledger.moves)) = votes
     THEN Taken([t EXCEPT !.ledger.moves = None],
                <<Of("ReportVotes", "report",
                     [votes |-> t.ledger.known, withheld |-> FALSE, leaving |-> s.ledger.leaving])>>)
     ELSE Draft(t)

VotesNotStored(s) == Taken(s, <<Plain(IF s.ledger.leaving THEN "Leave" ELSE "StartHandoverTimer")>>)

HandoverOverdue(s) ==
  IF s.ledger.leaving THEN Taken(s, <<Plain("Leave")>>)
  ELSE Draft([s EXCEPT !.ledger.storage.busy = FALSE])

-----------------------------------------------------------------------------
(* Whether a round with the facts c begins a term *)

Term(nodes, needed, basis) ==
  [keepers |-> Some([nodes |-> nodes, needed |-> needed, basis |-> basis]), obstacle |-> None]

OfQuorum == [keepers |-> None, obstacle |-> None]
NoTerm(awaits) == [keepers |-> None, obstacle |-> Some([awaits |-> awaits])]
Leads(decision) == decision.obstacle = None
BasisOf(decision) == IF IsSome(decision.keepers) THEN The(decision.keepers).basis ELSE None

WriteQuorum(view) == Larger(view.quorum, Cardinality(view.nodes) \div 2 + 1)

(* Only a round that fails shows that the replica of a missing controller is gone. *)
WithReplica(s, c) ==
  LET gone == IF IsSome(s.failedIn) /\ s.failedIn = c.replicas
              THEN (c.peers.givenUp \cup c.peers.fenced) \cap c.peers.expectedUp ELSE {}
  IN c.view.members \cup (c.view.nodes \ (c.peers.expectedDown \cup gone))

PartOf(s, c) ==
  LET votes == Table(s, Intended(s))
      absent == All(s) \ c.present
      down == c.peers.fenced \cup s.part.confirmedOff \cup (c.peers.expectedDown \ c.view.members)
      own == \A n \in c.present : votes[n].holder \in c.present
      half == own /\ 2 * Cardinality(H(All(s))!HeldBy(votes, c.present)) >= Cardinality(All(s))
      holds == [RUNS_RESOURCES |-> c.view.quorate \/ c.choices.ignoresQuorum,
                HALF_OF_THE_VOTES |-> half,
                MINORITY |-> own /\ (~c.view.quorate \/ (HandsOver(s) /\ ~half)),
                LOWERED_QUORUM |-> c.view.quorate /\ ~HandsOver(s) /\ ~IsMajority(s, c.view.nodes),
                IN_STEP |-> c.present \subseteq s.part.companions,
                ALL_DOWN |-> absent \subseteq down,
                FENCED |-> absent \cap c.peers.fenced # {},
                CONFIRMED |-> absent \cap s.part.confirmedOff # {},
                NEEDS_NO_FENCING |-> c.choices.needsNoFencing]
      newest == IsSome(s.part.last) /\ (Cardinality(c.present) = 1 \/ c.synchronised)
  IN [nodes |-> c.present, facts |-> {fact \in DOMAIN holds : holds[fact]},
      last |-> IF newest THEN The(s.part.last) ELSE S!NoSurvivors]

CountsVotes(s, c) == HasReports(s, c.present) \/ AnyAway(s)

ByVotes(s, c) ==
  LET keepers == H(All(s))!Keepers(Table(s, s.ledger.known), c.present, Reporting(s, "withheld"))
  IN IF c.view.quorate /\ CountsVotes(s, c) /\ keepers # H(All(s))!NoKeepers
     THEN Some(Term(keepers.nodes, keepers.needed, None)) ELSE None

ByReplicas(s, c) ==
  LET left == Cardinality(WithReplica(s, c))
  IN IF \/ CountsVotes(s, c) /\ Cardinality(All(s)) # 2
        \/ ~IsMajority(s, c.view.nodes) \/ ~c.view.quorate
        \/ left < Cardinality(c.view.nodes) /\ left < WriteQuorum(c.view)
       THEN None
     ELSE IF WriteQuorum(c.view) >= Majority(s) THEN Some(OfQuorum)
     ELSE IF IsMajority(s, WithReplica(s, c)) THEN Some(Term(c.view.nodes, Majority(s), None))
     ELSE None

ByNodes(s, c) ==
  LET majority == ByReplicas(s, c)
      basis == S!Basis(PartOf(s, c))
  IN IF \/ c.present = {} \/ basis = "NONE"
        \/ IsSome(majority) /\ (IsMajority(s, c.present) \/ basis = "UNFENCED")
     THEN majority ELSE Some(Term(c.present, Cardinality(c.present), Some(basis)))

Awaits(part, c) ==
  LET runs == "RUNS_RESOURCES" \in part.facts
      afterFencing == S!Basis([part EXCEPT !.facts = @ \cup {"ALL_DOWN", "FENCED"}])
  IN IF runs /\ "ALL_DOWN" \notin part.facts /\ afterFencing # "NONE" THEN "FENCING"
     ELSE IF runs \/ c.choices.freezes THEN "CONSENT" ELSE "NOTHING"

TermDecision(s, c) ==
  LET byVotes == ByVotes(s, c)
      found == IF IsSome(byVotes) THEN byVotes ELSE ByNodes(s, c)
      keepers == The(found).keepers
      storing == WithReplica(s, c) \ c.peers.withoutDisk
      enough == IF IsSome(keepers)
                THEN Cardinality(The(keepers).nodes \cap storing) >= The(keepers).needed
                ELSE Cardinality(storing) >= WriteQuorum(c.view)
  IN IF found = None THEN NoTerm(Awaits(PartOf(s, c), c))
     ELSE IF c.peers.withoutDisk = {} \/ enough THEN The(found) ELSE NoTerm("NOTHING")

-----------------------------------------------------------------------------
(* Rounds *)

SourceChosen(s, e) ==
  LET decision == TermDecision(s, e.roundFacts)
  IN IF ~e.connected THEN Taken(s, <<Of("FailRound", "round", e.round)>>)
     ELSE Taken([s EXCEPT !.decided = Some([round |-> e.round, decision |-> decision])],
                <<[type |-> "Synchronise", round |-> e.round, source |-> e.source,
                   replicas |-> e.replicas, decision |-> decision]>>)

(* A round without a term, or with one before a fencing, is repeated when that has changed. *)
RoundObserved(s, e) ==
  LET old == The(s.decided).decision
      now == TermDecision(s, e.roundFacts)
      outdated == IF Leads(now) THEN ~Leads(old) \/ BasisOf(now) # BasisOf(old)
                  ELSE ~Leads(old) /\ now.obstacle # old.obstacle /\ e.members = e.roundFacts.view.members
      due == /\ IsSome(s.decided) /\ The(s.decided).round = e.round
             /\ ~Leads(old) \/ BasisOf(old) = Some("UNFENCED")
             /\ outdated
  IN EmitIf(Draft(s), due, Of("RepeatRound", "round", e.round))

WithoutDisks(s, e, type) ==
  LET due == /\ s.decided = None \/ Leads(The(s.decided).decision)
             /\ e.roundFacts.peers.withoutDisk # {} /\ ~Leads(TermDecision(s, e.roundFacts))
  IN EmitIf(Draft(s), due, Of(type, "round", e.round))

SynchronisationOverdueOutcome(e) ==
  IF ~e.synchronising THEN "TIMER_OVER"
  ELSE "Taken"

SynchronisationOverdue(s, e) ==
  Guarded(SynchronisationOverdueOutcome(e), s, Taken(s, <<Plain("CallElection")>>))

ConfigurationWantedOutcome(s, e) ==
  IF ~Leads(TermDecision(s, e.roundFacts)) THEN "NO_TERM"
  ELSE "Taken"

ConfigurationWanted(s, e) ==
  Guarded(ConfigurationWantedOutcome(s, e), s,
          Taken(s, <<Of("ProposeConfiguration", "edits", e.edits)>>))

(* Votes move only in a round of a bare majority, so nodes go one per round. *)
ShutdownPlannedOutcome(s, e) ==
  IF HandsOver(s) /\ e.staying # {} /\ e.letGo \ {e.node} # {} THEN "NOT_ITS_TURN"
  ELSE "Taken"

ShutdownPlanned(s, e) ==
  Guarded(ShutdownPlannedOutcome(s, e), s, Taken(s, <<Of("LetGo", "node", e.node)>>))

-----------------------------------------------------------------------------
(* The nodes *)

(* A node that arrives may have met a confirmed node again. *)
ViewChanged(self, s, e) ==
  LET old == The(e.before)
      arrival == IsSome(e.before) /\ (e.view.nodes \ old.nodes) \cup (e.view.members \ old.members) # {}
  IN Draft(Enter(self, [s EXCEPT !.quorateOnce = @ \/ e.view.quorate,
                                 !.part.companions = @ \cap e.view.nodes,
                                 !.part.confirmedOff = IF arrival THEN {} ELSE @]))

(* An added node counts once it is present, and a removed one while it is. *)
Updated(self, s, e) ==
  LET present == e.present \cup {self}
      new == DOMAIN e.list.nodes
      kept == {n \in All(s) : n \in new \/ n \in present} \cup (new \cap present)
  IN [nodes |-> [n \in kept |-> IF n \in All(s) THEN List(s).nodes[n] ELSE e.list.nodes[n]],
      minorityQuorum |-> e.list.minorityQuorum,
      watchdogResetTime |-> Larger(List(s).watchdogResetTime, e.list.watchdogResetTime)]

NodesListedOutcome(self, s, e) ==
  IF Updated(self, s, e) = List(s) THEN "SAME_NODES"
  ELSE "Taken"

NodesListed(self, s, e) ==
  LET list == Updated(self, s, e)
      t == [s EXCEPT !.listed = Some(list)]
  IN Guarded(NodesListedOutcome(self, s, e), s,
       IF list.nodes = List(s).nodes /\ list.minorityQuorum = List(s).minorityQuorum
       THEN Taken(t, <<Plain("AnnounceWatchdog")>>)
       ELSE Taken(Enter(self, t), <<Plain("AnnounceWatchdog"), Plain("RefuseRound")>>))

ConfirmedOffOutcome(s, e) ==
  IF e.node \notin All(s) \/ e.view = None \/ e.node \in The(e.view).members THEN "NOT_ABSENT"
  ELSE "Taken"

ConfirmedOff(s, e) ==
  Guarded(ConfirmedOffOutcome(s, e), s, Draft([s EXCEPT !.part.confirmedOff = @ \cup {e.node}]))

Step(self, s, e) ==
  CASE e.type = "ViewChanged" -> ViewChanged(self, s, e)
    [] e.type = "NodesListed" -> NodesListed(self, s, e)
    [] e.type = "ConfirmedOff" -> ConfirmedOff(s, e)
    [] e.type = "ReplicaChanged" -> Draft([s EXCEPT !.part.last = e.survivors])
    [] e.type = "SourceChosen" -> SourceChosen(s, e)
    [] e.type = "SynchroniseFailed" -> Draft([s EXCEPT !.failedIn = e.replicas])
    [] e.type = "SynchronisationOverdue" -> SynchronisationOverdue(s, e)
    [] e.type = "SynchronisationObserved" -> WithoutDisks(s, e, "FailRound")
    [] e.type = "RoundObserved" -> RoundObserved(s, e)
    [] e.type = "DiskGracePassed" -> WithoutDisks(s, e, "RepeatRound")
    [] e.type = "ConfigurationWanted" -> ConfigurationWanted(s, e)
    [] e.type = "ShutdownPlanned" -> ShutdownPlanned(s, e)
    [] e.type = "ReportReceived" -> ReportReceived(self, s, e)
    [] e.type = "Acknowledged" -> Acknowledged(s, e)
    [] e.type = "OfferObserved" -> OfferObserved(self, s, e.offer)
    [] e.type = "LeaveOrdered" -> LeaveOrdered(self, s, e)
    [] e.type = "VotesStored" -> VotesStored(s, e.votes)
    [] e.type = "VotesNotStored" -> VotesNotStored(s)
    [] e.type = "HandoverOverdue" -> HandoverOverdue(s)

=============================================================================
