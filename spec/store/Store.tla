------------------------------- MODULE Store -------------------------------
(* Replicas of the store, their disks, and what was sent in each view. A   *)
(* view is any set of replicas that one of them has called together; the   *)
(* code calls it a round. Any message may be lost or late, and a node that *)
(* is left out goes on in its old view. If each log begins with all that   *)
(* earlier terms have acknowledged, and reads are fresh, the store is      *)
(* linearizable in the order of the logs. Only an administrator breaks     *)
(* that order, by beginning an era.                                        *)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Size, Views, Writes, Crashes,
          Losses,  \* journals that are lost, damaged or put back
          Eras,    \* consents and restores
          Restores, \* 1 if an era may begin by a restore, else 0
          Outs,    \* one digit per view: the node that it lacks; 8 for none, 9 for any choice,
                   \* 7 for all but node 1, 6 for all but 1 and 2, 5 for those two
          Lists,   \* one digit per view: the engine lists the nodes up to this one
          Fences,  \* one digit per view: 1 if the absent nodes are fenced, 0 if not, 2 for both
          Calm,    \* so many views at the beginning are not interrupted
          Silent   \* the node that never answers in the second view, or 0

VARIABLES replica, disk, views, writes, crashes, losses, eras

faults == <<crashes, losses, eras>>
vars == <<replica, disk, views, writes, faults>>

N == INSTANCE StoreNode

Nodes == 1..Size

Init ==
  /\ replica = [n \in Nodes |-> N!Started(N!Empty)]
  /\ disk = [n \in Nodes |-> N!Empty]
  /\ views = <<>>
  /\ writes = 0
  /\ crashes = 0
  /\ losses = 0
  /\ eras = 0

Members(view) == DOMAIN view.hellos
Present(n) == views[replica[n].view]
Answers(n) == IF n = Silent THEN Len(views) # 2 ELSE TRUE
In(n, phase) == Answers(n) /\ replica[n].view > 0 /\ replica[n].phase = phase
Open(view) == \A m \in Members(view) : view.stored[m] >= 0
MayLead(n) == N!MayLead(Present(n).hellos) = TRUE

(* The index up to which a quorum has the term on its disks, or -1. *)
Committed(view) ==
  IF ~Open(view) THEN -1
  ELSE N!Greatest({i \in 0..Writes : {m \in Members(view) : view.stored[m] >= i} \in view.quorums})

Digit(digits, v) == (digits \div 10 ^ (Views - v)) % 10

(* Calm views keep a model small. *)
Settled == views # <<>> /\ \A v \in DOMAIN views : v <= Calm => Open(views[v])

Begin(members, ended, fenced) ==
  /\ Len(views) < Views
  /\ replica' = [n \in Nodes |-> IF n \in members THEN N!BeginView(replica[n], Len(views) + 1, members, ended)
                                 ELSE IF fenced THEN N!Started(disk[n]) ELSE replica[n]]
  /\ LET hellos == [m \in members |-> N!Hello(replica'[m], 1..Digit(Lists, Len(views) + 1))]
     IN views' = Append(views, [hellos |-> hellos, promised |-> {}, log |-> N!Newest(hellos).log,
                                stored |-> [m \in members |-> -1], quorums |-> N!Quorums(hellos)])
  /\ UNCHANGED <<disk, writes, faults>>

Planned(digit) ==
  CASE digit = 9 -> {Nodes \ {out} : out \in 0..Size}
    [] digit = 7 -> {{1}}
    [] digit = 6 -> {{1, 2}}
    [] digit = 5 -> {Nodes \ {1, 2}}
    [] OTHER -> {Nodes \ {digit}}

(* A fenced node starts again at once, with its disk. *)
BeginView(members, fenced) ==
  /\ Len(views) < Views
  /\ views = <<>> \/ Settled
  /\ members \in Planned(Digit(Outs, Len(views) + 1))
  /\ Digit(Fences, Len(views) + 1) # (IF fenced THEN 0 ELSE 1)
  /\ Begin(members, IF fenced THEN Nodes ELSE {}, fenced)

(* The other process of two has ended, and its node is still there. *)
PeerLeaves(n) ==
  /\ Size = 2
  /\ replica[n].view > 0
  /\ Members(Present(n)) = Nodes
  /\ replica[3 - n].view = 0 /\ ~replica[3 - n].inStep
  /\ Begin({n}, Nodes, FALSE)

(* A member takes the newest copy of its view. A node that is left out takes any newer copy while *)
(* the others go on. The code gets there by the entries that it lacks, or by an image.            *)
CatchUp(n, m, aside) ==
  LET out == n \notin Members(views[Len(views)])
      next == N!CatchUp(IF out THEN N!StandAside(replica[n]) ELSE replica[n], replica[m].copy)
  IN /\ views # <<>>
     /\ Answers(n) /\ Answers(m)
     /\ ~N!AsNew(replica[n].copy, replica[m].copy)
     /\ IF out THEN m = N!Least(Members(views[Len(views)]))
        ELSE /\ In(n, "GREETING")
             /\ m = N!Source(Present(n).hellos)
             /\ N!Level(replica[m].copy, N!Newest(Present(n).hellos))
     /\ aside = N!Displaces(replica[n].copy, replica[m].copy)
     /\ replica' = [replica EXCEPT ![n] = next]
     /\ disk' = [disk EXCEPT ![n] = next.copy]
     /\ UNCHANGED <<views, writes, faults>>

Promise(n) ==
  /\ In(n, "GREETING")
  /\ MayLead(n)
  /\ N!Level(replica[n].copy, N!Newest(Present(n).hellos)) = TRUE
  /\ N!HasTurn(n, Present(n).hellos, Present(n).promised) = TRUE
  /\ replica' = [replica EXCEPT ![n] = N!Promise(@, Present(n).hellos)]
  /\ disk' = [disk EXCEPT ![n] = replica'[n].copy]
  /\ views' = [views EXCEPT ![replica[n].view].promised = @ \cup {n}]
  /\ UNCHANGED <<writes, faults>>

(* The write to the disk is part of this step. A crash before it is a crash before the step. *)
Adopt(n) ==
  /\ In(n, "PROMISED")
  /\ Present(n).promised = Members(Present(n))
  /\ replica' = [replica EXCEPT ![n] = N!Adopt(@, Present(n).hellos)]
  /\ disk' = [disk EXCEPT ![n] = replica'[n].copy]
  /\ views' = [views EXCEPT ![replica[n].view].stored[n] = Len(replica[n].copy.log)]
  /\ UNCHANGED <<writes, faults>>

(* A command is known by the number of its view. *)
Propose(n) ==
  /\ In(n, "SERVING")
  /\ Open(Present(n))
  /\ n = N!Least(Members(Present(n)))
  /\ writes < Writes
  /\ writes' = writes + 1
  /\ replica' = [replica EXCEPT ![n] = N!Accept(@, replica[n].view)]
  /\ views' = [views EXCEPT ![replica[n].view].log = Append(@, replica[n].view)]
  /\ UNCHANGED <<disk, faults>>

Accept(n) ==
  /\ In(n, "SERVING")
  /\ Len(replica[n].copy.log) < Len(Present(n).log)
  /\ replica' = [replica EXCEPT ![n] = N!Accept(@, Present(n).log[Len(replica[n].copy.log) + 1])]
  /\ UNCHANGED <<disk, views, writes, faults>>

Flush(n) ==
  /\ In(n, "SERVING")
  /\ disk[n] # replica[n].copy
  /\ disk' = [disk EXCEPT ![n] = replica[n].copy]
  /\ views' = [views EXCEPT ![replica[n].view].stored[n] = Len(replica[n].copy.log)]
  /\ UNCHANGED <<replica, writes, faults>>

(* Clients of the node may be answered up to the index. *)
Acknowledge(n, index) ==
  /\ In(n, "SERVING")
  /\ Open(Present(n))
  /\ index = N!Least({Committed(Present(n)), Len(replica[n].copy.log)})
  /\ UNCHANGED vars

(* A read takes no entry. The node asks a quorum of its view, itself included, for the last      *)
(* entries that they have accepted, and answers once the greatest is committed. The replies come *)
(* after the read has begun. Logs only grow and no node returns to a view, so it is enough that  *)
(* ReadsAreFresh holds for the moment of the beginning.                                          *)
Asked(n) ==
  LET quorums == Present(n).quorums
  IN {quorum \in IF {n} \in quorums THEN {{n}} ELSE quorums :
        n \in quorum /\ \A m \in quorum : In(m, "SERVING") /\ replica[m].view = replica[n].view}

ReadIndex(quorum) == N!Greatest({Len(replica[m].copy.log) : m \in quorum})

Read(n, index) ==
  /\ In(n, "SERVING")
  /\ Open(Present(n))
  /\ index \in {ReadIndex(quorum) : quorum \in Asked(n)}
  /\ UNCHANGED vars

Crash(n) ==
  /\ replica[n].view > 0
  /\ crashes < Crashes
  /\ crashes' = crashes + 1
  /\ replica' = [replica EXCEPT ![n] = N!Started(disk[n])]
  /\ UNCHANGED <<disk, views, writes, losses, eras>>

Restart(n, copy) ==
  /\ losses < Losses
  /\ losses' = losses + 1
  /\ disk' = [disk EXCEPT ![n] = copy]
  /\ replica' = [replica EXCEPT ![n] = N!Started(copy)]
  /\ UNCHANGED <<views, writes, crashes, eras>>

(* A new disk: the node looks as if it had never run. *)
LoseJournal(n) ==
  /\ Settled
  /\ Restart(n, N!Empty)

(* The journal is as it was when the node's view began, or damaged if that is the first view. A *)
(* mark beside the journal shows that.                                                          *)
PutBack(n) ==
  /\ Settled
  /\ replica[n].view > 0
  /\ Restart(n, [Present(n).hellos[n].copy EXCEPT !.doubtful = TRUE])

BeginEra(n, next) ==
  /\ eras < Eras
  /\ Len(views) < Views
  /\ eras' = eras + 1
  /\ replica' = [replica EXCEPT ![n] = next]
  /\ disk' = [disk EXCEPT ![n] = next.copy]
  /\ UNCHANGED <<views, writes, crashes, losses>>

(* `systole store accept`, on a node that waits with the newest copy in reach. *)
Consent(n) ==
  /\ In(n, "GREETING")
  /\ ~MayLead(n)
  /\ N!Level(replica[n].copy, N!Newest(Present(n).hellos)) = TRUE
  /\ BeginEra(n, N!Consent(replica[n], n, eras + 1))

(* `systole store restore` in a store that serves. No property depends on the contents. *)
Restore(n) ==
  /\ In(n, "SERVING")
  /\ Open(Present(n))
  /\ Restores > 0
  /\ BeginEra(n, N!Restore(replica[n], eras + 1))

Next ==
  \/ \E members \in SUBSET Nodes, fenced \in BOOLEAN : BeginView(members, fenced)
  \/ \E n \in Nodes : PeerLeaves(n)
  \/ \E n, m \in Nodes, aside \in BOOLEAN : CatchUp(n, m, aside)
  \/ \E n \in Nodes : Promise(n)
  \/ \E n \in Nodes : Adopt(n)
  \/ \E n \in Nodes : Propose(n)
  \/ \E n \in Nodes : Accept(n)
  \/ \E n \in Nodes : Flush(n)
  \/ \E n \in Nodes, index \in 0..Writes : Acknowledge(n, index)
  \/ \E n \in Nodes, index \in 0..Writes : Read(n, index)
  \/ \E n \in Nodes : Crash(n)
  \/ \E n \in Nodes : LoseJournal(n)
  \/ \E n \in Nodes : PutBack(n)
  \/ \E n \in Nodes : Consent(n)
  \/ \E n \in Nodes : Restore(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

Terms == {v \in DOMAIN views : \E m \in Members(views[v]) : views[v].stored[m] >= 0}
Base(v) == N!Newest(views[v].hellos)
Later(v) == {w \in Terms : v < w /\ Base(v).era = Base(w).era}

HasAcknowledged(log, v) ==
  \A i \in 1..Committed(views[v]) : i <= Len(log) /\ log[i] = views[v].log[i]

TermsGrow == \A v \in Terms : \A w \in Later(v) : N!Term(views[v].hellos) < N!Term(views[w].hellos)

AcknowledgedIsKept == \A v \in Terms : \A w \in Later(v) : HasAcknowledged(Base(w).log, v)

ReadsAreFresh ==
  \A n \in {m \in Nodes : In(m, "SERVING")} : \A quorum \in Asked(n) :
    Later(replica[n].view) = {} /\ ReadIndex(quorum) >= Committed(Present(n))

(* A newer copy takes an acknowledged write away only by a restore, or if the old copy is kept. *)
LossIsReported ==
  \A n, m \in Nodes, v \in Terms :
    LET own == replica[n].copy
        other == replica[m].copy
    IN (~N!AsNew(own, other) /\ own.era = Base(v).era /\ own.term = N!Term(views[v].hellos)
        /\ HasAcknowledged(own.log, v) /\ ~HasAcknowledged(other.log, v))
       => N!Displaces(own, other) \/ (other.restored /\ own.term <= other.term)

(* All nodes together need no consent while no journal is lost, however a term was interrupted. *)
NoNeedlessConsent ==
  \A v \in DOMAIN views :
    (losses = 0 /\ Members(views[v]) = Nodes) => N!MayLead(views[v].hellos)

OneAtATime ==
  \A n \in Nodes :
    LET copy == replica[n].copy
    IN copy.former # {} => Cardinality((copy.voters \ copy.former) \cup (copy.former \ copy.voters)) = 1

(* All listed nodes have served. Then half of them goes on after it has fenced the others. *)
FailsOver ==
  \A v \in DOMAIN views \ {1} :
    LET all == Members(views[v - 1])
        hellos == views[v].hellos
        log == Base(v).log
    IN (/\ all = 1..Digit(Lists, v - 1) /\ log # <<>> /\ log[Len(log)] = v - 1
        /\ DOMAIN hellos \subseteq all /\ 2 * Cardinality(DOMAIN hellos) = Cardinality(all)
        /\ \A m \in DOMAIN hellos : hellos[m].inStep /\ all \subseteq DOMAIN hellos \cup hellos[m].out)
       => N!MayLead(hellos)

Works(n) ==
  \/ Promise(n) \/ Adopt(n) \/ Accept(n) \/ Flush(n)
  \/ \E m \in Members(Present(n)), aside \in BOOLEAN : CatchUp(n, m, aside)

(* The members of a view commit all their entries, even if no other node ever answers. *)
MembersSuffice ==
  LET last == views[Len(views)]
  IN (/\ views # <<>>
      /\ \A n \in Members(last) : Answers(n) /\ replica[n].view = Len(views) /\ MayLead(n)
      /\ Committed(last) < Len(last.log))
     => \E n \in Members(last) : ENABLED Works(n)

=============================================================================
