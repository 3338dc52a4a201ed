package io.systole.cib.check;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Finding;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Checks a resource's operations (Pacemaker Explained, "Resource Operations"). */
final class OperationChecks {

  /** The operations that change the state of a resource, and so cannot recur. */
  private static final ImmutableSet<String> NEVER_RECURRING =
      ImmutableSet.of("start", "stop", "promote", "demote");

  private final List<Finding> findings;

  OperationChecks(List<Finding> findings) {
    this.findings = findings;
  }

  void check(TreeCursor place) {
    Element element = place.element();
    switch (element.name()) {
      case "operations" -> twice(place);
      case "op" -> operation(place);
      default -> {
        // Other elements are not operations.
      }
    }
  }

  /** Reports operations of a resource that have the same name and interval. */
  private void twice(TreeCursor place) {
    TreeMap<String, Element> seen = new TreeMap<>();
    for (Element operation : place.element().children("op")) {
      Optional<Duration> interval = interval(operation);
      if (interval.isEmpty()) {
        continue;
      }
      String name = operation.attribute("name", "");
      Element first = seen.putIfAbsent(name + " " + interval.get(), operation);
      if (first != null) {
        findings.add(
            Finding.error(
                ImmutableList.<Element>builder().addAll(place.path()).add(operation).build(),
                lenientFormat(
                    "the operation %s is there already with this interval, as '%s'",
                    name, first.id()),
                "give it another interval, or remove one of the two"));
      }
    }
  }

  private void operation(TreeCursor place) {
    Element operation = place.element();
    Optional<Duration> interval = interval(operation);
    String name = operation.attribute("name", "");
    if (interval.isEmpty()) {
      findings.add(noTime(place, "interval"));
    } else if (!interval.get().isZero() && NEVER_RECURRING.contains(name)) {
      findings.add(
          place.error(
              lenientFormat("%s is not done at intervals, so it is not done at all", name),
              "set its interval to 0"));
    }
  }

  private static Finding noTime(TreeCursor place, String attribute) {
    return place.error(
        lenientFormat(
            "its %s '%s' is no time", attribute, place.element().attribute(attribute, "")),
        "write a number with a unit, as in 30s");
  }

  private static Optional<Duration> interval(Element operation) {
    return Values.strictDuration(operation.attribute("interval", "0"));
  }
}
