package io.systole.cib.lineage;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.EpochCodec;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;

/** Converts lineages to and from XML, for messages and for the stored CIB. */
public final class LineageCodec {

  private LineageCodec() {}

  public static Element write(Lineage lineage) {
    Element.Builder written =
        Element.builder("lineage")
            .attribute("takeovers", lineage.takeovers())
            .child(write("trunk", lineage.trunk()));
    lineage.branches().values().forEach(position -> written.child(write("branch", position)));
    lineage
        .displaced()
        .forEach((node, round) -> {
          Element.Builder loser = Element.builder("displaced").attribute("node", node.value());
          EpochCodec.write(round, "epoch", "coordinator", loser);
          written.child(loser.build());
        });
    return withSurvivors(written.build(), lineage.survivors());
  }

  private static Element write(String name, LinePosition position) {
    Element.Builder written = Element.builder(name);
    EpochCodec.write(position.term(), "term", "coordinator", written);
    return written
        .attribute("version", position.version().toString())
        .attribute("digest", position.digest().toString())
        .build();
  }

  public static Lineage read(Element lineage) throws CibException {
    TreeMap<NodeName, LinePosition> branches = new TreeMap<>();
    for (Element branch : lineage.children("branch")) {
      LinePosition position = position(branch);
      branches.put(position.term().coordinator(), position);
    }
    TreeMap<NodeName, Epoch> displaced = new TreeMap<>();
    for (Element loser : lineage.children("displaced")) {
      displaced.put(EpochCodec.node(loser, "node"), EpochCodec.read(loser, "epoch", "coordinator"));
    }
    return new Lineage(
        position(lineage.child("trunk").orElseThrow(() -> lacks(lineage, "<trunk>"))),
        ImmutableSortedMap.copyOfSorted(branches),
        EpochCodec.number(lineage, "takeovers"),
        survivors(lineage),
        ImmutableSortedMap.copyOfSorted(displaced));
  }

  private static LinePosition position(Element element) throws CibException {
    return new LinePosition(
        EpochCodec.read(element, "term", "coordinator"),
        CibVersion.parse(element.attribute("version", ""))
            .orElseThrow(() -> lacks(element, "version")),
        Digest.parse(element.attribute("digest", "")).orElseThrow(() -> lacks(element, "digest")));
  }

  public static Element withSurvivors(Element parent, Optional<Survivors> survivors) {
    if (survivors.isEmpty()) {
      return parent;
    }
    Element.Builder written =
        Element.builder("survivors").attribute("basis", word(survivors.get().basis()));
    survivors
        .get()
        .nodes()
        .forEach(node -> written.child(Element.of("survivor", "node", node.value())));
    return parent.plus(written.build());
  }

  public static Optional<Survivors> survivors(Element parent) throws CibException {
    Optional<Element> survivors = parent.child("survivors");
    if (survivors.isEmpty()) {
      return Optional.empty();
    }
    ImmutableSortedSet.Builder<NodeName> nodes = ImmutableSortedSet.naturalOrder();
    for (Element survivor : survivors.get().children("survivor")) {
      nodes.add(EpochCodec.node(survivor, "node"));
    }
    return Optional.of(new Survivors(nodes.build(), basis(survivors.get())));
  }

  public static String word(Basis basis) {
    return Ascii.toLowerCase(basis.name());
  }

  public static Basis basis(Element element) throws CibException {
    return Arrays.stream(Basis.values())
        .filter(basis -> word(basis).equals(element.attribute("basis", "")))
        .findFirst()
        .orElseThrow(() -> lacks(element, "basis"));
  }

  private static CibException lacks(Element element, String part) {
    return new CibException(element.line(), "<" + element.name() + "> has no valid " + part);
  }
}
