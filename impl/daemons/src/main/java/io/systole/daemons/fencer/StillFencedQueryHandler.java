package io.systole.daemons.fencer;

import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.ViewConfirmations;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reports which fenced nodes have not returned to the cluster since their fencing. If this process
 * was paused, its view may be outdated and lack a node that is back. So the fencer answers only
 * after a view confirmation has shown that the view is current. Spec: {@code PausedWitness}.
 */
final class StillFencedQueryHandler {

  /**
   * How long to wait for a view confirmation. Corosync delivers no echoes while it forms a new
   * ring, so this exceeds the default time for that.
   */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final EventLoop loop;
  private final ViewConfirmations confirmations;
  private final Supplier<Element> ages;
  private final Set<ReplyDestination> waiting = new HashSet<>();
  private long views;

  StillFencedQueryHandler(
      RoleContext context, Consumer<Element> multicast, Supplier<Element> ages) {
    this.loop = context.loop();
    this.confirmations = new ViewConfirmations(context.node(), multicast);
    this.ages = ages;
  }

  void ask(ReplyDestination client) {
    Element now = ages.get();
    if (now.children().isEmpty()) {
      client.reply(now);
      return;
    }
    waiting.add(client);
    confirm(
        client, loop.after(LIMIT, "valid fencings", () -> answer(client, Element.of(now.name()))));
  }

  /** Notes a new view. Call it after {@code WitnessedFencings} has processed that view. */
  void viewChanged(boolean member) {
    views++;
    confirmations.viewChanged(member);
  }

  /** Returns true if the message was an echo of a view confirmation, and so is now handled. */
  boolean delivered(NodeName sender, Element message) {
    return confirmations.delivered(sender, message);
  }

  /**
   * Answers the client once the view is confirmed as current. If a new view arrives instead, even
   * newer views may be queued behind it. So the confirmation then starts again.
   */
  private void confirm(ReplyDestination client, EventLoop.Timer limit) {
    long before = views;
    confirmations.confirm(() -> {
      if (views != before && waiting.contains(client)) {
        confirm(client, limit);
      } else {
        limit.cancel();
        answer(client, ages.get());
      }
    });
  }

  private void answer(ReplyDestination client, Element answer) {
    if (waiting.remove(client)) {
      client.reply(answer);
    }
  }
}
