----------------------------- MODULE StatusNode -----------------------------
(***************************************************************************)
(* The package protocol.status: the machine Status, and the readers by     *)
(* which the other machines learn facts from the CIB. A reader's answer is *)
(* an effect here. Nothing is refused.                                     *)
(***************************************************************************)
EXTENDS ClaimReadings

CibChanged(d, cib, at) ==
  LET next == [d EXCEPT !.cib = cib, !.written = cib, !.at = at, !.shownAt = at]
  IN ReadChanges(FollowCleanUps(RelistIfReplaced(MoveWaitingResults(next, d.cib), d.cib), d.cib), d.cib)

AttributeChanged(d, e) ==
  LET values == IF IsSome(e.value) THEN With(ValuesOf(d, e.node), e.name, The(e.value))
                ELSE Without(ValuesOf(d, e.node), {e.name})
      seen == IF d.attributes = None THEN d
              ELSE Emit([d EXCEPT !.attributes = Some(With(The(@), e.node, values))],
                        ToPlanner(Of("AttributeSeen", "attribute", [node |-> e.node, name |-> e.name])))
      reported == WatchdogAttributeChanged(FaultAttributeChanged(seen, e), e)
  IN IF IsSome(e.value) THEN reported ELSE CountCleared(reported, e.node, e.name)

DaemonLost(d, daemon) ==
  CASE daemon = "CIB" ->
         ReportIfChanged(d, [d EXCEPT !.synchronised = FALSE, !.held = None, !.disk = None, !.waiting = None,
                             !.setAside = None])
    [] daemon = "ATTRIBUTES" -> [d EXCEPT !.attributes = None]
    [] daemon = "FENCER" -> [d EXCEPT !.pushed = None]
    [] OTHER -> d

EditPlanned(d, edit) ==
  CASE edit.type = "ForgetGuest" -> ForgetNode(d, edit.guest)
    [] edit.type = "ClearFailures" -> ClearFailures(d, edit.node, edit.resource)
    [] edit.type = "StoreDuties" -> Propose(d, "UPKEEP", [d.written EXCEPT !.duties = edit.duties])
    [] edit.type = "EndDuties" ->
         Propose(d, "UPKEEP", [d.written EXCEPT !.duties = SelectSeq(@, LAMBDA duty : duty \notin Range(edit.duties))])
    [] edit.type = "ForgetResource" ->
         Propose(d, "UPKEEP", WithoutResource(d.written, IdOf(d, edit.node), edit.node, edit.resource))

Handle(d, e) ==
  \* From the daemons of this node.
  CASE e.type = "CibChanged" -> CibChanged(d, e.cib, e.at)
    [] e.type = "ReplicaChanged" -> [d EXCEPT !.synchronised = e.synchronised]
    [] e.type = "ChangesHeld" -> ChangesHeld(d, e.held)
    [] e.type = "DiskChanged" -> ReportIfChanged(d, [d EXCEPT !.disk = e.fault])
    [] e.type = "NoticesChanged" ->
         ReportIfChanged(d, [d EXCEPT !.waiting = e.notices.waiting, !.setAside = e.notices.setAside])
    [] e.type = "AttributesArrived" -> Announce([d EXCEPT !.attributes = Some(e.values)])
    [] e.type = "AttributeChanged" -> AttributeChanged(d, e)
    [] e.type = "DaemonLost" -> DaemonLost(d, e.daemon)
    [] e.type = "TimeSeen" -> [d EXCEPT !.shownAt = e.nowSeconds]
    \* From the other machines.
    [] e.type = "ViewChanged" -> IF IsSome(d.x.view) /\ IsQuorate(d.x) # e.view.quorate THEN [d EXCEPT !.pushed = None]
        ELSE d
    [] e.type = "FaultsChanged" -> ReportFaults(d)
    [] e.type = "WatchdogChanged" -> Announce(d)
    [] e.type = "ShutdownAnnounced" -> Emit(d, Update(Self, Shutdown, Mapped(e.since, ToString)))
    [] e.type = "PeerChanged" -> PeerChanged(d, e.change)
    [] e.type = "LedgerChanged" -> Propose(d, "LEDGER", [d.written EXCEPT !.ledger = e.entries])
    [] e.type = "LedgerWanted" -> OpenLedger(d)
    [] e.type = "PlanStarted" -> PlanStarted(d, e)
    [] e.type = "EditPlanned" -> EditPlanned(d, e.edit)
    [] e.type = "NodeLetGo" -> NodeLetGo(d, e.node)
    [] e.type = "ResultSeen" ->
         ResultSeen(d, [node |-> e.node, resource |-> e.resource,
                        entry |-> ResourceOf(d.cib, e.node, e.resource).entries[Last]])
    [] e.type = "StatesWritten" -> CatchUp(d)
    [] e.type = "DeviceRetryDue" -> DeviceRetryDue(d)
    [] e.type = "DevicesDue" -> Push(d)
    [] e.type = "AttributesDue" -> KeepAttributes(d)
    [] e.type = "FaultsDue" -> RecordFaults(d)
    \* The changes of HistoryChanged.
    [] e.type = "WritePending" -> WritePending(d, e.action)
    [] e.type = "RemovePending" -> Written(d, WithoutPending(d.written, {e.key}))
    [] e.type = "WriteResult" -> WriteResult(d, e)
    [] e.type = "WriteNotification" ->
         Written(d, Added(d, LedgerEntry(d.cib, e.key)[1].call.node, e.resource,
                          [NoResource EXCEPT !.notified = e.key]))
    [] e.type = "WriteRefusal" -> WriteRefusal(d, e.action)
    [] e.type = "RemoveMonitor" -> RemoveMonitor(d, e.action)
    [] e.type = "RemoveResource" ->
         Written(d, WithoutResource(d.written, IdOf(d, PlaceOf(e.order)), PlaceOf(e.order), e.resource))
    [] e.type = "WriteHistory" -> WriteHistory(d, e)
    \* Questions of the other machines.
    [] e.type = "NodeAsked" -> Emit(d, NodeAsked(d, e.node))
    [] e.type = "QuestionAsked" -> Emit(d, Question(d))
    [] e.type = "LimitsAsked" -> Emit(d, [limits |-> Limits(d), at |-> d.shownAt])
    [] e.type = "InheritedAsked" -> Emit(d, InheritedOperation(d, e.intent))
    [] e.type = "AbsenteesAsked" -> Emit(d, Of("Absent", "nodes", Sorted(AbsentPerformers(d))))
    [] e.type = "ClaimsAsked" -> Emit(d, Inheritance(d, e.writer))
    [] e.type = "ReturnsAsked" -> Emit(d, [returned |-> Returned(d, e.writer, e.epoch)])
    [] e.type = "SightingAsked" -> Emit(d, Sighting(ResourceOf(d.cib, e.node, e.resource)))
    [] e.type = "FencingAsked" ->
         Emit(d, [type |-> "FencingOrdered", node |-> e.node, again |-> IsFurtherFencing(d, e.node)])
    [] e.type = "WitnessAsked" -> Emit(d, [next |-> WitnessAfter(d.x, e.node)])
    [] e.type = "PlanArrived" -> Emit(d, PlanRead(d, e))
    [] e.type = "ActionAsked" ->
         Emit(d, [awaiting |-> Mapped(Awaiting(d.x, e.key), Planned),
                  ofFencing |-> IF d.x.transition = 1 THEN Mapped(WithId(d.x, e.key), Planned) ELSE None])
    [] e.type = "TaskAsked" -> EmitAll(d, Task(d, Actions(d.x)[1]))
    [] e.type = "OrderArrived" ->
         EmitAll(d, <<Order(d.x, e.action), [cancels |-> e.action.op = "cancel"], Contents(ForExecutor(d, e.action))>>)
    [] e.type = "OrderRecorded" -> EmitAll(d, OrderRecorded(d, e.intent))
    [] e.type = "Executed" -> Emit(d, Executed(d, e))
    [] e.type = "HistoryTold" -> EmitAll(d, HistoryRead(d, e))
    \* The world.
    [] e.type = "EditsMade" -> CibChanged(d, d.written, d.at)
    [] e.type = "ScopeChanged" -> [d EXCEPT !.x = e.scope]

=============================================================================
