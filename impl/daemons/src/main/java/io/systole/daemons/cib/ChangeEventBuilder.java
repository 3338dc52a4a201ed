package io.systole.daemons.cib;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.node.journal.ClusterEvent;
import java.util.List;

/** Describes a change of the configuration for the journal, in a bounded size. */
final class ChangeEventBuilder {

  private static final int MAX_LINES = 200;

  private static final int MAX_VALUE_CHARS = 300;

  private ChangeEventBuilder() {}

  static ClusterEvent.ConfigurationChanged of(
      CibHistory.Source source, Cib before, Cib after, ConfigurationDiff difference) {
    ImmutableList.Builder<ConfigurationDiff.Item> kept = ImmutableList.builder();
    int lines = 0;
    for (ConfigurationDiff.Item item : difference.items()) {
      if (lines < MAX_LINES) {
        kept.add(shortened(item, MAX_LINES - lines - 1));
      }
      lines += 1 + item.details().size();
    }
    return new ClusterEvent.ConfigurationChanged(
        after.version().ofConfiguration().toString(),
        source.user(),
        source.node(),
        ConfigurationFile.same(before.root(), after.root())
            && TemporaryChanges.byCommand(before.root())
                .equals(TemporaryChanges.byCommand(after.root())),
        new ConfigurationDiff(kept.build()),
        Math.max(0, lines - MAX_LINES));
  }

  private static ConfigurationDiff.Item shortened(ConfigurationDiff.Item item, int most) {
    List<ConfigurationDiff.Detail> details =
        item.details().stream()
            .limit(most)
            .map(one ->
                new ConfigurationDiff.Detail(
                    shortened(one.name()),
                    one.before().map(ChangeEventBuilder::shortened),
                    one.after().map(ChangeEventBuilder::shortened)))
            .toList();
    return new ConfigurationDiff.Item(
        item.kind(), item.type(), shortened(item.id()), ImmutableList.copyOf(details));
  }

  private static String shortened(String text) {
    return Ascii.truncate(text, MAX_VALUE_CHARS, "...");
  }
}
