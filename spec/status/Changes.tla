------------------------------- MODULE Changes -------------------------------
(***************************************************************************)
(* The results and the reasons to plan that the DC finds in a new CIB      *)
(* (CibDifference, CibChangeReader).                                       *)
(***************************************************************************)
EXTENDS Failures

ChangeSeen(change) == ToPlanner(Of("ChangeSeen", "change", change))

(* The history and the attributes of such a node go on purpose. *)
WasFenced(d, n) == IsFencedRemote(StateOf(d.cib, n)) \/ n \in The(d.x.dcRound).fenced

(* The purge of a remote node's attributes can arrive before the result of its connection's stop. *)
IsDisconnected(d, n) ==
  /\ IsRemote(StateOf(d.cib, n))
  /\ \/ ~IsReachable(StateOf(d.cib, n))
     \/ \E intent \in Range(UnderWay(d.x)) : intent.call.operation = "stop" /\ intent.call.resource = Uname(n)

(* A change of role takes the monitors' entries with it. The plan has foreseen that. *)
IsForeseen(before, after, r) ==
  LET LastOf(cib) == Only(ResourceOf(cib, r.node, r.resource).entries, {Last})
  IN \/ IsPending(r.entry)
     \/ /\ Recurs(r.slot, r.entry) /\ LastOf(after) # LastOf(before)
        /\ \E entry \in Values(LastOf(after)) : EndsMonitors(entry, FALSE)

Reasons(d, before) ==
  LET Differ(Part(_)) == {n \in 1..4 : Part(StateOf(before, n)) # Part(StateOf(d.cib, n))}
      attributes == {n \in Differ(LAMBDA state : state.values) : ~WasFenced(d, n)}
      away == {n \in attributes : IsDisconnected(d, n)}
      forgotten == {n \in 1..4 : ~WasFenced(d, n) /\ \E r \in Range(Gone(before, d.cib, n)) :
                      ~IsForeseen(before, d.cib, r)}
      connected == EmitIf(d, Differ(LAMBDA state : Text(state.facts, "connection_key")) # {},
                          ChangeSeen("REMOTE_CONNECTION"))
      configured == IF ConfigurationOf(before) = ConfigurationOf(d.cib) THEN connected
                    ELSE Emit(ReleaseScored(connected), ChangeSeen("CONFIGURATION"))
  IN EmitAll(configured, If(before.granted # d.cib.granted, ChangeSeen("TICKET"))
                           \o Each(away, LAMBDA n : ChangeSeen("ATTRIBUTES_OF_DISCONNECTED_NODE"))
                           \o If(attributes # away, ChangeSeen("ATTRIBUTES"))
                           \o Each(forgotten, LAMBDA n : ChangeSeen("HISTORY_REMOVAL")))

(* A failure leaves two entries and is passed once. Failures go first: they may end the plan. *)
NewResults(before, after) ==
  LET new == SelectSeq(Flat(<<1, 2, 3, 4>>, LAMBDA n : ResultsOf(after, n)),
                       LAMBDA r : ~IsPending(r.entry) /\ r \notin Range(ResultsOf(before, r.node)))
      Run(r) == <<r.node, r.resource, r.entry>>
      once == Fold(LAMBDA all, r : IF \E one \in Range(all) : Run(one) = Run(r) THEN all ELSE Append(all, r), <<>>, new)
  IN SelectSeq(once, LAMBDA r : ~IsAsExpected(r.entry)) \o SelectSeq(once, LAMBDA r : IsAsExpected(r.entry))

SuccessIn(cib, intent) == SuccessOf(intent.key, ResourceOf(cib, intent.call.node, intent.call.resource))

EndedNotifications(d) ==
  Flat(SelectSeq(UnderWay(d.x), LAMBDA intent : intent.call.operation = "notify"), LAMBDA intent :
    Mapped(SuccessIn(d.cib, intent), LAMBDA success :
      [type |-> "EndNotification", key |-> intent.key, ending |-> IF success THEN "SUCCEEDED" ELSE "FAILED"]))

(* The reasons come before the results, which would let an outdated plan go on. *)
ReadChanges(d, before) ==
  IF ~d.x.settled THEN d
  ELSE EmitAll(Reasons(d, before),
               Mapped(NewResults(before, d.cib), LAMBDA r :
                 [type |-> "PassResult", node |-> r.node, resource |-> r.resource, slot |-> r.slot])
                 \o EndedNotifications(d))

=============================================================================
