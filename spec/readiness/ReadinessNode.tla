---------------------------- MODULE ReadinessNode ----------------------------
(***************************************************************************)
(* One replica of the store beside its log: whether it is ready for a      *)
(* round and whether its round works (ReadinessMachine), and who receives  *)
(* its confirmations (WriteConfirmationMachine). Ages are seconds. Nodes   *)
(* are numbers, and the least member of a round leads.                     *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, Steps

Self == 2
Silence == 2

(* unsaved: the number of the last record until it is on the disk, or 0. *)
Initial ==
  [member |-> FALSE, broken |-> FALSE, reported |-> FALSE, unsaved |-> 0, fetchedAll |-> FALSE,
   near |-> None, called |-> None, asleep |-> 0]

Quiet(s) == Taken(s, <<>>)
Older(age) == IF IsSome(age) THEN Some(1) ELSE None

Aged(s) ==
  [s EXCEPT !.near = Older(@), !.called = Older(@), !.asleep = IF @ < Silence THEN @ + 1 ELSE @]

IsSaved(s) == s.unsaved = 0
IsReady(s, behind) == s.member \/ s.near = Some(0) \/ (IsSaved(s) /\ ~behind)
IsWorking(s, round) == IsSome(round) /\ ~s.broken

Members(round) == IF IsSome(round) THEN The(round).members ELSE {}
HasMark(round, mark) == IsSome(round) /\ The(round).mark = mark

CopyReset(s) == Quiet([s EXCEPT !.member = FALSE, !.unsaved = 0, !.near = None])

ViewChanged(s) == Quiet([s EXCEPT !.called = None, !.asleep = 0])

Woke(s, hasPeers, round) ==
  Taken([s EXCEPT !.asleep = 0],
        IF s.asleep < Silence \/ ~hasPeers THEN <<>>
        ELSE IF Cardinality(Members(round)) > 1 THEN <<"ForgiveSilence", "LeaveRound">>
        ELSE <<"ForgiveSilence">>)

BrokenIf(s, lost) == Quiet([s EXCEPT !.broken = @ \/ lost])

GapSeen(s, sender, round) == BrokenIf(s, sender \in Members(round))

HeartbeatArrived(s, sender, mark, round) ==
  BrokenIf(s, HasMark(round, mark) /\ sender \in Members(round) \ The(round).hellos)

HeartbeatSent(s, ready) == [s EXCEPT !.reported = ready]

RoundLearned(s, joined) == Taken([s EXCEPT !.member = joined], IF joined THEN <<>> ELSE <<"LeaveRound">>)

RoundChanged(s) == [s EXCEPT !.broken = FALSE]

RoundCalled(s) == [s EXCEPT !.called = Some(0)]

SaveBegun(s, number) == Quiet([s EXCEPT !.unsaved = number])

Saved(s, number) == [s EXCEPT !.unsaved = IF @ = number THEN 0 ELSE @]

NoteProgress(s, fetchedAll) ==
  IF fetchedAll /\ IsSaved(s) THEN [s EXCEPT !.fetchedAll = FALSE, !.near = Some(0)]
  ELSE [s EXCEPT !.fetchedAll = fetchedAll]

Idled(s) == NoteProgress(s, s.fetchedAll)

Supplied(s, complete) == Quiet(NoteProgress(s, complete))

Reviewed(s, behind) ==
  Taken(s, (IF IsReady(s, behind) # s.reported THEN <<"SendHeartbeats">> ELSE <<>>)
             \o (IF s.called # Some(0) THEN <<"ConsiderRound">> ELSE <<>>))

-----------------------------------------------------------------------------
(* The confirmations. The state is the message that is withheld, if any. *)

Leader(round) == CHOOSE n \in round.members : \A m \in round.members : n <= m

Send(to, message) == <<[to |-> to, message |-> message]>>

NeedsFew(round) ==
  round.open /\ round.needed = 2 /\ round.members \subseteq round.counted /\ Leader(round) # Self

StoredOutcome(message, round) ==
  IF ~HasMark(round, message.mark) THEN "OTHER_VIEW"
  ELSE "Taken"

Stored(withheld, message, round) ==
  Guarded(StoredOutcome(message, round), withheld,
          IF IsSome(round) /\ NeedsFew(The(round))
          THEN Taken(Some(message), Send({Leader(The(round)), Self}, message))
          ELSE Taken(None, Send(Members(round), message)))

Ticked(withheld, round) ==
  Taken(None, IF IsSome(withheld) /\ HasMark(round, The(withheld).mark)
              THEN Send(Members(round) \ {Leader(The(round)), Self}, The(withheld)) ELSE <<>>)

=============================================================================
