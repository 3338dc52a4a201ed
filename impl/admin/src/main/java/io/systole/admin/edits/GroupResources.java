package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Moves primitives into a group, or to another place in their group. */
public record GroupResources(GroupPosition position, ImmutableList<String> ids)
    implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    List<Element> primitives = new ArrayList<>();
    Set<String> emptied = new HashSet<>();
    for (String id : ImmutableSet.copyOf(ids)) {
      Element primitive = draft.resource(id);
      List<Element> path = draft.path(id);
      Element parent = path.get(Math.max(0, path.size() - 2));
      if (!primitive.is("primitive") || !(parent.is("group") || path.size() == 1)) {
        throw AdminException.usage(
            id + " can't be a member of a group",
            "A group holds primitives that are not cloned by themselves.");
      }
      primitives.add(primitive);
      if (parent.id().equals(position.group())) {
        draft.replaceResource(id, List.of());
      } else {
        DeleteResources.takeOut(draft, id)
            .descendants()
            .filter(one -> CibFragments.isResource(one) && !one.is("primitive"))
            .forEach(container -> emptied.add(container.id()));
      }
    }
    ResourceReferences.remove(draft, emptied);
    position.insert(draft, primitives);
  }

  @Override
  public List<String> words() {
    return position.appendTo(new Words("resource", "group", position.group()).add(ids)).list();
  }
}
