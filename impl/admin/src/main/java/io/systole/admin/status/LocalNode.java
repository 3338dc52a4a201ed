package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.FirstStartCib;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of this machine as a node, read from its systemd units and files. No daemon is needed,
 * so automation can query a machine that is stopped or new.
 *
 * @param setup empty if the machine is not set up, or its files cannot be used
 * @param problem why the machine's files cannot be used
 * @param hasCib whether the machine has stored a CIB; empty if the user may not see that
 */
public record LocalNode(
    ImmutableList<UnitStates.Unit> units,
    Optional<Setup> setup,
    Optional<String> problem,
    Optional<Boolean> hasCib) {

  /** The cluster that this machine is configured to join, and its own node name there. */
  public record Setup(
      String cluster,
      String node,
      NodeConfiguration.EngineType engine,
      ImmutableList<Member> members) {}

  /** A node that the engine's configuration lists, with one address for each network. */
  public record Member(String name, ImmutableList<String> addresses) {}

  public static LocalNode of(UnitStates states, Session session) {
    Optional<NodeConfiguration> configuration = Optional.empty();
    Optional<String> problem = Optional.empty();
    try {
      configuration = session.isNode() ? Optional.of(session.configuration()) : Optional.empty();
    } catch (AdminException e) {
      problem = Optional.ofNullable(e.getMessage());
    }
    return new LocalNode(
        states.units(),
        configuration.map(LocalNode::setup),
        problem,
        hasCib(configuration.map(NodeConfiguration::state).orElse(DefaultConfiguration.STATE)));
  }

  static Setup setup(NodeConfiguration configuration) {
    return new Setup(
        configuration.cluster(),
        configuration.node().value(),
        configuration.engine().type(),
        configuration.engine().members().stream()
            .map(member -> new Member(member.node().value(), member.addresses()))
            .collect(ImmutableList.toImmutableList()));
  }

  static Optional<Boolean> hasCib(Path state) {
    try (Stream<Path> files = Files.list(state.resolve("cib"))) {
      return Optional.of(files.anyMatch(file -> !file.endsWith(FirstStartCib.FILE)));
    } catch (NoSuchFileException neverStarted) {
      return Optional.of(false);
    } catch (IOException notAllowed) {
      return Optional.empty();
    }
  }
}
