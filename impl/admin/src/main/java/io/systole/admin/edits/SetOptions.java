package io.systole.admin.edits;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.cib.NameValueArguments;
import io.systole.cib.CibVersion;
import io.systole.cib.check.ConfigurationLinter;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;

/**
 * Sets cluster options or defaults.
 *
 * @param values the options by name; an empty value removes the option
 * @param force whether names and values are accepted without a check
 */
public record SetOptions(Scope scope, ImmutableMap<String, String> values, boolean force)
    implements ConfigurationEdit {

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

    public OptionScope options() {
      return options;
    }

    public SetKind kind() {
      return this == CLUSTER ? SetKind.CLUSTER_OPTIONS : SetKind.OPTIONS;
    }
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    if (!force) {
      OptionValidator.requireKnown(scope.options, values);
    }
    Element before = Element.of(scope.section).withChildren(draft.objects(scope.section));
    SettingWriter writer = new SettingWriter(draft, before, scope.kind(), scope.set);
    Set<String> present =
        Sets.union(writer.names(), NameValueArguments.of(before, scope.kind()).keySet());
    for (String name : Maps.filterValues(values, String::isEmpty).keySet()) {
      if (scope.options.find(name).isEmpty() && !present.contains(name)) {
        throw AdminException.noSuch(scope.options.noun(), name, present);
      }
    }
    Element after = writer.write(values);
    before.children().forEach(set -> draft.remove(scope.section, set));
    after.children().forEach(set -> draft.put(scope.section, set));
    IdRefEditGuard.keep(draft);
  }

  @Override
  public CibVersion perform(ActionWorkingCopy target) throws AdminException {
    target.tolerate(error -> force && ConfigurationLinter.lacksFenceDevice(error));
    return ConfigurationEdit.super.perform(target);
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("options", "set")
        .flag(scope.flag, scope != Scope.CLUSTER)
        .pairs("", values)
        .flag("--force", force)
        .list();
  }
}
