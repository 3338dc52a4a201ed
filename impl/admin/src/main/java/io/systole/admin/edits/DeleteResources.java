package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes resources, their members, emptied groups and clones, and all references to them. */
public record DeleteResources(ImmutableList<String> ids) implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    for (String id : ids) {
      Element _ = draft.resource(id);
    }
    Set<String> gone = new HashSet<>();
    for (String id : ids) {
      if (!gone.contains(id)) {
        takeOut(draft, id)
            .descendants()
            .map(Element::id)
            .filter(own -> !own.isEmpty())
            .forEach(gone::add);
      }
    }
    ResourceReferences.remove(draft, gone);
  }

  /** Removes a resource and any group or clone left empty. Returns the removed element. */
  static Element takeOut(Draft draft, String id) {
    List<Element> path = draft.path(id);
    int depth = path.size() - 1;
    while (depth > 0
        && Draft.members(path.get(depth - 1)).size() == 1
        && !path.get(depth - 1).is("bundle")) {
      depth--;
    }
    draft.replaceResource(path.get(depth).id(), List.of());
    return path.get(depth);
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("resource", "delete").add(ids).list();
  }
}
