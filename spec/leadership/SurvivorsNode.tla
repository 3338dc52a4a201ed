---------------------------- MODULE SurvivorsNode ----------------------------
(***************************************************************************)
(* The basis on which a part without a majority may begin a term of the    *)
(* CIB: the class Part of the code. A part is a record of                  *)
(*   nodes   its members                                                   *)
(*   facts   a subset of the names of Part.Fact                            *)
(*   last    [nodes, basis] of the newest term that its members have       *)
(*           stored, or NoSurvivors if a majority has begun that term      *)
(***************************************************************************)
NoSurvivors == <<>>

Has(p, fact) == fact \in p.facts

(* Every later term of a majority would have reached one of these survivors. *)
Continues(p, basis) == p.last # NoSurvivors /\ p.last.basis = basis /\ p.last.nodes \subseteq p.nodes

RemainsOf(p) == p.last # NoSurvivors /\ p.last.basis # "UNFENCED" /\ p.nodes \subseteq p.last.nodes

(* Only the other half could take changes, and it has to fence one of these nodes first. *)
IsFencingHalf(p) ==
  /\ Has(p, "HALF_OF_THE_VOTES")
  /\ Has(p, "IN_STEP")
  /\ Has(p, "FENCED")
  /\ Has(p, "ALL_DOWN")

TakesOver(p) ==
  /\ Has(p, "ALL_DOWN")
  /\ \/ Has(p, "LOWERED_QUORUM")
     \/ Has(p, "MINORITY") /\ (Has(p, "IN_STEP") \/ RemainsOf(p))

Basis(p) ==
  IF Has(p, "CONFIRMED") /\ Has(p, "ALL_DOWN") THEN "TAKEOVER"
  ELSE IF ~Has(p, "RUNS_RESOURCES") THEN "NONE"
  ELSE IF Continues(p, "FENCING") \/ IsFencingHalf(p) THEN "FENCING"
  ELSE IF Continues(p, "TAKEOVER") \/ TakesOver(p) THEN "TAKEOVER"
  ELSE IF Has(p, "NEEDS_NO_FENCING") THEN "UNFENCED"
  ELSE "NONE"

=============================================================================
