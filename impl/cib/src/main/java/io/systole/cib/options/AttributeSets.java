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
 * Reads sets of name and value pairs. A set is skipped if its rule does not hold. If several sets
 * define a name, {@code cib-bootstrap-options} wins, then the highest score, then the last set.
 */
public final class AttributeSets {

  /** This set of cluster options takes precedence over all others, whatever their scores. */
  private static final String FIRST_CLUSTER_SET = "cib-bootstrap-options";

  private final IdReferenceResolver references;
  private final ZoneId zone;

  public AttributeSets(Element cib) {
    this(cib, IdReferenceResolver.of(cib));
  }

  public AttributeSets(Element cib, IdReferenceResolver references) {
    this.references = references;
    this.zone =
        cib.at("configuration", "crm_config").flatMap(this::configuredZone).orElse(ZoneOffset.UTC);
  }

  /** Reads {@code time-zone}. Skips sets with a rule, since evaluating a rule needs the zone. */
  private Optional<ZoneId> configuredZone(Element options) {
    return sets(options, SetKind.CLUSTER_OPTIONS).stream()
        .filter(set -> set.child("rule").isEmpty())
        .flatMap(set -> set.children().stream())
        .filter(pair -> pair.attribute("name", "").equals(ClusterOption.TIME_ZONE.word()))
        .findFirst()
        .flatMap(pair -> TimeZones.read(references.resolve(pair).attribute("value", "")));
  }

  public ZoneId zone() {
    return zone;
  }

  /** The input for evaluating this document's rules at the given time. */
  public RuleInput at(long nowEpochSeconds) {
    return RuleInput.at(nowEpochSeconds, zone);
  }

  /** The sets in {@code parent}, with references resolved, highest precedence first. */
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

  /** Adds the values of the applicable sets to {@code into}. Existing entries are kept. */
  public void read(Element parent, SetKind kind, RuleInput input, Map<String, String> into) {
    for (Element set : sets(parent, kind)) {
      if (holds(set, input)) {
        values(set).forEach(into::putIfAbsent);
      }
    }
  }

  /** The {@code <nvpair>} elements of all sets, even of sets whose rule does not hold now. */
  public Stream<Element> possible(Element parent, SetKind kind) {
    return sets(parent, kind).stream()
        .flatMap(set -> set.children(NvPair.TAG).stream())
        .map(pair -> references.resolve(pair).with("name", name(pair)));
  }

  /** Whether any of the sets has a rule, so that the values depend on the rule's input. */
  public boolean ruled(Element parent, SetKind kind) {
    return sets(parent, kind).stream().anyMatch(set -> set.child("rule").isPresent());
  }

  /** Whether a set applies: it has no rule, or its rule holds. */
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

  /** The name of a pair. A pair with {@code id-ref} may override the referenced name. */
  public String name(Element pair) {
    return (pair.has("name") ? pair : references.resolve(pair)).attribute("name", "");
  }

  public static long score(Element set) {
    return Score.parse(set.attribute("score", "0"), 0);
  }

  /** The ids of an element's option sets that have no rule, so that their values always apply. */
  public static ImmutableList<String> unconditional(Element holder, SetKind kind) {
    return holder.children(kind.tag()).stream()
        .filter(set -> set.has("id") && set.children("rule").isEmpty())
        .map(Element::id)
        .collect(ImmutableList.toImmutableList());
  }
}
