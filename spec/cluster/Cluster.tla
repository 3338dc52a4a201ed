------------------------------ MODULE Cluster ------------------------------
(***************************************************************************)
(* Any sequence of the steps of ClusterNode, and the promises that follow. *)
(* ClusterRefinementTest checks that simulated daemons take only these.    *)
(***************************************************************************)
EXTENDS Integers, Epochs

CONSTANTS Node, Resource, Change, MaxEpoch

VARIABLE cluster

N == INSTANCE ClusterNode

Epoch == {<<number, 1>> : number \in 1..MaxEpoch}

Events(types, who, what, epochs, changes) ==
  [type : types, who : who, what : what, epoch : epochs, changes : changes]

Possible ==
  Events({"START", "STOP", "CRASH", "FENCE", "BOOT"}, Node, Resource, {N!NoEpoch}, {{}})
    \cup Events({"TERM"}, {""}, {""}, Epoch, SUBSET Change)
    \cup Events({"ACKNOWLEDGE"}, {""}, Change, Epoch, {{}})
    \cup Events({"HEAR", "FORGET", "OBEY"}, {"daemon"}, {""}, Epoch, {{}})
    \cup Events({"TELL"}, {"operation"}, {"SUCCEEDED", "FAILED"}, {N!NoEpoch}, {{}})

Init == cluster = N!Initial
Next == \E event \in Possible : cluster' = N!Step(cluster, event).to
Spec == Init /\ [][Next]_cluster

(* 1. A resource that may run once never runs on two nodes. *)
RunsOnce == \A p, q \in cluster.holds : p[2] = q[2] => p = q

(* 2. A node that may still hold resources is not treated as safe until it has lost its power. *)
FencedBeforeRecovery == \A p \in cluster.holds : ~N!Elsewhere(cluster.unsure, p[1], p[2])

(* 3. An acknowledged change is never lost. There is one configuration, so all nodes have it. *)
AcknowledgedStays == cluster.acked \subseteq cluster.conf

(* 4. A coordinator that has been replaced decides nothing. *)
NoStaleCoordinator == ~Before(cluster.obeyed[1], cluster.obeyed[2])

(* 5. A finished fencing stays finished, and every client receives the same result. *)
FencingStaysFinished == \A a, b \in cluster.results : a[1] = b[1] => a = b

(* For the steps of a simulation. *)
Initial == N!Initial
TraceStep(s, event) == N!Step(s, event)

=============================================================================
