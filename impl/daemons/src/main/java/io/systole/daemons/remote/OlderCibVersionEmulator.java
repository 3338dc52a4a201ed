package io.systole.daemons.remote;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.schema.GrammarName;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * Makes the CIB appear to have an older schema and feature set, for Pacemaker's tools on other
 * machines. Those tools refuse an unknown schema, and show an empty cluster if the feature set is
 * too new. When a tool writes the older versions back, this class restores the cluster's versions.
 */
final class OlderCibVersionEmulator {

  private static final String VALIDATE_WITH = "validate-with";
  private static final String FEATURE_SET = "crm_feature_set";

  /** Pacemaker 2.1.5's newest schema. Tools see this name if the CIB also fits this schema. */
  private static final GrammarName OLDER_SCHEMA = GrammarName.V3_9;

  /** The feature set of Pacemaker 2.1.0. */
  private static final String OLDER_FEATURE_SET = "3.10.2";

  /** Caches whether the CIB with this digest is also valid by {@code OLDER_SCHEMA}. */
  private record Verdict(Digest cib, boolean valid) {}

  private final AtomicReference<Optional<Verdict>> last = new AtomicReference<>(Optional.empty());

  /** Gives a {@code <cib>} an older schema and feature set, so that old tools accept it. */
  Element shown(Element element) {
    if (!element.is("cib")) {
      return element;
    }
    boolean judged = hasNewerSchema(element) && element.child("configuration").isPresent();
    return lowered(element, judged ? isValid(element) : wasValid());
  }

  /** Masks the schema and feature set in a patchset, to match the tool's masked copy of the CIB. */
  Element shownChange(Element diff) {
    return withRootChange(
        diff, change -> withResult(change, result -> lowered(result, wasValid())));
  }

  /**
   * Raises an older schema or feature set in a tool's data to the cluster's version.
   *
   * @param data a {@code <cib>} or a patchset; anything else is returned as it is
   * @param own the cluster's {@code <cib>}; only its attributes are read
   */
  static Element taken(Element data, Element own) {
    if (data.is("diff")) {
      return withRootChange(
          data, change -> withResult(withRaisedList(change, own), result -> taken(result, own)));
    }
    Element taken = data;
    for (String name : ImmutableList.of(FEATURE_SET, VALIDATE_WITH)) {
      // A missing feature set is filled in. A missing schema is not: the tool may want no schema.
      if (data.is("cib") && own.has(name) && (data.has(name) || name.equals(FEATURE_SET))) {
        taken = taken.with(name, greater(name, data.attribute(name, ""), own));
      }
    }
    return taken;
  }

  private static Element lowered(Element cib, boolean valid) {
    Element shown =
        valid && hasNewerSchema(cib) ? cib.with(VALIDATE_WITH, OLDER_SCHEMA.text()) : cib;
    return isOlderFeatureSet(OLDER_FEATURE_SET, cib.attribute(FEATURE_SET, ""))
        ? shown.with(FEATURE_SET, OLDER_FEATURE_SET)
        : shown;
  }

  private static Element withRootChange(Element diff, UnaryOperator<Element> changed) {
    return mapped(
        diff,
        "change",
        change -> change.attribute("path", "").equals("/cib") ? changed.apply(change) : change);
  }

  private static Element withResult(Element change, UnaryOperator<Element> changed) {
    return mapped(change, "change-result", result -> mapped(result, "cib", changed));
  }

  private static Element withRaisedList(Element change, Element own) {
    UnaryOperator<Element> raised =
        one ->
            one.attribute("value")
                .map(value -> one.with("value", greater(one.attribute("name", ""), value, own)))
                .orElse(one);
    return mapped(change, "change-list", list -> mapped(list, "change-attr", raised));
  }

  private static Element mapped(Element parent, String name, UnaryOperator<Element> changed) {
    return parent.withChildren(
        parent.children().stream().map(one -> one.is(name) ? changed.apply(one) : one).toList());
  }

  private static String greater(String name, String written, Element own) {
    String present = own.attribute(name, "");
    boolean older =
        (name.equals(FEATURE_SET) && isOlderFeatureSet(written, present))
            || (name.equals(VALIDATE_WITH) && isOlderSchema(written, present));
    return older ? present : written;
  }

  private static boolean isOlderFeatureSet(String one, String other) {
    return Comparators.lexicographical(Comparator.<Integer>naturalOrder())
            .compare(numbers(one), numbers(other))
        < 0;
  }

  private static ImmutableList<Integer> numbers(String version) {
    return Splitter.on('.')
        .splitToStream(version)
        .map(part -> Objects.requireNonNullElse(Ints.tryParse(part), 0))
        .collect(ImmutableList.toImmutableList());
  }

  private static boolean hasNewerSchema(Element cib) {
    return isOlderSchema(OLDER_SCHEMA.text(), cib.attribute(VALIDATE_WITH, ""));
  }

  private static boolean isOlderSchema(String one, String other) {
    return numbered(one)
        .flatMap(first -> numbered(other).filter(second -> first.compareTo(second) < 0))
        .isPresent();
  }

  private static Optional<GrammarName> numbered(String schema) {
    return GrammarName.of(schema).filter(name -> name != GrammarName.NEXT);
  }

  private boolean wasValid() {
    return last.get().filter(Verdict::valid).isPresent();
  }

  private boolean isValid(Element cib) {
    Digest digest = cib.digest();
    Optional<Verdict> known = last.get().filter(verdict -> verdict.cib().equals(digest));
    if (known.isPresent()) {
      return known.get().valid();
    }
    Element older = cib.with(VALIDATE_WITH, OLDER_SCHEMA.text());
    boolean valid = CibSchemas.shared().accepts(older, OLDER_SCHEMA);
    last.set(Optional.of(new Verdict(digest, valid)));
    return valid;
  }
}
