package io.systole.node.journal;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.node.journal.ClusterEvent.Basis;
import io.systole.node.journal.ClusterEvent.News;
import io.systole.node.journal.ClusterEvent.Step;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Converts the recorded inputs of a decision ({@code Basis}) to and from XML. */
final class DecisionInputsCodec {

  private DecisionInputsCodec() {}

  static Element write(Basis basis) {
    News news = basis.news();
    return Element.builder("basis")
        .attribute("planned", basis.planned().toEpochMilli())
        .attributes("family", basis.family(), "owed", Boolean.toString(basis.owed()))
        .attribute("earlier-version", text(List.of(news.earlierVersion())))
        .attribute("version", text(List.of(news.version())))
        .attribute("joined", text(news.joined()))
        .attribute("left", text(news.left()))
        .attribute("stopping", text(news.stopping()))
        .attribute("health", text(news.health()))
        .attribute("cleared", text(news.cleared()))
        .children(
            basis.steps().stream()
                .map(one -> Element.of("step", "operation", one.operation(), "node", one.node()))
                .toList())
        .build();
  }

  static Basis read(Element basis) {
    return new Basis(
        Instant.ofEpochMilli(Long.parseLong(basis.attribute("planned", ""))),
        basis.attribute("family", ""),
        Boolean.parseBoolean(basis.attribute("owed", "")),
        basis.children("step").stream()
            .map(one -> new Step(one.attribute("operation", ""), one.attribute("node", "")))
            .collect(ImmutableList.toImmutableList()),
        new News(
            basis.attribute("earlier-version", ""),
            basis.attribute("version", ""),
            names(basis, "joined"),
            names(basis, "left"),
            names(basis, "stopping"),
            names(basis, "health"),
            names(basis, "cleared")));
  }

  private static Optional<String> text(List<String> words) {
    return Optional.of(String.join(" ", words)).filter(text -> !text.isEmpty());
  }

  private static ImmutableList<String> names(Element basis, String attribute) {
    return ImmutableList.copyOf(
        Splitter.on(' ').omitEmptyStrings().split(basis.attribute(attribute, "")));
  }
}
