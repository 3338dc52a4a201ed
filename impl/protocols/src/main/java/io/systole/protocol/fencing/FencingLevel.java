package io.systole.protocol.fencing;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;

/**
 * Devices that together fence a node: each of them has to succeed, in this order.
 *
 * @param devices the ids of the devices; if empty, any one capable device is enough
 */
public record FencingLevel(ImmutableList<String> devices) {

  private static final Splitter IDS = Splitter.on(',').omitEmptyStrings().trimResults();

  /** The default level for a target without configured levels: any one device may fence it. */
  public static final FencingLevel ANY_DEVICE = new FencingLevel(ImmutableList.of());

  /** The most levels that one target may have. */
  public static final int MAX_LEVELS = 9;

  public static FencingLevel of(String devices) {
    return new FencingLevel(ImmutableList.copyOf(IDS.split(devices)));
  }

  public boolean isAnyDevice() {
    return devices.isEmpty();
  }
}
