package io.systole.tools;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.tools.command.Command;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The topics by which the help and the manual pages group the commands. */
enum HelpTopic {
  DAILY(
      "Daily work",
      "status, why, incidents, resource cleanup, resource move, resource switchover,"
          + " resource restart, resource start, resource stop, node standby, node unstandby,"
          + " cluster check"),
  EXAMINE(
      "Find out what has happened, or would happen",
      "timeline, report, plan, rehearse, simulate, diagram, rule, metrics"),
  RESOURCES("Set up and control resources", "resource, agent, constraint, tag, ticket"),
  NODES("Maintain nodes", "node"),
  FENCING("Fence nodes", "fence, fence-test, fence-history, fence-confirm, fence-level"),
  CONFIGURATION(
      "Keep the configuration", "apply, export, verify, options, backup, restore, upgrade, cib"),
  CLUSTER("Install and run a cluster", "cluster, takeover, demo"),
  ACCESS("Console, alerts, access and secrets", "console, alert, acl, secret, remote"),
  APPLICATIONS("Coordinate applications", "lock, elect, ready, commit, watch, store"),
  DEVELOPMENT("Check protocols", "trace"),
  OTHER("Other commands", "");

  private final String title;

  /** The topic's commands. An entry is a full name, or the first word of several commands. */
  private final ImmutableList<String> names;

  HelpTopic(String title, String names) {
    this.title = title;
    this.names = ImmutableList.copyOf(Splitter.on(", ").omitEmptyStrings().split(names));
  }

  /** Groups the commands by topic, in the sequence in which each topic lists them. */
  static ListMultimap<HelpTopic, Command> sort(Collection<Command> commands) {
    ListMultimap<HelpTopic, Command> sorted =
        MultimapBuilder.enumKeys(HelpTopic.class).arrayListValues().build();
    commands.stream()
        .sorted(Comparator.comparingInt(one -> of(one).place(one).orElse(0)))
        .forEach(one -> sorted.put(of(one), one));
    return sorted;
  }

  static HelpTopic of(Command command) {
    return Stream.of(values())
        .filter(topic -> topic.place(command).isPresent())
        .findFirst()
        .orElse(OTHER);
  }

  String title() {
    return title;
  }

  private Optional<Integer> place(Command command) {
    String words = command.usage().words();
    return Stream.of(words, Systole.split(words).getFirst())
        .map(names::indexOf)
        .filter(place -> place >= 0)
        .findFirst();
  }
}
