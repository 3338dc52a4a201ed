---------------------------- MODULE ProposalsNode ---------------------------
(***************************************************************************)
(* The queue of a controller's edits of the CIB                            *)
(* (protocol.proposals). States, events and effects have the fields        *)
(* of the Java records. An edit and a version of the CIB are numbers.      *)
(***************************************************************************)
EXTENDS Integers, Sequences, Drafts

CONSTANT MaxWaiting

Initial == [last |-> 0, underWay |-> None, waiting |-> <<>>, resting |-> FALSE, reached |-> 0]

IsOfDc(batch) == batch.purpose \notin {"RESULTS", "GATHERED", "HISTORY"}
PrecedesPlan(batch) == IsOfDc(batch) /\ batch.purpose # "LEDGER"
IsGathered(batch) == batch.purpose = "GATHERED"
Batches(s) == {s.waiting[i] : i \in DOMAIN s.waiting}

(* The ledger overtakes gathered results, and nothing else. *)
Plus(s, batch) ==
  [s EXCEPT !.waiting = IF batch.purpose = "LEDGER" /\ \A other \in Batches(s) : IsGathered(other)
                        THEN <<batch>> \o @ ELSE Append(@, batch)]

Waits(further, begun) ==
  CASE further.kind = "OPERATION" -> further.coming >= (IF begun THEN 1 ELSE 2)
    [] further.kind = "PROBE" -> further.coming >= (IF begun THEN 1 ELSE 16)
    [] further.kind = "MONITOR" -> begun \/ further.busy

Patience(further) ==
  CASE further.kind = "OPERATION" -> 50
    [] further.kind = "PROBE" -> IF further.coming > 200 THEN 1000 ELSE 5 * further.coming
    [] further.kind = "MONITOR" -> 150

ResultsWanted(s, e) ==
  LET further == The(e.further)
      begun == \E batch \in Batches(s) : IsGathered(batch) /\ batch.subject = further.kind
      With(purpose, subject) ==
        Draft(Plus(s, [purpose |-> purpose, round |-> e.round, subject |-> subject, edits |-> e.edits]))
  IN IF Len(s.waiting) >= MaxWaiting THEN Taken(s, <<Plain("AskHistory")>>)
     ELSE IF e.further = None \/ ~Waits(further, begun) THEN With("RESULTS", "")
     ELSE EmitIf(With("GATHERED", further.kind), ~begun,
                 [type |-> "StartGathering", kind |-> further.kind, after |-> Patience(further)])

Release(s) ==
  LET Released(batch) == IF IsGathered(batch) THEN [batch EXCEPT !.purpose = "RESULTS"] ELSE batch
  IN Taken([s EXCEPT !.waiting = Fold(LAMBDA all, batch : Append(all, Released(batch)), <<>>, @)],
           <<Plain("CancelGathering")>>)

(* Results, and the DC's upkeep, share a proposal. *)
Sharing(waiting) ==
  LET Joins(i) == /\ waiting[1].purpose \in {"RESULTS", "UPKEEP"}
                  /\ waiting[i].purpose = waiting[1].purpose /\ waiting[i].round = waiting[1].round
  IN CHOOSE n \in DOMAIN waiting : (\A i \in 2..n : Joins(i)) /\ (n = Len(waiting) \/ ~Joins(n + 1))

FlushDue(s, ready) ==
  LET blocked == /\ s.waiting # <<>> /\ ~IsGathered(s.waiting[Len(s.waiting)])
                 /\ \E batch \in Batches(s) : IsGathered(batch)
      d == IF blocked THEN Release(s) ELSE Draft(s)
      waiting == d.to.waiting
      n == Sharing(waiting)
      batch == [waiting[1] EXCEPT
                  !.edits = Fold(LAMBDA all, one : all \o one.edits, <<>>, SubSeq(waiting, 1, n))]
  IN IF IsSome(s.underWay) \/ waiting = <<>> \/ IsGathered(waiting[1]) \/ s.resting \/ ~ready THEN d
     ELSE Emit([d EXCEPT !.to.last = @ + 1, !.to.underWay = Some(batch),
                         !.to.waiting = SubSeq(waiting, n + 1, Len(waiting))],
               [type |-> "Propose", number |-> s.last + 1, edits |-> batch.edits,
                epoch |-> IF IsOfDc(batch) THEN Some(batch.round) ELSE None])

AnswerOutcome(s, number) ==
  IF s.underWay = None \/ s.last # number THEN "NOT_ASKED"
  ELSE "Taken"

Answered(s) == [s EXCEPT !.underWay = None]

(* A batch is proposed again, unless the round is over whose DC wanted it. *)
Again(s, seen) ==
  LET batch == The(s.underWay)
  IN [Answered(s) EXCEPT !.waiting = IF IsOfDc(batch) /\ batch.round # seen THEN @ ELSE <<batch>> \o @]

EditsAccepted(s, e) ==
  LET batch == The(s.underWay)
  IN Guarded(AnswerOutcome(s, e.number), s,
       IF batch.round # e.seen THEN Draft(Answered(s))
       ELSE Taken([Answered(s) EXCEPT !.reached = IF PrecedesPlan(batch) THEN Larger(@, e.version) ELSE @],
                  <<[type |-> "ReportWritten", purpose |-> batch.purpose, round |-> batch.round,
                     subject |-> batch.subject]>>))

EditsRefused(s, e) ==
  Guarded(AnswerOutcome(s, e.number), s,
    IF ~e.again /\ The(s.underWay).purpose = "CONFIGURATION" THEN Draft(Answered(s))
    ELSE Taken([Again(s, e.seen) EXCEPT !.resting = TRUE], <<Plain("StartRetry")>>))

CibLost(s, seen) == Guarded(AnswerOutcome(s, s.last), s, Draft(Again(s, seen)))

SteppedDown(s) ==
  Draft([s EXCEPT !.waiting = SelectSeq(@, LAMBDA batch : ~IsOfDc(batch)), !.reached = 0])

Step(self, s, e) ==
  CASE e.type = "EditsWanted" -> Draft(Plus(s, e.batch))
    [] e.type = "ResultsWanted" -> ResultsWanted(s, e)
    [] e.type = "ResultsOutdated" -> Draft([s EXCEPT !.waiting = SelectSeq(@, IsOfDc)])
    [] e.type = "IdChanged" -> Draft(s)
    [] e.type = "SteppedDown" -> SteppedDown(s)
    [] e.type = "GatheringPassed" -> Release(s)
    [] e.type = "FlushDue" -> FlushDue(s, e.ready)
    [] e.type = "EditsAccepted" -> EditsAccepted(s, e)
    [] e.type = "EditsRefused" -> EditsRefused(s, e)
    [] e.type = "Rested" -> Draft([s EXCEPT !.resting = FALSE])
    [] e.type = "CibLost" -> CibLost(s, e.seen)

=============================================================================
