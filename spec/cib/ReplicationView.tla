-------------------------- MODULE ReplicationView ---------------------------
(***************************************************************************)
(* A state of Cib as a state of Replication.smt2. It follows the first     *)
(* request, once for each term in which that may be applied. The fields    *)
(* promised, reported, begun and lacks have only the facts that the state  *)
(* shows. The tie collects them along each behaviour.                      *)
(***************************************************************************)
EXTENDS Cib

ASSUME MaxRequests = 1 /\ ~TwoNode

RankOf(epoch) == 10 * Number(epoch) + Coordinator(epoch)
Terms == {RankOf(e) : e \in (1..MaxEpoch) \X Coordinators}
Ranks == {0, 1} \cup Terms
Quorums == {q \in SUBSET Node : 2 * Cardinality(q) > Cardinality(Node)}

UnderWay(type) ==
  LET items == UNION {{bus.inbox[n][i] : i \in DOMAIN bus.inbox[n]} : n \in Node}
  IN {item \in items : item.type = "Said" /\ item.message.type = type}

(* The replicas that begin a term with their next message, in their states after it. *)
Beginning ==
  LET ready == {n \in Node : /\ Up(n) /\ Hears(bus, n, "Said") /\ replica[n].mode.is = "Collecting"
                             /\ Next1(bus, n).message.type = "Snapshot"}
      After(n) == N!Delivered(n, replica[n], Next1(bus, n).from, Next1(bus, n).message).to
  IN {s \in {After(n) : n \in ready} : s.mode.is = "Synchronised" /\ s.mode.leads}

Promise(n, m) == <<n, RankOf(m.epoch), RankOf(m.summary.term), m.summary.version>>

ViewOf(T) ==
  [Node |-> Node, Quorum |-> Quorums, Rank |-> Ranks, T |-> {T}, V |-> {1},
   atMost |-> {p \in Ranks \X Ranks : p[1] <= p[2]},
   belongs |-> {p \in Node \X Quorums : p[1] \in p[2]},
   seen |-> {<<n, RankOf(disk[n].seen)>> : n \in Node},
   term |-> {<<n, RankOf(disk[n].term)>> : n \in Node},
   version |-> {<<n, disk[n].conf.version>> : n \in Node},
   promised |-> {Promise(i.from, i.message) :
                   i \in {i \in UnderWay("Summary") : i.message.promised}},
   reported |-> {i.from : i \in {i \in UnderWay("Persisted") :
                                   RankOf(i.message.epoch) = T /\ Holds(i.message.conf, 1)}},
   begun |-> {RankOf(s.term) : s \in Beginning},
   lacks |-> {RankOf(s.term) : s \in {s \in Beginning : ~Holds(s.conf, 1)}},
   acknowledged |-> \E q \in Acknowledged : RankOf(requests[q].term) = T]

Views == [T \in Terms |-> ViewOf(T)]

=============================================================================
