------------------------------ MODULE Proposals -----------------------------
(***************************************************************************)
(* The machine alone, with any event of an alphabet in any state. These    *)
(* graphs are compared with the code.                                      *)
(***************************************************************************)
EXTENDS Integers, Drafts

CONSTANT Alphabet
VARIABLES node, does

N == INSTANCE ProposalsNode WITH MaxWaiting <- 2

Old == <<1, 1>>
New == <<2, 1>>

Wanted(purpose, round, edit) ==
  Of("EditsWanted", "batch", [purpose |-> purpose, round |-> round, subject |-> "", edits |-> <<edit>>])

Results(variants) == [type : {"ResultsWanted"}, round : {Old}, edits : {<<9>>}, further : variants]
FurtherResults(kind, coming, busy) == Some([kind |-> kind, coming |-> coming, busy |-> busy])
Flush == Of("FlushDue", "ready", TRUE)

Answers ==
  {Wanted("CONFIGURATION", Old, 1), Wanted("LEDGER", Old, 2), Wanted("HISTORY", Old, 3), Flush,
   Plain("Rested"), Plain("SteppedDown"), Of("CibLost", "seen", Old), Of("CibLost", "seen", New)}
    \cup [type : {"EditsAccepted"}, number : {0, 1}, version : {4}, seen : {Old, New}]
    \cup [type : {"EditsRefused"}, number : {1}, again : BOOLEAN, seen : {Old}]

Order ==
  {Wanted("UPKEEP", Old, 1), Wanted("UPKEEP", New, 2), Wanted("LEDGER", Old, 3), Flush,
   Of("FlushDue", "ready", FALSE), Plain("ResultsOutdated"), Plain("SteppedDown"),
   Plain("GatheringPassed"), [type |-> "IdChanged", old |-> "1", id |-> "2"]}
    \cup Results({None, FurtherResults("MONITOR", 0, TRUE)})

Gathering ==
  Results({FurtherResults("OPERATION", coming, TRUE) : coming \in 0..2}
            \cup {FurtherResults("MONITOR", 0, busy) : busy \in BOOLEAN}
            \cup {FurtherResults("PROBE", coming, TRUE) : coming \in {0, 1, 15, 16, 300}})

Events ==
  CASE Alphabet = "answers" -> Answers [] Alphabet = "order" -> Order
    [] Alphabet = "gathering" -> Gathering

InBounds(s) == s.last <= 1 /\ Len(s.waiting) + s.last <= 2

Outcomes(kind) == IF kind \in {"EditsAccepted", "EditsRefused", "CibLost"} THEN {"NOT_ASKED"} ELSE {}

vars == <<node, does>>
Init == node = N!Initial /\ does = <<>>

Happens(e, kind, o) ==
  /\ does = <<>> /\ InBounds(node)
  /\ \E step \in {N!Step(1, node, e)} : step.outcome = o /\ node' = step.to /\ does' = step.does

EffectsCarriedOut == does # <<>> /\ does' = <<>> /\ UNCHANGED node

Next ==
  \/ EffectsCarriedOut
  \/ \E e \in Events : \E kind \in {e.type} : \E o \in {"Taken"} \cup Outcomes(kind) : Happens(e, kind, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Edits are made in the order in which they were wanted. *)
OneProposalAtATime == [][node'.last # node.last => node.underWay = None]_vars

(* Promise 4: the replicas can refuse the edits of a replaced DC. *)
EditsOfTheDcHaveItsEpoch ==
  \A proposal \in Among(does, "Propose") : N!IsOfDc(The(node.underWay)) => IsSome(proposal.epoch)

=============================================================================
