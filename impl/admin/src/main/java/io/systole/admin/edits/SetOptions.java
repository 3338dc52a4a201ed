package io.systole.admin.edits;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.OptionScope;
import io.systole.cib.resources.SetKind;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sets cluster options or defaults.
 *
 * @param values an empty value removes the option
 * @param force whether names and values are accepted without a check
 */
public record SetOptions(Scope scope, ImmutableMap<String, String> values, boolean force)
    implements ConfigurationEdit {

  /** The three sections with options. */
  public enum Scope {
    CLUSTER("crm_config", OptionScope.CLUSTER, "cib-bootstrap-options", ""),
    RESOURCE_DEFAULTS(
        "rsc_defaults", OptionScope.RESOURCE, "rsc_defaults-options", "--resource-defaults"),
    OPERATION_DEFAULTS(
        "op_defaults", OptionScope.OPERATION, "op_defaults-options", "--operation-defaults");

    private final String section;
    private final OptionScope options;
    private final String set;
    private final String flag;

    Scope(String section, OptionScope options, String set, String flag) {
      this.section = section;
      this.options = options;
      this.set = set;
      this.flag = flag;
    }

    public String section() {
      return section;
    }

    OptionScope options() {
      return options;
    }

    public SetKind kind() {
      return this == CLUSTER ? SetKind.CLUSTER_OPTIONS : SetKind.OPTIONS;
    }
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    Element before = Element.of(scope.section).withChildren(draft.objects(scope.section));
    Map<String, String> present = Pairs.of(before, scope.kind());
    if (!force) {
      OptionRules.requireKnown(scope.options, values);
    }
    Map<String, String> written = new LinkedHashMap<>();
    for (Map.Entry<String, String> pair : values.entrySet()) {
      Optional<CibOption> option = scope.options.find(pair.getKey());
      if (option.isEmpty() && pair.getValue().isEmpty() && !present.containsKey(pair.getKey())) {
        throw AdminException.noSuch(scope.options.noun(), pair.getKey(), present.keySet());
      }
      // An option keeps the name, old or new, under which it is set.
      List<String> names =
          present.keySet().stream()
              .filter(name -> option.isPresent() && scope.options.find(name).equals(option))
              .toList();
      (names.isEmpty() ? List.of(pair.getKey()) : names)
          .forEach(name -> written.put(name, pair.getValue()));
    }
    Pairs.updated(draft, before, Element.of(scope.kind().tag(), "id", scope.set), written)
        .children()
        .forEach(set -> draft.put(scope.section, set));
  }

  @Override
  public List<String> words() {
    return new Words("options", "set")
        .flag(scope.flag, scope != Scope.CLUSTER)
        .pairs("", values)
        .flag("--force", force)
        .list();
  }
}
