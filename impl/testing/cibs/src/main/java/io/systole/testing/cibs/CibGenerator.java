package io.systole.testing.cibs;

import static io.systole.testing.cibs.Trait.ATTRIBUTE_SETS;
import static io.systole.testing.cibs.Trait.FAILURE_TIMEOUT;
import static io.systole.testing.cibs.Trait.FENCING;
import static io.systole.testing.cibs.Trait.HIGH_STICKINESS;
import static io.systole.testing.cibs.Trait.OLD_VERSION;
import static io.systole.testing.cibs.Trait.PROMOTION_SCORES;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Range;
import io.systole.testing.seeds.Cases;
import io.systole.xml.Element;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws valid CIBs. The same generator and seed give the same CIB. The nodes are n1, n2 and so on,
 * and the resources r0, r1 and so on. {@link Generators} has the generators that the laws use.
 *
 * @param nodes the closed range for the number of nodes
 * @param resources the closed range for the number of top-level resources
 * @param percents the chance of each trait. A missing trait never occurs.
 */
public record CibGenerator(
    Range<Integer> nodes, Range<Integer> resources, ImmutableMap<Trait, Integer> percents) {

  /** The time at which a drawn CIB is meant to be planned, in seconds. Results are a day older. */
  public static final long NOW = 1_500_000_000;

  public static final String PASSWORD = "swordfish";
  public static final String OLD_PASSWORD = "tuna-fish";

  /** A generator without traits: it draws online nodes and primitives that do not run yet. */
  public static CibGenerator of(Range<Integer> nodes, Range<Integer> resources) {
    return new CibGenerator(nodes, resources, ImmutableMap.of());
  }

  /** Sets the chance of these traits, from 0 to 100 percent. */
  public CibGenerator with(int percent, Trait... traits) {
    ImmutableMap.Builder<Trait, Integer> all = ImmutableMap.builder();
    all.putAll(percents);
    Stream.of(traits).forEach(trait -> all.put(trait, percent));
    return new CibGenerator(nodes, resources, all.buildKeepingLast());
  }

  public CibGenerator without(Trait... traits) {
    return with(0, traits);
  }

  /**
   * Draws for {@link Cases}. A draw of 0 removes a trait, a node or a resource. So a finding
   * shrinks to those that it needs.
   */
  public Element draw(Random random) {
    long seed = random.nextLong();
    Trait[] removed =
        percents.keySet().stream().filter(_ -> random.nextInt() == 0).toArray(Trait[]::new);
    return without(removed).draw(seed, zeros(random, nodes), zeros(random, resources));
  }

  public Element draw(long seed) {
    return draw(seed, 0, 0);
  }

  private Element draw(long seed, int fewerNodes, int fewerResources) {
    Dice dice = new Dice(seed, percents);
    Random sizes = dice.sequence("sizes");
    List<String> names = names("n", 1, count(nodes, fewerNodes, sizes));
    List<String> tops = names("r", 0, count(resources, fewerResources, sizes));
    CibBuilder cib = CibBuilder.nodes(names.toArray(String[]::new)).versioned();
    if (dice.has(OLD_VERSION)) {
      cib.root("validate-with", "pacemaker-3.0").root("crm_feature_set", "3.0.7");
    }
    if (dice.has(FENCING)) {
      cib.fencing();
    }
    DrawnSets sets = new DrawnSets(dice);
    DrawnResources drawn = new DrawnResources(dice, sets);
    drawn.addTo(cib, tops);
    new DrawnConstraints(dice, names, tops).addTo(cib);
    String defaults =
        dice.text(HIGH_STICKINESS, "<meta resource-stickiness='1000'/>")
            + dice.text(FAILURE_TIMEOUT, "<meta failure-timeout='1h'/>")
            + (dice.has(ATTRIBUTE_SETS) ? sets.defaults() : "");
    cib.also(defaults.isEmpty() ? "" : "<rsc_defaults>" + defaults + "</rsc_defaults>");
    boolean scores = dice.has(PROMOTION_SCORES);
    for (String node : names) {
      cib.attributeSet(node, dice.has(ATTRIBUTE_SETS) ? sets.site() : "");
      if (scores) {
        for (DrawnResources.Primitive one : drawn.primitives()) {
          cib.attribute(node, "master-" + one.id(), dice.pick(PROMOTION_SCORES, "4", "5"));
        }
      }
      new DrawnStatus(dice, cib, node).add(drawn.primitives());
    }
    return cib.build();
  }

  private static int zeros(Random random, Range<Integer> count) {
    int spare = count.upperEndpoint() - count.lowerEndpoint();
    return (int) IntStream.range(0, spare).filter(_ -> random.nextInt() == 0).count();
  }

  private static int count(Range<Integer> range, int fewer, Random random) {
    int drawn = random.nextInt(range.lowerEndpoint(), range.upperEndpoint() + 1);
    return Math.max(range.lowerEndpoint(), drawn - fewer);
  }

  private static List<String> names(String prefix, int first, int count) {
    return IntStream.range(0, count).mapToObj(number -> prefix + (first + number)).toList();
  }
}
