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
 * Answers which fencings are still valid. After a pause of this process, a request may be handled
 * before a queued view in which a fenced node has returned. So the fencer first sends itself an
 * echo through the engine, and answers when the echo arrives. Spec: {@code PausedWitness}.
 */
final class FencingValidityQueries {

  /** The longest wait for the echo. It exceeds Corosync's default time to form a ring. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final EventLoop loop;
  private final ViewConfirmations confirmations;
  private final Supplier<Element> ages;
  private final Set<ReplyDestination> waiting = new HashSet<>();
  private long views;

  /**
   * @param multicast sends to the group whose views the witness sees
   * @param ages the present {@code <fencing-ages>}
   */
  FencingValidityQueries(RoleContext context, Consumer<Element> multicast, Supplier<Element> ages) {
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

  /** Call this for each new view, after {@code WitnessedFencings} has processed the view. */
  void viewChanged(boolean member) {
    views++;
    confirmations.viewChanged(member);
  }

  /** Handles a message of the group. Returns false if it is no echo. */
  boolean delivered(NodeName sender, Element message) {
    return confirmations.delivered(sender, message);
  }

  /** Answers once the view is confirmed. Starts over after a new view, as more may be queued. */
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
