----------------------------- MODULE JoinThree ------------------------------
(***************************************************************************)
(* A DC and two more members join in one view. A deadline of the round may *)
(* pass when one member has answered and the other has not.                *)
(***************************************************************************)
EXTENDS Join

Dc == 2

(* The models with two nodes have the other beginnings. *)
AllAreReady == \A n \in Node : told[n] # 0 /\ bus.inbox[n] = <<>>

Outcomes == {"Taken", "ALREADY_OFFERED"} \cup StrayOutcomes

ThreeNext ==
  \/ ViewFormed(Node) \/ (AllAreReady /\ Elected(Dc))
  \/ IntegrationOverdue(Dc, "Taken") \/ FinalizationOverdue(Dc, "Taken")
  \/ \E order \in Order, o \in {"Taken", "OTHER_STAGE"} : Synchronised(Dc, order, o)
  \/ \E n \in Node :
       \/ ViewChanged(n) \/ DcElected(n) \/ (told[n] = 0 /\ CibTold(n))
       \/ \E e \in (1..MaxEpoch) \X {Dc}, o \in {"Taken", "OTHER_ROUND"} : SendConfirm(n, e, o)
       \/ \E o \in Outcomes :
            \/ ReceiveAnnounce(n, o) \/ ReceiveOffer(n, o) \/ ReceiveRequest(n, o)
            \/ ReceiveAck(n, o) \/ ReceiveNack(n, o) \/ ReceiveConfirm(n, o)

ThreeSpec == Init /\ [][ThreeNext]_vars

=============================================================================
