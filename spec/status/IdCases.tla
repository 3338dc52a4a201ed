------------------------------- MODULE IdCases -------------------------------
(* An administrator has replaced the nodes section, or the engine has given a node's id to another. *)
EXTENDS Status

Marked(n) == [Listed(n) EXCEPT !.values = [site |-> Uname(n)]]
Entries == {Marked(1), Marked(2), Marked(3), [Marked(2) EXCEPT !.kind = "remote"]}
Sections ==
  {nodes \in UNION {[ids -> Entries] : ids \in SUBSET {"1", "2", "3"}} :
     \A a, b \in DOMAIN nodes : a # b => nodes[a] # nodes[b]}

Of3(facts) == "1" :> State(1, Joined) @@ "2" :> State(3, facts)
Situations ==
  {<<Dc.engine, states>> :
     states \in {<<>>, Cluster.states, "2" :> State(1, Joined) @@ "1" :> State(2, Joined), Of3(Down),
                 Cluster.states @@ "3" :> State(2, Down), "1" :> State(1, Joined) @@ "n2" :> State(2, HeldBy(1)),
                 "2" :> State(Remote, [remote_node |-> "true"])}}
  \cup {<< <<"1", "2">>, Of3(facts)>> : facts \in {Down, [expected |-> "member"], [in_ccm |-> "true"]}}

Rounds ==
  {Case([Dc EXCEPT !.engine = s[1]], [WithOptions(NoCib, "batch-limit" :> "0") EXCEPT !.nodes = nodes, !.states = s[2]],
        Known,
        <<Peer(Of("RecordStandings", "standings", <<"MEMBER", "MEMBER", "LOST">>))>>) :
     nodes \in Sections, s \in Situations}

Swapped == [Cluster EXCEPT !.nodes = "1" :> Marked(2) @@ "2" :> Marked(1)]

Replacements ==
  {Case([x EXCEPT !.queue = queue], before, Known,
        <<Of("ReplicaChanged", "synchronised", synchronised), Arrives(after)>>) :
     x \in {Member, [Dc EXCEPT !.settled = FALSE]}, queue \in {<<>>, <<Batch("RESULTS", "", 3)>>},
     synchronised \in BOOLEAN,
     before \in {Cluster, Swapped}, after \in {Cluster, Swapped, [Swapped EXCEPT !.states = <<>>]}}

Absentees ==
  {Case([Dc EXCEPT !.view = Some(View({1}, {1}, TRUE))], [NoCib EXCEPT !.nodes = nodes, !.states = s[2]], Known,
        <<Of("NodeLetGo", "node", 2)>>) :
     nodes \in {nodes \in Sections : DOMAIN nodes \subseteq {"3"}}, s \in Situations}

Table == Rounds \cup Replacements \cup Absentees

-----------------------------------------------------------------------------
(* The scheduler would fence a node with two states, and overlook the resources of one without an entry. *)
MembersHaveOneId ==
  After("PeerChanged", LAMBDA c, e, a :
    \A n \in {1, 2} : Cardinality(StateIds(a.cib, n)) = 1 /\ EntryIds(a.cib, n) = StateIds(a.cib, n))

HoldersKeepTheirStates ==
  After("PeerChanged", LAMBDA c, e, a :
    IsExpectedUp(StateOf(c.cib, 3)) \/ IsOnline(StateOf(c.cib, 3)) => IsExpectedUp(StateOf(a.cib, 3)))

AttributesStayWithTheirNode ==
  After("PeerChanged", LAMBDA c, e, a :
    \A entry \in Values(a.cib.nodes) : At(entry.values, "site", Uname(entry.node)) = Uname(entry.node))

=============================================================================
