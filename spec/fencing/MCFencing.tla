----------------------------- MODULE MCFencing -----------------------------
(* Fencing within bounds. Each configuration looks at one part of the protocol. *)
EXTENDS Fencing, TLC

(* A step of the running code, for the validation of traces. *)
TraceStep(self, s, event) == N!Step(self, s, event)

Dev(hosts, terms) ==
  [asks |-> FALSE, hosts |-> hosts, terms |-> terms, delay |-> "none", priority |-> 0,
   limit |-> 1, verified |-> FALSE, restores |-> TRUE, unfences |-> "nobody"]

Once(actions) == [a \in actions |-> 1]
Twice(actions) == [a \in actions |-> 2]

OffOnReboot == {"OFF", "ON", "REBOOT"}

Wish(at, target, action) == [at |-> at, aim |-> <<target, action>>, epoch |-> 0]

NoTopology == <<>>

(* Any device that can fence a node cuts all of its power. *)
OneSupply == <<>>

(* 3 is the target of most wishes, and runs no fencer. *)
Plain == Dev({3}, Once(OffOnReboot))

(* Joined: the same wish at both nodes, and a device each. *)
JoinDevices == [n \in {1, 2} |-> (1 :> Plain)]
JoinWishes == <<Wish({1}, 3, "OFF"), Wish({2}, 3, "OFF")>>

(* Choice: verified access before priority before name; an agent that has to be asked; a device *)
(* that cannot do it, and one of another host. *)
ChoiceDevices ==
  [n \in {1, 2} |->
    IF n = 1
    THEN (1 :> [Plain EXCEPT !.priority = 1]) @@ (2 :> Dev({1}, Once(OffOnReboot)))
    ELSE (3 :> [Plain EXCEPT !.asks = TRUE]) @@ (4 :> [Plain EXCEPT !.verified = TRUE])
           @@ (5 :> Dev({3}, Once({"ON"})))]
ChoiceWishes == <<Wish({1}, 3, "OFF")>>

(* Levels: the target has two supplies. The first level has a power switch for each; the second *)
(* has a management board, which turns off the node itself and can do nothing but reboot.       *)
LevelDevices ==
  [n \in {1, 2} |->
    IF n = 1 THEN (1 :> Plain) @@ (3 :> Dev({3}, Once({"REBOOT"})))
    ELSE (1 :> [Plain EXCEPT !.verified = TRUE]) @@ (2 :> Plain)]
LevelTopology == (3 :> << <<1, 2>>, <<3>> >>)
LevelWiring == (3 :> [supplies |-> {{1, 3}, {2, 3}}, paths |-> {}])
LevelWishes == <<Wish({1}, 3, "REBOOT")>>

(* Rivals: another client wants the same node to be off, and to stay off. *)
SupplyTopology == (3 :> << <<1, 2>> >>)
RivalWishes == <<Wish({1}, 3, "REBOOT"), Wish({2}, 3, "OFF")>>

(* Storage: the target has two paths to its storage. The first level has both storage switches; *)
(* the second has one, and the power switch. A storage switch cannot reboot, and its "on" is    *)
(* for a node that joins.                                                                       *)
StorageSwitch == [Dev({3}, Once({"OFF", "ON"})) EXCEPT !.restores = FALSE]
StorageDevices ==
  [n \in {1, 2} |->
    IF n = 1 THEN (1 :> Plain) @@ (2 :> StorageSwitch) ELSE (3 :> StorageSwitch)]
StorageTopology == (3 :> << <<2, 3>>, <<3, 1>> >>)
StorageWiring == (3 :> [supplies |-> {{1}}, paths |-> {{2}, {3}}])

(* Gates: node 2 joins. A power switch cannot let it in. A storage switch has to, and so has a *)
(* disk with which it registers itself. Replies may come too late.                             *)
GateDevices ==
  LET gate(who) == [Dev({2}, Once({"OFF", "ON"})) EXCEPT !.restores = FALSE, !.unfences = who]
  IN [n \in {1, 2} |-> (1 :> Dev({2}, Once(OffOnReboot))) @@ (2 :> gate("any"))
                         @@ (3 :> gate("target"))]
GateWishes == <<Wish({1}, 2, "ON")>>

(* A reboot by any device, none of which can do it itself: off is enough; retries; a delay. *)
MappedDevices ==
  [n \in {1, 2} |->
    IF n = 1 THEN (1 :> [Dev({3}, Twice({"OFF", "ON"})) EXCEPT !.delay = "fixed"])
    ELSE (2 :> [Dev({3}, Once({"OFF"})) EXCEPT !.delay = "drawn"])]
MappedWishes == <<Wish({1}, 3, "REBOOT")>>

(* One device at its limit: two targets of one device. *)
LimitDevices == [n \in {1, 2} |-> IF n = 1 THEN (1 :> Dev({3, 4}, Once({"OFF"}))) ELSE <<>>]
LimitWishes == <<Wish({1}, 3, "OFF"), Wish({2}, 4, "OFF")>>

(* Views: a wish, a lost fencer, and one that comes back. *)
ViewWishes == <<Wish({1}, 3, "OFF")>>

(* The target is the originator itself, or runs a fencer. *)
SelfDevices == [n \in {1, 2} |-> (1 :> Dev({1}, Once(OffOnReboot)))]
SelfWishes == <<Wish({1}, 1, "OFF")>>
OnWishes == <<Wish({1}, 1, "ON")>>

(* A coordinator's wish, and another coordinator. *)
EpochWishes == <<[at |-> {1}, aim |-> <<3, "OFF">>, epoch |-> 1]>>

(* Own: the coordinator's fencer has the best device and begins with it. A lesser one is left. *)
OwnDevices ==
  [n \in {1, 2} |->
    IF n = 1 THEN (1 :> [Plain EXCEPT !.verified = TRUE, !.priority = 1]) ELSE (2 :> Plain)]

(* An administrator asks for the same on the other node. *)
OwnRivalWishes == <<Wish({2}, 3, "OFF"), EpochWishes[1]>>

(* The coordinator is replaced while two supplies are switched off and on. One of the switches *)
(* runs on its node, and is not enough.                                                        *)
ReplacedDevices ==
  [LevelDevices EXCEPT ![1][1].verified = TRUE, ![1][1].priority = 1]
ReplacedWishes == <<[at |-> {1}, aim |-> <<3, "REBOOT">>, epoch |-> 1]>>
=============================================================================
