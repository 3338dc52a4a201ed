----------------------------- MODULE Attributes -----------------------------
(***************************************************************************)
(* Node attributes: the managers of AttributesNode on the bus, their       *)
(* clients, and partitions, restarts and reboots.                          *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Bus, Epochs, Steps, Maps

CONSTANTS
  Node,        \* numbers, in the order of the nodes' names
  Asker,       \* the nodes that have clients
  Op,          \* the edits of the clients
  Boots,       \* the boots in which node 1 may come back, once; in its first boot that is a restart
  Clocks,      \* the incarnations that its clock may give it then, also earlier ones
  Calm,        \* whether views and restarts wait until all messages are delivered
  Sweeps,      \* whether node 1 sets and deletes in turn, and has deletions forgotten
  MaxViews,    \* how many views the engine forms
  MaxChanges   \* how many changes the clients ask for

VARIABLES
  node,        \* each node's state
  known,       \* the text that each node's subscribers have
  open,        \* the handles of each process's clients that await an answer
  answers,     \* how many answers they have received
  asked,       \* how many changes were asked for
  bus

vars == <<node, known, open, answers, asked, bus>>

N == INSTANCE AttributesNode

(* All edits are about the attribute of node 1. *)
Key == 1
FirstBoot == 2
FirstIncarnation == 5
BootOf(n) == node[n].table.boots[n].id

Init ==
  /\ node = [n \in Node |-> N!Started(n, FirstIncarnation, FirstBoot)]
  /\ known = [n \in Node |-> N!NoText]
  /\ open = [n \in Node |-> {}]
  /\ answers = [n \in Node |-> 0]
  /\ asked = 0
  /\ bus = NoBus(Node)

Take(n, step, heard, handles) ==
  LET SayIt(b, e) == IF e.type = "Multicast" THEN Say(b, n, e.message) ELSE b
      Know(text, e) == IF e.type = "NotifySubscribers" THEN e.text ELSE text
      Close(set, e) == IF e.type = "ReplyToClient" THEN set \ {e.handle} ELSE set
      Count(count, e) == IF e.type = "ReplyToClient" THEN count + 1 ELSE count
  IN /\ node' = [node EXCEPT ![n] = step.to]
     /\ known' = [known EXCEPT ![n] = Fold(Know, @, step.does)]
     /\ open' = [open EXCEPT ![n] = Fold(Close, @ \cup handles, step.does)]
     /\ answers' = [answers EXCEPT ![n] = Fold(Count, @, step.does)]
     /\ bus' = Fold(SayIt, heard, step.does)

-----------------------------------------------------------------------------
(* The steps of a manager *)

ViewChanged(n) ==
  /\ Hears(bus, n, "View")
  /\ Take(n, N!ViewChanged(n, node[n], Next1(bus, n)), Heard(bus, n), {})
  /\ UNCHANGED asked

(* Node 1 sets its attribute to its boot, so that a value shows its age. Others set it to 0. *)
Edit(n, op) ==
  [op |-> op, key |-> Key,
   amount |-> IF op = "AddToValue" THEN 1 ELSE IF op = "SetValue" /\ n = Key THEN BootOf(n) ELSE 0]

ChangeRequested(n, op) ==
  /\ asked < MaxChanges
  /\ Sweeps => op = IF asked % 2 = 0 THEN "SetValue" ELSE "DeleteValue"
  /\ Sweeps => N!IsSynchronised(node[n]) /\ bus.inbox[n] = <<>>
  /\ Take(n, N!ChangeRequested(n, node[n], asked + 1, Edit(n, op)), bus, {asked + 1})
  /\ asked' = asked + 1

(* Only calm models sweep while a node is absent, which keeps the others small. *)
SweepRequested(n) ==
  /\ Sweeps /\ n = Key /\ Len(bus.inbox[n]) = Cardinality(ViewsAhead(bus, n))
  /\ N!IsSynchronised(node[n]) /\ (Calm \/ node[n].view.members = Node) /\ node[n].sweep = None
  /\ Has(node[n].table.values, Key) /\ N!Text(node[n].table, Key) = N!NoText
  /\ Take(n, N!SweepRequested(n, node[n]), bus, {})
  /\ UNCHANGED asked

MessageDelivered(n, kind, o) ==
  /\ Hears(bus, n, "Said")
  /\ Next1(bus, n).message.type = kind
  /\ LET step == N!MessageDelivered(n, node[n], Next1(bus, n).from, Next1(bus, n).message)
     IN o = step.outcome /\ Take(n, step, Heard(bus, n), {})
  /\ UNCHANGED asked

(* No engine delivers these: a change of a node that is no member, and a second snapshot. *)
MessageStrayed(n, m, kind, o) ==
  /\ N!IsSynchronised(node[n])
  /\ kind = IF N!IsMember(node[n], m) THEN "Snapshot" ELSE "Change"
  /\ LET message == IF kind = "Change" THEN N!Change(<<9, 1>>, Edit(m, "AddToValue"))
                    ELSE N!Snapshot(node[n].view.id, N!EmptyTable)
         step == N!MessageDelivered(n, node[n], m, message)
     IN o = step.outcome /\ Take(n, step, bus, {})
  /\ UNCHANGED asked

-----------------------------------------------------------------------------
(* The steps of the world *)

MayStrike == Calm => \A n \in Node : bus.inbox[n] = <<>>

(* Node 1 is in each view, which keeps the models small. The others stay behind in theirs. *)
ViewFormed(members) ==
  /\ Key \in members
  /\ MayStrike
  /\ bus.views < MaxViews
  /\ bus' = FormView(bus, members)
  /\ UNCHANGED <<node, known, open, answers, asked>>

Lost(n) ==
  /\ CanLose(bus, n)
  /\ bus' = Lose(bus, n)
  /\ UNCHANGED <<node, known, open, answers, asked>>

(* The process of node 1 ends and begins anew, in the same boot or in another. *)
Restarted(boot, inc) ==
  /\ node[Key].inc = FirstIncarnation
  /\ bus.at[Key] # NoView
  /\ MayStrike
  /\ node' = [node EXCEPT ![Key] = N!Started(Key, inc, boot)]
  /\ known' = [known EXCEPT ![Key] = N!NoText]
  /\ open' = [open EXCEPT ![Key] = {}]
  /\ answers' = [answers EXCEPT ![Key] = 0]
  /\ bus' = Leave(bus, Key)
  /\ UNCHANGED asked

Next ==
  \/ \E n \in Node : ViewChanged(n)
  \/ \E n \in Asker, op \in Op : ChangeRequested(n, op)
  \/ \E n \in Node : SweepRequested(n)
  \/ \E n \in Node, kind \in {"Snapshot", "Change", "Sweep", "Seen"},
        o \in {"Taken", "NOT_A_MEMBER", "STALE_SNAPSHOT", "OUT_OF_TURN", "STALE_SWEEP"} :
       \/ MessageDelivered(n, kind, o)
       \/ \E m \in Node : MessageStrayed(n, m, kind, o)
  \/ \E members \in SUBSET Node \ {{}} : ViewFormed(members)
  \/ \E n \in Node : Lost(n)
  \/ \E boot \in Boots, inc \in Clocks : Restarted(boot, inc)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants of a node, as in the code *)

PendingChangesAreNotApplied == \A n \in Node : N!PendingChangesAreNotApplied(n, node[n])
PendingChangesAreContiguous == \A n \in Node : N!PendingChangesAreContiguous(node[n])
AwaitedAreMembers == \A n \in Node : N!AwaitedAreMembers(node[n])
ChangesWaitOnlyWhileGathering == \A n \in Node : N!ChangesWaitOnlyWhileGathering(node[n])
OwnBootIsKnown == \A n \in Node : N!OwnBootIsKnown(n, node[n])

(* Invariants of the cluster *)

TextAt(n) == N!Text(node[n].table, Key)

(* The engine still has m in the view that n acts in. *)
SharesView(n, m) == node[n].view # None /\ bus.at[m] = node[n].view.id

(* Members that have received the same have the same table. *)
MembersAgree ==
  \A n, m \in Node :
    (/\ N!IsSynchronised(node[n]) /\ SharesView(n, n) /\ SharesView(n, m) /\ SharesView(m, m)
     /\ bus.inbox[n] = bus.inbox[m])
    => node[n].table = node[m].table

(* Once a view has delivered everything, no member waits, and no client does. *)
NothingWaitsAtRest ==
  \A n \in Node :
    (node[n].view # None /\ \A m \in node[n].view.members : SharesView(n, m) /\ bus.inbox[m] = <<>>)
    => N!IsSynchronised(node[n]) /\ node[n].pending = <<>> /\ node[n].sweep = None

(* A client waits just as long as its change is pending. *)
OpenMeansPending == \A n \in Node : open[n] = {change.handle : change \in Values(node[n].pending)}

SubscribersKnowTheTable == \A n \in Node : known[n] = TextAt(n)

(* For models in which all edits add one. No view makes a change count twice. *)
IncrementCountsOnce == \A n \in Node : TextAt(n) <= asked

(* For the same models. A node has at least the increments that it has answered. *)
AnsweredIsKept == \A n \in Node : answers[n] > 0 => TextAt(n) >= answers[n]

(* For models in which nobody adds. *)
NoValueOfAnEarlierBoot ==
  \A n \in Node :
    (N!IsSynchronised(node[n]) /\ SharesView(n, Key)) => TextAt(n) \in {N!NoText, 0, BootOf(Key)}

(* Nothing that is set for a member outlasts its boot. *)
NoMemberIsAwaited ==
  \A n \in Node :
    (N!IsSynchronised(node[n]) /\ N!IsMember(node[n], Key)) => ~node[n].table.boots[Key].purged

(* For models with sweeps: no deleted value comes back, and no deletion outweighs a later value. *)
LastChangeHolds ==
  node[Key].pending = <<>> => TextAt(Key) = IF asked % 2 = 1 THEN FirstBoot ELSE N!NoText

(* For those without absent nodes. An older version sets values without an origin, and relies on this. *)
AllHaveTheForgottenDeletion ==
  \A n, m \in Node : node[n].table.forgotten > 0 => N!Mark(node[m].table, Key)[2] >= 2

(* For models in which only node 1 sets a value: no value of an earlier boot outweighs it. *)
ValueOfThisBootIsKept == answers[Key] > 0 => TextAt(Key) = BootOf(Key)

=============================================================================
