------------------------------- MODULE Status -------------------------------
(***************************************************************************)
(* A table of cases. Each has the facts of the other machines, a CIB, the  *)
(* attributes and some events. Its answer is the CIB with all proposed     *)
(* edits, and the other effects. The modules ...Cases have the tables and  *)
(* their laws.                                                             *)
(***************************************************************************)
EXTENDS StatusNode

CONSTANT Cases
VARIABLES case, answer

Case(x, cib, attributes, events) == [scope |-> x, cib |-> cib, attributes |-> attributes, events |-> events]

Answer(c) ==
  LET d == Fold(Handle, Begin(c.scope, c.cib, c.attributes), c.events)
  IN [cib |-> d.written, does |-> d.does]

Init == case = None /\ answer = None

Happens(c) == case = None /\ case' = Some(c) /\ answer' = Some(Answer(c))

Next == \E c \in Cases : Happens(c)

Spec == Init /\ [][Next]_<<case, answer>>

-----------------------------------------------------------------------------
(* For the tables *)

Known == Some(<<>>)  \* the attribute manager has answered, and has no attributes
Peer(change) == Of("PeerChanged", "change", change)
Arrives(cib) == [type |-> "CibChanged", cib |-> cib, at |-> Arrival]
Attribute(n, name, value) == [type |-> "AttributeChanged", node |-> n, name |-> name, value |-> value]
Told(resources, remote) == [resources |-> resources, remote |-> remote]

WithOptions(cib, options) == IF options = <<>> THEN cib ELSE [cib EXCEPT !.options = Bootstrap :> options]
WithState(cib, id, state) == [cib EXCEPT !.states = IF state = NoState THEN Without(@, {id}) ELSE With(@, id, state)]
WithHistory(cib, id, history) == [cib EXCEPT !.states[id].history = history]
Ran(name, entry) == name :> Resource(Last :> entry)
Failed(entry) == Resource(Last :> entry @@ Failure :> entry)

(* A law holds for each case whose last event has this type. *)
After(type, Law(_, _, _)) ==
  IF case = None THEN TRUE
  ELSE LET c == The(case)
           e == c.events[Len(c.events)]
       IN IF e.type = type THEN Law(c, e, The(answer)) ELSE TRUE

=============================================================================
