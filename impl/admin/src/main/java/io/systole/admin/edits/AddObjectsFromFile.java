package io.systole.admin.edits;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds the objects of a file to a configuration. An existing object takes the file's definition and
 * keeps its place, so adding a file twice changes nothing. All other objects stay.
 */
public final class AddObjectsFromFile {

  private static final ImmutableSet<String> DEFINED =
      ImmutableSet.of(Draft.CONSTRAINTS, AddFenceLevel.SECTION, "alerts");

  private final Element cib;
  private final ImmutableSet<String> created;

  public AddObjectsFromFile(Element cib, Collection<ConfigurationEdit> edits) {
    this.cib = cib;
    this.created =
        edits.stream().flatMap(edit -> edit.creates().stream()).collect(toImmutableSet());
  }

  /** A draft of the present configuration without the objects that the added file defines. */
  public Draft draft(AgentCatalog agents) {
    Draft draft = Draft.replayingOn(cib, Optional.of(agents));
    for (Element resource : draft.objects(Draft.RESOURCES)) {
      draft.replace(Draft.RESOURCES, resource, withoutCreated(resource));
    }
    for (String section : DEFINED) {
      draft.objects(section).stream()
          .filter(object -> created.contains(object.id()))
          .forEach(object -> draft.remove(section, object));
    }
    return draft;
  }

  /** Returns the CIB of the edited draft. Fails if the file would remove an existing object. */
  public Element result(Draft edited) throws AdminException {
    Draft present = new Draft(cib, Optional.empty());
    for (String id : CibFragments.resourceIds(cib)) {
      if (edited.path(id).isEmpty()) {
        throw removes(id);
      }
    }
    for (String section : ConfigurationFile.SECTIONS) {
      for (Element object : present.objects(section)) {
        if (!object.is("node") && object.has("id") && !edited.hasId(object.id())) {
          throw removes(object.id());
        }
      }
      List<Element> objects = edited.objects(section);
      objects.forEach(object -> edited.remove(section, object));
      inOrderOf(present.objects(section), objects).forEach(object -> edited.put(section, object));
    }
    for (String id : CibFragments.resourceIds(cib)) {
      keepOrderOfMembers(present.resource(id), edited);
    }
    return edited.cib();
  }

  private List<Element> withoutCreated(Element resource) {
    List<Element> children =
        resource.children().stream()
            .flatMap(child ->
                CibFragments.isResource(child) ? withoutCreated(child).stream() : Stream.of(child))
            .toList();
    Element rest = resource.withChildren(children);
    boolean emptied = Draft.members(rest).isEmpty() && !Draft.members(resource).isEmpty();
    return created.contains(resource.id()) || emptied ? Draft.members(rest) : List.of(rest);
  }

  /** Keeps a group's member order as in the CIB, unless the added file defines every member. */
  private void keepOrderOfMembers(Element before, Draft edited) throws AdminException {
    Element after = edited.resource(before.id());
    if (before.is("group")
        && Draft.members(before).stream().anyMatch(one -> !created.contains(one.id()))
        && Draft.members(before).size() == Draft.members(after).size()) {
      edited.replaceResource(
          after.id(), List.of(after.withChildren(inOrderOf(before.children(), after.children()))));
    }
  }

  private static List<Element> inOrderOf(List<Element> model, List<Element> objects) {
    Map<String, Integer> places = new HashMap<>();
    model.forEach(object -> places.put(ConfigurationFile.key(object), places.size()));
    return objects.stream()
        .sorted(
            Comparator.comparing(
                object -> places.getOrDefault(ConfigurationFile.key(object), model.size())))
        .toList();
  }

  private static AdminException removes(String id) {
    return new AdminException(
        AdminException.Kind.UNSAFE,
        "the file would remove " + id + ", and --add removes nothing",
        "Nothing was changed. Define " + id + " in the file, or delete it first.");
  }
}
