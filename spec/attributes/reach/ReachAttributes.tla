--------------------------- MODULE ReachAttributes ---------------------------
(***************************************************************************)
(* Goals that must be reachable, each as the claim that it is not.         *)
(***************************************************************************)
EXTENDS Attributes

(* All nodes have both increments. *)
NobodyCountsToTwo == ~\A n \in Node : TextAt(n) = 2

(* All nodes have dropped a deletion. *)
NobodyForgets == ~\A n \in Node : node[n].table.forgotten > 0

(* A process whose clock was set back has a change applied by its peer. *)
NobodyOvertakes == \A inc \in Clocks : N!Mark(node[2].table, Key) # <<FirstIncarnation + 1 + inc, 1>>

=============================================================================
