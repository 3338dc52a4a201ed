package io.systole.conformance.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks which resources each node still holds, as far as one controller knows. If the controller
 * may have missed a node's fencing or an order to that node, the node is not tracked until it joins
 * an epoch again.
 */
final class KnownResourceHolders {
  private static final int PROMISE = 1;

  private final String self;
  private final HeldResourceTracker holdings;
  private final Findings findings;
  private final Map<String, Member> members = new TreeMap<>();

  /** The nodes that were fenced or ordered to shut down since they last entered the view. */
  private final Set<String> cleared = new HashSet<>();

  /** These two sets let the check skip a repeated join confirmation or a repeated order. */
  private final Set<HeldResourceTracker.Stay> stays = new HashSet<>();

  private final Set<TraceValue> keys = new HashSet<>();
  private List<String> view = List.of();
  private boolean hasFencer;
  private TraceValue plannedCib = TraceValue.of();

  private record Member(TraceValue epoch, List<HeldResource> held) {}

  KnownResourceHolders(String self, HeldResourceTracker holdings, Findings findings) {
    this.self = self;
    this.holdings = holdings;
    this.findings = findings;
  }

  /**
   * Handles a new view. An entering node may bring news of a stop or fencing that this controller's
   * trace lacks. The news could concern any node that is or was outside the view. So when a node
   * enters, the check forgets the resources of all those nodes.
   */
  void view(List<String> nodes) {
    List<String> newcomers = nodes.stream().filter(node -> !view.contains(node)).toList();
    if (!newcomers.isEmpty()) {
      members.keySet().removeIf(node -> !view.contains(node) || !nodes.contains(node));
      newcomers.forEach(cleared::remove);
    }
    view = nodes;
  }

  void fencer(boolean connected) {
    hasFencer = connected;
    if (!connected) {
      forgetAll();
    }
  }

  void forgetAll() {
    members.clear();
  }

  void cleared(String node) {
    cleared.add(node);
    members.remove(node);
  }

  /**
   * Handles a join message. When a node confirms its join, the check starts tracking that node
   * afresh. The executor's trace shows which resources the node held at the start of the epoch.
   */
  void join(String sender, TraceValue message) {
    TraceValue epoch = message.at("epoch");
    if (epoch.isThere() && !epoch.at("coordinator").is(self)) {
      // Another node is the DC. It might fence nodes that have not joined its round, and this trace
      // might not show that. So forget the resources of those nodes.
      members.values().removeIf(member -> !member.epoch().equals(epoch));
    }
    if (message.type().equals("JoinConfirm")) {
      HeldResourceTracker.Stay stay = new HeldResourceTracker.Stay(sender, epoch);
      members.remove(sender);
      if (stays.add(stay) && hasFencer && !cleared.contains(sender)) {
        members.put(sender, new Member(epoch, new ArrayList<>(holdings.carriedInto(stay))));
      }
    }
  }

  void plan(TraceValue cib) {
    plannedCib = cib;
  }

  void order(TracePosition place, TraceValue message) {
    TraceValue key = message.at("key");
    TraceValue epoch = message.at("epoch");
    if (!keys.add(key)) {
      return;
    }
    Member member = members.get(message.at("to").text());
    if (member != null && !member.held().isEmpty()) {
      TraceValue order = TracedOrderReader.ofXml(message.at("operation"));
      member.held().removeIf(held -> held.role().mayEndBy(order) && !holdings.survives(held, key));
    }
    holdings
        .begunBy(key)
        .ifPresent(begun -> {
          if (epoch.at("coordinator").is(self)) {
            check(begun, epoch, place);
          }
          if (member != null && member.epoch().equals(epoch)) {
            member.held().removeIf(held -> held.role().equals(begun.role()));
            member.held().add(begun);
          }
        });
  }

  private void check(HeldResource begun, TraceValue epoch, TracePosition order) {
    List<HeldResource> rivals = new ArrayList<>();
    for (Member member : members.values()) {
      member.held().stream()
          .filter(held -> held.role().competesWith(begun.role()))
          .filter(held -> !held.node().equals(begun.node()) || !held.role().equals(begun.role()))
          .filter(held -> stands(held, member.epoch(), epoch))
          .forEach(rivals::add);
    }
    // promoted-max can be lowered between two promotions, so use the greatest known value.
    long limit = rivals.stream().mapToLong(HeldResource::limit).reduce(begun.limit(), Math::max);
    if (!rivals.isEmpty() && rivals.size() >= limit) {
      findings.broken(PROMISE, begun.place(), text(begun, rivals.getFirst(), limit, order));
    }
  }

  /**
   * Whether the DC must assume that a node still holds a resource. If so, a start or promotion
   * elsewhere may break promise 1. Returns false in doubt, because a trace can lack a stop or
   * fencing that the DC knew of.
   *
   * @param joined the last epoch that the resource's node has joined
   */
  private boolean stands(HeldResource held, TraceValue joined, TraceValue epoch) {
    var end = holdings.endOf(held).filter(one -> one.epoch().equals(joined));
    if (view.contains(held.node()) && joined.equals(epoch)) {
      return end.filter(one -> !one.ordered()).isEmpty();
    }
    TraceValue coordinator = joined.at("coordinator");
    return end.isEmpty()
        && (coordinator.is(self) || coordinator.is(held.node()))
        && held.needsFencing()
        && plannedCib
            .xml()
            .filter(cib -> ResourcesNeedingFencing.of(cib, held.role().primitive()))
            .isPresent();
  }

  private static String text(
      HeldResource begun, HeldResource rival, long limit, TracePosition order) {
    String resource = begun.role().resource();
    return String.format(
        Locale.ROOT,
        "%s %s on %s since %s; the DC has seen neither its end nor a fencing"
            + " before the order in %s",
        begun.node(),
        begun.role().promoted()
            ? "promotes " + resource + " beyond promoted-max " + limit + " while it is promoted"
            : "starts " + resource + " while it runs",
        rival.node(),
        rival.place().from(begun.place()),
        order.from(begun.place()));
  }
}
