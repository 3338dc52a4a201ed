-------------------------------- MODULE Nodes -------------------------------
(***************************************************************************)
(* The machine alone, with any event of an alphabet in any state. These    *)
(* graphs are compared with the code. NodesLife has the world around it.   *)
(***************************************************************************)
EXTENDS NodesEvents, FiniteSets, Maps

CONSTANT Alphabet
VARIABLES node, does

N == INSTANCE NodesNode
Everybody == {1, 2, 3}

Returns ==
  {Viewed(Silent, Everybody), Viewed(Silent, {1, 3}), Viewed(Lost, Everybody),
   Viewed(View({1, 2, 3}, {3}), Everybody), Completed(1, All, {1, 3}, Everybody),
   Completed(1, Silent, {1, 3}, Everybody), Completed(1, Silent, {1, 3}, {1, 3}),
   Completed(1, View({1, 2}, {1}), {1}, Everybody),
   [Completed(1, Lost, {1, 3}, Everybody) EXCEPT !.confirmedOff = {2, 3}, !.recorded = {1}],
   Plain("SteppedDown"), Plain("HoldPassed"), Plain("GroupsReentered"),
   Ended(1, 2, "off", TRUE), Ended(1, 3, "off", TRUE)}
    \cup {Of(type, "node", 2) : type \in {"JoinConfirmed", "ReturnLimitPassed", "MemberOverdue"}}

Results ==
  {Joined(2, Everybody), Completed(2, Lost, {1, 3}, Everybody), Planned(2, "reboot", In(Lost, 2)),
   Planned(2, "on", In(Lost, 2)), Ended(1, 2, "reboot", TRUE), Ended(1, 2, "reboot", FALSE),
   Of("FencingOverdue", "target", 2), Plain("SteppedDown"), Heard(2, Some(Epoch(1)), TRUE, FALSE),
   Heard(2, None, FALSE, FALSE), Heard(2, None, FALSE, TRUE)}
    \cup {Ended(2, 2, action, succeeded) : action \in {"reboot", "on"}, succeeded \in BOOLEAN}

Remote ==
  {Completed(2, All, Everybody, Everybody), Planned(4, "reboot", In(All, 2)),
   [Planned(4, "reboot", In(All, 2)) EXCEPT !.empty = TRUE],
   [Planned(4, "on", [In(All, 2) EXCEPT !.fencer = FALSE]) EXCEPT !.empty = TRUE],
   Ended(1, 4, "reboot", TRUE), Ended(2, 4, "reboot", TRUE), Ended(2, 4, "reboot", FALSE),
   Heard(4, Some(Epoch(2)), TRUE, FALSE), Heard(4, Some(Epoch(2)), FALSE, FALSE),
   Of("FencerConnected", "situation", In(All, 2)), Plain("FencerLost"), Of("MemberOverdue", "node", 2)}

Admission ==
  {Joined(2, Everybody), Joined(3, Everybody), [Joined(3, Everybody) EXCEPT !.round = None],
   Completed(3, All, {1, 3}, Everybody), Planned(2, "reboot", In(All, 3)), Plain("FencerLost"),
   Ended(1, 2, "reboot", TRUE), Ended(3, 2, "reboot", TRUE), Of("EpochOpened", "peers", {2, 3}),
   Of("EpochOpened", "peers", {3})}

Early ==
  {Joined(1, Everybody), [Joined(2, {1, 3}) EXCEPT !.offer = None],
   [Joined(2, {1, 3}) EXCEPT !.offer = None, !.fencer = FALSE], TermEnd(2, Some(2), In(Lost, 2)),
   TermEnd(3, Some(2), In(Lost, 3)), Completed(2, Lost, {1, 3}, Everybody),
   Planned(2, "reboot", In(Lost, 2)), Ended(2, 2, "reboot", TRUE), Plain("PlanStarted"),
   Heard(2, Some(Epoch(2)), TRUE, FALSE)}
    \cup {[type |-> "EarlyFencingDeclined", epoch |-> Epoch(number), target |-> 2,
           situation |-> In(Lost, 2)] : number \in {1, 2}}

(* Each situation differs from the first in one condition. *)
Situations(view) ==
  LET s == In(view, 2)
  IN {s, [s EXCEPT !.fencer = FALSE], [s EXCEPT !.view = None], [s EXCEPT !.view[1].quorate = FALSE],
      [s EXCEPT !.view[1].quorate = FALSE, !.policy.ignoresQuorum = TRUE]}

Certainty ==
  {Joined(1, Everybody), Joined(1, {1, 2}), Joined(1, {1, 3}), Ended(1, 2, "off", TRUE),
   TermEnd(2, None, In(Lost, 2)), [TermEnd(2, Some(2), In(Lost, 2)) EXCEPT !.term = 0],
   TermEnd(2, Some(2), In(View({1, 3}, {1}), 2)), Completed(2, Alone, {1}, Everybody)}
    \cup {TermEnd(2, Some(2), s) : s \in Situations(Lost) \cup {[In(Lost, 2) EXCEPT !.policy.enabled = FALSE]}}
    \cup {[TermEnd(2, Some(2), In(Lost, 2)) EXCEPT !.loss[fact] = ~@] :
            fact \in {"wereWorking", "fenceable", "delayed", "unmanaged"}}
    \cup {TermEnd(2, <<2, 5>>, In(Lost, 2))}
    \cup {[type |-> "DevicesCorrected", absent |-> {2, 3}, plannable |-> plannable, situation |-> s] :
            plannable \in BOOLEAN, s \in Situations(Lost)}

Silence ==
  LET s == In(All, 2)
      others == {[s EXCEPT !.policy.enabled = FALSE], [s EXCEPT !.policy.maintenance = TRUE],
                 [s EXCEPT !.seen = Epoch(0)], [s EXCEPT !.seen = <<2, 3>>]}
  IN {LastCall(members, voters, t) : members \in {Everybody, Everybody \cup {5}},
                                     voters \in {{1}, {1, 2}, {1, 3}, {2, 3}}, t \in Situations(All) \cup others}
       \cup {[type |-> "VotingChanged", ended |-> ended, begun |-> begun] : ended, begun \in BOOLEAN}
       \cup {Plain("SilencePassed"), Completed(2, Alone, {1}, Everybody), Ended(2, 1, "off", FALSE),
             Completed(2, All, Everybody, Everybody), Ended(2, 1, "off", TRUE)}

Restless ==
  {Ended(1, 2, "off", TRUE), Joined(2, Everybody), Completed(2, All, Everybody, Everybody),
   [Completed(2, All, Everybody, Everybody) EXCEPT !.holdLimit = 0],
   Planned(2, "reboot", In(Silent, 2)), Planned(2, "on", In(Silent, 2)),
   Planned(2, "reboot", In(Lost, 2)), Planned(2, "reboot", In(All, 2)),
   Planned(2, "reboot", [In(Silent, 2) EXCEPT !.policy.holdLimit = 0])}
    \cup {[type |-> "FencingsCounted", target |-> 2, lately |-> count] : count \in 1..3}

Faults ==
  {Completed(1, All, Everybody, Everybody), Completed(1, Silent, {1, 3}, Everybody), Plain("HoldPassed"),
   Ended(1, 2, "off", TRUE)}
    \cup [type : {"FaultsObserved"}, members : {Everybody, {1, 3}}, recorded : [{2} -> {"", "old"}],
          reported : {<<>>} \cup [{2} -> {"its own"}]]

Events ==
  CASE Alphabet = "returns" -> Returns [] Alphabet = "results" -> Results
    [] Alphabet = "remote" -> Remote [] Alphabet = "admission" -> Admission
    [] Alphabet = "early" -> Early [] Alphabet = "certainty" -> Certainty
    [] Alphabet = "silence" -> Silence [] Alphabet = "restless" -> Restless
    [] Alphabet = "faults" -> Faults

InBounds(s) ==
  /\ \A count \in Values(s.tracker.fencingFailures) : count < 2
  /\ Alphabet = "restless" => s.tracker.admission.awaited = <<>>

Outcomes(kind) ==
  CASE kind \in {"HoldPassed", "ReturnLimitPassed"} -> {"TIMER_OVER"}
    [] kind \in {"SteppedDown", "FencingPlanned", "DevicesCorrected"} -> {"NOT_DC"}
    [] kind = "PeerFenced" -> {"ALREADY_AWAITED", "STALE_FENCING"}
    [] kind = "TermEnded" -> {"ALREADY_CONSIDERED"}
    [] kind = "MemberOverdue" -> {"NOT_A_MEMBER"}
    [] OTHER -> {}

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
FencedIsNotAwaited == \A n \in N!Missing(node) : ~N!IsFenced(node, n)

OnlyTheDcRecords == node.dcRound = None => Among(does, "RecordWithoutController") \cup Among(does, "RecordFaults") = {}

OnlyAnAwaitedNodeIsGivenUp ==
  [][node'.tracker.givenUp \subseteq node.tracker.givenUp \cup node.tracker.awaited]_vars

(* The first request of a round may still be under way. *)
OneEarlyFencingARound ==
  [][Among(does', "FenceEarly") # {} => node'.early.epoch # node.early.epoch]_vars

(* The DC's own request has an answer, which would count a second time. *)
OwnReportIsNotCounted ==
  \A e \in {e \in Events : e.type = "PeerFenced" /\ e.own /\ e.remote} : N!Step(1, node, e).does = <<>>

=============================================================================
