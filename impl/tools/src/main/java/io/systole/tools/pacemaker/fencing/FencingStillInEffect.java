package io.systole.tools.pacemaker.fencing;

import io.systole.admin.AdminException;
import io.systole.kernel.NodeName;
import io.systole.tools.command.Context;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/**
 * A node's last successful fencing, if the node has not rejoined since.
 *
 * @param age the time since the fencing ended, by a monotonic clock
 */
record FencingStillInEffect(String action, Duration age) {

  static Optional<FencingStillInEffect> of(Context context, String node) throws AdminException {
    return in(context.cluster().fencingAges(), node);
  }

  static Optional<FencingStillInEffect> in(Element ages, String node) {
    return ages.children("fencing-age").stream()
        .filter(one -> NodeName.same(one.attribute("target", ""), node))
        .filter(one -> one.attribute("returned", "").equals("false"))
        .findFirst()
        .map(one ->
            new FencingStillInEffect(
                one.attribute("action", ""),
                Duration.ofMillis(Long.parseLong(one.attribute("ended-millis", "")))));
  }

  boolean endedWithin(Duration time) {
    return age.compareTo(time) <= 0;
  }
}
