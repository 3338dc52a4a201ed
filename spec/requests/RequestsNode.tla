---------------------------- MODULE RequestsNode ----------------------------
(***************************************************************************)
(* The way of a request until it has a round (FenceRequestMachine), and    *)
(* the questions to other fencers (PeerQuestionMachine). Nodes are         *)
(* numbers, and this node is 1. An effect has a type, the request's handle *)
(* and a node.                                                             *)
(*                                                                         *)
(* A request has its target, and whether it unfences, confirms, is early   *)
(* or is delayed. A situation has the targets of pending fencings, whether *)
(* this fencer is alone, and the peer that takes questions, or 0.          *)
(***************************************************************************)
EXTENDS Naturals, Sequences, Steps, Maps

CONSTANT Handles

Self == 1

Effect(type, h, n) == [type |-> type, handle |-> h, node |-> n]
Do(type, h) == <<Effect(type, h, 0)>>

(* The handles, in the order of their arrival. *)
Those(Holds(_)) == SelectSeq([h \in Handles |-> h], Holds)

Initial == [configured |-> FALSE, waiting |-> <<>>]

IsIn(s, h, stage) == Has(s.waiting, h) /\ s.waiting[h].stage = stage

Wait(s, h, request, stage, more) ==
  Taken([s EXCEPT !.waiting = With(@, h, [request |-> request, stage |-> stage])],
        Do("StartTimer", h) \o more)

End(s, h, type) ==
  Taken([s EXCEPT !.waiting = Without(@, {h})],
        (IF Has(s.waiting, h) THEN Do("CancelTimer", h) ELSE <<>>) \o Do(type, h))

StopsThisNode(request) == request.target = Self /\ ~request.unfences /\ ~request.confirms

Route(s, h, request, situation) ==
  IF StopsThisNode(request) /\ situation.alone THEN End(s, h, "FenceSelf")
  ELSE IF ~StopsThisNode(request) \/ situation.peer = 0 THEN End(s, h, "OpenRound")
  ELSE Wait(s, h, request, "RELAYED", <<Effect("Relay", h, situation.peer)>>)

Admit(s, h, request, situation) ==
  IF request.early /\ request.target \in situation.pending THEN End(s, h, "RefuseRepetition")
  ELSE IF request.delayed THEN Wait(s, h, request, "DELAYED", <<>>)
  ELSE Route(s, h, request, situation)

Requested(s, h, request, situation) ==
  IF s.configured \/ request.confirms THEN Admit(s, h, request, situation)
  ELSE Wait(s, h, request, "HELD", <<>>)

LevelsReceived(s) ==
  LET held == Those(LAMBDA h : IsIn(s, h, "HELD"))
  IN Taken([s EXCEPT !.configured = TRUE], [i \in DOMAIN held |-> Effect("Resume", held[i], 0)])

WaitEndedOutcome(s, h) ==
  IF ~Has(s.waiting, h) THEN "NOT_WAITING"
  ELSE "Taken"

WaitEnded(s, h, situation) ==
  LET request == s.waiting[h].request
  IN Guarded(WaitEndedOutcome(s, h), s,
             CASE s.waiting[h].stage = "HELD" ->
                    IF s.configured THEN Admit(s, h, request, situation)
                    ELSE End(s, h, "RefuseUnconfigured")
               [] s.waiting[h].stage = "DELAYED" -> Route(s, h, request, situation)
               [] s.waiting[h].stage = "RELAYED" ->
                    IF Self \in situation.pending THEN Taken(s, Do("StartTimer", h))
                    ELSE End(s, h, "OpenRound"))

RelayedOutcome(s, h) ==
  IF ~IsIn(s, h, "RELAYED") THEN "NOT_RELAYED"
  ELSE "Taken"

PeerAnswered(s, h) == Guarded(RelayedOutcome(s, h), s, End(s, h, "PassAnswer"))

PeerFailed(s, h) == Guarded(RelayedOutcome(s, h), s, End(s, h, "OpenRound"))

-----------------------------------------------------------------------------
(* The questions. Each has the number of its request. *)

NoQuestions == [members |-> {}, waiting |-> <<>>]

AnyOther(q) ==
  LET others == q.members \ {Self}
  IN IF others = {} THEN 0 ELSE CHOOSE n \in others : \A m \in others : n <= m

Asked(q, h, n) ==
  IF n = Self THEN Taken(q, Do("AnswerHere", h))
  ELSE IF n \notin q.members THEN Taken(q, Do("FailAbsent", h))
  ELSE Taken([q EXCEPT !.waiting = With(@, h, n)], <<Effect("Send", h, n)>>)

MembersChanged(q, members) ==
  LET lost == Those(LAMBDA h : Has(q.waiting, h) /\ q.waiting[h] \notin members)
  IN Taken([members |-> members, waiting |-> Without(q.waiting, Values(lost))],
           [i \in DOMAIN lost |-> Effect("FailAbsent", lost[i], 0)])

AnswerDeliveredOutcome(q, h, sender) ==
  IF ~Has(q.waiting, h) THEN "NOT_WAITING"
  ELSE IF q.waiting[h] # sender THEN "NOT_ASKED"
  ELSE "Taken"

AnswerDelivered(q, h, sender) ==
  Guarded(AnswerDeliveredOutcome(q, h, sender), q,
          Taken([q EXCEPT !.waiting = Without(@, {h})], Do("PassAnswer", h)))

=============================================================================
