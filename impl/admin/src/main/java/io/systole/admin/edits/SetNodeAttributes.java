package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.cib.resources.SetKind;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Sets the lasting attributes and the capacity of a node. An empty value removes one. */
public record SetNodeAttributes(
    String node, ImmutableMap<String, String> attributes, ImmutableMap<String, String> utilization)
    implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    new ResourceSettings(ImmutableMap.of(), ImmutableMap.of(), utilization, ImmutableList.of())
        .check(Optional.empty());
    Element changed = Pairs.updated(draft, draft.node(node), SetKind.PARAMETERS, attributes);
    draft.put("nodes", Pairs.updated(draft, changed, SetKind.UTILIZATION, utilization));
  }

  @Override
  public List<String> words() {
    return new Words("node", "attribute", node)
        .pairs("", attributes)
        .pairs("--utilization", utilization)
        .list();
  }
}
