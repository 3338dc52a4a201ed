package io.systole.admin.edits;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.resources.FencingTopology;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds a fencing level. All its devices have to succeed; levels are tried in rising order. */
public record AddFenceLevel(
    LevelTarget target, int index, ImmutableList<String> devices, Optional<String> id)
    implements ConfigurationEdit {

  static final String SECTION = "fencing-topology";

  public static AddFenceLevel of(Element level) {
    return new AddFenceLevel(
        LevelTarget.of(level),
        Values.integer(level.attribute("index"), 0),
        ImmutableList.copyOf(Splitter.on(',').split(level.attribute("devices", ""))),
        Optional.of(level.id()));
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    if (index < 1 || index > FencingTopology.MAX_INDEX) {
      throw AdminException.usage(
          "there is no level " + index, "Give 1 to " + FencingTopology.MAX_INDEX + ".");
    }
    for (String device : devices) {
      Element resource = draft.resource(device);
      if (!resource.has("template") && !AgentCatalog.nameOf(resource).isFenceDevice()) {
        throw AdminException.usage(
            device + " is no fence device", "Name resources of the class stonith.");
      }
    }
    if (draft.objects(SECTION).stream()
        .anyMatch(level -> target.isOf(level) && of(level).index == index)) {
      throw new AdminException(
          Kind.EXISTS,
          target.text() + " has a level " + index + " already",
          "Delete it first, or choose another number.");
    }
    draft.put(
        SECTION,
        Element.builder("fencing-level")
            .attribute("id", id.isPresent() ? draft.newId(id.get()) : draft.freeId(defaultId()))
            .attributes(target.attributes(draft))
            .attribute("index", index)
            .attribute("devices", String.join(",", devices))
            .build());
  }

  private String defaultId() {
    // Levels can select nodes by ATTRIBUTE=VALUE. Ids are never masked, so omit a secret value.
    String name =
        SecretRedaction.STANDARD.word(target.text()).replace("=" + SecretNames.HIDDEN, "");
    return CibFragments.pairId("level", name + "-" + index);
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("fence-level", "add", target.text(), Integer.toString(index))
        .add(devices)
        .flag("--pattern", target.pattern())
        .value("--id", id.filter(own -> !own.equals(defaultId())))
        .list();
  }

  @Override
  public Set<String> creates() {
    return Set.of(id.orElseGet(this::defaultId));
  }
}
