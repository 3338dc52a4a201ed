------------------------------ MODULE Requests ------------------------------
(***************************************************************************)
(* One fencer with its clients and its peers. There is no time: a timer    *)
(* may fire at any moment, and a peer may answer late, twice or never.     *)
(* The rounds themselves are in spec/fencing. Here they begin and end at   *)
(* any time.                                                               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps, Maps

CONSTANTS Handles, Peers, Kinds

VARIABLES
  node,       \* the machine of the requests
  questions,  \* the machine of the questions
  alone,      \* whether the group of the fencers has no peer
  pending,    \* the targets of pending fencings
  kinds,      \* of the requests that have arrived, in order
  timers,     \* the handles whose timers run
  calls,      \* events that the shell reports before all others
  sent,       \* the node to which each question was sent
  ends        \* the effects that have ended each request

vars == <<node, questions, alone, pending, kinds, timers, calls, sent, ends>>

N == INSTANCE RequestsNode

Self == 1
Lost == 9
Outcomes == {"Taken", "NOT_WAITING", "NOT_RELAYED", "NOT_ASKED"}
Endings == {"OpenRound", "FenceSelf", "PassAnswer", "RefuseUnconfigured", "RefuseRepetition"}

RequestOf(kind) ==
  [target |-> IF kind \in {"plain", "early"} THEN Lost ELSE Self, unfences |-> kind = "unfencing",
   confirms |-> kind = "confirmation", early |-> kind = "early", delayed |-> kind = "delayed"]

Init ==
  /\ node = N!Initial /\ questions = N!NoQuestions /\ alone = FALSE /\ pending = {}
  /\ kinds = <<>> /\ timers = {} /\ calls = <<>> /\ sent = <<>> /\ ends = [h \in Handles |-> <<>>]

Situation == [pending |-> pending, alone |-> alone, peer |-> N!AnyOther(questions)]
IsIdle == calls = <<>>
IsNext(type, h) == calls # <<>> /\ Head(calls).type = type /\ Head(calls).handle = h
Later == IF IsIdle THEN <<>> ELSE Tail(calls)
Of(step, types) == SelectSeq(step.does, LAMBDA e : e.type \in types)
HandlesOf(step, type) == {e.handle : e \in Values(Of(step, {type}))}

AddEnds(effects) ==
  ends' = Fold(LAMBDA all, e : [all EXCEPT ![e.handle] = Append(@, e.type)], ends, effects)

(* A step of the requests' machine. A round that it opens is pending at once. *)
Take(step, request, running) ==
  /\ node' = step.to
  /\ timers' = (running \ HandlesOf(step, "CancelTimer")) \cup HandlesOf(step, "StartTimer")
  /\ calls' = Of(step, {"Resume", "Relay"}) \o Later
  /\ pending' = IF HandlesOf(step, "OpenRound") # {} /\ ~request.unfences /\ ~request.confirms
                THEN pending \cup {request.target} ELSE pending
  /\ AddEnds(Of(step, Endings))
  /\ UNCHANGED <<questions, alone, sent>>

(* A step of the questions' machine. The end of a relayed request goes to the other machine. *)
Act(step, all) ==
  LET last == Of(step, {"AnswerHere", "FailAbsent", "PassAnswer"})
  IN /\ questions' = step.to /\ kinds' = all
     /\ sent' = Fold(LAMBDA map, e : With(map, e.handle, e.node), sent, Of(step, {"Send"}))
     /\ calls' = SelectSeq(last, LAMBDA e : all[e.handle] # "question") \o Later
     /\ AddEnds(SelectSeq(last, LAMBDA e : all[e.handle] = "question"))
     /\ UNCHANGED <<node, pending, timers>>

-----------------------------------------------------------------------------
Requested(h, kind) ==
  /\ IsIdle /\ h = Len(kinds) + 1 /\ kinds' = Append(kinds, kind)
  /\ Take(N!Requested(node, h, RequestOf(kind), Situation), RequestOf(kind), timers)

LevelsReceived ==
  /\ IsIdle
  /\ Take(N!LevelsReceived(node), RequestOf("plain"), timers)
  /\ UNCHANGED kinds

(* The timer of a request that has ended may fire too. *)
WaitEnded(h, o) ==
  /\ IF IsIdle THEN h \in timers \/ ends[h] # <<>> ELSE IsNext("Resume", h)
  /\ LET step == N!WaitEnded(node, h, Situation)
     IN o = step.outcome /\ Take(step, RequestOf(kinds[h]), IF IsIdle THEN timers \ {h} ELSE timers)
  /\ UNCHANGED kinds

PeerAnswered(h, o) ==
  /\ IsNext("PassAnswer", h)
  /\ LET step == N!PeerAnswered(node, h) IN o = step.outcome /\ Take(step, RequestOf(kinds[h]), timers)
  /\ UNCHANGED kinds

(* The peer is lost, or its answer is a refusal. *)
PeerFailed(h, o) ==
  /\ IsNext("FailAbsent", h) \/ IsNext("PassAnswer", h)
  /\ LET step == N!PeerFailed(node, h) IN o = step.outcome /\ Take(step, RequestOf(kinds[h]), timers)
  /\ UNCHANGED kinds

Relayed(h) ==
  /\ IsNext("Relay", h)
  /\ Act(N!Asked(questions, h, Head(calls).node), kinds)
  /\ UNCHANGED alone

Asked(h, n) ==
  /\ IsIdle /\ h = Len(kinds) + 1 /\ "question" \in Kinds
  /\ Act(N!Asked(questions, h, n), Append(kinds, "question"))
  /\ UNCHANGED alone

AnswerDelivered(h, n, o) ==
  /\ IsIdle /\ Has(sent, h)
  /\ LET step == N!AnswerDelivered(questions, h, n) IN o = step.outcome /\ Act(step, kinds)
  /\ UNCHANGED alone

(* A fencer of an older version is a peer, but takes no questions. *)
ViewChanged(others, older) ==
  /\ IsIdle /\ (older => others = {})
  /\ alone' = (others = {} /\ ~older)
  /\ Act(N!MembersChanged(questions, others \cup {Self}), kinds)

HistoryChanged(target) ==
  /\ IsIdle
  /\ pending' = IF target \in pending THEN pending \ {target} ELSE pending \cup {target}
  /\ UNCHANGED <<node, questions, alone, kinds, timers, calls, sent, ends>>

Next ==
  \/ LevelsReceived
  \/ \E others \in SUBSET Peers, older \in BOOLEAN : ViewChanged(others, older)
  \/ \E target \in {RequestOf(kind).target : kind \in Kinds} : HistoryChanged(target)
  \/ \E h \in Handles :
       \/ Relayed(h)
       \/ \E kind \in Kinds \ {"question"} : Requested(h, kind)
       \/ \E n \in Peers \cup {Self} : Asked(h, n)
       \/ \E o \in Outcomes : WaitEnded(h, o) \/ PeerAnswered(h, o) \/ PeerFailed(h, o)
       \/ \E n \in Peers, o \in Outcomes : AnswerDelivered(h, n, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Promise 5. *)
EndsOnce == \A h \in Handles : Len(ends[h]) <= 1

IsOpen(h) == ends[h] = <<>>

(* Promise 2: one of two power supplies is not enough. *)
NoFencingWithoutLevels ==
  \A h \in DOMAIN kinds :
    kinds[h] # "confirmation" /\ Values(ends[h]) \cap {"OpenRound", "FenceSelf"} # {} => node.configured

OnlyMissingLevelsHold ==
  \A h \in DOMAIN kinds :
    IsIdle /\ N!IsIn(node, h, "HELD") => ~node.configured /\ kinds[h] # "confirmation"

EveryWaitHasATimer == \A h \in DOMAIN kinds : IsOpen(h) /\ kinds[h] # "question" => h \in timers

NobodyWaitsForALostPeer ==
  \A h \in DOMAIN sent : IsIdle /\ IsOpen(h) => sent[h] \in questions.members

Opens(h) == IsOpen(h) /\ ends'[h] = <<"OpenRound">>

(* Promise 8: the node is fenced once. *)
OwnFencingGoesToAPeer ==
  [][\A h \in DOMAIN kinds' :
       Opens(h) /\ kinds'[h] \in {"own", "delayed"} => Has(sent, h) \/ Situation.peer = 0]_vars

PeersRoundIsAwaited == [][\A h \in DOMAIN sent : Opens(h) /\ IsIdle => Self \notin pending]_vars

(* A reboot must not undo an administrator's "off". *)
EarlyRequestRepeatsNothing ==
  [][\A h \in DOMAIN kinds' : Opens(h) /\ kinds'[h] = "early" => Lost \notin pending]_vars

OnlyTheAskedNodeAnswers ==
  [][\A h \in DOMAIN sent : \A n \in Peers \ {sent[h]} : ~AnswerDelivered(h, n, "Taken")]_vars

=============================================================================
