package io.systole.tools;

import com.google.common.collect.ImmutableList;
import io.systole.admin.Caller;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.simulate.CrmSimulate;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs typical commands against a temporary node. The classes that tools and daemons load meanwhile
 * go into class archives, which speed up their start.
 */
public final class ToolClassPreloader {

  /** The wait for the node to join. It is long, so that preloading works on slow machines too. */
  private static final Duration LONGEST = Duration.ofMinutes(15);

  private static final Duration RETRY = Duration.ofMillis(200);

  private static final String OPTIONS =
      "<cluster_property_set id='rehearsal'><nvpair id='rehearsal-fencing' name='stonith-enabled'"
          + " value='false'/></cluster_property_set>";

  private static final String RESOURCE =
      "<primitive id='r1' class='ocf' provider='systole' type='Dummy'><operations>"
          + "<op id='r1-monitor' name='monitor' interval='10s' timeout='20s'/></operations>"
          + "</primitive>";

  /** A promotable clone with notifications, to load the classes that a database would need. */
  private static final String CLONE =
      "<clone id='c1'><meta_attributes id='c1-meta'>"
          + "<nvpair id='c1-promotable' name='promotable' value='true'/>"
          + "<nvpair id='c1-notify' name='notify' value='true'/></meta_attributes>"
          + "<primitive id='s1' class='ocf' provider='systole' type='Stateful'><operations>"
          + "<op id='s1-promoted' name='monitor' interval='10s' role='Promoted'/>"
          + "<op id='s1-unpromoted' name='monitor' interval='11s' role='Unpromoted'/>"
          + "</operations></primitive></clone>";

  private static final String DEVICE =
      "<primitive id='device' class='stonith' type='fence_rehearsal'/>";

  private static final ImmutableList<ImmutableList<String>> COMMANDS =
      ImmutableList.of(
          ImmutableList.of(
              "cibadmin", "--modify", "--allow-create", "-o", "crm_config", "-X", OPTIONS),
          ImmutableList.of("cibadmin", "--create", "-o", "resources", "-X", RESOURCE),
          ImmutableList.of("cibadmin", "--create", "-o", "resources", "-X", DEVICE),
          ImmutableList.of("cibadmin", "--create", "-o", "resources", "-X", CLONE),
          ImmutableList.of("crm_attribute", "-N", "alone", "-n", "master-s1", "-v", "1"),
          ImmutableList.of("crm_resource", "--wait", "--timeout", "900"),
          ImmutableList.of("crm_mon", "-1"),
          ImmutableList.of("crm_mon", "-1", "--output-as=xml"),
          ImmutableList.of("crm_node", "-l"),
          ImmutableList.of("crm_verify", "-L"),
          ImmutableList.of("crm_attribute", "-l", "reboot", "-n", "a", "-v", "1"),
          ImmutableList.of("attrd_updater", "-n", "b", "-U", "1"),
          ImmutableList.of("cibadmin", "-Q"),
          ImmutableList.of("crm_resource", "--locate", "-r", "r1"),
          ImmutableList.of("crm_resource", "--move", "--force", "-r", "r1", "-N", "alone"),
          ImmutableList.of("crm_resource", "--clear", "-r", "r1"),
          ImmutableList.of("crm_resource", "--ban", "-r", "r1", "-N", "alone"),
          ImmutableList.of("crm_resource", "--wait", "--timeout", "900"),
          ImmutableList.of("crm_resource", "--clear", "-r", "r1"),
          ImmutableList.of("crm_resource", "--wait", "--timeout", "900"),
          ImmutableList.of(
              "cibadmin", "--create", "-o", "nodes", "-X", "<node id='2' uname='nobody'/>"),
          ImmutableList.of("stonith_admin", "--reboot", "nobody"),
          ImmutableList.of("stonith_admin", "--history", "*"));

  /** A sample corosync.conf. It is parsed only to load the parser's classes. */
  private static final String COROSYNC =
      """
      totem {
        version: 2
      }
      nodelist {
        node {
          name: alone
          nodeid: 1
          ring0_addr: 127.0.0.1
        }
      }
      """;

  private ToolClassPreloader() {}

  /**
   * Runs the typical commands, so that their classes are loaded.
   *
   * @param arguments two values: the temporary node's configuration file, and its process id
   */
  public static void main(String[] arguments) throws CorosyncConf.MalformedException, IOException {
    // Load the classes that parse corosync.conf and that detect a terminal.
    int nodes = CorosyncConf.parse(COROSYNC).nodes().size();
    Terminal.ofProcess().err().println("a rehearsal with " + nodes + " node");
    System.exit(rehearse(arguments[0], Long.parseLong(arguments[1])).status());
  }

  private static ExitCode rehearse(String config, long node) throws IOException {
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    Terminal terminal = new Terminal(nowhere, nowhere, false);
    PacemakerCommands patient =
        new PacemakerCommands(PacemakerCommands.all(), terminal, Caller::ofProcess);
    long end = System.nanoTime() + LONGEST.toNanos();
    while (!hasJoined(patient, config)) {
      if (System.nanoTime() - end > 0 || ProcessHandle.of(node).isEmpty()) {
        System.err.println("the node did not come up");
        return ExitCode.TIMEOUT;
      }
      LockSupport.parkNanos(RETRY.toNanos());
    }
    PacemakerCommands strict =
        new PacemakerCommands(
            PacemakerCommands.all(), new Terminal(nowhere, System.err, false), Caller::ofProcess);
    for (ImmutableList<String> command : COMMANDS) {
      ExitCode code =
          strict.run(
              ImmutableList.<String>builder().addAll(command).add("--config", config).build());
      if (code != ExitCode.OK) {
        System.err.println(String.join(" ", command) + " ended with " + code.status());
        return code;
      }
    }
    ExitCode simulated = simulate(new Terminal(nowhere, System.err, false), config);
    return simulated == ExitCode.OK ? Systole.rehearse(terminal, config) : simulated;
  }

  /** Whether the temporary node is ready for commands: it has a DC, and is listed in the CIB. */
  private static boolean hasJoined(PacemakerCommands commands, String config) {
    return commands.run(List.of("crmadmin", "-D", "--config", config)) == ExitCode.OK
        && commands.run(List.of("cibadmin", "-Q", "--xpath", "//nodes/node", "--config", config))
            == ExitCode.OK;
  }

  /** Runs {@code crm_simulate} on a file, which also loads the classes that check the schema. */
  private static ExitCode simulate(Terminal terminal, String config) throws IOException {
    Path file = Path.of(config).resolveSibling("simulated.xml");
    try (PrintStream saved = new PrintStream(file.toFile(), StandardCharsets.UTF_8)) {
      ExitCode _ =
          new PacemakerCommands(
                  PacemakerCommands.all(),
                  new Terminal(saved, System.err, false),
                  Caller::ofProcess)
              .run(List.of("cibadmin", "-Q", "--config", config));
    }
    return new CrmSimulate(terminal).run(List.of("-x", file.toString(), "-S"));
  }
}
