------------------------------- MODULE NodeIds -------------------------------
(***************************************************************************)
(* The ids by which the CIB knows nodes (NodeIds, NodeEntryWriter). An     *)
(* administrator can replace the nodes section at any time, so a node      *)
(* keeps the id of its state. A node has one name here: the DC also        *)
(* corrects the letter case of each entry.                                 *)
(***************************************************************************)
EXTENDS StatusScope

(* Without its state, nobody would fence a node that may run resources. *)
StateKeepsId(x, state) ==
  IsRemote(state) \/ Has(x.engine, state.node) \/ IsExpectedUp(state) \/ IsOnline(state)
EntryKeepsId(x, entry) == entry.kind = "remote" \/ Has(x.engine, entry.node)

(* For a member, entries from its time as a remote node do not count. *)
FindId(x, cib, n, member) ==
  LET NoStateHas(id) ==
    IF Has(cib.states, id) THEN cib.states[id].node = n \/ ~StateKeepsId(x, cib.states[id]) ELSE TRUE
      NoEntryHas(id) == IF Has(cib.nodes, id) THEN cib.nodes[id].node = n \/ ~EntryKeepsId(x, cib.nodes[id]) ELSE TRUE
      states == {id \in StateIds(cib, n) : IF member THEN ~IsRemote(cib.states[id]) ELSE id = StateId(cib, n)}
      entries == {id \in EntryIds(cib, n) : NoStateHas(id) /\ ~(member /\ cib.nodes[id].kind = "remote")}
      ofEngine == {id \in Values(Only(x.engine, {n})) : NoStateHas(id) /\ NoEntryHas(id)}
  IN IF states # {} THEN First(states)
     ELSE IF entries # {} THEN First(entries)
     ELSE IF ofEngine # {} THEN First(ofEngine)
     ELSE Uname(n)

MemberId(x, cib, n) == FindId(x, cib, n, TRUE)
IdOf(d, n) == FindId(d.x, d.cib, n, RunsEngine(d.x, n))

-----------------------------------------------------------------------------
(* Claims are pairs of an id and a node, the strongest first. *)

IsClaimed(claims, id) == \E claim \in Range(claims) : claim[1] = id
ClaimOf(claims, n) == SelectSeq(claims, LAMBDA claim : claim[2] = n)

(* First the members, then listed nodes with a state, then the engine's nodes that were displaced. *)
Claims(x, cib, members) ==
  LET ofMembers == Mapped(Sorted(members), LAMBDA n : <<MemberId(x, cib, n), n>>)
      OfState(claims, id) ==
        IF ~IsRemote(cib.states[id]) /\ IsListed(cib, cib.states[id].node) /\ ~IsClaimed(claims, id)
        THEN Append(claims, <<id, cib.states[id].node>>) ELSE claims
      ofStates == Fold(OfState, ofMembers, InOrder(DOMAIN cib.states))
      stateless == {id \in DOMAIN cib.nodes : ClaimOf(ofStates, cib.nodes[id].node) = <<>>}
      OfDisplaced(claims, n) ==
        IF \E id \in stateless : cib.nodes[id].node = n /\ IsClaimed(claims, id)
        THEN Append(claims, <<IF IsClaimed(claims, x.engine[n]) \/ x.engine[n] \in stateless
                              THEN Uname(n) ELSE x.engine[n], n>>)
        ELSE claims
  IN Fold(OfDisplaced, ofStates, Sorted(DOMAIN x.engine))

(* The nodes section with one entry per member. Nobody inherits the attributes of an outdated entry. *)
Listing(x, cib, members) ==
  LET claims == Claims(x, cib, members)
      Claim(id) == ClaimOf(claims, cib.nodes[id].node)
      IsOutdated(id) == IF cib.nodes[id].kind = "remote" THEN cib.nodes[id].node \in members
                        ELSE Claim(id) = <<>> /\ IsClaimed(claims, id)
      kept == {id \in DOMAIN cib.nodes : ~IsOutdated(id)}
      NewId(id) == IF cib.nodes[id].kind = "remote" \/ Claim(id) = <<>> THEN id ELSE Claim(id)[1][1]
      old == [new \in {NewId(id) : id \in kept} |-> cib.nodes[CHOOSE id \in kept : NewId(id) = new]]
      Add(nodes, n) == With(nodes, MemberId(x, cib, n), [Listed(n) EXCEPT !.kind = "member"])
  IN Fold(Add, old, Sorted(members \ {entry.node : entry \in Values(old)}))

(* The DC corrects a replaced nodes section before it plans. *)
RelistIfReplaced(d, before) ==
  IF IsDc(d.x) /\ before.nodes # d.cib.nodes
  THEN Configure(d, [d.written EXCEPT !.nodes = Listing(d.x, d.cib, Members(d.x))]) ELSE d

(* A node's executor answers before the node has the cluster's CIB. *)
MoveWaitingResults(d, before) ==
  LET old == MemberId(d.x, before, Self)
      id == MemberId(d.x, d.cib, Self)
  IN EmitIf(d, ~d.synchronised /\ d.x.queue # <<>> /\ old # id,
            [type |-> "RenumberResults", old |-> old, id |-> id])

=============================================================================
