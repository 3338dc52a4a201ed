------------------------------- MODULE Drafts -------------------------------
(***************************************************************************)
(* Builds a step piece by piece, as io.systole.kernel.Draft does. A draft  *)
(* is a step of module Steps whose outcome is "Taken".                     *)
(***************************************************************************)
EXTENDS Integers, Sequences, Steps

Draft(s) == Taken(s, <<>>)
Emit(d, effect) == [d EXCEPT !.does = Append(@, effect)]
EmitAll(d, effects) == [d EXCEPT !.does = @ \o effects]
EmitIf(d, condition, effect) == IF condition THEN Emit(d, effect) ELSE d

(* An event or effect without fields, and one with a single field. *)
Plain(type) == [type |-> type]
Of(type, field, value) == [name \in {"type", field} |-> IF name = "type" THEN type ELSE value]

RECURSIVE Sorted(_)
Sorted(numbers) ==
  IF numbers = {} THEN <<>>
  ELSE LET first == CHOOSE n \in numbers : \A m \in numbers : n <= m
       IN <<first>> \o Sorted(numbers \ {first})

(* One effect for each number, in ascending order. *)
Each(numbers, Effect(_)) == Fold(LAMBDA does, n : Append(does, Effect(n)), <<>>, Sorted(numbers))

(* The effects of one type. *)
Among(does, type) == {does[i] : i \in {j \in DOMAIN does : does[j].type = type}}

Maybe(values) == {None} \cup {Some(value) : value \in values}
Larger(a, b) == IF a < b THEN b ELSE a

=============================================================================
