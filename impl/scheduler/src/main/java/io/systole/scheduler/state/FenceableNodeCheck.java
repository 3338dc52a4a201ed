package io.systole.scheduler.state;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.util.Set;
import java.util.function.Predicate;

/** Decides whether a node can be fenced at all. */
final class FenceableNodeCheck {

  private FenceableNodeCheck() {}

  static boolean possible(
      Node node, boolean devices, boolean quorate, Options.NoQuorumPolicy policy) {
    Predicate<Node> byDevice =
        each -> devices && (quorate || policy == Options.NoQuorumPolicy.IGNORE || each.online);
    return possible(node, byDevice, ImmutableSet.of());
  }

  /**
   * Whether a node can be fenced. For a guest, each node that runs it must be online or fenceable.
   *
   * @param inside the guests visited so far, in case the histories nest a guest in itself
   */
  private static boolean possible(Node node, Predicate<Node> byDevice, Set<Node> inside) {
    if (!node.isGuest()) {
      return byDevice.test(node);
    }
    if (inside.contains(node)) {
      return false;
    }
    Resource connection = node.connection;
    Resource container = connection == null ? null : connection.container;
    return container == null
        || container.status.running.stream()
            .allMatch(host ->
                host.online || possible(host, byDevice, Sets.union(inside, ImmutableSet.of(node))));
  }
}
