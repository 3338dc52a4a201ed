package io.systole.demo.local;

import com.google.common.collect.ImmutableList;
import io.systole.admin.InstallationPaths;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * The files and ports of a demo cluster, whose nodes all run on one machine.
 *
 * @param folder the folder that holds all files of the cluster
 * @param cluster the cluster's name, which is unique on this machine
 * @param servicePort the loopback port of the demo's web service, the same on every node
 */
public record DemoFilesAndPorts(
    Path folder, String cluster, ImmutableList<LocalNode> nodes, int servicePort) {

  private static final String ADDRESS = "127.0.0.1";
  private static final byte[] ADDRESS_BYTES = {127, 0, 0, 1};
  private static final int FIRST_PORT = 10_000;
  private static final int PORT_LIMIT = 32_768;
  private static final int PORT_TRIES = 1_000;

  /** A node of the cluster. The ids count from 1. */
  public record LocalNode(int id, String name, Path folder, int enginePort) {

    public Path configuration() {
      return folder.resolve("systole.xml");
    }

    public Path console() {
      return folder.resolve("console.log");
    }

    /**
     * The script that powers the node on; the node's fence device runs it. Like a boot, the script
     * erases the agents' temporary files. With the argument {@code again}, it keeps those files.
     */
    public Path start() {
      return folder.resolve("start");
    }
  }

  /** The log in which agents record each start and stop of a resource. */
  public Path agentLog() {
    return folder.resolve("agents.log");
  }

  public String serviceUrl() {
    return "http://" + ADDRESS + ":" + servicePort + "/";
  }

  public LocalNode node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  /** Makes the folder with everything that the nodes need before they start. */
  public static DemoFilesAndPorts create(Path folder, int size) throws IOException {
    return create(folder, size, false);
  }

  /**
   * Makes the folder with everything that the nodes need before they start.
   *
   * @param processPerRole whether each daemon gets its own process. If false, daemons share
   *     processes as on an installed node, and start much sooner
   */
  public static DemoFilesAndPorts create(Path folder, int size, boolean processPerRole)
      throws IOException {
    PrivateFiles.folder(folder);
    SecureRandom random = new SecureRandom();
    List<Integer> ports = freePorts(size + 1, random);
    ImmutableList.Builder<LocalNode> nodes = ImmutableList.builder();
    for (int id = 1; id <= size; id++) {
      String name = "node" + id;
      nodes.add(new LocalNode(id, name, folder.resolve(name), ports.get(id)));
    }
    DemoFilesAndPorts layout =
        new DemoFilesAndPorts(
            folder,
            "demo-" + HexFormat.of().toHexDigits(random.nextInt()),
            nodes.build(),
            ports.getFirst());
    layout.write(processPerRole ? "supervisor" : "node");
    return layout;
  }

  private void write(String mode) throws IOException {
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    Path keyFile = folder.resolve("cluster.key");
    PrivateFiles.write(keyFile, HexFormat.of().formatHex(key) + "\n");
    PrivateFiles.write(agentLog(), "");
    for (LocalNode node : nodes) {
      PrivateFiles.folder(node.folder());
      PrivateFiles.log(node.console());
      PrivateFiles.write(node.configuration(), Xml.writeIndented(configuration(node, keyFile)));
      PrivateFiles.write(node.start(), startScript(node, mode));
      Files.setPosixFilePermissions(node.start(), PosixFilePermissions.fromString("rwx------"));
    }
  }

  private Element configuration(LocalNode node, Path keyFile) {
    Element.Builder engine =
        Element.builder("engine")
            .attribute("type", "jgroups")
            .attribute("expected-votes", nodes.size())
            .attribute("two-node", "false")
            .attribute("key-file", keyFile.toString());
    for (LocalNode member : nodes) {
      engine.child(
          Element.of(
              "member",
              "node",
              member.name(),
              "id",
              "" + member.id(),
              "address",
              ADDRESS,
              "port",
              "" + member.enginePort()));
    }
    return Element.of(
            "systole",
            "cluster",
            cluster,
            "node",
            node.name(),
            "state",
            "state",
            "run",
            "run",
            "log",
            "log",
            "trace",
            "traces")
        .plus(engine.build());
  }

  /**
   * Returns the script that powers a node on. All processes of the node inherit the script's
   * environment variables. A simulated power cut finds the processes by these variables.
   */
  private String startScript(LocalNode node, String mode) {
    return String.format(
        Locale.ROOT,
        """
        #!/bin/sh
        # Powers %1$s on: its processes are marked with its name and belong to no terminal.
        # What agents remember of a running machine lies where a machine loses it with its power.
        SYSTOLE_DEMO_CLUSTER='%2$s' SYSTOLE_DEMO_NODE='%1$s' SYSTOLE_AGENT_LOG='%3$s'
        JAVA_HOME='%7$s' HA_RSCTMP='%8$s' %9$s="%10$s$$.$(date +%%s%%N)"
        # The daemons also check the messages that they send.
        SYSTOLE_MESSAGES=strict
        export SYSTOLE_DEMO_CLUSTER SYSTOLE_DEMO_NODE SYSTOLE_AGENT_LOG SYSTOLE_MESSAGES
        export JAVA_HOME HA_RSCTMP %9$s
        [ "${1:-}" = again ] || rm -rf "$HA_RSCTMP" || exit 1
        mkdir -p "$HA_RSCTMP" || exit 1
        exec setsid '%4$s' %11$s --config '%5$s' >>'%6$s' 2>&1 </dev/null
        """,
        node.name(),
        cluster,
        agentLog(),
        InstallationPaths.home().resolve("bin/systoled"),
        node.configuration(),
        node.console(),
        System.getProperty("java.home"),
        node.folder().resolve("run/agents"),
        PowerSwitch.MARK,
        PowerSwitch.markOf(cluster, node.name()),
        mode);
  }

  /**
   * Finds distinct free ports. They lie below the ephemeral range, from which Linux assigns ports
   * to other programs. So the ports stay free while unbound: before the start, and during a
   * failover.
   */
  private static List<Integer> freePorts(int count, SecureRandom random) throws IOException {
    List<Integer> ports =
        random
            .ints(PORT_TRIES, FIRST_PORT, PORT_LIMIT)
            .distinct()
            .filter(DemoFilesAndPorts::isFree)
            .limit(count)
            .boxed()
            .toList();
    if (ports.size() < count) {
      throw new IOException("too few ports from " + FIRST_PORT + " to " + PORT_LIMIT + " are free");
    }
    return ports;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByAddress(ADDRESS_BYTES))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
