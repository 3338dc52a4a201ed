------------------------------ MODULE NodeStates ------------------------------
(***************************************************************************)
(* The states of cluster nodes (NodeStates, PeerStateWriter, RoundRecord,  *)
(* LostNodeReader, FaultAttributes). The scheduler fences a node that is   *)
(* expected to be a member and is not online.                              *)
(***************************************************************************)
EXTENDS RemoteStates

NodesMachine == INSTANCE NodesNode

Shutdown == "shutdown"
DiskFault == "#sick-disk"
DaemonFault == "#sick-daemon"

Absent ==
  [LEFT_BEHIND |-> [in_ccm |-> "true", crmd |-> "online", join |-> "nack"],
   WITHOUT_CONTROLLER |-> [in_ccm |-> "true", crmd |-> "offline", join |-> "down"],
   LOST |-> [in_ccm |-> "false", crmd |-> "offline", join |-> "down"]]

Fenced(cib, id, n) == WithoutValues(WithoutHistory(WithFacts(cib, id, n, Down), id), id)

(* A round that was under way while the node was removed has created this state again. *)
IsOfRemovedNode(cib, n, standing) ==
  standing = "LOST" /\ ~IsListed(cib, n) /\ StateOf(cib, n) = State(n, Absent.LOST)

(* Any other absent node is presumed to be a member. It loses its attributes, as "shutdown" prevents a fencing. *)
Stands(d, cib, id, n, standing) ==
  LET presumed == IF Has(StateOf(d.cib, n).facts, "expected") \/ IsOfRemovedNode(d.cib, n, standing)
                  THEN <<>> ELSE [expected |-> "member"]
  IN CASE standing = "MEMBER" -> WithFacts(cib, id, n, Joined)
       [] standing = "FENCED" -> Fenced(cib, id, n)
       [] standing = "AWAITED" -> cib
       [] OTHER -> WithoutValues(WithFacts(cib, id, n, Absent[standing] @@ presumed), id)

(* Any other node may work on beyond a split, also without fencing. A purge would reach it when the parts meet. *)
CountsAsDown(d, state, standing) ==
  \/ standing = "FENCED"
  \/ standing # "AWAITED" /\ IsOnline(state) /\ IsExpectedDown(StateOf(d.cib, state.node))

(* A name that the cluster has is the administrator's. *)
WithFact(d, cib, name) ==
  LET sets == SetsWith(d.cib, name)
      own == IF DOMAIN d.cib.options = {} THEN Bootstrap ELSE First(DOMAIN d.cib.options)
  IN IF sets # {} /\ name = "cluster-name" THEN cib
     ELSE WithOption(cib, IF sets = {} THEN own ELSE First(sets), name, d.x.facts[name])

Introduced(d) ==
  LET listed == [d.written EXCEPT !.nodes = Listing(d.x, d.cib, Members(d.x))]
      base == IF d.cib.options = <<>> THEN WithOption(listed, Bootstrap, "have-watchdog", "false") ELSE listed
  IN Fold(LAMBDA cib, name : WithFact(d, cib, name), base,
          SelectSeq(<<"cluster-name", "dc-version">>, LAMBDA name : Has(d.x.facts, name)))

WithObstacle(d, cib) ==
  LET wanted == [systole_obstacle |-> IF d.x.obstacle THEN "why" ELSE "",
                 systole_remedy |-> IF d.x.obstacle THEN "how" ELSE ""]
  IN IF \A name \in DOMAIN wanted : Is(StateOf(d.cib, Self), name, wanted[name]) THEN cib
     ELSE WithFacts(cib, IdOf(d, Self), Self, wanted)

RecordStandings(d, standings) ==
  LET view == The(d.x.view)
      old == d.cib.states
      configured == Configure(d, Introduced(d))
      root == [configured.written EXCEPT
                 !.root = ("have-quorum" :> IF view.quorate THEN "1" ELSE "0") @@ ("dc-uuid" :> IdOf(d, Self)) @@ @]
      OfMember(cib, n) ==
        LET others == {id \in StateIds(d.cib, n) : IsRemote(old[id]) \/ id # IdOf(d, n)}
        IN Stands(d, [cib EXCEPT !.states = Without(@, others)], IdOf(d, n), n, standings[n])
      absent == InOrder({id \in DOMAIN old \ {IdOf(d, n) : n \in view.members} :
                           old[id].node \notin view.members /\ ~IsRemote(old[id])})
      OfAbsent(cib, id) == Stands(d, cib, id, old[id].node, standings[old[id].node])
      purged == SelectSeq(absent, LAMBDA id : CountsAsDown(d, old[id], standings[old[id].node]))
      \* Without a state, such a node would be fenced again.
      neverSeen == {n \in DOMAIN standings \ view.members :
                      /\ standings[n] = "FENCED" /\ ~HasState(d.cib, n) /\ IsListed(d.cib, n)
                      /\ ~IsRemoteNode(d.x, d.cib, n)}
      known == WithObstacle(d, Fold(OfAbsent, Fold(OfMember, root, Sorted(view.members)), absent))
  IN Propose(EmitAll(configured, Mapped(purged, LAMBDA id : Purge(old[id].node))), "STATES",
             Fold(LAMBDA cib, n : Fenced(cib, IdOf(d, n), n), known, Sorted(neverSeen)))

(* A machine that only a fence device knows gets no state. *)
RecordFenced(d, n) ==
  EmitAll(IF IsListed(d.cib, n) \/ HasState(d.cib, n) THEN Propose(d, "UPKEEP", Fenced(d.written, IdOf(d, n), n))
            ELSE d,
          <<Purge(n), ToLedger(Of("NodeFenced", "node", n))>>)

PeerChanged(d, c) ==
  CASE c.type = "RecordStandings" -> RecordStandings(d, c.standings)
    [] c.type = "RecordWithoutController" ->
         Propose(d, "UPKEEP", WithoutValues(WithFacts(d.written, IdOf(d, c.node), c.node, Absent.WITHOUT_CONTROLLER),
                                            IdOf(d, c.node)))
    [] c.type = "RecordFenced" -> RecordFenced(d, c.node)
    [] c.type = "RecordRemoteFenced" -> RecordRemoteFenced(d, c.node)
    [] c.type = "RecordUnfenced" ->
         EmitAll(d, <<BeforePlanning(c.node, "#node-unfenced", ToString(c.nowSeconds))>>
                      \o Mapped(InOrder(DOMAIN c.digests), LAMBDA name : BeforePlanning(c.node, name, c.digests[name])))
    [] c.type = "ForgetUnfencing" ->
         EmitIf(d, Has(ValuesOf(d, c.node), "#node-unfenced"), Update(c.node, "#node-unfenced", None))
    [] c.type = "HoldBack" ->
         EmitAll(d, <<BeforePlanning(c.node, "fencing-hold", ToString(c.lately)),
                      BeforePlanning(c.node, "standby", "on")>>)

NodeLetGo(d, n) ==
  Emit([d EXCEPT !.written = WithFacts(@, IdOf(d, n), n, [expected |-> "down"])], Proposal("SHUTDOWN", Uname(n)))

-----------------------------------------------------------------------------
(* Readings *)

Suspends(meta) ==
  Text(meta, "is-managed") = "false" \/ Text(meta, "maintenance") = "true" \/ Text(meta, "maintenance-mode") = "true"

NodeLoss(cib, view) ==
  LET lost == NodesWhose(cib, LAMBDA state : IsExpectedUp(state) /\ state.node \notin view.nodes)
      WasWorking(state) == HasJoined(state) /\ HasController(state) /\ ~Has(state.values, Shutdown)
  IN [missing |-> Sorted(lost), wereWorking |-> \A n \in lost : WasWorking(StateOf(cib, n)),
      fenceable |-> /\ Has(cib.resources, Device)
                    /\ \A n \in lost : \E id \in EntryIds(cib, n) : cib.nodes[id].kind \in {"", "member"},
      delayed |-> \E name \in {"transition-delay", "priority-fencing-delay"} : Option(cib, name, "0s") # "0s",
      unmanaged |-> \/ \E set \in Values(cib.options) : Suspends(set)
                    \/ \E resource \in Values(cib.resources) : Suspends(resource.meta)]

NodeAsked(d, n) ==
  [type |-> "NodeFacts",
   expectations |-> [up |-> NodesWhose(d.cib, IsExpectedUp), down |-> NodesWhose(d.cib, IsExpectedDown)],
   clusterNodes |-> NodesWhose(d.cib, LAMBDA state : ~IsRemote(state)),
   remote |-> IsRemoteNode(d.x, d.cib, n),
   withoutDisk |-> {one \in The(d.x.view).nodes : Has(ValuesOf(d, one), DiskFault)},
   leaving |-> Has(ValuesOf(d, n), Shutdown),
   letGo |-> \/ IsExpectedDown(StateOf(d.cib, n))
             \/ \E batch \in Range(d.x.queue) : batch.purpose = "SHUTDOWN" /\ batch.subject = Uname(n),
   loss |-> NodeLoss(d.cib, The(d.x.view)),
   certainLoss |-> NodesMachine!CertainLoss(NodeLoss(d.cib, The(d.x.view)), [enabled |-> IsFencingEnabled(d.cib)])]

(* The scheduler sees the DC's own ledger, quorum and id. Only a lost quorum may cause a panic. *)
Question(d) ==
  LET quorate == The(d.x.dcRound).quorate
      own == ("have-quorum" :> IF quorate THEN "1" ELSE "0") @@ ("dc-uuid" :> IdOf(d, Self))
      panic == IF ~quorate /\ d.x.quorateOnce THEN "no-quorum-panic" :> "1" ELSE <<>>
  IN [d.cib EXCEPT !.ledger = d.x.ledger, !.root = own @@ panic @@ Without(@, {"no-quorum-panic"})]

-----------------------------------------------------------------------------
(* Faults. A node reports its own as attributes. The DC writes that of a node that takes no orders. *)

OwnFaults(d) ==
  << <<DiskFault, d.disk>>, <<DaemonFault, If(d.x.overdue, "its executor does not answer")>>,
     <<"#waiting-changes", d.waiting>>, <<"#set-aside", d.setAside>> >>

ReportFaults(d) ==
  LET Reported(name) == IF Has(ValuesOf(d, Self), name) THEN Some(ValuesOf(d, Self)[name]) ELSE None
      wrong == SelectSeq(OwnFaults(d), LAMBDA fault : IsSome(d.attributes) /\ Reported(fault[1]) # fault[2])
  IN EmitAll(d, Mapped(wrong, LAMBDA fault : Update(Self, fault[1], fault[2])))

ReportIfChanged(d, next) == IF OwnFaults(next) = OwnFaults(d) THEN next ELSE ReportFaults(next)

(* The DC purges the attributes of a node that it takes for down, so a node repeats its own. *)
FaultAttributeChanged(d, e) ==
  EmitIf(IF e.node = Self /\ \E fault \in Range(OwnFaults(d)) : fault[1] = e.name THEN ReportFaults(d) ELSE d,
         e.name = DiskFault /\ IsSome(e.value) /\ d.x.leading, Plain("StartDiskGrace"))

MayKeepUp(x) == IsDc(x) /\ x.settled /\ IsCurrent(x)

FaultsObserved(d) ==
  LET view == The(d.x.view)
  IN [type |-> "FaultsObserved", members |-> view.members,
      recorded |-> [n \in {n \in view.nodes : HasState(d.cib, n)} |-> Text(StateOf(d.cib, n).facts, "systole_fault")],
      reported |-> [n \in {n \in view.nodes : Has(ValuesOf(d, n), DaemonFault)} |-> ValuesOf(d, n)[DaemonFault]]]

NodesState(x) ==
  [NodesMachine!Initial EXCEPT !.dcRound = x.dcRound, !.tracker.fencings = [n \in x.fenced |-> x.seen],
     !.tracker.awaited = x.awaited, !.tracker.givenUp = x.givenUp, !.tracker.admission.barred = x.barred]

(* The machine Nodes decides on the faults that are read here, and its effect is written here. *)
RecordFaults(d) ==
  LET Write(next, effect) ==
        Propose(next, "UPKEEP", Fold(LAMBDA cib, n :
          WithFacts(cib, StateId(d.cib, n), n, [systole_fault |-> effect.faults[n]]),
          next.written, Sorted(DOMAIN effect.faults)))
  IN IF MayKeepUp(d.x) THEN Fold(Write, d, NodesMachine!Step(Self, NodesState(d.x), FaultsObserved(d)).does) ELSE d

=============================================================================
