------------------------------- MODULE Devices -------------------------------
(***************************************************************************)
(* The devices that a node's fencer receives (FenceDeviceConfig), the      *)
(* watchdogs among them (WatchdogAttributes), and the                      *)
(* copy of the attributes in the CIB (TransientAttributesWriter).          *)
(***************************************************************************)
EXTENDS NodeStates

Timeout == "watchdog-timeout"
ResetTime == "watchdog-reset-time"

Policy == INSTANCE WatchdogPolicy

PolicyOf(cib) ==
  LET option == Option(cib, "fencing-watchdog-timeout", "0")
  IN [automatic |-> option = "-1", configured |-> Seconds(option),
      ignoresQuorum |-> Option(cib, "no-quorum-policy", "stop") = "ignore"]

Recorded(cib, n, name) == Seconds(Text(Permanent(cib, n), name))

Announce(d) ==
  LET Set(next, name, value) == EmitIf(next, Text(ValuesOf(d, Self), name) # value, Update(Self, name, Some(value)))
  IN IF d.attributes = None THEN d
     ELSE IF d.x.watchdog > 0
     THEN Set(Set(d, ResetTime, InSeconds((d.x.resetMillis + 999) \div 1000)), Timeout, InSeconds(d.x.watchdog))
     ELSE IF Has(ValuesOf(d, Self) @@ Permanent(d.cib, Self), Timeout) THEN Set(d, Timeout, "0") ELSE d

(* Each round purges a fenced node until it has joined, also if it has booted and announced its watchdog. *)
WatchdogAttributeChanged(d, e) ==
  IF e.node = Self /\ e.name \in {Timeout, ResetTime} /\ e.value = None THEN Announce(d) ELSE d

(* The attributes of a lost node are forgotten, so the configuration has a copy of these. *)
WithWatchdogs(d) ==
  LET Copy(cib, n) ==
        LET told == ValuesOf(d, n)
            reset == At(told, ResetTime, "0")
            new == (Timeout :> told[Timeout])
                     @@ (IF reset = At(Permanent(d.cib, n), ResetTime, "0") THEN <<>> ELSE ResetTime :> reset)
        IN [cib EXCEPT !.nodes[IdOf(d, n)].values = new @@ @]
      copied == Fold(Copy, d.written, Sorted({n \in Members(d.x) : Has(ValuesOf(d, n), Timeout)}))
      any == IF \E n \in 1..4 : Policy!IsLongEnough(PolicyOf(d.cib), Recorded(d.cib, n, Timeout))
             THEN "true" ELSE "false"
  IN IF Option(d.cib, "have-watchdog", "false") = any THEN copied
     ELSE WithOption(copied, Bootstrap, "have-watchdog", any)

(* The parameter of the watchdog device for a node. *)
WatchdogOf(d, n) ==
  LET target == Policy!Target(PolicyOf(d.cib), IsQuorate(d.x), Recorded(d.cib, n, Timeout),
                              Recorded(d.cib, n, ResetTime))
  IN IF target = None THEN <<>>
     ELSE IF Has(The(target), "wait") THEN ("wait-" \o Uname(n)) :> ToString(The(target).wait)
     ELSE ("refusal-" \o Uname(n)) :> The(target).refusal

WatchdogConflict(d) == Policy!Conflict(PolicyOf(d.cib), d.x.watchdog)

-----------------------------------------------------------------------------
IsBanned(cib, at) ==
  CASE cib.ban = "date" -> at > 100
    [] cib.ban = "attribute" -> Has(StateOf(cib, Self).values, "away")
    [] cib.ban = "dc" -> Text(cib.root, "dc-uuid") = "1"
    [] OTHER -> FALSE

DevicesIn(cib, at) ==
  LET device == cib.resources[Device]
      verified == IF LastIs(ResourceOf(cib, Self, Device), "start", 0) THEN "true" ELSE "false"
  IN IF ~Has(cib.resources, Device) \/ IsBanned(cib, at) THEN <<>>
     ELSE If(Text(device.meta, "target-role") # "Stopped",
             [attributes |-> [id |-> Device, agent |-> Agent(Device).type, targets |-> "", verified |-> verified,
                              priority |-> At(device.meta, "priority", "0")] @@ Only(device.meta, {"provides"}),
              parameters |-> Without(device.parameters, {""})])

(* A fencer knows no attributes, so a level names its target. *)
LevelsIn(cib) ==
  LET Concerns(level, n) ==
        Text(level, "target") = Uname(n) \/ Has(Permanent(cib, n), Text(level, "target-attribute"))
  IN {[target |-> Uname(pair[2]), index |-> pair[1].index, devices |-> pair[1].devices] :
        pair \in {p \in Range(cib.levels) \X (1..4) : Concerns(p[1], p[2])}}

(* A correction that waits for a fencing already counts for the fencer. *)
Equipment(d) ==
  LET cib == IF IsSome(d.held) THEN The(d.held) ELSE d.cib
  IN [devices |-> DevicesIn(cib, d.at), levels |-> LevelsIn(cib)]

ForFencer(d) ==
  Equipment(d) @@
  [type |-> "PushDevices", epoch |-> <<d.x.seen, Self>>,
   evidence |-> Option(d.cib, "recovery-on-evidence", "false") = "true" /\ IsFencingEnabled(d.cib)
                  /\ ~Policy!IsSet(PolicyOf(d.cib)),
   watchdogs |-> WatchdogOf(d, 1) @@ WatchdogOf(d, 2)]

(* Before the first CIB there are no levels yet, which is not the same as none. *)
Push(d) ==
  IF "FENCER" \notin d.x.daemons \/ d.x.seen = 0 \/ d.cib = NoCib \/ d.pushed = Some(ForFencer(d)) THEN d
  ELSE Emit([d EXCEPT !.pushed = Some(ForFencer(d))], ForFencer(d))

ChangesHeld(d, held) ==
  LET next == [d EXCEPT !.held = held, !.pushed = None]
      absent == {n \in DOMAIN d.x.engine \ The(d.x.view).nodes : ~IsExpectedDown(StateOf(d.cib, n))}
  IN IF held = None \/ Equipment(next) = Equipment(d) \/ ~IsDc(d.x) THEN next
     ELSE Emit(Push(next), [type |-> "FenceAgain", absent |-> absent, plannable |-> Has(d.cib.resources, Device)])

-----------------------------------------------------------------------------
(* The CIB has the attributes of members and of remote nodes. *)
KeepAttributes(d) ==
  LET Copy(cib, n) ==
        IF StateOf(d.cib, n).values = ValuesOf(d, n) THEN cib
        ELSE Changed(cib, IdOf(d, n), LAMBDA s : [s EXCEPT !.node = n, !.values = ValuesOf(d, n)])
      copied == ProposeIfChanged(d, "UPKEEP",
                                 Fold(Copy, d.written, Sorted(Members(d.x) \cup NodesWhose(d.cib, IsRemote))))
  IN IF MayKeepUp(d.x) /\ IsSome(d.attributes) THEN Configure(copied, WithWatchdogs(copied)) ELSE d

=============================================================================
