package io.systole.admin.edits;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Deletes constraints or alerts by their ids. */
public record DeleteObjects(Type type, ImmutableList<String> ids) implements ConfigurationEdit {

  public enum Type {
    CONSTRAINT,
    ALERT;

    public String word() {
      return Ascii.toLowerCase(name());
    }
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    String section = type.word() + "s";
    Map<String, Element> known = Maps.uniqueIndex(draft.objects(section), Element::id);
    for (String id : ids) {
      Element object = known.get(id);
      if (object == null) {
        throw AdminException.noSuch(type.word(), id, known.keySet());
      }
      draft.remove(section, object);
    }
    ResourceReferences.remove(draft, Set.copyOf(ids));
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder(type.word(), "delete").add(ids).list();
  }
}
