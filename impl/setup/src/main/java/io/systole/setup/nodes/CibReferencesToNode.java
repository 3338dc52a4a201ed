package io.systole.setup.nodes;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.OperationDurationSection;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts of a CIB that refer to a node that is being removed.
 *
 * @param deleted the elements to delete with the node
 * @param kept warnings about the references that stay, because editing them could restart a
 *     resource
 */
public record CibReferencesToNode(ImmutableList<Entry> deleted, ImmutableList<String> kept) {

  private static final Splitter WORDS = Splitter.onPattern("[^\\w.-]+");

  public record Entry(String section, Element element) {
    public Element deletion() {
      return Element.of("delete", "section", section)
          .plus(Element.of(element.name(), "id", element.id()));
    }

    @Override
    public String toString() {
      return element.name() + " " + element.id();
    }
  }

  public static CibReferencesToNode of(Element cib, String node) {
    Element configuration = cib.child("configuration").orElse(Element.of("configuration"));
    ImmutableList<Entry> deleted =
        Stream.of(
                entries(configuration, "constraints", "node", node),
                entries(configuration, "fencing-topology", "target", node),
                entries(configuration, "nodes", "uname", node),
                entries(cib, "status", "uname", node),
                records(cib, node).map(one -> new Entry("status", one)).toList())
            .flatMap(List::stream)
            .collect(ImmutableList.toImmutableList());
    Set<Element> gone = Set.copyOf(deleted.stream().map(Entry::element).toList());
    ImmutableList.Builder<String> kept = ImmutableList.builder();
    for (Element section : configuration.children()) {
      for (Element owner : section.children()) {
        if (!gone.contains(owner)) {
          mentions(owner, owner, node, kept);
        }
      }
    }
    return new CibReferencesToNode(deleted, kept.build());
  }

  /**
   * The status elements to delete with a node: the recorded durations of its operations, and its
   * list of claims. The list is included only if it is empty, so that no claim is lost.
   */
  public static Stream<Element> records(Element cib, String node) {
    return cib.child("status").stream()
        .flatMap(status ->
            Stream.concat(
                OperationDurationSection.elementOf(status, node),
                ClaimSection.emptyHolder(status, node)));
  }

  private static List<Entry> entries(Element parent, String section, String key, String node) {
    return parent.children(section).stream()
        .flatMap(found -> found.children().stream())
        .filter(element -> NodeName.same(element.attribute(key, ""), node))
        .map(element -> new Entry(section, element))
        .toList();
  }

  private static void mentions(
      Element owner, Element here, String node, ImmutableList.Builder<String> kept) {
    List<String> words = WORDS.splitToList(here.attribute("value", ""));
    if (words.stream().anyMatch(word -> NodeName.same(word, node))) {
      String key = here.attribute("name").orElse("a rule");
      boolean onlyFences = key.equals("pcmk_host_list") && words.size() == 1;
      kept.add(
          onlyFences
              ? String.format(
                  Locale.ROOT,
                  "the device %1$s fences only %2$s; to delete it: systole resource delete %1$s",
                  owner.id(),
                  node)
              : String.format(Locale.ROOT, "%s of %s still names %s", key, owner.id(), node));
    }
    for (Element child : here.children()) {
      mentions(child.is("primitive") ? child : owner, child, node, kept);
    }
  }
}
