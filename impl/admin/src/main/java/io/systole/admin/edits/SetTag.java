package io.systole.admin.edits;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Creates a tag, or replaces its members. A constraint that names a tag applies to each member. */
public record SetTag(String id, ImmutableList<String> members) implements ConfigurationEdit {

  public static SetTag of(Element tag) {
    return new SetTag(
        tag.id(), tag.children("obj_ref").stream().map(Element::id).collect(toImmutableList()));
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    if (members.isEmpty() || Set.copyOf(members).size() < members.size()) {
      throw AdminException.usage(
          "a tag needs members, and each only once", "Name different resources.");
    }
    for (String member : members) {
      if (draft.objects(Draft.CONSTRAINTS).stream().noneMatch(one -> one.id().equals(member))) {
        Element _ = draft.resource(member);
      }
    }
    Optional<Element> old =
        draft.objects(Draft.TAGS).stream().filter(one -> one.id().equals(id)).findFirst();
    Element tag = old.isPresent() ? old.get() : Element.of("tag", "id", draft.newId(id));
    draft.put(
        Draft.TAGS,
        tag.withChildren(
            Stream.concat(
                    tag.children().stream().filter(one -> !one.is("obj_ref")),
                    members.stream().map(member -> Element.of("obj_ref", "id", member)))
                .toList()));
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("tag", "set", id).add(members).list();
  }
}
