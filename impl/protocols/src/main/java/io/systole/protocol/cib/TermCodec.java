package io.systole.protocol.cib;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import io.systole.cib.CibException;
import io.systole.cib.EpochCodec;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.LineageCodec;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Adds two optional parts to XML messages, and reads them: the replicas that count toward a term's
 * quorum, and the reason why no term can begin. Older releases ignore both.
 */
public final class TermCodec {

  private TermCodec() {}

  public static Element withKeepers(Element message, Optional<Keepers> keepers) {
    if (keepers.isEmpty()) {
      return message;
    }
    Element.Builder written =
        Element.builder("keepers")
            .attribute("needed", keepers.get().needed())
            .attribute("basis", keepers.get().basis().map(LineageCodec::word));
    keepers
        .get()
        .nodes()
        .forEach(node -> written.child(Element.of("keeper", "node", node.value())));
    return message.plus(written.build());
  }

  /**
   * Reads which replicas count toward a term's quorum; empty if the message lists none.
   *
   * @throws CibException if {@code needed} is not between 1 and the number of listed replicas
   */
  public static Optional<Keepers> keepers(Element message) throws CibException {
    Optional<Element> keepers = message.child("keepers");
    if (keepers.isEmpty()) {
      return Optional.empty();
    }
    ImmutableSortedSet.Builder<NodeName> named = ImmutableSortedSet.naturalOrder();
    for (Element keeper : keepers.get().children("keeper")) {
      named.add(EpochCodec.node(keeper, "node"));
    }
    ImmutableSortedSet<NodeName> nodes = named.build();
    Integer needed = Ints.tryParse(keepers.get().attribute("needed", ""));
    if (needed == null || needed < 1 || needed > nodes.size()) {
      throw new CibException(
          message.line(), "needed of <keepers> is a number from 1 to the number of keepers");
    }
    Optional<Basis> basis =
        keepers.get().has("basis")
            ? Optional.of(LineageCodec.basis(keepers.get()))
            : Optional.empty();
    return Optional.of(new Keepers(nodes, needed, basis));
  }

  public static Element withObstacle(Element message, Optional<ReasonForNoTerm> obstacle) {
    return obstacle
        .map(known ->
            message.plus(
                Element.builder("obstacle")
                    .attribute("reason", known.reason())
                    .attribute("remedy", known.remedy())
                    .attribute(
                        "awaits-fencing",
                        Boolean.toString(known.awaits() == ReasonForNoTerm.Awaits.FENCING))
                    .attribute(
                        "awaits-consent",
                        Boolean.toString(known.awaits() == ReasonForNoTerm.Awaits.CONSENT))
                    .build()))
        .orElse(message);
  }

  public static Optional<ReasonForNoTerm> obstacle(Element message) {
    return message
        .child("obstacle")
        .map(obstacle ->
            new ReasonForNoTerm(
                obstacle.attribute("reason", ""),
                obstacle.attribute("remedy", ""),
                awaits(obstacle)));
  }

  private static ReasonForNoTerm.Awaits awaits(Element obstacle) {
    if (obstacle.attribute("awaits-fencing", "").equals("true")) {
      return ReasonForNoTerm.Awaits.FENCING;
    }
    return obstacle.attribute("awaits-consent", "").equals("true")
        ? ReasonForNoTerm.Awaits.CONSENT
        : ReasonForNoTerm.Awaits.NOTHING;
  }
}
