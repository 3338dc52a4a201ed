package io.systole.cib.options;

import com.google.common.collect.ImmutableList;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.rules.Rules;
import io.systole.cib.values.Score;
import io.systole.cib.values.TimeZones;
import io.systole.xml.Element;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads sets of name and value pairs. Sets whose rule does not hold are passed over; of the others
 * the one with the greatest score wins a name, among equals the one that stands last.
 */
public final class AttributeSets {

  /** This set of cluster options counts before all others, whatever their scores. */
  private static final String FIRST_CLUSTER_SET = "cib-bootstrap-options";

  private final References references;
  private final ZoneId zone;

  /** For the sets of a whole document. */
  public AttributeSets(Element cib) {
    this(cib, References.of(cib));
  }

  public AttributeSets(Element cib, References references) {
    this.references = references;
    this.zone =
        cib.at("configuration", "crm_config").flatMap(this::configuredZone).orElse(ZoneOffset.UTC);
  }

  /** A rule needs the zone, so a set with a rule can't give it. */
  private Optional<ZoneId> configuredZone(Element options) {
    return sets(options, SetKind.CLUSTER_OPTIONS).stream()
        .filter(set -> set.child("rule").isEmpty())
        .flatMap(set -> set.children().stream())
        .filter(pair -> pair.attribute("name", "").equals(ClusterOption.TIME_ZONE.word()))
        .findFirst()
        .flatMap(pair -> TimeZones.read(references.resolve(pair).attribute("value", "")));
  }

  /** The cluster's time zone. */
  public ZoneId zone() {
    return zone;
  }

  /** The input for this document's rules at a moment. */
  public RuleInput at(long nowEpochSeconds) {
    return RuleInput.at(nowEpochSeconds, zone);
  }

  /** The sets in {@code parent}, references resolved, in the order in which they count. */
  public ImmutableList<Element> sets(Element parent, SetKind kind) {
    List<Element> sets = new ArrayList<>();
    for (Element child : parent.children()) {
      if (child.is(kind.tag())) {
        sets.addFirst(references.resolve(child));
      }
    }
    if (sets.size() < 2) {
      return ImmutableList.copyOf(sets);
    }
    sets.sort(
        Comparator.<Element>comparingInt(set -> isFirst(kind, set) ? 0 : 1)
            .thenComparing(Comparator.comparingLong(AttributeSets::score).reversed()));
    return ImmutableList.copyOf(sets);
  }

  private static boolean isFirst(SetKind kind, Element set) {
    return kind == SetKind.CLUSTER_OPTIONS && set.id().equals(FIRST_CLUSTER_SET);
  }

  /** Adds to {@code into} what it does not have yet. */
  public void read(Element parent, SetKind kind, RuleInput input, Map<String, String> into) {
    for (Element set : sets(parent, kind)) {
      if (holds(set, input)) {
        values(set).forEach(into::putIfAbsent);
      }
    }
  }

  /** All pairs that may count at some time or place, regardless of rules. For warnings. */
  public Stream<Element> possible(Element parent, SetKind kind) {
    return sets(parent, kind).stream()
        .flatMap(set -> set.children(NvPair.TAG).stream())
        .map(pair -> references.resolve(pair).with("name", name(pair)));
  }

  /** Whether any of the sets has a rule, so that the values depend on the rule's input. */
  public boolean ruled(Element parent, SetKind kind) {
    return sets(parent, kind).stream().anyMatch(set -> set.child("rule").isPresent());
  }

  /** Whether a set counts: it has no rule, or its rule holds. */
  public boolean holds(Element set, RuleInput input) {
    for (Element child : set.children()) {
      if (child.is("rule") && !Rules.holds(references.resolve(child), input)) {
        return false;
      }
    }
    return true;
  }

  /** The values of one set, regardless of its rule. */
  public Map<String, String> values(Element set) {
    Map<String, String> own = new LinkedHashMap<>();
    for (Element child : set.children()) {
      if (child.is(NvPair.TAG)) {
        references
            .resolve(child)
            .attribute("value")
            .filter(value -> !value.equals("#default"))
            .ifPresent(value -> own.putIfAbsent(name(child), value));
      } else if (child.is("attributes")) {
        child.attributes().forEach(own::putIfAbsent);
      }
    }
    return own;
  }

  /** The name of a pair. One with {@code id-ref} may have a name of its own. */
  public String name(Element pair) {
    return (pair.has("name") ? pair : references.resolve(pair)).attribute("name", "");
  }

  public static long score(Element set) {
    return Score.parse(set.attribute("score", "0"), 0);
  }

  /** The ids of the holder's own sets that have no rule: a pair put there always applies. */
  public static ImmutableList<String> unconditional(Element holder, SetKind kind) {
    return holder.children(kind.tag()).stream()
        .filter(set -> set.has("id") && set.children("rule").isEmpty())
        .map(Element::id)
        .collect(ImmutableList.toImmutableList());
  }
}
