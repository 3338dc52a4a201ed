package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Deletes the given tags, but not their members. Fails if a constraint uses one of the tags. */
public record DeleteTags(ImmutableList<String> ids) implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    Map<String, Element> known = Maps.uniqueIndex(draft.objects(Draft.TAGS), Element::id);
    for (String id : ids) {
      Element tag = known.get(id);
      if (tag == null) {
        throw AdminException.noSuch("tag", id, known.keySet());
      }
      for (Element constraint : draft.objects(Draft.CONSTRAINTS)) {
        if (AddConstraint.of(constraint).subjects().contains(id)) {
          throw new AdminException(
              AdminException.Kind.UNSAFE,
              "the constraint " + constraint.id() + " names the tag " + id,
              "Nothing was changed. Delete the constraint first.");
        }
      }
      draft.remove(Draft.TAGS, tag);
    }
    ResourceReferences.remove(draft, Set.copyOf(ids));
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("tag", "delete").add(ids).list();
  }
}
