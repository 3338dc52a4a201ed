----------------------------- MODULE NodesEvents ----------------------------
(***************************************************************************)
(* Builds the events of node 1 for the models. Node 4 is a remote node.    *)
(***************************************************************************)
EXTENDS Integers, Drafts

Epoch(number) == <<number, 1>>
View(nodes, members) == [nodes |-> nodes, members |-> members, quorum |-> 2, quorate |-> nodes # {1}]
All == View({1, 2, 3}, {1, 2, 3})
Silent == View({1, 2, 3}, {1, 3})
Lost == View({1, 3}, {1, 3})
Alone == View({1}, {1})

Expecting(up) == [up |-> up, down |-> {1, 2, 3} \ up]

Policy ==
  [enabled |-> TRUE, maintenance |-> FALSE, ignoresQuorum |-> FALSE, action |-> "reboot",
   timeout |-> 60000, holdLimit |-> 1]

In(view, epoch) == [view |-> Some(view), seen |-> Epoch(epoch), fencer |-> TRUE, policy |-> Policy]

Viewed(view, up) == [type |-> "ViewChanged", view |-> view, expected |-> Expecting(up)]

Joined(epoch, members) ==
  [type |-> "JoinObserved", round |-> Some(Epoch(epoch)), offer |-> Some(Epoch(epoch)),
   members |-> members, fencer |-> TRUE]

Completed(epoch, view, confirmed, up) ==
  [type |-> "RoundCompleted", epoch |-> Epoch(epoch), view |-> view, confirmed |-> confirmed,
   confirmedOff |-> {}, recorded |-> {1, 2, 3}, expected |-> Expecting(up), holdLimit |-> 1]

Planned(n, action, situation) ==
  [type |-> "FencingPlanned", target |-> n, empty |-> FALSE, situation |-> situation,
   task |-> [transition |-> 1, id |-> 1, action |-> action, timeout |-> 20000, delay |-> 5000,
             digests |-> <<>>]]

Ended(epoch, n, action, succeeded) ==
  [type |-> "FenceEnded", epoch |-> Epoch(epoch), target |-> n, action |-> action,
   succeeded |-> succeeded, remote |-> n = 4, nowSeconds |-> 7]

Heard(n, asOf, own, reachable) ==
  [type |-> "PeerFenced", target |-> n, asOf |-> asOf, own |-> own, remote |-> n = 4,
   reachable |-> reachable]

TermEnd(epoch, lost, situation) ==
  [type |-> "TermEnded", round |-> Epoch(epoch), term |-> epoch - 1, situation |-> situation,
   loss |-> [missing |-> lost, wereWorking |-> TRUE, fenceable |-> TRUE, delayed |-> FALSE, unmanaged |-> FALSE]]

LastCall(members, voters, situation) ==
  [type |-> "LastCallPassed", members |-> members, voters |-> voters, situation |-> situation]

=============================================================================
