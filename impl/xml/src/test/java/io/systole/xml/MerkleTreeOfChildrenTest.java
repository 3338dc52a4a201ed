package io.systole.xml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MerkleTreeOfChildrenTest {

  /** Nodes of other releases compute these, and have stored them. */
  @ParameterizedTest
  @CsvSource({
    "0, 4e2c056d7a68358f48fcf56133d01986",
    "32, 50f6a08d3073e947809adccdf82940ad",
    "33, 711c211ee84a6444333755f7ae4f6bd5",
    "1025, 9f0bef9301d85bf6dd60f2caf9e2c234"
  })
  void theDigestIsThatOfEarlierReleases(int count, String digest) {
    Element.Builder parent =
        Element.builder("p").attribute("z", "\u00e4".repeat(400)).attribute("a", "");
    for (int i = 0; i < count; i++) {
      parent.child(Element.builder("c").attribute("id", "i" + i).text("t").build());
    }
    assertEquals(digest, parent.build().digest().toString());
  }

  /** The sizes lie where a group or a level begins. Some versions are never looked at. */
  @Property(tries = 150)
  void anEditedElementAnswersAsOneThatIsBuiltAnew(@ForAll long seed) {
    Random random = new Random(seed);
    int count = List.of(31, 63, 1023).get(random.nextInt(3));
    Element edited = parent(IntStream.range(0, count).mapToObj(_ -> child(random)).toList());
    for (int step = 0; step < 12; step++) {
      Element before = edited;
      edited = edit(before, random);
      if (random.nextInt(3) > 0) {
        compare(before, edited);
      }
    }
  }

  private static void compare(Element before, Element edited) {
    Element fresh = parent(edited.children());
    assertEquals(fresh.height(), edited.height());
    assertEquals(fresh.digest(), edited.digest());
    for (Element child : edited.children()) {
      assertEquals(
          fresh.indexOfOnly(child.name(), child.id()),
          edited.indexOfOnly(child.name(), child.id()));
    }
    List<Element> old = before.children();
    if (old.size() == edited.children().size()) {
      assertEquals(
          IntStream.range(0, old.size())
              .filter(i -> !old.get(i).equals(edited.children().get(i)))
              .boxed()
              .toList(),
          before.differingChildren(edited));
    }
  }

  private static Element edit(Element parent, Random random) {
    List<Element> children = new ArrayList<>(parent.children());
    int place = random.nextBoolean() ? children.size() - 1 : random.nextInt(children.size());
    Element old = children.get(place);
    return switch (random.nextInt(7)) {
      case 0, 1 -> parent.plus(child(random));
      case 2 -> parent.withChild(place, child(random));
      case 3 -> parent.withChild(place, Element.of(old.name(), "id", old.id()).plus(old));
      case 4 -> parent.withChild(place, Element.of("renamed", "id", old.id()));
      case 5 -> {
        children.remove(place);
        yield parent.withChildren(children);
      }
      default -> {
        Collections.swap(children, 0, place);
        yield parent.withChildren(children);
      }
    };
  }

  private static Element parent(List<Element> children) {
    return Element.builder("p").children(children).build();
  }

  private static Element child(Random random) {
    return Element.of("c", "id", "i" + random.nextInt(4000));
  }
}
