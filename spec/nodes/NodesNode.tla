------------------------------ MODULE NodesNode -----------------------------
(***************************************************************************)
(* The life of each peer as a controller sees it (protocol.nodes.Nodes).   *)
(* States, events and effects have the fields of the Java records.         *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Drafts, Epochs, Maps

Forgetful ==
  [since |-> 0, lastMember |-> <<>>, fencings |-> <<>>, awaited |-> {}, givenUp |-> {},
   fencingFailures |-> <<>>, recent |-> <<>>,
   admission |-> [awaited |-> <<>>, overtaken |-> {}, barred |-> {}]]

NoEarly(epoch) == [epoch |-> epoch, target |-> None, result |-> None]
Initial == [tracker |-> Forgetful, dcRound |-> None, early |-> NoEarly(0)]

(* A fencing counts only if its target has not been a member since the request. *)
Counts(s, n, asOf) == asOf >= s.tracker.since /\ asOf >= At(s.tracker.lastMember, n, 0)
IsFenced(s, n) == Has(s.tracker.fencings, n) /\ Counts(s, n, s.tracker.fencings[n])

IsDc(s) == IsSome(s.dcRound)
Dc(s) == The(s.dcRound)
IsHeld(s) == IsDc(s) /\ Dc(s).held
IsDown(s, n) == IsDc(s) /\ n \in Dc(s).fenced
Bars(s, n) == n \in s.tracker.admission.barred
Fences(action) == action # "on"

Task(s, n, fences) ==
  IF IsDc(s) /\ Has(Dc(s).fencing, n) /\ Fences(Dc(s).fencing[n].action) = fences
  THEN Some(Dc(s).fencing[n]) ELSE None

Node(type, n) == Of(type, "node", n)
Target(type, n) == Of(type, "target", n)

Fence(epoch, n, action, timeout, delay) ==
  [type |-> "Fence", epoch |-> epoch, target |-> n, action |-> action, timeout |-> timeout,
   delay |-> delay]

Unplanned(situation, epoch, n) ==
  Fence(epoch, n, situation.policy.action, situation.policy.timeout, 0)

IsQuorate(situation) == IsSome(situation.view) /\ The(situation.view).quorate
MayFence(situation) == IsQuorate(situation) \/ situation.policy.ignoresQuorum

MarkFenced(d, n, asOf) ==
  [d EXCEPT !.to.tracker.fencings = With(@, n, Larger(asOf, At(@, n, asOf))),
            !.to.tracker.fencingFailures = Without(@, {n})]

-----------------------------------------------------------------------------
(* Admission. A node that has overtaken a fencing waits for the end of the next. *)

Requests(d, n) == At(d.to.tracker.admission.awaited, n, {})

Awaiting(d, n, epochs) ==
  [d EXCEPT !.to.tracker.admission.awaited =
              IF epochs = {} THEN Without(@, {n}) ELSE With(@, n, epochs)]

Requested(d, n, epoch) == Awaiting(d, n, Requests(d, n) \cup {Number(epoch)})
Answered(d, n, epoch) == Awaiting(d, n, Requests(d, n) \ {Number(epoch)})
Abandoned(d, nodes) == [d EXCEPT !.to.tracker.admission.awaited = Without(@, nodes)]

EpochOpened(s, peers) ==
  LET a == s.tracker.admission
  IN Draft([s EXCEPT !.tracker.admission.barred = a.overtaken \cap peers \cap DOMAIN a.awaited])

Resign(d) ==
  EmitAll([d EXCEPT !.to.dcRound = None],
          Each(DOMAIN Dc(d.to).fencing, LAMBDA n : Target("CancelDeadline", n))
            \o <<Plain("CancelHold"), Plain("Resign")>>)

AdmitReleased(d) ==
  LET a == d.to.tracker.admission
  IN IF IsDc(d.to) /\ ~(a.barred \subseteq DOMAIN a.awaited)
     THEN Emit(Resign(d), Plain("CallElection")) ELSE d

-----------------------------------------------------------------------------
(* Missing controllers. Only a confirmed join ends the time of one. *)

Missing(s) == s.tracker.awaited \cup s.tracker.givenUp

Forget(d, nodes) ==
  EmitAll([d EXCEPT !.to.tracker.awaited = @ \ nodes, !.to.tracker.givenUp = @ \ nodes],
          Each(d.to.tracker.awaited \cap nodes, LAMBDA n : Node("CancelReturnLimit", n)))

Await(self, d, view, expected, awaitable) ==
  LET mayReturn == {n \in view.nodes \ ({self} \cup expected.down) : ~IsFenced(d.to, n)}
      new == ((mayReturn \cap awaitable) \ view.members) \ Missing(d.to)
  IN EmitAll([Forget(d, Missing(d.to) \ mayReturn) EXCEPT !.to.tracker.awaited = @ \cup new],
             Each(new, LAMBDA n : Node("StartReturnLimit", n)))

GiveUp(d, nodes) == [d EXCEPT !.to.tracker.awaited = @ \ nodes, !.to.tracker.givenUp = @ \cup nodes]

ViewChanged(self, s, e) == Await(self, Draft(s), e.view, e.expected, e.expected.up)

JoinConfirmed(s, n) == Forget(Draft(s), {n})

Release(d) == [d EXCEPT !.to.dcRound[1].held = FALSE]

HoldPassedOutcome(s) ==
  IF ~IsHeld(s) THEN "TIMER_OVER"
  ELSE "Taken"

HoldPassed(s) == Guarded(HoldPassedOutcome(s), s, Release(Draft(s)))

ReturnLimitPassedOutcome(s, n) ==
  IF n \notin s.tracker.awaited THEN "TIMER_OVER"
  ELSE "Taken"

ReturnLimitPassed(s, n) ==
  Guarded(ReturnLimitPassedOutcome(s, n), s,
    EmitAll(GiveUp(Draft(s), {n}),
            IF IsDc(s) THEN <<Node("RecordWithoutController", n), Plain("WantPlan")>> ELSE <<>>))

-----------------------------------------------------------------------------
(* Results of fencings *)

(* A remote node returns without a new epoch, so only the DC of the request records this. *)
RecordRemote(d, n, asOf) ==
  IF IsDc(d.to) /\ Number(Dc(d.to).epoch) = asOf
  THEN Emit([d EXCEPT !.to.tracker.fencingFailures = Without(@, {n})], Node("RecordRemoteFenced", n))
  ELSE d

RecordMember(d, n, asOf) ==
  LET gone == Forget(MarkFenced(d, n, asOf), {n})
      free == IF IsHeld(gone.to) /\ gone.to.tracker.awaited = {}
              THEN Emit(Release(gone), Plain("CancelHold")) ELSE gone
  IN IF ~IsDc(d.to) THEN free
     ELSE Emit([free EXCEPT !.to.dcRound[1].members = @ \ {n}, !.to.dcRound[1].fenced = @ \cup {n}],
               Node("RecordFenced", n))

Record(d, n, asOf, remote) == IF remote THEN RecordRemote(d, n, asOf) ELSE RecordMember(d, n, asOf)

DropTask(d, n) ==
  Emit(IF IsDc(d.to) THEN [d EXCEPT !.to.dcRound[1].fencing = Without(@, {n})] ELSE d,
       Target("CancelDeadline", n))

Conclude(d, n, task, succeeded) ==
  LET counts == Values(d.to.tracker.fencingFailures) \cup {1}
  IN EmitIf(Emit(DropTask(d, n),
                 [type |-> "EndFencing", target |-> n, task |-> task, succeeded |-> succeeded]),
            ~succeeded,
            Of("StartRetry", "failures", CHOOSE c \in counts : \A other \in counts : c >= other))

Succeed(d, n, task) ==
  IF IsSome(task) THEN Conclude(d, n, The(task), TRUE) ELSE Emit(d, Plain("WantPlan"))

OwnTask(s, e) == IF IsDc(s) /\ Dc(s).epoch = e.epoch THEN Task(s, e.target, Fences(e.action)) ELSE None

Failed(self, d, e) ==
  LET n == e.target
      counted == IF IsDown(d.to, n) THEN d
                 ELSE [d EXCEPT !.to.tracker.fencingFailures = With(@, n, At(@, n, 0) + 1)]
  IN IF n = self /\ ~IsDown(d.to, n) /\ IsDc(d.to) /\ ~Dc(d.to).quorate
       THEN Emit(counted, Plain("StopSelf"))
     ELSE IF IsSome(OwnTask(d.to, e)) THEN Conclude(counted, n, The(OwnTask(d.to, e)), FALSE)
     ELSE counted

Unfenced(d, e) ==
  LET task == OwnTask(d.to, e)
  IN IF task = None THEN d
     ELSE Conclude(Emit(d, [type |-> "RecordUnfenced", node |-> e.target,
                            digests |-> The(task).digests, nowSeconds |-> e.nowSeconds]),
                   e.target, The(task), TRUE)

(* An earlier DC's fencing of a cluster node is as good as this DC's own. *)
Fenced(d, e) ==
  LET n == e.target
      done == Emit(AdmitReleased(Record(d, n, Number(e.epoch), e.remote)), Plain("ReviewTerm"))
  IN Succeed(done, n, IF IsDown(done.to, n) THEN Task(done.to, n, TRUE) ELSE OwnTask(done.to, e))

TakeResult(self, before, e) ==
  LET d == IF Fences(e.action) THEN Answered(before, e.target, e.epoch) ELSE before
  IN IF ~e.succeeded THEN Failed(self, d, e)
     ELSE IF ~Fences(e.action) THEN Unfenced(d, e)
     ELSE IF Counts(d.to, e.target, Number(e.epoch)) THEN Fenced(d, e)
     ELSE [d EXCEPT !.to.tracker.admission.overtaken = @ \cup {e.target}]

(* The result of an early fencing waits for the plan. *)
FenceEnded(self, s, e) ==
  IF s.early.target = Some(e.target) /\ s.early.epoch = Number(e.epoch)
  THEN Draft([s EXCEPT !.early.result = Some(e)])
  ELSE TakeResult(self, Draft(s), e)

ReleaseEarly(self, d) ==
  LET early == d.to.early
      plain == [d EXCEPT !.to.early = NoEarly(early.epoch)]
  IN IF IsSome(early.result) THEN TakeResult(self, plain, The(early.result)) ELSE plain

AsOf(s, e) == IF IsSome(e.asOf) \/ e.reachable \/ ~IsDc(s) THEN e.asOf ELSE Some(Dc(s).epoch)

IsOwnRequest(s, e) ==
  e.own /\ (IsSome(Task(s, e.target, TRUE)) \/ s.early.target = Some(e.target) \/ e.remote)

PeerFencedOutcome(s, e) ==
  IF IsOwnRequest(s, e) \/ IsDown(s, e.target) THEN "ALREADY_AWAITED"
  ELSE IF AsOf(s, e) = None \/ ~Counts(s, e.target, Number(The(AsOf(s, e)))) THEN "STALE_FENCING"
  ELSE "Taken"

PeerFenced(s, e) ==
  Guarded(PeerFencedOutcome(s, e), s,
    Succeed(Record(Draft(s), e.target, Number(The(AsOf(s, e))), e.remote),
            e.target, Task(s, e.target, TRUE)))

FencingOverdue(s, n) == Emit(Abandoned(DropTask(Draft(s), n), {n}), Plain("RetryPlan"))

-----------------------------------------------------------------------------
(* Requests. Each of the four reasons to fence has an event. *)

AsDcOutcome(s) ==
  IF ~IsDc(s) THEN "NOT_DC"
  ELSE "Taken"

(* A node that keeps returning without a controller is left off. *)
MustStayOff(s, n, situation) ==
  /\ situation.policy.holdLimit > 0
  /\ At(s.tracker.recent, n, 0) > 2 * situation.policy.holdLimit
  /\ IsSome(situation.view) /\ n \in The(situation.view).nodes \ The(situation.view).members

Ask(d, n, task, situation) ==
  LET action == IF task.action = "reboot" /\ MustStayOff(d.to, n, situation) THEN "off"
                ELSE task.action
  IN IF ~situation.fencer \/ Bars(d.to, n) THEN d
     ELSE Emit(IF Fences(action) THEN Requested(d, n, situation.seen) ELSE d,
               Fence(situation.seen, n, action, task.timeout, task.delay))

Repeat(d, situation, targets) ==
  IF ~IsDc(d.to) THEN d
  ELSE Fold(LAMBDA next, n : Ask(next, n, Dc(d.to).fencing[n], situation), d,
            Sorted(DOMAIN Dc(d.to).fencing \cap targets))

(* 1. A plan has the fencing. A remote node that holds nothing needs none. *)
FencingPlanned(s, e) ==
  LET n == e.target
      fences == Fences(e.task.action)
      underWay == IsSome(Task(s, n, fences))
      noted == Draft([s EXCEPT !.dcRound[1].fencing = With(@, n, e.task)])
      begun == EmitIf(Emit(noted, Target("StartDeadline", n)), fences, Node("ForgetUnfencing", n))
  IN Guarded(AsDcOutcome(s), s,
       IF underWay THEN noted
       ELSE IF fences /\ e.empty
         THEN Emit(RecordRemote(Draft(s), n, Number(Dc(s).epoch)), Of("SkipFencing", "id", e.task.id))
       ELSE IF s.early.target = Some(n) THEN begun
       ELSE Ask(begun, n, e.task, e.situation))

(* 2. The plan is certain to have it: the replica was in the last term, and nobody has come. *)
CertainLoss(loss, policy) ==
  IF /\ Len(loss.missing) = 1 /\ loss.wereWorking /\ loss.fenceable
     /\ policy.enabled /\ ~loss.delayed /\ ~loss.unmanaged
  THEN loss.missing ELSE None

Lost(e) == CertainLoss(e.loss, e.situation.policy)

IsCertain(s, e) ==
  LET last == Number(e.round) - 1
      view == The(e.situation.view)
  IN /\ IsSome(Lost(e)) /\ ~IsFenced(s, The(Lost(e)))
     /\ e.situation.fencer /\ e.term = last
     /\ IsQuorate(e.situation) /\ view.nodes = view.members
     /\ \A n \in view.nodes \cup {The(Lost(e))} : At(s.tracker.lastMember, n, -1) = last

TermEndedOutcome(s, e) ==
  IF s.early.epoch = Number(e.round) THEN "ALREADY_CONSIDERED"
  ELSE "Taken"

TermEnded(self, s, e) ==
  LET d == [ReleaseEarly(self, Draft(s)) EXCEPT !.to.early = NoEarly(Number(e.round))]
  IN Guarded(TermEndedOutcome(s, e), s,
       IF ~IsCertain(d.to, e) THEN d
       ELSE Emit(Requested([d EXCEPT !.to.early.target = Lost(e)], The(Lost(e)), e.round),
                 Of("FenceEarly", "fence", Unplanned(e.situation, e.round, The(Lost(e))))))

EarlyFencingDeclined(self, s, e) ==
  LET d == Answered(Draft(s), e.target, e.epoch)
  IN IF s.early.epoch = Number(e.epoch) THEN Repeat(ReleaseEarly(self, d), e.situation, {e.target})
     ELSE d

(* 3. A member does not vote. One voter acts: the last DC, or else the first. *)
LastCallPassed(self, s, e) ==
  LET situation == e.situation
      dc == Coordinator(situation.seen)
      acts == self \in e.voters /\ self = (IF dc \in e.voters THEN dc ELSE Least(e.voters))
      may == /\ situation.policy.enabled /\ ~situation.policy.maintenance /\ MayFence(situation)
             /\ 2 * Cardinality(e.voters) >= Cardinality(e.members)
             /\ situation.fencer /\ Number(situation.seen) > 0
      Against(n) == IF may THEN Unplanned(situation, situation.seen, n) ELSE Of("Warn", "silent", n)
  IN Taken(s, <<Plain("StartSilence")>> \o (IF acts THEN Each(e.members \ e.voters, Against) ELSE <<>>))

VotingChanged(s, e) ==
  EmitIf(EmitIf(Draft(s), e.ended, Plain("CancelSilence")), e.begun, Plain("StartSilence"))

(* 4. A change that waits for a fencing brings the first device. *)
DevicesCorrected(s, e) ==
  LET targets == IF MayFence(e.situation) THEN {n \in e.absent : ~IsFenced(s, n)} ELSE {}
      Against(n) == IF e.plannable \/ ~e.situation.fencer THEN Plain("WantPlan")
                    ELSE Unplanned(e.situation, e.situation.seen, n)
  IN Guarded(AsDcOutcome(s), s,
       Taken([s EXCEPT !.tracker.fencingFailures = Without(@, targets)], Each(targets, Against)))

-----------------------------------------------------------------------------
(* Rounds *)

(* Only the first round after a fencing holds a node back. *)
Remember(d, epoch, members) ==
  [Abandoned(d, members) EXCEPT
     !.to.tracker.since = IF @ = 0 THEN epoch ELSE @,
     !.to.tracker.lastMember = [n \in DOMAIN @ \cup members |-> IF n \in members THEN epoch ELSE @[n]],
     !.to.tracker.fencingFailures = Without(@, members),
     !.to.tracker.recent = Without(@, {n \in members : ~IsFenced(d.to, n)})]

JoinObserved(self, s, e) ==
  LET keeps == IsSome(e.round) /\ Number(The(e.round)) = s.early.epoch /\ e.fencer
      d == IF keeps THEN Draft(s) ELSE ReleaseEarly(self, Draft(s))
      isNew == IsSome(e.offer) /\ At(d.to.tracker.lastMember, self, 0) < Number(The(e.offer))
      admitted == {n \in e.members : e.round = None \/ ~Bars(d.to, n)}
  IN AdmitReleased(IF isNew THEN Remember(d, Number(The(e.offer)), admitted) ELSE d)

(* The scheduler fences a node that is expected up and is neither a member nor awaited. *)
Standing(s, e, n) ==
  IF n \in e.confirmed THEN "MEMBER"
  ELSE IF n \in e.view.members THEN IF IsFenced(s, n) /\ Bars(s, n) THEN "FENCED" ELSE "LEFT_BEHIND"
  ELSE IF IsFenced(s, n) THEN "FENCED"
  ELSE IF n \notin e.view.nodes \/ n \in e.expected.down THEN "LOST"
  ELSE IF n \in s.tracker.givenUp THEN "WITHOUT_CONTROLLER"
  ELSE "AWAITED"

RoundCompleted(self, s, e) ==
  LET off == Fold(LAMBDA d, n : MarkFenced(d, n, Number(e.epoch)), Draft(s),
                  Sorted(e.confirmedOff \ e.view.nodes))
      timed == Await(self, off, e.view, e.expected, e.view.nodes)
      late == timed.to.tracker.awaited \cap e.view.members
      d == EmitAll(GiveUp(timed, late), Each(late, LAMBDA n : Node("CancelReturnLimit", n)))
      t == d.to.tracker
      held == t.awaited # {} /\ \A n \in e.expected.up \ e.view.nodes : IsFenced(d.to, n)
      dcRound == [epoch |-> e.epoch, quorate |-> e.view.quorate, members |-> e.confirmed,
                 fenced |-> {}, fencing |-> <<>>, held |-> held]
      restless == {n \in e.confirmed : e.holdLimit > 0 /\ At(t.recent, n, 0) >= e.holdLimit}
      known == e.view.members \cup e.recorded \cup {n \in DOMAIN t.fencings : IsFenced(d.to, n)}
  IN EmitAll(EmitIf([d EXCEPT !.to.dcRound = Some(dcRound)], held, Plain("StartHold")),
             Append(Each(restless, LAMBDA n : [type |-> "HoldBack", node |-> n, lately |-> t.recent[n]]),
                    Of("RecordStandings", "standings", [n \in known |-> Standing(d.to, e, n)])))

SteppedDown(s) == Guarded(AsDcOutcome(s), s, Resign(Draft(s)))

MemberOverdueOutcome(s, n) ==
  IF ~IsDc(s) \/ n \notin Dc(s).members THEN "NOT_A_MEMBER"
  ELSE "Taken"

MemberOverdue(s, n) ==
  Guarded(MemberOverdueOutcome(s, n), s, Taken(s, <<Of("RepeatRound", "round", Dc(s).epoch)>>))

-----------------------------------------------------------------------------
(* The DC names the fault of each node that takes no orders. A node's own report is the most exact. *)

FaultOf(s, e, n) ==
  IF n \in Dc(s).members THEN ""
  ELSE IF Has(e.reported, n) THEN e.reported[n]
  ELSE IF e.recorded[n] # "" \/ IsFenced(s, n) THEN e.recorded[n]
  ELSE IF n \in e.members
  THEN IF Bars(s, n) THEN "it joins when its fencing has ended" ELSE "its controller did not complete the join"
  ELSE IF n \in Missing(s) THEN "its controller is missing" ELSE ""

FaultsObserved(s, e) ==
  LET wrong == IF IsDc(s) /\ ~IsHeld(s) THEN {n \in DOMAIN e.recorded : FaultOf(s, e, n) # e.recorded[n]} ELSE {}
  IN EmitIf(Draft(s), wrong # {}, Of("RecordFaults", "faults", [n \in wrong |-> FaultOf(s, e, n)]))

Step(self, s, e) ==
  CASE e.type = "ViewChanged" -> ViewChanged(self, s, e)
    [] e.type = "GroupsReentered" -> Draft([s EXCEPT !.tracker = Forgetful])
    [] e.type = "EpochOpened" -> EpochOpened(s, e.peers)
    [] e.type = "JoinObserved" -> JoinObserved(self, s, e)
    [] e.type = "JoinConfirmed" -> JoinConfirmed(s, e.node)
    [] e.type = "RoundCompleted" -> RoundCompleted(self, s, e)
    [] e.type = "SteppedDown" -> SteppedDown(s)
    [] e.type = "HoldPassed" -> HoldPassed(s)
    [] e.type = "ReturnLimitPassed" -> ReturnLimitPassed(s, e.node)
    [] e.type = "MemberOverdue" -> MemberOverdue(s, e.node)
    [] e.type = "FaultsObserved" -> FaultsObserved(s, e)
    [] e.type = "FencingPlanned" -> FencingPlanned(s, e)
    [] e.type = "TermEnded" -> TermEnded(self, s, e)
    [] e.type = "LastCallPassed" -> LastCallPassed(self, s, e)
    [] e.type = "DevicesCorrected" -> DevicesCorrected(s, e)
    [] e.type = "VotingChanged" -> VotingChanged(s, e)
    [] e.type = "SilencePassed" -> Taken(s, <<Plain("StartLastCall")>>)
    [] e.type = "PlanStarted" -> ReleaseEarly(self, Draft(s))
    [] e.type = "FencerConnected" -> Repeat(Draft(s), e.situation, IF IsDc(s) THEN DOMAIN Dc(s).fencing ELSE {})
    [] e.type = "FencerLost" -> Draft([s EXCEPT !.tracker.admission.awaited = <<>>])
    [] e.type = "FencingOverdue" -> FencingOverdue(s, e.target)
    [] e.type = "EarlyFencingDeclined" -> EarlyFencingDeclined(self, s, e)
    [] e.type = "FenceEnded" -> FenceEnded(self, s, e)
    [] e.type = "PeerFenced" -> PeerFenced(s, e)
    [] e.type = "FencingsCounted" -> Draft([s EXCEPT !.tracker.recent = With(@, e.target, e.lately)])

=============================================================================
