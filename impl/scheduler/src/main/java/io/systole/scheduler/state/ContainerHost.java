package io.systole.scheduler.state;

import io.systole.cib.resources.BundleElements;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the address of a container that shares its host's network. That address is the host's
 * name, so it is known only after the container has been placed.
 */
public final class ContainerHost {

  private static final String ADDRESS = "addr";

  private ContainerHost() {}

  /** Returns the planned node of a container; null if it will not run. */
  @FunctionalInterface
  public interface Places {
    @Nullable Node of(Resource container);
  }

  /** Whether the connection's address is still the placeholder for its container's host. */
  static boolean awaited(Map<String, String> parameters) {
    return BundleElements.HOST.equals(parameters.get(ADDRESS));
  }

  /** Whether the resource has a container, so that its {@code addr} may be the host's name. */
  static boolean mayApply(Resource resource) {
    return resource.container != null;
  }

  /** Replaces a placeholder in a connection's {@code addr} by the name of the container's host. */
  public static void resolve(Map<String, String> parameters, Resource connection, Places places) {
    Resource container = connection.container;
    if (container == null || !awaited(parameters)) {
      return;
    }
    Node host = places.of(container);
    List<Node> running = container.status.running;
    if (host == null && !running.isEmpty()) {
      host = running.getFirst();
    }
    if (host != null) {
      parameters.put(ADDRESS, host.name);
    }
  }
}
