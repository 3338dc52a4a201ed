package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.CibVersion;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Sets a node's permanent attributes and capacity. An empty value removes the setting. */
public record SetNodeAttributes(
    String node, ImmutableMap<String, String> attributes, ImmutableMap<String, String> utilization)
    implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    new ResourceSettings(ImmutableMap.of(), ImmutableMap.of(), utilization, ImmutableList.of())
        .check(Optional.empty());
    Element changed =
        new SettingWriter(draft, draft.node(node), SetKind.PARAMETERS).write(attributes);
    draft.put("nodes", new SettingWriter(draft, changed, SetKind.UTILIZATION).write(utilization));
    IdRefEditGuard.keep(draft);
  }

  @Override
  public CibVersion perform(ActionWorkingCopy target) throws AdminException {
    String id = CibFragments.node(target.cib(), node).map(Element::id).orElse(node);
    attributes.keySet().stream()
        .filter(name -> CibFragments.isSetUntilReboot(target.cib(), id, name))
        .forEach(name ->
            target.note(
                "a transient value of " + name + " counts until " + node + " leaves the cluster"));
    return ConfigurationEdit.super.perform(target);
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("node", "attribute", node)
        .pairs("", attributes)
        .pairs("--utilization", utilization)
        .list();
  }
}
