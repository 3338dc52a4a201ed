package io.systole.protocol.watchdog;

import com.google.common.primitives.Longs;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The messages of the process group {@code watchdog}. A boot id identifies one run of a node, from
 * power on to power off. The id is empty if the node cannot save it.
 */
public sealed interface WatchdogMessage {

  /**
   * A fencer's sign of life. If the engine delivers it back to the sender in a view with quorum,
   * the sender's supervisor may feed the watchdog for a limited time.
   */
  record Alive(long number, String boot) implements WatchdogMessage {}

  /** Fences the node {@code target}: it must not feed its watchdog again during this boot. */
  record Reset(NodeName target, String boot) implements WatchdogMessage {}

  /** The sender knows that it is being fenced, and won't feed its watchdog until it reboots. */
  record Acknowledged() implements WatchdogMessage {}

  /**
   * The sender has waited long enough for a node's watchdog to reset that node. The message is
   * ignored if a sign of life from that node has restarted the wait in the meantime.
   */
  record Waited(long number, long round) implements WatchdogMessage {}

  default Element encode() {
    return switch (this) {
      case Alive(long number, String boot) ->
          Element.builder("alive").attribute("number", number).attribute("boot", boot).build();
      case Reset(NodeName target, String boot) ->
          Element.of("reset", "target", target.value(), "boot", boot);
      case Acknowledged() -> Element.of("acknowledged");
      case Waited(long number, long round) ->
          Element.builder("waited").attribute("number", number).attribute("round", round).build();
    };
  }

  /** Empty if the message is unknown or damaged. */
  static Optional<WatchdogMessage> decode(Element message) {
    String boot = message.attribute("boot", "");
    Optional<Long> number = message.attribute("number").map(Longs::tryParse);
    if (message.is("alive")) {
      return number.map(known -> new Alive(known, boot));
    }
    if (message.is("acknowledged")) {
      return Optional.of(new Acknowledged());
    }
    if (message.is("reset")) {
      return message
          .attribute("target")
          .filter(NodeName::isValid)
          .map(target -> new Reset(new NodeName(target), boot));
    }
    Optional<Long> round = message.attribute("round").map(Longs::tryParse);
    return message.is("waited")
        ? number.flatMap(known -> round.map(its -> new Waited(known, its)))
        : Optional.empty();
  }
}
