----------------------------- MODULE ClaimsView -----------------------------
(***************************************************************************)
(* A state of Claims as a state of Claims.smt2. Each field is a sort or a  *)
(* symbol of the proof. An operation is a number: its key, then a digit    *)
(* each for its kind, its node and its target.                             *)
(***************************************************************************)
EXTENDS Claims

Kind(key) == IF Does(key, Starting) THEN 1 ELSE IF Does(key, {"migrate_to"}) THEN 2 ELSE 0
OpOf(key) == 1000 * key + 100 * Kind(key) + 10 * NodeOf(key) + issued[key].target
Ops(keys) == {OpOf(key) : key \in keys}

(* A sort is never empty. This operation is never ordered. *)
AllOps == {11} \cup Ops(DOMAIN issued)

Copies == {"dc", "write", "cib"}

CopyOf(c) ==
  IF c = "dc" THEN [entries |-> ledger.entries, claims |-> ledger.claims]
  ELSE IF c = "write" /\ IsSome(write) THEN The(write)
  ELSE recorded

InRole(c) == {claim \in CopyOf(c).claims : N!Rank[claim.role] >= N!Rank[Role]}
Having(Has(_)) == UNION {{<<c, claim.node>> : claim \in {claim \in InRole(c) : Has(claim)}} : c \in Copies}

Views ==
  [r |->
    [Node |-> {n : n \in Node}, Op |-> AllOps,
     node |-> {<<o, (o \div 10) % 10>> : o \in AllOps}, target |-> {<<o, o % 10>> : o \in AllOps},
     starts |-> {o \in AllOps : (o \div 100) % 10 = 1}, migrates |-> {o \in AllOps : (o \div 100) % 10 = 2},
     older |-> {p \in AllOps \X AllOps : p[1] < p[2]},
     holds |-> holds, reset |-> reset, fresh |-> fresh,
     ordered |-> Ops(orders), running |-> Ops(running), begun |-> Ops(begun), empty |-> Ops(empty),
     present |-> ledger.around.present,
     open |-> UNION {{c} \X Ops(N!Keys(N!Unended(CopyOf(c)))) : c \in Copies},
     claim |-> Having(LAMBDA claim : TRUE),
     awaited |-> Having(LAMBDA claim : IsSome(claim.sender)),
     sender |-> UNION {{<<c, claim.node, The(claim.sender)>> :
                          claim \in {claim \in InRole(c) : IsSome(claim.sender)}} : c \in Copies},
     late |-> Having(LAMBDA claim : claim.arrival # "SETTLED"),
     again |-> {claim.node : claim \in {claim \in InRole("dc") : claim.arrival = "FENCED_AGAIN"}},
     unsent |-> Ops(N!Range(ledger.unsent)), writing |-> IsSome(write)]]

=============================================================================
