----------------------------- MODULE DeviceCases -----------------------------
(* Devices, watchdogs and transient attributes. *)
EXTENDS Status

Due == Plain("DevicesDue")
Equipped(meta, parameters) == [Cluster EXCEPT !.resources = [fence |-> [meta |-> meta, parameters |-> parameters]]]
OneDevice == Equipped(<<>>, [ip |-> "a"])
Minority(x) == [x EXCEPT !.view = Some(View({1}, {1}, FALSE))]
Level(target) == target @@ [index |-> "1", devices |-> "fence,other"]

Configurations ==
  {NoCib, Cluster, OneDevice, Equipped([priority |-> "3", provides |-> "unfencing"], "" :> "x"),
   Equipped("target-role" :> "Stopped", <<>>),
   [OneDevice EXCEPT !.levels = <<Level([target |-> "n2"]), Level([target |-> "n3"])>>],
   [OneDevice EXCEPT !.levels = <<Level("target-attribute" :> "rack" @@ "target-value" :> "1")>>,
    !.nodes["2"].values = [rack |-> "1"]]}
    \cup {WithOptions(OneDevice, "recovery-on-evidence" :> "true" @@ other) :
            other \in {<<>>, "fencing-enabled" :> "false"}}

AtFirst ==
  {Case(x, cib, Known, <<Due, Due>>) :
     x \in {Member, [Member EXCEPT !.daemons = {}], [Member EXCEPT !.seen = 0], [Member EXCEPT !.view = None]},
     cib \in Configurations}

WithWatchdog(timeout, reset) ==
  LET values == (IF timeout = "" THEN <<>> ELSE Timeout :> timeout) @@ (IF reset = "" THEN <<>> ELSE ResetTime :> reset)
  IN [OneDevice EXCEPT !.nodes["2"].values = values @@ [a |-> "5s"]]
Relying(cib, wait) == WithOptions(cib, "fencing-watchdog-timeout" :> wait)
Waits == {"0", "-1", "9s", "10s", "20000s"}

Between(cib) ==
  {<<Arrives(after)>> :
     after \in {[cib EXCEPT !.root = "dc-uuid" :> "1"], [cib EXCEPT !.states["1"].values = [away |-> "1"]],
                                   [cib EXCEPT !.resources.fence.parameters = <<>>],
                                   WithHistory(cib, "2", Ran(Device, Entry("start", 0, 1)))}
                                     \cup {WithHistory(cib, "1", Ran(name, Entry("start", rc, 1))) :
                                             name \in {Device, "db"}, rc \in {0, 1}}}
    \cup {<<[Arrives(WithHistory(cib, "2", Ran("db", Entry("start", 0, 1)))) EXCEPT !.at = 200]>>,
          <<Of("DaemonLost", "daemon", "FENCER")>>, <<Of("ScopeChanged", "scope", [Member EXCEPT !.seen = 4])>>,
          <<Of("ScopeChanged", "scope", Minority(Member))>>}
    \cup {<<Of("ViewChanged", "view", View({1}, {1}, quorate))>> : quorate \in BOOLEAN}

(* The fencer receives each change, whatever the code remembers to save work. *)
Later ==
  UNION {{Case(Member, cib, Known, <<Due>> \o events \o <<Due>>) : events \in Between(cib)} :
           cib \in {[Relying(WithWatchdog("5s", "7s"), "-1") EXCEPT !.ban = ban] :
                      ban \in {"", "date", "attribute", "dc"}}}

Watchdogs ==
  {Case(x, WithOptions(WithWatchdog(timeout, reset),
                       "fencing-watchdog-timeout" :> wait @@ "no-quorum-policy" :> policy), Known, <<Due>>) :
     x \in {Member, Minority(Member)}, timeout \in {"", "0", "5s"}, reset \in {"", "7s", "12s"}, wait \in Waits,
     policy \in {"stop", "ignore"}}

Corrections ==
  {Case([x EXCEPT !.view = Some(View({1}, {1}, TRUE))], WithState(cib, "3", State(3, facts)), Known,
        <<Due, Of("ChangesHeld", "held", first), Of("ChangesHeld", "held", second), Due>>) :
     x \in {Dc, Member}, cib \in {Cluster, OneDevice}, facts \in {Joined, Down},
     first \in {None, Some(Equipped(<<>>, [ip |-> "b"]))},
     second \in {None, Some(OneDevice), Some(Equipped(<<>>, [ip |-> "b"]))}}

Announcements ==
  {Case([Member EXCEPT !.watchdog = own, !.resetMillis = 6001], [Cluster EXCEPT !.nodes["1"].values = permanent], None,
        events) :
     own \in {0, 5}, permanent \in {<<>>, Timeout :> "5s"},
     events \in {<<Plain("WatchdogChanged")>>}
                  \cup {<<Of("AttributesArrived", "values", 1 :> values), Plain("WatchdogChanged")>> :
                          values \in {<<>>, Timeout :> "5s", Timeout :> "0", Timeout :> "9s" @@ ResetTime :> "7s"}}}
  \cup {Case([Member EXCEPT !.watchdog = own], Relying(Cluster, wait), Known,
             <<[type |-> "HistoryTold", told |-> Told(<<>>, None), outstanding |-> <<>>]>>) :
                 own \in {0, 5}, wait \in Waits}

Purges ==
  {Case([Member EXCEPT !.watchdog = own, !.resetMillis = 6001], [Cluster EXCEPT !.nodes["1"].values = Timeout :> "5s"],
        Some(1 :> values), <<Attribute(n, name, value)>>) :
     own \in {0, 5}, values \in {<<>>, Timeout :> "5s" @@ ResetTime :> "7s"}, n \in {1, 2},
     name \in {Timeout, ResetTime, "a"}, value \in {None, Some("9s")}}

Keep == Plain("AttributesDue")
Settle == <<Keep, Plain("EditsMade"), Keep>>

Copies ==
  {Case([Dc EXCEPT !.dcRound[1].members = members],
        WithOptions(WithWatchdog(timeout, reset), "fencing-watchdog-timeout" :> "10s" @@ "have-watchdog" :> have),
        Some(2 :> told), <<Keep>>) :
     members \in {{1}, {1, 2}}, timeout \in {"", "5s", "9s"}, reset \in {"", "7s"}, have \in {"true", "false"},
     told \in {<<>>, Timeout :> "5s", Timeout :> "5s" @@ ResetTime :> "7s"}}

Odd == "Az09-_#az/:@[{Z"
Valued == {<<>>, [a |-> "1"], [a |-> "2", b |-> "1"], "#utilization-a" :> "3" @@ [a |-> "1"]}

Attributes ==
  {Case(Dc, [WithState(WithState(Cluster, "3", State(3, Down)), "r",
                       State(Remote, HeldBy(1))) EXCEPT !.states[on[1]].values = old],
        Some(on[2] :> new), Settle) :
     on \in {<<"2", 2>>, <<"3", 3>>, <<"r", Remote>>}, old \in Valued, new \in Valued}
  \cup {Case(x, Cluster, attributes,
             <<Attribute(2, Odd, Some("1"))>> \o Settle \o <<Attribute(2, Odd, value)>> \o Settle) :
          x \in {Dc, Member, [Dc EXCEPT !.settled = FALSE], [Dc EXCEPT !.queue = <<Batch("STATES", "", 3)>>]},
          attributes \in {None, Known, Some(2 :> [a |-> "1"])}, value \in {None, Some("2")}}

Table == AtFirst \cup Later \cup Watchdogs \cup Corrections \cup Announcements \cup Purges \cup Copies \cup Attributes

-----------------------------------------------------------------------------
Pushes(a) == Among(a.does, "PushDevices")

(* Watchdog's assumption that only a quorate node waits for a reset. *)
OnlyQuorumWaitsForAWatchdog ==
  After("DevicesDue", LAMBDA c, e, a : ~IsQuorate(c.scope) => \A push \in Pushes(a) : push.watchdogs = <<>>)

WaitCoversTheReset ==
  After("DevicesDue", LAMBDA c, e, a :
    \A push \in Pushes(a) : \A wait \in Values(Only(push.watchdogs, {"wait-n2"})) :
      \A least \in {2 * Recorded(c.cib, 2, Timeout), Recorded(c.cib, 2, ResetTime)} :
        least > 0 /\ wait \notin {ToString(n) : n \in 0..(least - 1)})

(* Without its reset time a node counts as an old version, which its watchdog cannot fence. *)
PurgedWatchdogIsAnnouncedAgain ==
  After("AttributeChanged", LAMBDA c, e, a :
    e.node = Self /\ e.value = None /\ e.name \in {Timeout, ResetTime} /\ c.scope.watchdog > 0
      => \E update \in Among(a.does, "UpdateAttribute") : update.name = e.name)

(* A second proposal would be followed by a third, without an end. *)
OneProposalCopiesTheAttributes ==
  After("AttributesDue", LAMBDA c, e, a :
    c.events = Settle => Cardinality({i \in DOMAIN a.does : a.does[i].type = "Propose"}) <= 1)

=============================================================================
