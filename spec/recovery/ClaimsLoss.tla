----------------------------- MODULE ClaimsLoss -----------------------------
(***************************************************************************)
(* Claims, where a new DC may lack the last writes of the ledger: the old  *)
(* DC was cut off, or all nodes have restarted. The executors report what  *)
(* they know, and a lost node counts as a holder until it is fenced. A     *)
(* remote node may also be connected again, and report its claims.         *)
(***************************************************************************)
EXTENDS Claims

VARIABLE older  \* the earlier copies that a new DC may find in place of the last one

IsMigration(key) == Does(key, {"migrate_to"})

LossInit == Init /\ older = {[entries |-> {}, claims |-> {}]}

(* All members confirm the entry of a migration before its order is sent. *)
Witnessed == \E key \in N!Range(ledger.unsent) \ N!Range(ledger.unsent') :
               IsMigration(key) /\ key \in N!Keys(ledger.entries')

Remembers == older' = IF Witnessed THEN {} ELSE older \cup ({recorded} \ {recorded'})

(* executor: ActiveIsClaimed. An executor does not see a migration arrive. *)
Reports(n) ==
  /\ n \in holds
  /\ \A m \in begun : IsMigration(m) /\ issued[m].target = n =>
                        \E key \in On(begun, n) : key > m /\ Does(key, Starting)

(* The last result of a history may be that of an entry which an older copy still has. *)
LastResults(n) ==
  {key \in On(begun \ running, n) \cap empty : \A other \in On(begun \ running, n) : other <= key}

Rebuilt(copy, lost) ==
  LET heard == Node \ (lost \cup reset)
      found == SelectSeq(<<N!Claim(R, 1, Role, ""), N!Claim(R, 2, Role, "")>>,
                         LAMBDA c : c.node \in heard /\ Reports(c.node))
      unheard == SelectSeq(<<N!Claim(N!Any, 1, "STARTED", ""), N!Claim(N!Any, 2, "STARTED", "")>>,
                           LAMBDA c : c.node \in lost \cap Remote)
      around == [Around EXCEPT !.present = heard, !.unfenced = lost \ Remote,
                               !.awaited = {<<n, {}>> : n \in Remote}]
      opened == N!LedgerOpened(N!Closed, copy.entries, {issued[key] : key \in {k \in running : NodeOf(k) \in heard}})
      inherited == N!ClaimsInherited(opened.to, [recorded |-> copy.claims, found |-> found \o unheard,
                                                 refusals |-> 0, around |-> around])
      Read(s, n) ==
        IF n \notin heard \/ LastResults(n) = {} THEN s
        ELSE LET key == CHOOSE key \in LastResults(n) : TRUE
             IN N!ResourceSeen(s, [resource |-> R, node |-> n, role |-> Shown(key), digest |-> "", exact |-> TRUE],
                               Some(key)).to
  IN Plain(Fold(Read, inherited.to, <<1, 2>>))

(* A member drops the orders of the old DC. A lost node goes on with them. *)
Loses(copy, lost) ==
  /\ Fault("loss") /\ ledger' = Rebuilt(copy, lost)
  /\ write' = None /\ recorded' = copy /\ older' = {}
  /\ orders' = {key \in orders : NodeOf(key) \in lost} /\ results' = {} /\ fresh' = fresh \ lost
  /\ UNCHANGED <<issued, running, begun, empty, holds, reset>>

IsUnheard(n) == N!At(ledger, N!Any, n) # {}

(* The executor makes its claim when an activation begins. *)
Connects(n) ==
  LET seen == [resource |-> R, node |-> n, role |-> Some(Role), digest |-> "", exact |-> FALSE]
      told == IF Reports(n) \/ \E key \in On(running, n) : Does(key, Starting)
              THEN N!ResourceSeen(ledger, seen, None).to ELSE ledger
  IN /\ IsUnheard(n) /\ n \notin reset
     /\ ledger' = Plain(N!SurroundingsRead(told, [ledger.around EXCEPT !.present = @ \cup {n}]).to)
     /\ orders' = orders \ On(orders, n)
     /\ UNCHANGED <<cib, issued, running, begun, empty, results, world, faults, older>>

LossNext ==
  \/ Next /\ Remembers
  \/ \E n \in Remote : Connects(n)
  \/ \E copy \in older \cup {recorded}, lost \in SUBSET Node : Loses(copy, lost)

LossSpec == LossInit /\ [][LossNext]_<<vars, older>>

(* Promise 2 *)
HolderIsClaimedOrLost ==
  \A n \in holds \ ledger.around.unfenced :
    IsUnheard(n) \/ \E c \in N!Held(ledger, ledger.entries, R) : c.node = n

=============================================================================
