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
 * Answers which past fencings can still be relied on: those whose target has not returned. After a
 * pause of this process, a view in which a fenced node is back may still be queued. So the fencer
 * first sends itself a message (an echo) through the engine, and answers when the echo arrives.
 * Spec: {@code PausedWitness}.
 */
final class StillFencedQueryHandler {

  /** The longest delay of an answer. It exceeds Corosync's default time to form a ring. */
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

  /** Handles a message of the fencers' group. Returns false if it is for another class. */
  boolean delivered(NodeName sender, Element message) {
    return confirmations.delivered(sender, message);
  }

  /**
   * Answers the client after a view confirmation. If the view has changed meanwhile, the
   * confirmation is repeated, because further views may be queued.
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
