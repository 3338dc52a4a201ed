---------------------------- MODULE Signs ----------------------------
(* The machine alone, with any event in any state. The graph is compared with the code. *)
EXTENDS Integers, Drafts, Maps

VARIABLES node, does

N == INSTANCE SignsNode

Message(sender, sign) == [type |-> "MessageDelivered", sender |-> sender, sign |-> sign]

Events ==
  {Plain("IntervalPassed")} \cup {Message(sender, sign) : sender \in 1..3, sign \in BOOLEAN}
    \cup [type : {"MembersChanged"}, members : {{}, {1}, {1, 2}, {1, 2, 3}}]

InBounds(s) == TRUE

vars == <<node, does>>
Init == node = N!Initial /\ does = <<>>

Happens(e, kind, o) ==
  /\ does = <<>> /\ InBounds(node)
  /\ \E step \in {N!Step(1, node, e)} : step.outcome = o /\ node' = step.to /\ does' = step.does

EffectsCarriedOut == does # <<>> /\ does' = <<>> /\ UNCHANGED node

Next ==
  \/ EffectsCarriedOut
  \/ \E e \in Events : \E kind \in {e.type} : \E o \in {"Taken"} : Happens(e, kind, o)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
After(e) == N!Step(1, node, e).to

(* Whether node 2 is reported when so many own signs come back, and nothing else arrives. *)
RECURSIVE IsReported(_, _)
IsReported(s, signs) ==
  LET step == N!Step(1, s, Message(1, TRUE))
  IN signs > 0 /\ (Of("ReportSilence", "member", 2) \in Among(step.does, "ReportSilence") \/ IsReported(step.to, signs - 1))

(* Promise 7. *)
SilentMemberIsReported == IsReported(After(Message(2, TRUE)), N!Patience)

(* Promise 8. Any message counts, also from a controller that is too busy for its sign. *)
ActiveMemberIsNotReported == \A sign \in BOOLEAN : ~IsReported(After(Message(2, sign)), N!Patience - 1)

OlderVersionIsNotReported == ~Has(node.missed, 2) => ~IsReported(After(Message(2, FALSE)), N!Patience)

OneSignAtATime == node.underWay => N!Step(1, node, Plain("IntervalPassed")).does = <<>>

=============================================================================
