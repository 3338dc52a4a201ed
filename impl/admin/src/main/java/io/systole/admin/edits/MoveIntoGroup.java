package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Moves primitives into a group, or to another place in their group. */
public record MoveIntoGroup(GroupPosition position, ImmutableList<String> ids)
    implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    List<Element> primitives = new ArrayList<>();

    for (String id : ImmutableSet.copyOf(ids)) {
      Element primitive = draft.resource(id);
      List<Element> path = draft.path(id);
      Element parent = path.get(Math.max(0, path.size() - 2));
      if (!primitive.is("primitive") || !(parent.is("group") || path.size() == 1)) {
        throw AdminException.usage(
            id + " can't be a member of a group",
            "A group holds primitives that are not cloned by themselves.");
      }
      primitives.add(parent.id().equals(position.group()) ? primitive : leaving(draft, path));
    }
    List<Element> taken = new ArrayList<>();
    for (Element primitive : primitives) {
      if (draft.path(primitive.id()).stream()
          .anyMatch(one -> one.is("group") && one.id().equals(position.group()))) {
        draft.replaceResource(primitive.id(), List.of());
      } else {
        taken.add(DeleteResources.takeOut(draft, primitive.id()));
      }
    }
    position.insert(draft, primitives);
    ResourceReferences.removeVanished(draft, Element.of(Draft.RESOURCES).withChildren(taken));
    AclReferenceUpdater.follow(draft, Map.of(), ids);
  }

  private Element leaving(Draft draft, List<Element> path) throws AdminException {
    List<Element> next = draft.path(position.group());
    ResourceReferences.notePatterns(
        draft, path.getFirst().id(), next.isEmpty() ? position.group() : next.getFirst().id());
    Element primitive = path.getLast();
    for (Element container : path.subList(0, path.size() - 1).reversed()) {
      primitive = InheritedSettingsCopier.handDown(draft, container, primitive, next);
      ResourceReferences.leave(draft, container.id(), List.of(primitive));
    }
    return primitive;
  }

  @Override
  public List<String> words() {
    return position
        .appendTo(new CommandLineBuilder("resource", "group", position.group()).add(ids))
        .list();
  }
}
