------------------------------- MODULE Traces -------------------------------
(***************************************************************************)
(* One step of each protocol, without the bounds of a model. The command   *)
(* "systole trace validate --spec" evaluates these operators.              *)
(***************************************************************************)
EXTENDS Integers

(* A change is opaque: the event says what it makes of the configuration. *)
Makes(conf, change) == change.makes

E(expected) == INSTANCE ElectionNode WITH Expected <- expected
J == INSTANCE JoinNode
T == INSTANCE TransitionNode
C == INSTANCE CibNode WITH Apply <- Makes, MaxProposals <- 1024
F == INSTANCE FencingNode
L == INSTANCE LedgerNode
N == INSTANCE NodesNode

ElectionStep(self, s, event) == E(event.expected)!Step(self, s, event)
JoinStep(self, s, event) == J!Step(self, s, event, 1)
TransitionStep(self, s, event) == T!Step(self, s, event)
CibStep(self, s, event) == C!Step(self, s, event)
FencingStep(self, s, event) == F!Step(self, s, event)
LedgerStep(self, s, event) == L!Step(s, event)
NodesStep(self, s, event) == N!Step(self, s, event)

=============================================================================
