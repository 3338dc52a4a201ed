package io.systole.cib.check;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Finding;
import io.systole.cib.SpellingSuggestions;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.OptionScope;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Warns of unknown options, and of invalid values that fall back to the default. */
final class OptionChecks {

  private static final String SPECIAL_FENCING_PARAMETER = "pcmk_";

  private final List<Finding> findings;

  OptionChecks(List<Finding> findings) {
    this.findings = findings;
  }

  void check(TreeCursor place) {
    Element element = place.element();
    switch (element.name()) {
      case NvPair.TAG -> pair(place);
      case "op" ->
          element
              .attributes()
              .forEach((name, value) -> {
                if (!name.equals("interval")) {
                  value(place, OptionScope.OPERATION, name, value);
                }
              });
      default -> {
        // Other elements have no options.
      }
    }
  }

  private void pair(TreeCursor place) {
    ImmutableList<Element> path = place.path();
    Element pair = place.element();
    if (path.size() < 3 || !pair.has("value") || !pair.has("name")) {
      return;
    }
    Element set = path.get(path.size() - 2);
    Element holder = path.get(path.size() - 3);
    scope(set, holder)
        .ifPresent(scope -> {
          String name = pair.attribute("name", "");
          if (scope.find(name).isPresent()) {
            value(place, scope, name, pair.attribute("value", ""));
          } else {
            unknown(place, scope, name);
          }
        });
  }

  private static Optional<OptionScope> scope(Element set, Element holder) {
    return switch (set.name()) {
      case "cluster_property_set" -> Optional.of(OptionScope.CLUSTER);
      case "meta_attributes" ->
          switch (holder.name()) {
            case "primitive", "template", "group", "clone", "master", "bundle", "rsc_defaults" ->
                Optional.of(OptionScope.RESOURCE);
            case "op", "op_defaults" -> Optional.of(OptionScope.OPERATION);
            default -> Optional.empty();
          };
      case "instance_attributes" ->
          holder.attribute("class", "").equals("stonith")
              ? Optional.of(OptionScope.FENCING)
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private void value(TreeCursor place, OptionScope scope, String name, String value) {
    Optional<CibOption> option = scope.find(name);
    if (option.isEmpty() || option.get().facts().accepts(value) || value.equals("#default")) {
      return;
    }
    findings.add(
        place.warning(
            lenientFormat(
                "'%s' is no value of %s, so the default counts instead, which is %s",
                value, name, option.get().facts().standardForPeople()),
            "write " + option.get().facts().allowed()));
  }

  /** Warns if an unknown name is likely a typo. Other names may be a user's or agent's own. */
  private void unknown(TreeCursor place, OptionScope scope, String name) {
    Optional<String> near = SpellingSuggestions.suggest(name, scope.names().keySet());
    boolean ours =
        switch (scope) {
          case CLUSTER, RESOURCE, OPERATION -> near.isPresent();
          case FENCING -> name.startsWith(SPECIAL_FENCING_PARAMETER);
        };
    if (ours) {
      findings.add(
          place.warning(
              lenientFormat("there is no %s '%s', so it has no effect", scope.noun(), name),
              near.map(other -> lenientFormat("did you mean '%s'?", other))
                  .orElse("remove it; systole options lists those that there are")));
    }
  }
}
