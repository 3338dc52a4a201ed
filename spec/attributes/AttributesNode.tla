--------------------------- MODULE AttributesNode ---------------------------
(***************************************************************************)
(* One attribute manager: the machine AttributesMachine of the code, event *)
(* by event. Each node has one attribute, so a key is a node, and a text   *)
(* is a number. Limits, dampening and private attributes are left out.     *)
(* A state is a record of                                                  *)
(*   inc        the incarnation of the process                             *)
(*   view       [id, members], or None                                     *)
(*   awaited    the members whose snapshot has not arrived                 *)
(*   snapshots  those that have arrived, until all have                    *)
(*   waiting    the changes that have arrived meanwhile, in agreed order   *)
(*   table      values: [text, writes, writer, origin] by key, deleted     *)
(*                ones too. The origin is the change that has set the text *)
(*              marks: <<incarnation, sequence>> of a node's last change   *)
(*              boots: [id, purged], the boot that a node's values are of  *)
(*              forgotten: the most writes of a deletion that was dropped  *)
(*   sweep      [awaited, deleted] while deletions are being dropped, or   *)
(*              None                                                       *)
(*   pending    this node's changes that are not in the table, by sequence *)
(*   sequence   of this process's last change                              *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Epochs, Steps, Maps

NoText == -1
NoMark == <<0, 0>>
Boot(id, purged) == [id |-> id, purged |-> purged]
Origin(n, mark) == [node |-> n, mark |-> mark]
NoOrigin == Origin(0, NoMark)
Value(text, writes, writer, origin) == [text |-> text, writes |-> writes, writer |-> writer, origin |-> origin]
EmptyTable == [values |-> <<>>, marks |-> <<>>, boots |-> <<>>, forgotten |-> 0]

Started(self, inc, boot) ==
  [inc |-> inc, view |-> None, awaited |-> {}, snapshots |-> <<>>, waiting |-> <<>>,
   table |-> [EmptyTable EXCEPT !.boots = With(<<>>, self, Boot(boot, FALSE))],
   sweep |-> None, pending |-> <<>>, sequence |-> 0]

IsMember(s, n) == s.view # None /\ n \in s.view.members
IsSynchronised(s) == s.view # None /\ s.awaited = {}
Text(table, key) == IF Has(table.values, key) THEN table.values[key].text ELSE NoText
Mark(table, n) == At(table.marks, n, NoMark)

RECURSIVE Sorted(_)
Sorted(set) == IF set = {} THEN <<>> ELSE <<Least(set)>> \o Sorted(set \ {Least(set)})

Each(set, Op(_)) == LET Add(seq, x) == Append(seq, Op(x)) IN Fold(Add, <<>>, Sorted(set))

-----------------------------------------------------------------------------
(* Messages and effects *)

Snapshot(view, table) == [type |-> "Snapshot", view |-> view, table |-> table]
Change(mark, edit) == [type |-> "Change", mark |-> mark, edit |-> edit]
Sweep(view) == [type |-> "Sweep", view |-> view]
Seen(view) == [type |-> "Seen", view |-> view]

Multicast(message) == [type |-> "Multicast", message |-> message]
ReplyToClient(handle) == [type |-> "ReplyToClient", handle |-> handle]
NotifySubscribers(key, text) == [type |-> "NotifySubscribers", key |-> key, text |-> text]

(* Subscribers receive each text that differs, and clients the answers that are due. *)
Reports(before, after) ==
  LET Notify(key) == NotifySubscribers(key, Text(after.table, key))
      Reply(q) == ReplyToClient(before.pending[q].handle)
      changed == {k \in DOMAIN after.table.values : Text(after.table, k) # Text(before.table, k)}
  IN Each(changed, Notify) \o Each(DOMAIN before.pending \ DOMAIN after.pending, Reply)

SendPending(s) ==
  LET Send(q) == Multicast(Change(<<s.inc, q>>, s.pending[q].edit)) IN Each(DOMAIN s.pending, Send)

(* A change of this process that the table's mark covers is done. *)
Answered(self, s) ==
  LET mark == Mark(s.table, self)
  IN IF mark[1] = s.inc THEN [s EXCEPT !.pending = Without(@, 1..mark[2])] ELSE s

-----------------------------------------------------------------------------
(* An edit is [op, key, amount]. A deletion is a write, so that no older value comes back. *)
(* A new value outweighs each forgotten deletion, which another node may still have. *)

Written(table, key, text, writer) ==
  LET writes == 1 + IF Has(table.values, key) THEN table.values[key].writes ELSE table.forgotten
      origin == IF text = NoText THEN NoOrigin ELSE Origin(writer, Mark(table, writer))
  IN [table EXCEPT !.values = With(@, key, Value(text, writes, writer, origin))]

Deleted(table, key, writer) ==
  IF Text(table, key) = NoText THEN table ELSE Written(table, key, NoText, writer)

Edited(table, edit, writer) ==
  LET key == edit.key
      old == IF Text(table, key) = NoText THEN 0 ELSE Text(table, key)
      purged == IF Has(table.boots, key) THEN [table EXCEPT !.boots[key].purged = TRUE] ELSE table
  IN CASE edit.op = "SetValue" -> Written(table, key, edit.amount, writer)
       [] edit.op = "AddToValue" -> Written(table, key, old + edit.amount, writer)
       [] edit.op = "DeleteValue" -> Deleted(table, key, writer)
       [] edit.op = "PurgeNode" -> Deleted(purged, key, writer)

-----------------------------------------------------------------------------
(* The table with which a view begins: SnapshotMerge of the code. *)

Greater(set, Less(_, _)) == CHOOSE a \in set : \A b \in set : ~Less(a, b)

(* The value with the most writes wins. The rest makes the order total. *)
LesserValue(a, b) ==
  IF a.writes # b.writes THEN a.writes < b.writes
  ELSE IF a.writer # b.writer THEN a.writer < b.writer
  ELSE IF a.text # b.text THEN a.text < b.text
  ELSE IF a.origin.node # b.origin.node THEN a.origin.node < b.origin.node
  ELSE Before(a.origin.mark, b.origin.mark)

LesserBoot(a, b) == IF a.id # b.id THEN a.id < b.id ELSE ~a.purged /\ b.purged

Union(maps, Less(_, _)) ==
  [key \in UNION {DOMAIN map : map \in maps} |->
    Greater({map[key] : map \in {m \in maps : Has(m, key)}}, Less)]

(* A member names its own boot. Ids have no order in time, so for an absent node any one counts. *)
MergedBoots(snapshots) ==
  LET all == Union({table.boots : table \in Values(snapshots)}, LesserBoot)
      unnamed == {m \in DOMAIN snapshots : ~Has(snapshots[m].boots, m)}
  IN [n \in DOMAIN all \ unnamed |->
       IF Has(snapshots, n) THEN Boot(snapshots[n].boots[n].id, FALSE) ELSE all[n]]

(* Another node has set the value after a purge, for the node's return. *)
IsForReturn(table, key) ==
  table.boots[key].purged /\ Text(table, key) # NoText /\ table.values[key].writer # key

Counts(table, key, boots) ==
  IF ~Has(table.values, key) THEN FALSE
  ELSE IF ~Has(table.boots, key) \/ ~Has(boots, key) THEN TRUE
  ELSE table.boots[key].id = boots[key].id \/ IsForReturn(table, key)

(* A greater incarnation is no later one while the lesser one still runs. *)
HasApplied(table, origin, snapshots) ==
  LET mark == Mark(table, origin.node)
      runs == Has(snapshots, origin.node) /\ Mark(snapshots[origin.node], origin.node)[1] = origin.mark[1]
  IN ~Before(mark, origin.mark) /\ (mark[1] = origin.mark[1] \/ ~runs)

(* A table that has had the value, and lacks its key, has forgotten its deletion. *)
IsSwept(key, value, snapshots) ==
  \E table \in Values(snapshots) :
    /\ ~Has(table.values, key) /\ value.writes < table.forgotten
    /\ value.origin # NoOrigin /\ HasApplied(table, value.origin, snapshots)

(* A correction is a write, so that it wins against the tables of absent nodes. *)
Merged(snapshots) ==
  LET tables == Values(snapshots)
      boots == MergedBoots(snapshots)
      all == Union({table.values : table \in tables}, LesserValue)
      Corrected(key) ==
        LET ofBoot == {table.values[key] : table \in {t \in tables : Counts(t, key, boots)}}
            valid == {value \in ofBoot : ~IsSwept(key, value, snapshots)}
            best == IF valid = {} THEN Value(NoText, 0, key, NoOrigin) ELSE Greater(valid, LesserValue)
        IN IF best.text = all[key].text THEN all[key] ELSE Value(best.text, all[key].writes + 1, key, best.origin)
  IN [values |-> [key \in DOMAIN all |-> Corrected(key)],
      marks |-> Union({table.marks : table \in tables}, Before),
      boots |-> boots,
      forgotten |-> Greater({table.forgotten : table \in tables}, <)]

-----------------------------------------------------------------------------
(* ViewChanged: each member sends its table, and again the changes that may be lost. *)

ViewChanged(self, s, view) ==
  LET fresh == [s EXCEPT !.view = [id |-> view.id, members |-> view.members],
                         !.awaited = view.members, !.snapshots = <<>>, !.waiting = <<>>,
                         !.sweep = None]
  IN Taken(fresh,
       IF self \notin view.members THEN <<>>
       ELSE <<Multicast(Snapshot(view.id, s.table))>> \o SendPending(s))

-----------------------------------------------------------------------------
(* ChangeRequested: a client of this node wants a change. *)

ChangeRequested(self, s, handle, edit) ==
  LET q == s.sequence + 1
  IN Taken([s EXCEPT !.sequence = q, !.pending = With(@, q, [handle |-> handle, edit |-> edit])],
           IF IsMember(s, self) THEN <<Multicast(Change(<<s.inc, q>>, edit))>> ELSE <<>>)

-----------------------------------------------------------------------------
(* SweepRequested: there are many deletions. *)

SweepRequested(self, s) ==
  Taken(s, IF IsSynchronised(s) THEN <<Multicast(Sweep(s.view.id))>> ELSE <<>>)

-----------------------------------------------------------------------------
(* MessageDelivered: a message arrived in agreed order, maybe one's own. *)

Follows(last, mark) ==
  IF mark[1] = last[1] THEN mark[2] = last[2] + 1 ELSE mark[1] > last[1] /\ mark[2] = 1

ReceiveChangeOutcome(s, from, m) ==
  IF IsSynchronised(s) /\ ~Follows(Mark(s.table, from), m.mark) THEN "OUT_OF_TURN"
  ELSE "Taken"

(* A member is back already, so what is set after its purge belongs to its present boot. *)
EditedInView(s, edit, writer) ==
  LET table == Edited(s.table, edit, writer)
  IN IF IsMember(s, edit.key) THEN [table EXCEPT !.boots = s.table.boots] ELSE table

(* A change waits for the snapshots, so that all members apply it to the same values. *)
ReceiveChange(self, s, from, m) ==
  LET marked == [s EXCEPT !.table.marks = With(@, from, m.mark)]
      after == Answered(self, [s EXCEPT !.table = EditedInView(marked, m.edit, from)])
  IN Guarded(ReceiveChangeOutcome(s, from, m), s,
       IF IsSynchronised(s) THEN Taken(after, Reports(s, after))
       ELSE Taken([s EXCEPT !.waiting = Append(@, [from |-> from, change |-> m])], <<>>))

(* An incarnation is random. If the peers have a greater one of an earlier process, they refuse    *)
(* all changes. So the process takes a greater one, and sends its changes anew. The step depends   *)
(* on its own, since an absent node may know a process that has overtaken the same incarnation.    *)
Overtaking(self, s) ==
  LET last == Mark(s.table, self)[1]
      old == Sorted(DOMAIN s.pending)
      next == [s EXCEPT !.inc = last + 1 + (s.inc % 16777216), !.sequence = Len(old),
                        !.pending = [q \in 1..Len(old) |-> s.pending[old[q]]]]
  IN IF last > s.inc THEN Taken(next, SendPending(next)) ELSE Taken(s, <<>>)

Synchronise(self, s) ==
  LET merged ==
        Answered(self, [s EXCEPT !.table = Merged(s.snapshots), !.snapshots = <<>>, !.waiting = <<>>])
      begun == Overtaking(self, merged)
      Then(step, arrived) ==
        LET next == ReceiveChange(self, step.to, arrived.from, arrived.change)
        IN Taken(next.to, step.does \o next.does)
  IN Fold(Then, Taken(begun.to, Reports(s, merged) \o begun.does), s.waiting)

ReceiveSnapshotOutcome(s, from, m) ==
  IF m.view # s.view.id THEN "STALE_SNAPSHOT"
  ELSE IF from \notin s.awaited THEN "STALE_SNAPSHOT"
  ELSE "Taken"

ReceiveSnapshot(self, s, from, m) ==
  LET gathered == [s EXCEPT !.awaited = @ \ {from}, !.snapshots = With(@, from, m.table)]
  IN Guarded(ReceiveSnapshotOutcome(s, from, m), s,
       IF gathered.awaited = {} THEN Synchronise(self, gathered) ELSE Taken(gathered, <<>>))

(* Each member confirms that it has the deletions which precede the sweep in agreed order. *)
ReceiveSweepOutcome(s, m) ==
  IF ~IsSynchronised(s) \/ m.view # s.view.id \/ s.sweep # None THEN "STALE_SWEEP"
  ELSE "Taken"

ReceiveSweep(s, m) ==
  LET live == {key \in DOMAIN s.table.values : Text(s.table, key) # NoText}
      sweep == [awaited |-> s.view.members, deleted |-> Without(s.table.values, live)]
  IN Guarded(ReceiveSweepOutcome(s, m), s,
       Taken([s EXCEPT !.sweep = sweep], <<Multicast(Seen(m.view))>>))

(* An attribute that was written during the sweep stays. *)
Forgotten(table, deleted) ==
  LET keys == {key \in DOMAIN deleted : table.values[key] = deleted[key]}
      writes == {table.forgotten} \cup {deleted[key].writes : key \in keys}
  IN [table EXCEPT !.values = Without(@, keys), !.forgotten = Greater(writes, <)]

ReceiveSeenOutcome(s, m) ==
  IF m.view # s.view.id \/ s.sweep = None THEN "STALE_SWEEP"
  ELSE "Taken"

ReceiveSeen(s, from, m) ==
  Guarded(ReceiveSeenOutcome(s, m), s,
    IF s.sweep.awaited \subseteq {from}
    THEN Taken([s EXCEPT !.sweep = None, !.table = Forgotten(@, s.sweep.deleted)], <<>>)
    ELSE Taken([s EXCEPT !.sweep.awaited = @ \ {from}], <<>>))

MessageDeliveredOutcome(s, from) ==
  IF ~IsMember(s, from) THEN "NOT_A_MEMBER"
  ELSE "Taken"

MessageDelivered(self, s, from, m) ==
  Guarded(MessageDeliveredOutcome(s, from), s,
    CASE m.type = "Snapshot" -> ReceiveSnapshot(self, s, from, m)
      [] m.type = "Change" -> ReceiveChange(self, s, from, m)
      [] m.type = "Sweep" -> ReceiveSweep(s, m)
      [] m.type = "Seen" -> ReceiveSeen(s, from, m))

-----------------------------------------------------------------------------
(* Any event. *)

Step(self, s, event) ==
  CASE event.type = "ViewChanged" -> ViewChanged(self, s, event.view)
    [] event.type = "ChangeRequested" -> ChangeRequested(self, s, event.handle, event.edit)
    [] event.type = "SweepRequested" -> SweepRequested(self, s)
    [] event.type = "MessageDelivered" -> MessageDelivered(self, s, event.sender, event.message)

-----------------------------------------------------------------------------
(* The invariants of a node. The code checks the same in production. *)

PendingChangesAreNotApplied(self, s) ==
  \A q \in DOMAIN s.pending : Before(Mark(s.table, self), <<s.inc, q>>)

PendingChangesAreContiguous(s) ==
  DOMAIN s.pending = (s.sequence - Cardinality(DOMAIN s.pending) + 1)..s.sequence

AwaitedAreMembers(s) == \A n \in s.awaited : IsMember(s, n)

ChangesWaitOnlyWhileGathering(s) == s.waiting = <<>> \/ ~IsSynchronised(s)

OwnBootIsKnown(self, s) == Has(s.table.boots, self)

=============================================================================
