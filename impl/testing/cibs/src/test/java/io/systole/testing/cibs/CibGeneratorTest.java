package io.systole.testing.cibs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.seeds.Cases;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class CibGeneratorTest {
  private static final CibGenerator ALL = Generators.ALL_TRAITS;

  /** Further sets can stop a resource or give it a priority too. */
  private static final CibGenerator WITHOUT_SETS = ALL.without(Trait.ATTRIBUTE_SETS);

  @Test
  void theSameSeedGivesTheSameBytes() {
    for (long seed = 0; seed < 20; seed++) {
      assertEquals(Xml.write(ALL.draw(seed)), Xml.write(ALL.draw(seed)));
      assertNotEquals(ALL.draw(seed), ALL.draw(seed + 1));
    }
  }

  @Test
  void aTraitOfTheHistoriesDoesNotChangeTheConfiguration() {
    for (long seed = 0; seed < 20; seed++) {
      assertEquals(
          ALL.draw(seed).child("configuration"),
          ALL.without(Trait.FAILURES).draw(seed).child("configuration"));
    }
  }

  @ParameterizedTest
  @EnumSource(Trait.class)
  void aTraitOccursOnlyIfItIsWanted(Trait trait) {
    CibGenerator generator =
        List.of(Trait.STOPPED, Trait.PRIORITIES).contains(trait) ? WITHOUT_SETS : ALL;
    assertTrue(occurs(trait, generator, 100));
    assertFalse(occurs(trait, generator.without(trait), 10));
  }

  /** The quick laws see only the first six troubled CIBs. */
  @Test
  void theSampleOfTheLawsHasEachOfItsTraits() {
    for (Trait trait : Generators.TROUBLED.percents().keySet()) {
      assertTrue(occurs(trait, Generators.TROUBLED, 6), trait::name);
    }
  }

  @Test
  void aFindingShrinksToTheTraitsAndResourcesThatItNeeds() {
    AtomicReference<Element> last = new AtomicReference<>(Element.of("cib"));
    Cases.Law hasNoGroup =
        random -> {
          last.set(ALL.draw(random));
          assertTrue(last.get().descendants().noneMatch(one -> one.is("group")));
        };
    assertThrows(AssertionError.class, () -> Cases.check(LongStream.range(0, 50), hasNoGroup));

    assertEquals(
        List.of("node", "node", "group"),
        last.get()
            .descendants()
            .map(Element::name)
            .filter(name -> name.matches("node|group|clone|template|op|lrm_resource|rsc_.*"))
            .toList());
  }

  private static boolean occurs(Trait trait, CibGenerator generator, int seeds) {
    Pattern sign = Pattern.compile(sign(trait));
    return LongStream.range(0, seeds)
        .mapToObj(seed -> Xml.write(generator.draw(seed)).replace('"', '\''))
        .anyMatch(sign.asPredicate());
  }

  private static String sign(Trait trait) {
    return switch (trait) {
      case OLD_VERSION -> "pacemaker-3\\.0";
      case FENCING -> "'stonith-enabled' value='true'";
      case HIGH_STICKINESS -> "'resource-stickiness' value='1000'";
      case FAILURE_TIMEOUT -> "failure-timeout";
      case DATE_RULE -> "2017-07-01";
      case PROMOTION_SCORES -> "'master-r";
      case PASSWORDS -> "name='port'";
      case LOST_NODES -> "in_ccm='false'";
      case STANDBY -> "'standby' value='true'";
      case SHUTDOWN -> "'shutdown'";
      case CLONES -> "<clone ";
      case GROUPS -> "<group id='r\\d'";
      case CLONED_GROUPS -> "<group id='r\\dg'";
      case PROMOTABLE -> "'promotable'";
      case INTERLEAVE -> "'interleave'";
      case ORDERED_CLONES -> "'ordered'";
      case NOTIFY -> "'notify'";
      case CLONE_MAX -> "'clone-max'";
      case MONITORS -> "<op ";
      case TEMPLATES -> "template='model'";
      case STOPPED -> "'Stopped'";
      case UNMANAGED -> "'is-managed' value='false'";
      case MIGRATION -> "'allow-migrate'";
      case STICKINESS -> "'resource-stickiness' value='\\d{2,3}'";
      case PRIORITIES -> "'priority'";
      case MULTIPLE_ACTIVE -> "'multiple-active'";
      case ATTRIBUTE_SETS -> "_attributes id='s\\d";
      case SET_SCORES -> "_attributes id='s\\d+' score=";
      case SET_RULES -> "<rule [^>]*score='0'";
      case REFERENCES -> "id-ref=";
      case LOCATIONS -> "<rsc_location id='auto";
      case MOVES -> "cli-prefer-";
      case TICKETS -> "<rsc_ticket ";
      case ORDERS -> "<rsc_order ";
      case OPTIONAL_ORDERS -> "'Optional'";
      case SERIALIZED_ORDERS -> "'Serialize'";
      case ONE_WAY_ORDERS -> "symmetrical='false'";
      case COLOCATIONS -> "with-rsc='r\\d' score='INFINITY'";
      case OPTIONAL_COLOCATIONS -> "with-rsc='r\\d' score='-?\\d";
      case ANTI_COLOCATIONS -> "with-rsc='r\\d' score='-INFINITY'";
      case COLOCATION_CYCLES -> "rsc='r0' with-rsc";
      case HISTORIES -> "<lrm_rsc_op ";
      case LAST_RESULTS -> "_last_0'";
      case FAILURES -> "rc-code='1'";
      case FAIL_COUNTS -> "'fail-count-";
      case PENDING_OPERATIONS -> "op-status='-1'";
      case CHANGED_PASSWORDS -> CibGenerator.OLD_PASSWORD;
      case RELOADS -> "op-restart-digest";
    };
  }
}
