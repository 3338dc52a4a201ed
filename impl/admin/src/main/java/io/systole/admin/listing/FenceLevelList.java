package io.systole.admin.listing;

import com.google.common.collect.ImmutableList;
import io.systole.admin.edits.AddFenceLevel;
import io.systole.admin.edits.LevelTarget;
import io.systole.cib.secrets.RedactedData;
import io.systole.xml.Element;
import java.util.Comparator;

/** The fencing levels of a configuration, by target and number. */
public record FenceLevelList(ImmutableList<Level> levels) {

  public record Level(String id, LevelTarget target, int index, ImmutableList<String> devices) {}

  public static FenceLevelList of(RedactedData<Element> cib) {
    return new FenceLevelList(
        cib.get().at("configuration", "fencing-topology").stream()
            .flatMap(all -> all.children().stream())
            .map(AddFenceLevel::of)
            .map(one -> new Level(one.id().orElse(""), one.target(), one.index(), one.devices()))
            .sorted(
                Comparator.comparing((Level level) -> level.target().text())
                    .thenComparingInt(Level::index))
            .collect(ImmutableList.toImmutableList()));
  }
}
