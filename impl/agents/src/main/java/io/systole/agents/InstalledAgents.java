package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Lists the agents and services that are installed on this node. */
public final class InstalledAgents {

  private final AgentSettings settings;

  public InstalledAgents(AgentSettings settings) {
    this.settings = settings;
  }

  /**
   * The type names of the installed agents of a class.
   *
   * @param provider the provider of OCF agents; empty for all providers
   * @throws AgentException if systemd or cluster-glue can't be asked
   */
  public ImmutableSortedSet<String> types(ResourceClass standard, String provider)
      throws AgentException {
    CommandRunner commands = new CommandRunner(new ProcessKiller());
    InitScripts scripts = new InitScripts(settings, commands);
    SystemdUnits units = new SystemdUnits(settings.services());
    return switch (standard) {
      case OCF -> ocf(provider);
      case STONITH -> new FenceAgents(settings, commands).installed();
      case LSB -> scripts.installed();
      case SYSTEMD -> units.installed();
      case SERVICE ->
          ImmutableSortedSet.<String>naturalOrder()
              .addAll(scripts.installed())
              .addAll(units.installed())
              .build();
    };
  }

  /** The providers of an OCF agent named {@code type}; of any agent if {@code type} is empty. */
  public ImmutableSortedSet<String> providers(String type) {
    return names(
        providerFolders()
            .filter(folder ->
                agents(folder).anyMatch(agent -> type.isEmpty() || agent.endsWith(type))));
  }

  private ImmutableSortedSet<String> ocf(String provider) {
    return names(
        providerFolders()
            .filter(folder -> provider.isEmpty() || folder.endsWith(provider))
            .flatMap(InstalledAgents::agents));
  }

  private Stream<Path> providerFolders() {
    return Stream.concat(
            Stream.of(settings.own().resolve("ocf")),
            settings.ocfRoots().stream().map(root -> root.resolve("resource.d")))
        .flatMap(folder -> entries(folder).stream());
  }

  private static Stream<Path> agents(Path folder) {
    return entries(folder).stream()
        .filter(agent -> Files.isRegularFile(agent) && Files.isExecutable(agent));
  }

  private static ImmutableSortedSet<String> names(Stream<Path> files) {
    return ImmutableSortedSet.copyOf(
        files.map(file -> String.valueOf(file.getFileName())).toList());
  }

  private static ImmutableList<Path> entries(Path folder) {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "[!.]*")) {
      return ImmutableList.copyOf(all);
    } catch (IOException | DirectoryIteratorException e) {
      return ImmutableList.of();
    }
  }
}
