------------------------------ MODULE Readiness ------------------------------
(***************************************************************************)
(* One replica with its disk and its clock. Rounds come and go at any      *)
(* time, and messages may be lost; spec/store has what happens in a round. *)
(* A model takes the actions of one part: "records", "pace", "loss" or     *)
(* "confirmations".                                                        *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, Steps, Maps

CONSTANTS Part, Kinds, MaxRounds, MaxRecords

VARIABLES
  node,      \* the machine of the readiness
  withheld,  \* the machine of the confirmations
  kind,      \* of the present round, or "none"
  rounds,    \* how many have begun; the mark of the present one
  lost,      \* whether the replica has seen that a message of this round is lost
  disk,      \* how many records were begun, and how many of them are stored
  calls,     \* how many rounds the replica has called in this second and view
  received   \* by each node, the last confirmation in this round

vars == <<node, withheld, kind, rounds, lost, disk, calls, received>>

N == INSTANCE ReadinessNode

Nodes == 1..4
Nothing == [n \in Nodes |-> 0]

Round ==
  LET members == CASE kind = "alone" -> {2} [] kind = "leading" -> {2, 3, 4} [] OTHER -> {1, 2, 3}
  IN IF kind = "none" THEN None
     ELSE Some([mark |-> rounds, members |-> members, open |-> kind # "greeting",
                hellos |-> IF kind = "greeting" THEN {2, 3} ELSE members,
                needed |-> CASE kind = "alone" -> 1 [] kind = "unanimous" -> 3 [] OTHER -> 2,
                counted |-> IF kind = "growing" THEN {1, 2} ELSE members])

Init ==
  /\ node = N!Initial /\ withheld = None /\ kind = "none" /\ rounds = 0 /\ lost = FALSE
  /\ disk = [begun |-> 0, stored |-> 0] /\ calls = 0 /\ received = Nothing

Does(step, effect) == effect \in Values(step.does)

Take(step) ==
  /\ IF Does(step, "LeaveRound") /\ kind # "none"
     THEN node' = N!RoundChanged(step.to) /\ kind' = "none"
     ELSE node' = step.to /\ kind' = kind
  /\ UNCHANGED <<withheld, rounds, received>>

RoundChanged(next) ==
  /\ IF next = "none" THEN kind # "none" /\ rounds' = rounds
     ELSE rounds < MaxRounds /\ rounds' = rounds + 1
  /\ kind' = next /\ node' = N!RoundChanged(node) /\ lost' = FALSE /\ received' = Nothing
  /\ disk' = [begun |-> 0, stored |-> 0]
  /\ UNCHANGED <<withheld, calls>>

(* The label has the answers that go into a heartbeat. *)
Asked(behind, ready, working, saved) ==
  /\ ready = N!IsReady(node, behind) /\ working = N!IsWorking(node, Round) /\ saved = N!IsSaved(node)
  /\ UNCHANGED vars

-----------------------------------------------------------------------------
(* Records *)

SaveBegun ==
  /\ Part = "records" /\ disk.begun < MaxRecords /\ disk' = [disk EXCEPT !.begun = @ + 1]
  /\ Take(N!SaveBegun(node, disk.begun + 1))
  /\ UNCHANGED <<lost, calls>>

Saved(serving) ==
  /\ Part = "records" /\ disk.stored < disk.begun /\ disk' = [disk EXCEPT !.stored = @ + 1]
  /\ LET saved == N!Saved(node, disk.stored + 1)
     IN Take(N!Quiet(IF serving THEN saved ELSE N!Idled(saved)))
  /\ UNCHANGED <<lost, calls>>

Supplied(complete) ==
  /\ Part = "records" /\ Take(N!Supplied(node, complete))
  /\ UNCHANGED <<lost, disk, calls>>

CopyReset ==
  /\ Part = "records" /\ disk' = [begun |-> 0, stored |-> 0] /\ Take(N!CopyReset(node))
  /\ UNCHANGED <<lost, calls>>

RoundLearned(joined) ==
  /\ Part \in {"records", "pace"} /\ Take(N!RoundLearned(node, joined))
  /\ UNCHANGED <<lost, disk, calls>>

-----------------------------------------------------------------------------
(* Time *)

SecondPassed ==
  /\ Part \in {"records", "pace"} /\ calls' = 0 /\ Take(N!Quiet(N!Aged(node)))
  /\ UNCHANGED <<lost, disk>>

ViewChanged ==
  /\ Part = "pace" /\ calls' = 0 /\ Take(N!ViewChanged(node))
  /\ UNCHANGED <<lost, disk>>

Woke(hasPeers, forgives) ==
  /\ Part = "pace"
  /\ LET step == N!Woke(node, hasPeers, Round) IN forgives = Does(step, "ForgiveSilence") /\ Take(step)
  /\ UNCHANGED <<lost, disk, calls>>

(* The heartbeats demand a round whenever the replica may call one. *)
Reviewed(behind) ==
  /\ Part = "pace"
  /\ LET step == N!Reviewed(node, behind)
         sent == IF Does(step, "SendHeartbeats") THEN N!HeartbeatSent(step.to, N!IsReady(node, behind))
                 ELSE step.to
     IN IF Does(step, "ConsiderRound") THEN calls' = calls + 1 /\ Take(N!Quiet(N!RoundCalled(sent)))
        ELSE calls' = calls /\ Take(N!Quiet(sent))
  /\ UNCHANGED <<lost, disk>>

-----------------------------------------------------------------------------
(* Lost messages *)

GapSeen(n) ==
  /\ Part = "loss" /\ lost' = (lost \/ n \in N!Members(Round)) /\ Take(N!GapSeen(node, n, Round))
  /\ UNCHANGED <<disk, calls>>

(* The hello of node 1 is missing in a greeting round, and would have come before. *)
HeartbeatArrived(n, mark) ==
  /\ Part = "loss" /\ lost' = (lost \/ (kind = "greeting" /\ n = 1 /\ mark = rounds))
  /\ Take(N!HeartbeatArrived(node, n, mark, Round))
  /\ UNCHANGED <<disk, calls>>

-----------------------------------------------------------------------------
(* Confirmations. Here the disk counts the records of the present round. *)

Act(step) ==
  /\ withheld' = step.to
  /\ received' = [n \in Nodes |-> IF step.does # <<>> /\ n \in step.does[1].to
                                  THEN step.does[1].message.index ELSE received[n]]
  /\ UNCHANGED <<node, kind, rounds, lost, calls>>

Stored(mark, o) ==
  /\ Part = "confirmations" /\ mark <= rounds /\ disk.stored < MaxRecords
  /\ disk' = IF N!HasMark(Round, mark) THEN [begun |-> disk.begun + 1, stored |-> disk.stored + 1] ELSE disk
  /\ LET step == N!Stored(withheld, [mark |-> mark, index |-> disk.stored + 1], Round)
     IN o = step.outcome /\ Act(step)

Ticked == Part = "confirmations" /\ Act(N!Ticked(withheld, Round)) /\ UNCHANGED disk

Next ==
  \/ SaveBegun \/ CopyReset \/ SecondPassed \/ ViewChanged \/ Ticked
  \/ \E next \in Kinds : RoundChanged(next)
  \/ \E b \in BOOLEAN : Saved(b) \/ Supplied(b) \/ RoundLearned(b) \/ Reviewed(b)
  \/ \E hasPeers, forgives \in BOOLEAN : Woke(hasPeers, forgives)
  \/ \E behind, ready, working, saved \in BOOLEAN : Asked(behind, ready, working, saved)
  \/ \E n \in {1, 3, 4} : GapSeen(n) \/ \E mark \in 1..MaxRounds : HeartbeatArrived(n, mark)
  \/ \E mark \in 1..MaxRounds, o \in {"Taken", "OTHER_VIEW"} : Stored(mark, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
IsStored(d) == d.stored = d.begun

(* A replica asks for more records only when its disk has all earlier ones. *)
DiskSetsThePace == N!IsSaved(node) <=> IsStored(disk)

(* Promise 7: a round with a lost message is replaced, and no other is. *)
WorksUnlessAMessageIsLost == N!IsWorking(node, Round) <=> kind # "none" /\ ~lost

RoundsKeepTheirInterval == calls <= 1

(* No member counts a record of an earlier round for this one. *)
OnlyStoredIsConfirmed == \A n \in Nodes : received[n] <= disk.stored

LeaderDoesNotWait ==
  Part = "confirmations" /\ kind # "none" => received[N!Leader(The(Round))] = disk.stored

(* A round does not wait for the disk of a newcomer. *)
NewcomerIsReadyWithItsRecordsOnDisk ==
  [][~node'.member /\ ~N!IsReady(node, TRUE) /\ N!IsReady(node', TRUE) => IsStored(disk')]_vars

(* Otherwise steady writes would keep a newcomer out for ever. *)
CaughtUpIsReady ==
  [][(Supplied(TRUE) \/ (node.fetchedAll /\ Saved(FALSE))) /\ IsStored(disk')
       => N!IsReady(node', TRUE)]_vars

PeersKnowTheReadiness ==
  [][\A behind \in BOOLEAN : Reviewed(behind) => node'.reported = N!IsReady(node', behind)]_vars

(* The others may have replaced it. *)
PausedReplicaLeaves == [][Woke(TRUE, TRUE) => kind' \in {"none", "alone"}]_vars

AllAreConfirmedAtATick ==
  [][IsSome(withheld) /\ Ticked => \A n \in N!Members(Round) : received'[n] = disk.stored]_vars

=============================================================================
