---------------------------- MODULE RecoveryView ----------------------------
(***************************************************************************)
(* A state of Recovery as a state of Recovery.smt2, once per resource.     *)
(* Each field is a sort or a symbol of the proof. Notifications change no  *)
(* role, so the proof does not see them.                                   *)
(***************************************************************************)
EXTENDS Recovery

Activating == {"start", "promote", "migrate_to"}
TargetOf(e) == IF e.task = "migrate_to" THEN e.peer ELSE e.call.node

(* An operation is a number: its key, then a digit each for performer and  *)
(* target. Numbers keep the tie fast.                                      *)
OpOf(e) == 100 * e.key + 10 * e.call.performer + TargetOf(e)
KeyOf(o) == o \div 100
Does(o, task) == (Stem(KeyOf(o)) \div 10) % 10 = Digit[task]

(* A sort is never empty. This operation is never ordered. *)
NoOp == 1011

Own(entries, r) == {e \in entries : e.call.resource = r /\ ~IsNotification(e)}
Ops(entries, r) == {OpOf(e) : e \in Own(entries, r)}

Copies == {"dc", "write", "cib"}

(* During a round the DC's ledger is closed. It will open with the entries of the CIB. *)
Copy(c) ==
  IF c = "dc" /\ round = None THEN ledger.entries
  ELSE IF c = "write" /\ IsSome(write) THEN The(write)
  ELSE recorded

Suspects(entries) ==
  LET unclear == {e \in entries : \/ e.task \in Activating /\ e.stage = "LOST"
                                  \/ e.task = "migrate_to" /\ e.stage # "OPEN"}
      answers == {e \in entries : e.task \in {"stop", "migrate_from"} /\ e.stage = "DONE"}
  IN {TargetOf(e) : e \in unclear} \ Nodes(answers)

Shown(histories, r) ==
  {n \in Sites(r) : histories[r, n].role \notin {"Stopped", IF r = "db" THEN "Started" ELSE ""}}

KeysIn(histories, r) == {p \in {<<n, histories[r, n].key>> : n \in Sites(r)} : p[2] # NoKey}
Power(states) == {n \in Node : power[n] \in states}

ViewOf(r) ==
  LET attached == Power({"up", "silent"})
      ordered == Ops({o \in orders : o.call.performer \in attached}, r)
      begun == Ops({o \in running : o.call.performer # Nobody}, r)
      reported == IF IsSome(round) THEN Ops(The(round), r) ELSE {}
      open == UNION {{c} \X Ops({e \in Copy(c) : e.stage = "OPEN"}, r) : c \in Copies}
      ops == {NoOp} \cup ordered \cup begun \cup reported \cup {p[2] : p \in open}
  IN [Node |-> Node \cup {Remote}, Op |-> ops,
      Key |-> {KeyOf(o) : o \in ops} \cup {p[2] : p \in KeysIn(memory, r) \cup KeysIn(status, r)},
      remote |-> {Remote}, key |-> {<<o, KeyOf(o)>> : o \in ops},
      node |-> {<<o, Stem(KeyOf(o)) % 10>> : o \in ops},
      performer |-> {<<o, (o \div 10) % 10>> : o \in ops}, target |-> {<<o, o % 10>> : o \in ops},
      starts |-> {o \in ops : Does(o, "start") \/ Does(o, "promote")},
      migrates |-> {o \in ops : Does(o, "migrate_to")},
      holds |-> {n \in Sites(r) : <<n, r>> \in holds},
      unsure |-> {n \in Sites(r) : <<n, r>> \in unsure},
      off |-> Power({"lost", "fenced"}), fenced |-> Power({"fenced"}), wiped |-> wiped,
      host |-> {<<n, Performer(n)>> : n \in Node \cup {Remote}},
      attached |-> attached, ordered |-> ordered, running |-> begun,
      memory |-> Shown(memory, r), memoryKey |-> KeysIn(memory, r),
      status |-> Shown(status, r), statusKey |-> KeysIn(status, r),
      takeover |-> IsSome(round), member |-> Seen("member"), down |-> Seen("down"),
      reported |-> reported, open |-> open,
      suspect |-> UNION {{c} \X Suspects(Own(Copy(c), r)) : c \in Copies},
      unsent |-> Ops({e \in ledger.entries : e.key \in N!Range(ledger.unsent)}, r),
      writing |-> IsSome(write)]

Views == [r \in Resource |-> ViewOf(r)]

=============================================================================
