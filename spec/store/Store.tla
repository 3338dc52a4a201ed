------------------------------- MODULE Store -------------------------------
(* Replicas of the store, their disks, and what was sent in each view. Any *)
(* message may be lost or late, and a node that is left out of a view goes *)
(* on in its old one. A read is a command like any other. So if each log   *)
(* begins with all that earlier terms have acknowledged, the store is      *)
(* linearizable in the order of the logs. Leases end by commands, too.     *)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Size, Views, Writes, Crashes,
          SecondOut  \* of three nodes, the one that the second view lacks

VARIABLES replica, disk, views, writes, crashes

vars == <<replica, disk, views, writes, crashes>>

N == INSTANCE StoreNode

Nodes == 1..Size

Init ==
  /\ replica = [n \in Nodes |-> N!Started(N!Empty)]
  /\ disk = [n \in Nodes |-> N!Empty]
  /\ views = <<>>
  /\ writes = 0
  /\ crashes = 0

Members(view) == DOMAIN view.hellos
Present(n) == views[replica[n].view]
In(n, phase) == replica[n].view > 0 /\ replica[n].phase = phase

(* The index up to which a quorum has the term on its disks, or -1. *)
Committed(view) ==
  N!Greatest({i \in -1..Writes :
    Cardinality({m \in Members(view) : view.stored[m] >= i}) >= N!Needed(Members(view), Size)})

Begin(members, left) ==
  /\ Len(views) < Views
  /\ views' = Append(views, [hellos |-> [m \in members |-> N!Hello(replica[m])], promised |-> {},
                             base |-> -1, log |-> <<>>, stored |-> [m \in members |-> -1]])
  /\ replica' = [n \in Nodes |-> IF n \in members
                                 THEN N!BeginView(replica[n], Len(views) + 1, members, left)
                                 ELSE replica[n]]
  /\ UNCHANGED <<disk, writes, crashes>>

(* A view without the node `out`. Three nodes go through their majorities; two begin together. *)
BeginView(out) ==
  /\ IF Size = 3 THEN out = <<3, SecondOut, 3 - SecondOut>>[(Len(views) % 3) + 1]
                 ELSE (views = <<>> => out = 0)
  /\ Begin(Nodes \ {out}, FALSE)

(* The other process of two has ended, and its node is still there. *)
PeerLeaves(n) ==
  /\ Size = 2
  /\ replica[n].view > 0
  /\ Members(Present(n)) = Nodes
  /\ replica[3 - n].view = 0
  /\ Begin({n}, TRUE)

Promise(n) ==
  /\ In(n, "GREETING")
  /\ N!MayLead(replica[n], Members(Present(n)), Size) = TRUE
  /\ replica' = [replica EXCEPT ![n] = N!Promise(@, Present(n).hellos)]
  /\ disk' = [disk EXCEPT ![n] = replica'[n].copy]
  /\ views' = [views EXCEPT ![replica[n].view].promised = @ \cup {n}]
  /\ UNCHANGED <<writes, crashes>>

Install(n) ==
  /\ In(n, "PROMISED")
  /\ Present(n).base = -1
  /\ Present(n).promised = Members(Present(n))
  /\ n = N!Source(Present(n).hellos)
  /\ views' = [views EXCEPT ![replica[n].view].log = replica[n].copy.log,
                            ![replica[n].view].base = Len(replica[n].copy.log)]
  /\ UNCHANGED <<replica, disk, writes, crashes>>

Adopt(n) ==
  /\ In(n, "PROMISED")
  /\ Present(n).base >= 0
  /\ replica' = [replica EXCEPT ![n] = N!Adopt(@, SubSeq(Present(n).log, 1, Present(n).base))]
  /\ UNCHANGED <<disk, views, writes, crashes>>

(* A command is known by the number of its view. *)
Propose(n) ==
  /\ In(n, "SERVING")
  /\ n = N!Least(Members(Present(n)))
  /\ writes < Writes
  /\ writes' = writes + 1
  /\ replica' = [replica EXCEPT ![n] = N!Accept(@, replica[n].view)]
  /\ views' = [views EXCEPT ![replica[n].view].log = Append(@, replica[n].view)]
  /\ UNCHANGED <<disk, crashes>>

Accept(n) ==
  /\ In(n, "SERVING")
  /\ Len(replica[n].copy.log) < Len(Present(n).log)
  /\ replica' = [replica EXCEPT ![n] = N!Accept(@, Present(n).log[Len(replica[n].copy.log) + 1])]
  /\ UNCHANGED <<disk, views, writes, crashes>>

Flush(n) ==
  /\ In(n, "SERVING")
  /\ disk[n] # replica[n].copy
  /\ disk' = [disk EXCEPT ![n] = replica[n].copy]
  /\ views' = [views EXCEPT ![replica[n].view].stored[n] = Len(replica[n].copy.log)]
  /\ UNCHANGED <<replica, writes, crashes>>

(* Clients of the node may be answered up to the index. *)
Acknowledge(n, index) ==
  /\ In(n, "SERVING")
  /\ index = N!Least({Committed(Present(n)), Len(replica[n].copy.log)})
  /\ UNCHANGED vars

Crash(n) ==
  /\ replica[n].view > 0
  /\ crashes < Crashes
  /\ crashes' = crashes + 1
  /\ replica' = [replica EXCEPT ![n] = N!Started(disk[n])]
  /\ UNCHANGED <<disk, views, writes>>

Fence(n) ==
  /\ In(n, "GREETING")
  /\ Members(Present(n)) = {n}
  /\ ~replica[n].peerOut
  /\ replica' = [replica EXCEPT ![n].peerOut = TRUE, ![3 - n] = N!Started(disk[3 - n])]
  /\ UNCHANGED <<disk, views, writes, crashes>>

Next ==
  \/ \E out \in 0..Size : BeginView(out)
  \/ \E n \in Nodes : PeerLeaves(n)
  \/ \E n \in Nodes : Promise(n)
  \/ \E n \in Nodes : Install(n)
  \/ \E n \in Nodes : Adopt(n)
  \/ \E n \in Nodes : Propose(n)
  \/ \E n \in Nodes : Accept(n)
  \/ \E n \in Nodes : Flush(n)
  \/ \E n \in Nodes, index \in 0..Writes : Acknowledge(n, index)
  \/ \E n \in Nodes : Crash(n)
  \/ \E n \in Nodes : Fence(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

Terms == {v \in DOMAIN views : views[v].base >= 0}

TermsGrow == \A v, w \in Terms : v < w => N!Term(views[v].hellos) < N!Term(views[w].hellos)

AcknowledgedIsKept ==
  \A v, w \in Terms : v < w =>
    \A i \in 1..Committed(views[v]) : i <= views[w].base /\ views[w].log[i] = views[v].log[i]

=============================================================================
