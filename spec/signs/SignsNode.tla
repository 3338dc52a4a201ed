-------------------------- MODULE SignsNode --------------------------
(***************************************************************************)
(* Notices a controller that hangs in its group (protocol.signs.Signs).    *)
(* missed: for each watched member, this controller's own signs that have  *)
(* come back since that member's last message.                             *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Drafts, Maps

Patience == 3

Initial == [members |-> {}, missed |-> <<>>, underWay |-> FALSE]

(* After a hang of the engine, several own signs would come back in a row. *)
Send(s) ==
  IF ~s.underWay /\ Cardinality(s.members) > 1 THEN Taken([s EXCEPT !.underWay = TRUE], <<Plain("SendSign")>>)
  ELSE Draft(s)

(* A new member learns at once whom it can watch. *)
MembersChanged(s, members) ==
  LET fresh == [members |-> members, missed |-> [n \in DOMAIN s.missed \cap members |-> 0], underWay |-> FALSE]
  IN IF members \subseteq s.members THEN Draft(fresh) ELSE Send(fresh)

OwnSignDelivered(s) ==
  LET missed == [n \in DOMAIN s.missed |-> (s.missed[n] + 1) % Patience]
  IN Taken([s EXCEPT !.missed = missed, !.underWay = FALSE],
           Each({n \in DOMAIN missed : missed[n] = 0}, LAMBDA n : Of("ReportSilence", "member", n)))

(* An older version sends no signs, and is not watched. *)
MessageDelivered(self, s, e) ==
  IF e.sender = self THEN IF e.sign THEN OwnSignDelivered(s) ELSE Draft(s)
  ELSE IF e.sign \/ Has(s.missed, e.sender) THEN Draft([s EXCEPT !.missed = With(@, e.sender, 0)])
  ELSE Draft(s)

Step(self, s, e) ==
  CASE e.type = "IntervalPassed" -> Send(s)
    [] e.type = "MembersChanged" -> MembersChanged(s, e.members)
    [] e.type = "MessageDelivered" -> MessageDelivered(self, s, e)

=============================================================================
