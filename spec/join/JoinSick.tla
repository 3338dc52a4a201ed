------------------------------ MODULE JoinSick ------------------------------
(***************************************************************************)
(* The executor of one node never answers, so that node never confirms. It *)
(* may be the DC. The replicas never answer the first rounds either. The   *)
(* healthy nodes complete a round all the same, by two timers of the       *)
(* controller around the machine. Timers run out in the order of their     *)
(* lengths, and only when no node has anything else to do.                 *)
(***************************************************************************)
EXTENDS Join

CONSTANTS
  Mute,       \* nodes whose executor sends no history
  Unanswered  \* the replicas answer no order up to this epoch

Healthy == Node \ Mute

(* The second view is the one without the mute nodes. *)
Present == IF bus.views < 2 THEN Node ELSE Healthy

Form == bus.views = 0 /\ ViewFormed(Node)

Elect == \E n \in Node : Elected(n)

Outcome ==
  {"Taken", "NOT_DC", "NOT_WELCOMED", "OTHER_ROUND", "NOT_FROM_DC", "NOT_ADDRESSED",
   "ALREADY_OFFERED", "NOT_ASKED", "NOT_FINALIZED", "OTHER_STAGE"}

Listen(n) ==
  /\ n \in Present
  /\ \/ ViewChanged(n) \/ DcElected(n)
     \/ \E o \in Outcome :
          \/ ReceiveAnnounce(n, o) \/ ReceiveOffer(n, o) \/ ReceiveRequest(n, o)
          \/ ReceiveAck(n, o) \/ ReceiveConfirm(n, o)

Answered(n) == {order \in orders[n] : Number(order.epoch) > Unanswered}

Work(n) ==
  /\ n \in Present
  /\ \/ told[n] # replicas /\ CibTold(n)
     \/ \E order \in Answered(n), o \in Outcome : Synchronised(n, order, o)
     \/ n \in Healthy /\ \E e \in writing[n], o \in Outcome : SendConfirm(n, e, o)

Idle ==
  /\ bus.views > 0 /\ wanted = {}
  /\ \A n \in Present : bus.inbox[n] = <<>> /\ told[n] = replicas /\ Answered(n) = {}
  /\ \A n \in Healthy : writing[n] = {}

MayStandAside == \E n \in Mute \cap Present : writing[n] # {}

(* A controller leaves the group when its executor has owed an answer for too long. *)
StandsAside == Idle /\ MayStandAside /\ ViewFormed(Healthy)

(* The DC calls an election when the replicas do not answer. *)
SynchronisationOverdue(n) ==
  /\ Idle
  /\ IF IsSome(node[n].round) THEN Round(n).stage = "SYNCHRONISING" ELSE FALSE
  /\ wanted' = {bus.at[n]}
  /\ UNCHANGED <<elections, replicas, bus>>
  /\ OthersStay

Wait(n) == Idle /\ ~MayStandAside /\ n \in Present /\ FinalizationOverdue(n, "Taken")

World ==
  /\ \A n \in Present : bus.inbox[n] = <<>>
  /\ \/ Form \/ Elect \/ StandsAside
     \/ \E n \in Node : Wait(n) \/ SynchronisationOverdue(n)

LiveSpec ==
  /\ Init
  /\ [][World \/ \E n \in Node : Listen(n) \/ Work(n)]_vars
  /\ WF_vars(World)
  /\ \A n \in Node : WF_vars(Listen(n)) /\ WF_vars(Work(n))

(* From some time on a DC decides for all healthy nodes. *)
HealthyAreConfirmed ==
  \E n \in Present :
    IsSome(node[n].round) /\ Round(n).stage = "COMPLETE" /\ Healthy \subseteq Confirmed(n)

=============================================================================
