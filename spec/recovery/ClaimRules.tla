----------------------------- MODULE ClaimRules -----------------------------
(***************************************************************************)
(* How claims begin and end (Holdings), and which orders they allow        *)
(* (Guard). Both are parts of LedgerNode.                                  *)
(*                                                                         *)
(* A resource is <<configured id, number of the instance>>. A claim is     *)
(* [resource, node, role, digest, sender, arrival]. The argument h is any  *)
(* record with                                                             *)
(*   claims  a set, with at most one claim per resource and node           *)
(*   around  [resources, other, machines, awaited, targets, nodes,         *)
(*           present, unfenced]. Its maps are sets of pairs. awaited gives *)
(*           a remote node the configured ids that may have to start       *)
(*           before its connection. targets gives a configured id the      *)
(*           nodes to which it may migrate                                 *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Steps

Activating == {"start", "promote", "migrate_to", "migrate_from"}

IsProbe(c) == c.operation = "monitor" /\ ~c.recurs
Migrates(c) == c.operation \in {"migrate_to", "migrate_from"}
Activates(c) == c.operation \in Activating /\ c.agent # "device"
ChangesRole(c) == c.operation \in Activating \cup {"stop", "demote"}
IsClaimed(c) == c.agent = "service"
IsDecisive(c) == IsClaimed(c) /\ (ChangesRole(c) \/ IsProbe(c))

Once == [instances |-> 1, promoted |-> 1, anonymous |-> FALSE, needsFencing |-> TRUE]

NoSurroundings ==
  [resources |-> {}, other |-> Once, machines |-> {}, awaited |-> {}, targets |-> {}, nodes |-> {},
   present |-> {}, unfenced |-> {}]

Unlimited == 2147483647

(* Stands for the claims of a remote node that only its next connection reports. *)
Any == <<"*", "">>

Rank == [LEFT |-> 1, STARTED |-> 2, PROMOTED |-> 3]

Claim(r, n, role, digest) ==
  [resource |-> r, node |-> n, role |-> role, digest |-> digest, sender |-> None,
   arrival |-> "SETTLED"]

MadeBy(e) ==
  Claim(e.call.resource, e.target,
        IF e.call.operation = "promote" THEN "PROMOTED" ELSE "STARTED", e.digest)

Allowed(h, r) ==
  LET own == {p \in h.around.resources : p[1] = r[1]}
  IN IF own = {} THEN h.around.other ELSE (CHOOSE p \in own : TRUE)[2]

Matters(h, r, n) == Allowed(h, r).needsFencing \/ n \in h.around.present

At(h, r, n) == {c \in h.claims : c.resource = r /\ c.node = n}
IsClaimedAnywhere(h, r) == \E c \in h.claims : c.resource = r
Changed(h, some, Change(_)) == [h EXCEPT !.claims = (@ \ some) \cup {Change(c) : c \in some}]

-----------------------------------------------------------------------------
(* How claims begin and end *)

(* A guest runs nothing unless its machine may run, and it never runs that machine. *)
Raised(h, new) ==
  LET old == At(h, new.resource, new.node)
  IN IF \E p \in h.around.machines : p[1] = new.node /\ (p[2] = new.resource \/ ~IsClaimedAnywhere(h, p[2]))
       THEN h
     ELSE IF old = {} THEN [h EXCEPT !.claims = @ \cup {new}]
     ELSE Changed(h, {c \in old : Rank[c.role] < Rank[new.role]},
                  LAMBDA c : [c EXCEPT !.role = new.role])

(* A fencing may have reset an absent node before the migration reached it. *)
Arrived(h, c) == IF c.node \in h.around.present THEN c ELSE [c EXCEPT !.arrival = "LATE"]

Silenced(h, sent) == Changed(h, sent, LAMBDA c : Arrived(h, [c EXCEPT !.sender = None]))
SentBy(h, nodes) == {c \in h.claims : IsSome(c.sender) /\ The(c.sender) \in nodes}

Emptied(h, nodes) ==
  LET rest == [h EXCEPT !.claims = {c \in @ : c.node \notin nodes}]
  IN Silenced(rest, SentBy(rest, nodes))

(* The last claim of a machine takes the claims in its guest along. *)
Ended(h, some) ==
  LET rest == [h EXCEPT !.claims = @ \ some]
      stopped == {p \in h.around.machines :
                    ~IsClaimedAnywhere(rest, p[2]) /\ \E c \in some : c.resource = p[2]}
  IN Emptied(rest, {p[1] : p \in stopped})

Inherited(h, recorded, found, around) ==
  LET kept == [h EXCEPT !.claims = recorded, !.around = around]
      again == {c \in recorded : c.arrival = "FENCED_AGAIN"}
      InGuest(c) == \E p \in around.machines : p[1] = c.node
  IN Fold(Raised, Changed(kept, again, LAMBDA c : [c EXCEPT !.arrival = "LATE"]),
          SelectSeq(found, LAMBDA c : ~InGuest(c)) \o SelectSeq(found, InGuest))

(* A node that is not configured counts as confirmed off. *)
Amid(h, around) ==
  LET heard == {c \in h.claims : c.resource = Any /\ c.node \in around.present}
  IN Emptied([h EXCEPT !.claims = @ \ heard, !.around = around],
             {c.node : c \in h.claims} \ (around.present \cup around.nodes))

(* A host reports a failure as well when it has only lost the connection. *)
MayGoOn(e, ending) == ending = "UNKNOWN" \/ (ending = "FAILED" /\ e.call.node # e.call.performer)

After(h, e, ending) ==
  LET next == IF Activates(e.call) THEN Raised(h, MadeBy(e)) ELSE h
      made == At(next, e.call.resource, e.target)
  IN IF ~IsClaimed(e.call) THEN h
     ELSE IF e.call.operation = "migrate_to"
       THEN Changed(next, made, LAMBDA c : IF MayGoOn(e, ending)
                                           THEN [c EXCEPT !.sender = Some(e.call.node)]
                                           ELSE Arrived(h, c))
     ELSE IF e.call.operation \in {"start", "reload", "reload-agent"} /\ ending = "SUCCEEDED"
       THEN Changed(next, made, LAMBDA c : [c EXCEPT !.digest = e.digest])
     ELSE next

(* A sighting is [resource, node, role, exact, digest]; its role is None if nothing is there. *)
Seen(h, x) == IF IsSome(x.role) THEN Raised(h, Claim(x.resource, x.node, The(x.role), x.digest)) ELSE h

(* A clone that was unique has left claims with numbers. Its operations have none any more. *)
Renamed(h, x) ==
  {c \in h.claims : /\ Allowed(h, x.resource).anonymous /\ x.resource[2] = "" /\ c.sender = None
                    /\ c.node = x.node /\ c.resource[1] = x.resource[1] /\ c.resource # x.resource}

Answered(h, x) ==
  LET rest == [h EXCEPT !.claims = @ \ Renamed(h, x)]
      next == Seen(Silenced(rest, {c \in SentBy(rest, {x.node}) : c.resource = x.resource}), x)
      old == At(next, x.resource, x.node)
  IN IF IsSome(x.role)
     THEN Changed(next, old, LAMBDA c : Claim(c.resource, c.node, The(x.role), c.digest))
     ELSE Ended(next, old)

IsRefuted(h, x) ==
  x.exact /\ \E c \in At(h, x.resource, x.node) :
               IF IsSome(x.role) THEN Rank[The(x.role)] < Rank[c.role] ELSE TRUE

Ordered(h, n, again) ==
  Changed([h EXCEPT !.around.present = @ \ {n}],
          {c \in h.claims : again /\ c.node = n /\ c.arrival = "LATE" /\ c.sender = None},
          LAMBDA c : [c EXCEPT !.arrival = "FENCED_AGAIN"])

Fenced(h, n) ==
  LET next == Ended([h EXCEPT !.around.present = @ \ {n}, !.around.unfenced = @ \ {n}],
                    {c \in h.claims : c.node = n /\ c.arrival # "LATE" /\ c.sender = None})
  IN Silenced(next, SentBy(next, {n}))

-----------------------------------------------------------------------------
(* Which orders the claims allow *)

Ends(e) == {e.call.node, e.target}
OfAllInstances(entries, r) == {e \in entries : IsDecisive(e.call) /\ e.call.resource[1] = r[1]}

(* An operation beside an activation for the same node would prove nothing. *)
Overlaps(h, entries, e) ==
  /\ IsDecisive(e.call)
  /\ \/ \E c \in h.claims : /\ c.resource = e.call.resource /\ c.node \in Ends(e)
                            /\ IsSome(c.sender) /\ Matters(h, c.resource, The(c.sender))
     \/ \E other \in OfAllInstances(entries, e.call.resource) :
          /\ other.stage = "OPEN" /\ other.call.resource = e.call.resource
          /\ Activates(e.call) \/ Activates(other.call)
          /\ Ends(e) \cap Ends(other) # {}
     \* A guest can be up before the start of its machine has ended, and so before it can have claims.
     \/ \E p \in h.around.machines, other \in entries :
          /\ Activates(e.call) /\ p[1] \in Ends(e)
          /\ other.stage = "OPEN" /\ other.call.resource = p[2] /\ other.call.operation = "start"

(* A resource that migrates is not on an unheard node, and a clone without a limit has room for that node. *)
AwaitsReport(h, e) ==
  LET allowed == Allowed(h, e.call.resource)
  IN /\ IsClaimed(e.call) /\ allowed.needsFencing
     /\ e.call.operation = "promote" \/ (e.call.operation = "start" /\ allowed.instances # Unlimited)
     /\ \E p \in h.around.awaited : At(h, Any, p[1]) # {} /\ e.call.resource[1] \notin p[2]

Held(h, entries, r) ==
  LET coming == {e \in OfAllInstances(entries, r) : e.stage = "OPEN" /\ Activates(e.call)}
  IN {c \in {c \in h.claims : c.resource[1] = r[1]} \cup {MadeBy(e) : e \in coming} :
        Matters(h, c.resource, c.node)}

Objection(h, entries, e) ==
  LET call == e.call
      allowed == Allowed(h, call.resource)
      IsAlike(c) == allowed.anonymous \/ c.resource = call.resource
      held == Held(h, entries, call.resource)
      own == {c \in held : c.node \in Ends(e) /\ IsAlike(c)}
      Promoted(some) == {c \in some : c.role = "PROMOTED"}
      active == {c \in held \ own : IsAlike(c) /\ (c.role # "LEFT" \/ ~Migrates(call))}
      Count(some) == Cardinality({<<c.node, IF allowed.anonymous THEN "" ELSE c.resource[2]>> : c \in some})
      Because(cause, others) ==
        Some([resource |-> call.resource, operation |-> call.operation, node |-> call.node,
              cause |-> cause, others |-> others])
      NodesOf(some) == {c.node : c \in some}
      targets == UNION {p[2] : p \in {p \in h.around.targets : p[1] = call.resource[1]}}
      inside == {n \in Ends(e) : <<n, call.resource>> \in h.around.machines}
  IN IF ~(IsClaimed(call) /\ Activates(call)) THEN None
     ELSE IF allowed.needsFencing /\ ~Migrates(call) /\ h.around.unfenced # {}
       THEN Because("UNFENCED", h.around.unfenced)
     ELSE IF call.operation = "migrate_to" /\ e.target \in h.around.nodes \ targets
       THEN Because("TARGET", {e.target})
     ELSE IF inside # {} THEN Because("INSTANCES", inside)
     ELSE IF call.operation = "migrate_to" /\ Promoted(own) # {}
       THEN Because("PROMOTED", NodesOf(Promoted(own)))
     ELSE IF call.operation = "promote" /\ Count(Promoted(held \ own)) >= allowed.promoted
       THEN Because("PROMOTED", NodesOf(Promoted(held \ own)))
     ELSE IF call.operation = "promote" /\ \E c \in own : c.role # "LEFT" THEN None
     ELSE IF Count(active) >= allowed.instances THEN Because("INSTANCES", NodesOf(active))
     ELSE None

(* A migrating instance of a clone has two claims. A right plan may have to wait for one. *)
Excuses(h, entries, refused) ==
  /\ refused.cause = "INSTANCES" /\ Allowed(h, refused.resource).instances > 1
  /\ \E e \in OfAllInstances(entries, refused.resource) : Migrates(e.call)

=============================================================================
