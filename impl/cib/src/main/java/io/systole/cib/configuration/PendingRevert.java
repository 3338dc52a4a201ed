package io.systole.cib.configuration;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.options.NvPair;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A request to undo a change at a deadline, unless the listed services work then. The request is a
 * set of cluster properties, so it is stored atomically with the change and reaches all nodes.
 *
 * @param deadline the time of the check, in seconds since 1970
 * @param services the ids of the top-level resources that must work
 */
public record PendingRevert(long deadline, ImmutableList<String> services) {

  static final String SET = "systole-revert";
  private static final String DEADLINE = SET + "-deadline";
  private static final String SERVICES = SET + "-services";

  /** Reads the request to undo a change; empty if the CIB has none with a valid deadline. */
  public static Optional<PendingRevert> of(Element cib) {
    return cib.at("configuration", "crm_config").stream()
        .flatMap(section -> section.children().stream())
        .filter(set -> set.id().equals(SET))
        .findFirst()
        .flatMap(set ->
            Values.strictNumber(value(set, DEADLINE))
                .map(time ->
                    new PendingRevert(
                        time,
                        ImmutableList.copyOf(
                            Splitter.on(' ').omitEmptyStrings().split(value(set, SERVICES))))));
  }

  /** The edits that store this pending revert in place of any other. */
  public ImmutableList<CibEdit> edits() {
    Element set =
        Element.of("cluster_property_set", "id", SET)
            .plus(pair(DEADLINE, Long.toString(deadline)))
            .plus(pair(SERVICES, String.join(" ", services)));
    return ImmutableList.of(removal(), new CibEdit.Create("crm_config", set));
  }

  public static CibEdit removal() {
    return new CibEdit.Delete("crm_config", Element.of("cluster_property_set", "id", SET));
  }

  public static Element without(Element cib) {
    return pruned(cib, one -> one.id().equals(SET));
  }

  /**
   * Whether an administrator has changed the configuration again, which cancels the pending revert.
   * The temporary elements of a restart command do not count as a change.
   */
  public static boolean isCancelled(Element before, Element after) {
    return of(before).isPresent()
        && of(before).equals(of(after))
        && !before.child("configuration").equals(after.child("configuration"))
        && !ConfigurationFile.same(
            TemporaryChanges.undone(before, _ -> true), TemporaryChanges.undone(after, _ -> true));
  }

  private static Element pruned(Element element, Predicate<Element> unwanted) {
    return element.is("status")
        ? element
        : element.withChildren(
            element.children().stream()
                .filter(unwanted.negate())
                .map(child -> pruned(child, unwanted))
                .toList());
  }

  private static Element pair(String name, String value) {
    return NvPair.of(name, name, value);
  }

  private static String value(Element set, String name) {
    return set.children().stream()
        .filter(pair -> pair.attribute("name", "").equals(name))
        .findFirst()
        .flatMap(pair -> pair.attribute("value"))
        .orElse("");
  }
}
