------------------------------ MODULE RoundCases ------------------------------
(* The states and faults of cluster nodes. *)
EXTENDS Status

Busy(facts) == [State(2, facts) EXCEPT !.history = Ran("db", Entry("start", 0, 1)), !.values = [shutdown |-> "9"]]
Peers == {NoState} \cup {Busy(facts) : facts \in {Joined, Down, [expected |-> "down"] @@ Joined,
                                                   [crmd |-> "online"], [in_ccm |-> "true"], [expected |-> "member"],
                                                   Absent.LOST}}
           \cup {State(2, facts) : facts \in {Absent.LOST, Absent.WITHOUT_CONTROLLER}}
WithPeer(state, listed) ==
  WithState(WithState([Cluster EXCEPT !.nodes = IF listed THEN @ ELSE Without(@, {"2"})], "2", state),
            "r", State(Remote, HeldBy(1)))

Round(standings) == Peer(Of("RecordStandings", "standings", standings))
InRound(standing, present, quorate) ==
  [Dc EXCEPT !.view = Some(View({1, 2}, IF present THEN {1, 2} ELSE {1}, quorate)),
             !.dcRound = Some([DcRound(IF standing = "MEMBER" THEN {1, 2} ELSE {1}) EXCEPT !.quorate = quorate])]

Standings ==
  {Case(InRound(s[1], s[2], quorate), WithOptions(WithPeer(state, listed), "fencing-enabled" :> fencing), Known,
        <<Round(<<"MEMBER", s[1]>>)>>) :
     s \in {<<"MEMBER", TRUE>>, <<"LEFT_BEHIND", TRUE>>, <<"FENCED", TRUE>>}
             \cup {"AWAITED", "WITHOUT_CONTROLLER", "LOST", "FENCED"} \X {FALSE},
     state \in Peers, listed \in BOOLEAN, quorate \in BOOLEAN, fencing \in {"true", "false"}}
  \cup {Case(Dc, [Cluster EXCEPT !.nodes = With(@, "r", [Listed(Remote) EXCEPT !.kind = "remote"])], Known,
             <<Round(1 :> "MEMBER" @@ 2 :> "MEMBER" @@ Remote :> "FENCED")>>)}

Options ==
  {Case([Dc EXCEPT !.facts = "cluster-name" :> "ours" @@ "dc-version" :> "2", !.obstacle = obstacle],
        [Cluster EXCEPT !.options = options, !.states["1"].facts = shown @@ @], Known,
        <<Round(<<"MEMBER", "MEMBER">>)>>) :
     obstacle \in BOOLEAN,
     shown \in {<<>>, [systole_obstacle |-> "why"], [systole_obstacle |-> "why", systole_remedy |-> "how"]},
     options \in {<<>>, Bootstrap :> ("dc-version" :> "1"), [own |-> "dc-version" :> "1"],
                  [own |-> "cluster-name" :> "theirs" @@ "dc-version" :> "2"],
                  Bootstrap :> ("batch-limit" :> "1") @@ [own |-> "batch-limit" :> "2"]}}

Decisions ==
  {Case(Dc, WithPeer(state, listed), attributes, <<event>>) :
     state \in {NoState, Busy(Joined)}, listed \in BOOLEAN, attributes \in {None, Some(2 :> ("#node-unfenced" :> "5"))},
     event \in {Peer(Of(type, "node", 2)) : type \in {"RecordWithoutController", "RecordFenced", "ForgetUnfencing"}}
                 \cup {Peer([type |-> "HoldBack", node |-> 2, lately |-> 3]), Of("NodeLetGo", "node", 2),
                       Peer([type |-> "RecordUnfenced", node |-> 2, nowSeconds |-> 9,
                             digests |-> "#digests-all" :> "a"]),
                       Of("ShutdownAnnounced", "since", Some(9)), Of("ShutdownAnnounced", "since", None)}}

Alone == [Dc EXCEPT !.view = Some(View({1}, {1}, TRUE))]
Fenceable == [Cluster EXCEPT !.resources = Device :> Configured(<<>>)]

Losses ==
  {Case(x, cib, Known, <<Of("NodeAsked", "node", 2)>>) :
     x \in {Dc, Alone},
     cib \in {Cluster, Fenceable, WithState(Fenceable, "3", State(3, Joined)),
              WithState(Fenceable, "3", State(3, Down)),
              WithState(Fenceable, "2", Busy(Joined)), [Fenceable EXCEPT !.states["2"].values = [other |-> "1"]],
              [Fenceable EXCEPT !.nodes = Without(@, {"2"})]}
               \cup {[Fenceable EXCEPT !.states["2"].facts = facts @@ @] :
                       facts \in {Down, [join |-> "nack"], [crmd |-> "offline"]}}
               \cup {[Fenceable EXCEPT !.nodes["2"].kind = kind] : kind \in {"member", "ping"}}
               \cup {WithOptions(Fenceable, options) :
                       options \in {"fencing-enabled" :> "false", "transition-delay" :> "5s",
                                    "priority-fencing-delay" :> "5s",
                                    "maintenance-mode" :> "true", "maintenance-mode" :> "false"}}
               \cup {[Fenceable EXCEPT !.resources = With(@, "db", Configured(name :> value))] :
                       name \in {"is-managed", "maintenance"}, value \in {"true", "false"}}}

Questions ==
  {Case([Dc EXCEPT !.queue = queue], WithPeer(state, TRUE), Some(2 :> values), <<Of("NodeAsked", "node", 2)>>) :
     queue \in {<<>>, <<Batch("SHUTDOWN", "n2", 3)>>, <<Batch("SHUTDOWN", "n1", 3), Batch("UPKEEP", "n2", 3)>>},
     state \in {NoState, Busy(Joined), Busy(Down)}, values \in {[shutdown |-> "9"], DiskFault :> "full"}}
  \cup {Case([InRound("MEMBER", TRUE, quorate) EXCEPT !.quorateOnce = once, !.ledger = ledger],
             [Cluster EXCEPT !.root = "no-quorum-panic" :> "1" @@ "dc-uuid" :> "2",
              !.ledger = <<Intent(1, "web", "stop", 2)>>],
             Known, <<Plain("QuestionAsked")>>) :
          quorate \in BOOLEAN, once \in BOOLEAN, ledger \in {<<>>, <<Intent(2, "db", "start", 1)>>}}

Notices(waiting, setAside) == Of("NoticesChanged", "notices", [waiting |-> waiting, setAside |-> setAside])
FaultEvents ==
  {Of("DiskChanged", "fault", Some("full")), Of("DiskChanged", "fault", None), Notices(Some("db"), None),
   Notices(None, Some("3")), Plain("FaultsChanged"), Attribute(1, DiskFault, None), Attribute(1, "other", None),
   Attribute(2, DiskFault, Some("full")), Attribute(2, "other", Some("1"))}
    \cup {Of("DaemonLost", "daemon", daemon) : daemon \in {"CIB", "ATTRIBUTES", "EXECUTOR"}}

Reports ==
  {Case(x, Cluster, attributes, <<first, second>>) :
     x \in {Dc, [Member EXCEPT !.overdue = TRUE]}, attributes \in {None, Some(1 :> (DiskFault :> "full"))},
     first \in {Of("DiskChanged", "fault", Some("full")), Notices(Some("db"), None),
                Of("DaemonLost", "daemon", "ATTRIBUTES")},
     second \in FaultEvents}

Faults ==
  {Case([InRound(IF member THEN "MEMBER" ELSE "LOST", present, TRUE) EXCEPT ![kind] = {2}],
        [Cluster EXCEPT !.states["2"].facts = written @@ @], Some(2 :> own), <<Plain("FaultsDue")>>) :
     member \in BOOLEAN, present \in BOOLEAN, kind \in {"awaited", "givenUp", "fenced", "barred"},
     written \in {<<>>, [systole_fault |-> "old"]}, own \in {<<>>, DaemonFault :> "its own"}}
  \cup {Case(x, cib, Known, <<Plain("FaultsDue")>>) :
          cib \in {Cluster, WithState(Cluster, "2", NoState)},
          x \in LET dc == InRound("LEFT_BEHIND", TRUE, TRUE)
                IN {dc, Member, [dc EXCEPT !.settled = FALSE], [dc EXCEPT !.dcRound[1].held = TRUE]}
                     \cup {[dc EXCEPT !.queue = <<Batch(purpose, "", 3)>>] :
                             purpose \in {"UPKEEP", "LEDGER", "RESULTS"}}}

Table == Standings \cup Options \cup Decisions \cup Losses \cup Questions \cup Reports \cup Faults

-----------------------------------------------------------------------------
RecordsFencing(change) ==
  IF change.type = "RecordStandings" THEN change.standings[2] = "FENCED" ELSE change.type = "RecordFenced"

(* Recovery's guard downIsFenced. *)
OnlyAFencedNodeBecomesSafe ==
  After("PeerChanged", LAMBDA c, e, a :
    IsExpectedDown(StateOf(a.cib, 2)) => IsExpectedDown(StateOf(c.cib, 2)) \/ RecordsFencing(e.change))

(* Recovery's guard lostKeepsStatus. *)
LostNodeKeepsItsHistory ==
  After("PeerChanged", LAMBDA c, e, a :
    StateOf(a.cib, 2).history = StateOf(c.cib, 2).history \/ RecordsFencing(e.change))

IsRemoved(cib) == ~IsListed(cib, 2) /\ StateOf(cib, 2) = State(2, Absent.LOST)

(* Its id would otherwise stay reserved, and the node could not be removed again. *)
RemovedNodeIsNotExpected ==
  After("PeerChanged", LAMBDA c, e, a :
    IF e.change.type = "RecordStandings" /\ IsRemoved(c.cib)
    THEN e.change.standings[2] = "LOST" => ~IsExpectedUp(StateOf(a.cib, 2))
    ELSE TRUE)

(* The scheduler fences such a node, unless it has left in order. *)
AbsentNodeIsUnclean ==
  After("PeerChanged", LAMBDA c, e, a :
    LET state == StateOf(a.cib, 2)
    IN IF e.change.type = "RecordStandings" /\ HasState(c.cib, 2)
       THEN e.change.standings[2] \in DOMAIN Absent \ (IF IsRemoved(c.cib) THEN {"LOST"} ELSE {})
              => ~HasJoined(state) /\ ~Has(state.values, Shutdown)
                  /\ (IsExpectedUp(state) \/ IsExpectedDown(StateOf(c.cib, 2)))
       ELSE TRUE)

(* It brings them back if it has not rebooted. *)
LostNodeKeepsItsAttributes ==
  After("PeerChanged", LAMBDA c, e, a :
    Among(a.does, "PurgeAttributes") # {} => IsExpectedDown(StateOf(c.cib, 2)) \/ RecordsFencing(e.change))

LeavingNodeIsNotFencedEarly ==
  After("NodeAsked", LAMBDA c, e, a :
    \A n \in Range(a.does[1].certainLoss) : ~Has(StateOf(c.cib, n).values, Shutdown) /\ IsExpectedUp(StateOf(c.cib, n)))

=============================================================================
