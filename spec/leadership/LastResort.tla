----------------------------- MODULE LastResort -----------------------------
(***************************************************************************)
(* A member that stays in the group and never votes blocks each election.  *)
(* One voter has it fenced, without a DC or a scheduler: the class         *)
(* LastResort of the code. Node 1 was the last DC.                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANT Node

Forbidding == {"no-fencing", "maintenance-mode", "no-quorum"}
Settings == Forbidding \cup {"priority-fencing-delay"}

VARIABLES
  settings,
  members,
  hung,
  logged    \* whether a voter has logged why it fences nobody

vars == <<settings, members, hung, logged>>

Init == settings = {} /\ members = Node /\ hung = {} /\ logged = FALSE

Voters == members \ hung
Requester == IF 1 \in Voters THEN 1 ELSE CHOOSE n \in Voters : \A o \in Voters : n <= o
MostAreSilent == 2 * Cardinality(Voters) < Cardinality(members)

Declines == settings \cap Forbidding # {} \/ MostAreSilent

Set(setting) ==
  /\ hung = {}
  /\ settings' = settings \cup {setting}
  /\ UNCHANGED <<members, hung, logged>>

Hangs(n) ==
  /\ n \in Voters /\ Voters # {n}
  /\ hung' = hung \cup {n}
  /\ UNCHANGED <<settings, members, logged>>

LastCall(n) ==
  /\ n = Requester /\ Voters # members
  /\ members' = IF Declines THEN members ELSE Voters
  /\ logged' = Declines
  /\ UNCHANGED <<settings, hung>>

Next == (\E setting \in Settings : Set(setting)) \/ \E n \in Node : Hangs(n) \/ LastCall(n)

Spec == Init /\ [][Next]_vars /\ WF_vars(\E n \in Node : LastCall(n))

-----------------------------------------------------------------------------
OnlyHungNodesAreFenced == Node \ members \subseteq hung

SettingsAreObeyed == Forbidding \cap settings # {} => members = Node

(* Promise 7 *)
ElectionsEnd == []<>(Voters = members \/ (logged /\ (Forbidding \cap settings # {} \/ MostAreSilent)))

=============================================================================
