---------------------------- MODULE ClaimReadings ----------------------------
(***************************************************************************)
(* The facts about claims that the ledger receives from the CIB and from   *)
(* the round (ClaimReader, and Sighting without ignored failures).         *)
(***************************************************************************)
EXTENDS Readings

Rank == [NONE |-> 0, LEFT |-> 1, STARTED |-> 2, PROMOTED |-> 3]
Exactly(role) == [role |-> role, exact |-> TRUE]
AtLeast(role) == [role |-> role, exact |-> FALSE]

(* A monitor that has not run to its end may have missed the resource. *)
Found(e) ==
  IF e.rc = 7 /\ e.status = 0 THEN "NONE" ELSE IF e.rc \in {8, 9} THEN "PROMOTED" ELSE "STARTED"

Leaves(e) ==
  LET Lowers(role) == IF e.status = 0 /\ e.rc = 0 THEN Exactly(role) ELSE AtLeast("STARTED")
  IN CASE e.op = "monitor" -> IF e.rc \in {2, 5} THEN Exactly("NONE")
                              ELSE IF e.status = 0 /\ e.rc \in {0, 7, 8} THEN Exactly(Found(e))
                              ELSE AtLeast(Found(e))
       [] e.op = "stop" -> Lowers("NONE")
       [] e.op = "demote" -> Lowers("STARTED")
       [] e.op = "migrate_to" -> Lowers("LEFT")
       [] e.op = "promote" -> AtLeast("PROMOTED")
       [] OTHER -> AtLeast("STARTED")

EndedIn(resource) == {e \in Values(resource.entries) : ~IsPending(e)}
Newest(entries) == CHOOSE e \in entries : \A other \in entries : other.call <= e.call

(* The last operation decides. A later monitor can only show more. *)
Sighting(resource) ==
  LET once == {e \in EndedIn(resource) : e.every = 0}
      seen == IF once = {} THEN AtLeast("NONE") ELSE Leaves(Newest(once))
      more == {e \in EndedIn(resource) \ once :
                 Rank[Found(e)] > Rank[seen.role] /\ \A other \in once : other.call < e.call}
  IN IF more = {} THEN seen
     ELSE AtLeast(IF \E e \in more : Found(e) = "PROMOTED" THEN "PROMOTED" ELSE "STARTED")

Claim(name, n, role) == [resource |-> name, node |-> n, role |-> role]

Shown(cib) ==
  {c \in UNION {{Claim(name, state.node, Sighting(state.history[name]).role) :
                   name \in DOMAIN state.history \ {Device, Connection}} : state \in Values(cib.states)} :
     c.role # "NONE"}

(* The executor of a target does not see a migration arrive. In these tables the target is node 1. *)
Sent(cib) ==
  {Claim(r.resource, 1, "STARTED") :
     r \in {r \in Range(Flat(<<1, 2, 3, 4>>, LAMBDA n : ResultsOf(cib, n))) :
              r.slot = Last /\ r.entry.op = "migrate_to" /\ r.resource # Connection}}

(* A DC without claims has kept an entry in their place. *)
LeftBy(entry) ==
  LET call == entry.call
      target == IF call.operation = "migrate_to"
                THEN CHOOSE n \in 1..4 : Uname(n) = entry.details.meta.migrate_target ELSE call.node
  IN IF /\ entry.stage # "OPEN" /\ call.resource \notin {Device, Connection}
        /\ \/ call.operation = "migrate_to"
           \/ entry.stage = "LOST" /\ call.operation \in {"start", "promote", "migrate_from"}
     THEN {Claim(call.resource, target, IF call.operation = "promote" THEN "PROMOTED" ELSE "STARTED")}
     ELSE {}

-----------------------------------------------------------------------------
Hosts(d) == {n \in Working(d.x) : Is(StateOf(d.cib, Remote), "connection_host", Uname(n))}

IsConnected(d) ==
  LET state == StateOf(d.cib, Remote)
  IN /\ Remote \notin The(d.x.dcRound).fencing /\ IsRemote(state) /\ IsReachable(state) /\ ~IsFencedRemote(state)
     /\ \E host \in Hosts(d) : \E results \in {EndedIn(ResourceOf(d.cib, host, Connection))} :
          results # {} /\ \A e \in results :
            e.call = Newest(results).call => e.status = 0 /\ e.rc = 0 /\ e.op # "stop"

Present(d) == Working(d.x) \cup IF IsConnected(d) THEN {Remote} ELSE {}

(* With "freeze", the administrator lets a part without quorum restart its resources. *)
Unfenced(d) ==
  IF ~The(d.x.dcRound).quorate /\ Option(d.cib, "no-quorum-policy", "stop") = "freeze" THEN {}
  ELSE {n \in {n \in 1..3 : IsListed(d.cib, n)} \ (Members(d.x) \cup d.x.fenced) :
          IF HasState(d.cib, n)
          THEN IsExpectedUp(StateOf(d.cib, n)) /\ ~(HasController(StateOf(d.cib, n)) /\ n \in d.x.awaited)
          ELSE Option(d.cib, "startup-fencing", "true") = "true"}

(* A DC writes that it may leave after all its entries. A fencing would erase its history. *)
HasLeftInOrder(d, n) ==
  IsExpectedDown(StateOf(d.cib, n)) /\ n \notin d.x.fenced /\ StateOf(d.cib, n).history # <<>>

(* The status is new, or the last DC is lost together with the host. *)
IsUnheard(d, writer) ==
  /\ Has(d.cib.resources, Connection) /\ ~IsConnected(d)
  /\ \A n \in Range(writer) : n \notin Members(d.x) /\ ~HasLeftInOrder(d, n)
  /\ IF HasState(d.cib, Remote) THEN IsReachable(StateOf(d.cib, Remote)) /\ (writer = None \/ Hosts(d) = {})
     ELSE writer = None /\ Option(d.cib, "startup-fencing", "true") # "false"

(* An executor that has lost its journal may hold each resource that it has no result for. *)
Forgotten(d) ==
  {Claim(p[1], p[2], "STARTED") :
     p \in {p \in (DOMAIN d.cib.resources \ {Device, Connection}) \X Present(d) :
              /\ Has(StateOf(d.cib, p[2]).places, "forgotten")
              /\ \A e \in EndedIn(ResourceOf(d.cib, p[2], p[1])) : e.every # 0}}

(* Without stored claims, a migration may have arrived anywhere. These tables have no locations. *)
Arrivals(d) ==
  {Claim(name, n, "STARTED") :
     name \in {name \in DOMAIN d.cib.resources \ {Device, Connection} :
                 Text(d.cib.resources[name].meta, "allow-migrate") = "true"},
     n \in Present(d) \cup Unfenced(d) \cup IF IsUnheard(d, None) THEN {Remote} ELSE {}}

(* A ledger drops the claims in a guest whose machine has none, but a lost node may return with that *)
(* machine. In these tables no claim is stored. *)
IsUnexpectedGuest(d, found) ==
  /\ Has(d.cib.resources, Connection) /\ ~IsConnected(d)
  /\ \E c \in found : /\ Text(d.cib.resources[Connection].meta, "container") = c.resource
                      /\ \A entry \in Range(d.cib.ledger) : entry.call.resource # c.resource

(* writer is the DC that has written the claims of the CIB, if it has any. *)
Inheritance(d, writer) ==
  LET found == Shown(d.cib) \cup Forgotten(d)
                 \cup IF IsSome(writer) THEN {}
                      ELSE Sent(d.cib) \cup Arrivals(d) \cup UNION {LeftBy(entry) : entry \in Range(d.cib.ledger)}
  IN [present |-> Present(d), unfenced |-> Unfenced(d), fenced |-> d.x.fenced,
      found |-> found \cup IF IsUnheard(d, writer) \/ (IsSome(writer) /\ IsUnexpectedGuest(d, found))
                           THEN {Claim("*", Remote, "STARTED")} ELSE {}]

(* This DC has written the claims, and has had these nodes fenced since. They have joined again with *)
(* nothing, so their claims end. In these tables the DC is node 1, and a fencing has the epoch seen. *)
Returned(d, writer, epoch) ==
  {n \in d.x.fenced \cap Working(d.x) : writer = 1 /\ d.x.seen >= epoch /\ StateOf(d.cib, n).history = <<>>}

(* The node is recorded as down, and no older fencing is under way. *)
IsFurtherFencing(d, n) ==
  /\ n \in d.x.fenced \/ IsExpectedDown(StateOf(d.cib, n)) \/ IsFencedRemote(StateOf(d.cib, n))
  /\ n \notin The(d.x.dcRound).fencing

=============================================================================
