package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Deletes one fencing level of a target, or all of them. */
public record DeleteFenceLevels(LevelTarget target, Optional<Integer> index)
    implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    List<Element> meant =
        draft.objects(AddFenceLevel.SECTION).stream()
            .filter(target::isOf)
            .filter(level -> index.isEmpty() || AddFenceLevel.of(level).index() == index.get())
            .toList();
    if (meant.isEmpty()) {
      throw new AdminException(
          Kind.NO_SUCH,
          target.text() + " has no level" + index.map(number -> " " + number).orElse(""),
          "See: systole fence-level list");
    }
    meant.forEach(level -> draft.remove(AddFenceLevel.SECTION, level));
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("fence-level", "delete", target.text())
        .add(index.stream().map(Object::toString).toList())
        .flag("--pattern", target.pattern())
        .list();
  }
}
