----------------------------- MODULE MCHandover -----------------------------
(* Nodes that leave and return; the configurations have the bounds. *)
EXTENDS Handover
=============================================================================
