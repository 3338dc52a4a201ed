package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import org.jspecify.annotations.Nullable;

/**
 * One of a bundle's replicas.
 *
 * @param container the resource that starts and stops the container
 * @param address the resource for the replica's own IP address, or null
 * @param connection the connection to the container; null if the bundle has no primitive
 * @param instance the instance that runs in the container, or null
 */
public record BundleReplica(
    Resource container,
    @Nullable Resource address,
    @Nullable Resource connection,
    @Nullable Resource instance) {

  /** The parts outside the container, in the order in which they start. */
  public ImmutableList<Resource> outside() {
    ImmutableList.Builder<Resource> parts = ImmutableList.builder();
    if (address != null) {
      parts.add(address);
    }
    parts.add(container);
    if (connection != null) {
      parts.add(connection);
    }
    return parts.build();
  }
}
