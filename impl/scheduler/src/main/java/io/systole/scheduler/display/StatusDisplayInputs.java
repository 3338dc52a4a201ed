package io.systole.scheduler.display;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The inputs of a status display besides the CIB.
 *
 * @param live whether the status comes from a running cluster
 * @param node the name of the queried node, or the empty string
 * @param fencing the fencer's {@code <fenced>} elements, oldest first; empty if not queried
 * @param zone the time zone of all displayed times
 */
public record StatusDisplayInputs(
    boolean live, String node, Optional<ImmutableList<Element>> fencing, ZoneId zone) {

  /** The inputs for a CIB file. The local fencer is not asked: the file may be from elsewhere. */
  public static StatusDisplayInputs ofFile(ZoneId zone) {
    return new StatusDisplayInputs(false, "", Optional.empty(), zone);
  }

  StatusTimes moments() {
    return new StatusTimes(zone);
  }
}
