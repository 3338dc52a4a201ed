package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.secrets.SecretCopies;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.node.disk.FirstStartCib;
import io.systole.node.secrets.Secrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns a machine with the Systole package into a cluster node, or undoes that. */
public record NodeInstallation(NodeFilesAndUnits machine, NodeFiles wanted) {

  /**
   * A script that moves a node's stored CIB and other state into a backup folder. Otherwise an
   * outdated or foreign CIB could replace the CIB of the running nodes.
   */
  private static final String SET_STATE_ASIDE =
      """
      kept=$state/before-$(date -u +%Y%m%dT%H%M%S.%NZ)
      for old in "$state/cib" "$state/cib-history" "$state/executor" "$state/coordination" \\
          "$state/coordination.mark" "$state/journal" "$state/plans" "$state/secrets" \\
          "$copies"/cib.xml* "$copies"/cib-*.raw; do
        [ -e "$old" ] || continue
        (umask 077; mkdir -p "$kept"); mv "$old" "$kept/"
      done
      rm -rf "$run/executor"
      [ ! -d "$state" ] || sync "$state"
      """;

  /** Whether Systole runs on the machine, or is about to. */
  public boolean runs() throws AdminException {
    String lock = machine.word(wanted.settings().run().resolve("supervisor.sock.lock"));
    return machine.holds(
        "systemctl is-active systole.service | grep -xE 'active|activating|deactivating'"
            + String.format(
                Locale.ROOT,
                " || { read -r pid <%s; grep -a systole \"/proc/${pid:-0}/cmdline\"; }",
                lock));
  }

  /** Whether the machine has stored a CIB. */
  public boolean hasState() throws AdminException {
    Path state = wanted.settings().state();
    return machine.holds(
        "ls " + machine.word(state.resolve("cib")) + " | grep -vx " + FirstStartCib.FILE);
  }

  /** Whether the machine's {@code corosync.conf} already lists this node in this cluster. */
  boolean isMember() throws AdminException {
    Optional<CorosyncNodes> own = ownMembership();
    return own.isPresent()
        && !belongsElsewhere()
        && own.get()
            .node(wanted.node())
            .equals(wanted.membership().orElseThrow().node(wanted.node()));
  }

  /** Whether the machine's Corosync is set up with another cluster's name or key. */
  public boolean belongsElsewhere() throws AdminException {
    Optional<CorosyncNodes> own = ownMembership();
    if (own.isEmpty()) {
      return false;
    }
    String name = "totem.cluster_name";
    Path key = wanted.corosyncKey();
    Optional<String> ownKey = machine.read(key).map(NodeFileContent::base64);
    return !own.get()
            .text()
            .value(name)
            .equals(wanted.membership().orElseThrow().text().value(name))
        || (ownKey.isPresent() && !ownKey.equals(wanted.file(key).map(NodeFileContent::base64)));
  }

  /** Fails if the machine lacks something that the node needs. */
  public void check() throws AdminException {
    NodeSettings settings = wanted.settings();
    if (!wanted.configuration().equals(DefaultConfiguration.FILE)) {
      throw new AdminException(
          Kind.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "the unit systole reads %s, not %s",
              DefaultConfiguration.FILE,
              wanted.configuration()),
          "This command sets up only nodes that systemd starts from the package.");
    }
    List<String> units = new ArrayList<>(wanted.units());
    units.addAll(wanted.sbd() ? List.of("sbd.service") : List.of());
    units.add("systole.service");
    for (String unit : units) {
      need("systemctl cat " + unit, "the unit " + unit, "Install its package there.");
    }
    if (machine.holds("grep -qx pacemakerd " + machine.word(Path.of("/proc")) + "/[0-9]*/comm")) {
      throw new AdminException(Kind.UNSAFE, "Pacemaker runs on " + machine, "Stop it there.");
    }
    for (Path file : settings.ownFiles()) {
      if (wanted.file(file).isEmpty()) {
        need(
            "test -f " + machine.word(file),
            "the file " + file,
            "Each node has its own certificate and private key. Put them there first.");
      }
    }
    Optional<Path> watchdog = settings.watchdog();
    if (watchdog.isPresent()) {
      need(
          "test -e " + machine.word(watchdog.get()),
          "the watchdog " + watchdog.get(),
          "Load its driver.");
    }
    checkOwners();
    checkAddresses();
  }

  /** The wanted files that the machine lacks, or has with another content. */
  public ImmutableList<NodeFileContent> changedFiles() throws AdminException {
    List<NodeFileContent> present =
        machine.read(wanted.files().stream().map(NodeFileContent::path).toList());
    ImmutableList.Builder<NodeFileContent> changed = ImmutableList.builder();
    for (NodeFileContent file : wanted.files()) {
      Optional<NodeFileContent> old =
          present.stream().filter(found -> found.path().equals(file.path())).findFirst();
      if (old.isEmpty() || !old.get().base64().equals(file.base64())) {
        changed.add(file);
      }
    }
    return changed.build();
  }

  /**
   * Returns the step that writes the files and secrets. The step first stops Corosync, which may be
   * running with its package's example configuration.
   *
   * @param keepsState whether to keep the machine's CIB, because it belongs to this cluster
   */
  public SetupProcedure.Step install(List<SecretCopies.Secret> secrets, boolean keepsState)
      throws AdminException {
    ImmutableList<NodeFileContent> changed = changedFiles();
    ImmutableList.Builder<String> details = ImmutableList.builder();
    for (NodeFileContent file : changed) {
      if (!NodeFiles.belongsToCluster(file.path())
          && machine.holds(
              String.format(
                  Locale.ROOT, "test -e %1$s || test -L %1$s", machine.word(file.path())))) {
        throw new AdminException(
            Kind.EXISTS,
            machine + " has another " + file + ", outside the folders of the cluster",
            "Another program may use it. Remove or correct it yourself.");
      }
      details.add(file.toString());
    }
    secrets.forEach(one -> details.add(one.toString()));
    Path folder = Path.of(machine.root() + Secrets.folderIn(wanted.settings().state()));
    return new SetupProcedure.Step(
        machine + ": write files",
        details.build(),
        () -> {
          systemctl("stop", wanted.units().reverse());
          if (!keepsState) {
            setStateAside();
          }
          machine.write(changed);
          SecretCopies.store(machine.shell(), folder, secrets);
        });
  }

  /** Enables the engine, SBD and Systole for later boots, but starts only the engine now. */
  public void startEngine() throws AdminException {
    List<String> enabled = new ArrayList<>(wanted.units());
    enabled.addAll(wanted.sbd() ? List.of("sbd.service") : List.of());
    enabled.add("systole.service");
    systemctl("enable", enabled);
    systemctl("start", wanted.units());
  }

  /** Starts Systole on all machines at the same time, and returns when it runs on each. */
  public static void start(List<NodeInstallation> nodes) throws AdminException {
    for (String verb : List.of("start --no-block", "start")) {
      for (NodeInstallation node : nodes) {
        node.systemctl(verb, List.of("systole.service"));
      }
    }
  }

  /** Shuts the node down cleanly, and disables its units for later boots. */
  void stop() throws AdminException {
    systemctl("disable --now", List.of("systole.service"));
    systemctl("disable --now", wanted.units().reverse());
    systemctl("disable", wanted.sbd() ? List.of("sbd.service") : List.of());
  }

  /** Deletes a stopped node's keys and secrets, and moves its CIB to a backup folder. */
  void retire() throws AdminException {
    List<Path> gone = new ArrayList<>(wanted.credentials());
    gone.add(Secrets.folderIn(wanted.settings().state()));
    String _ = machine.must("rm -rf -- " + words(gone));
    setStateAside();
    // Delete corosync.conf last: a repeated command needs it to find the other files.
    String _ = machine.must("rm -f -- " + machine.word(wanted.corosyncConf().path()));
  }

  private String words(List<Path> paths) {
    return paths.stream().map(machine::word).collect(Collectors.joining(" "));
  }

  private void setStateAside() throws AdminException {
    NodeSettings settings = wanted.settings();
    String _ =
        machine.must(
            String.format(
                    Locale.ROOT,
                    "state=%s run=%s copies=%s\n",
                    machine.word(settings.state()),
                    machine.word(settings.run()),
                    machine.word(CibCheckpointFiles.FOLDER))
                + SET_STATE_ASIDE);
  }

  private void systemctl(String verb, List<String> units) throws AdminException {
    if (!units.isEmpty()) {
      String _ =
          machine.must(
              String.format(
                  Locale.ROOT,
                  "systemctl --quiet %s %s || { journalctl --no-pager -n 10 -u %s; exit 1; }",
                  verb,
                  String.join(" ", units),
                  String.join(" -u ", units)));
    }
  }

  /** The machine's {@code corosync.conf}; empty if it is missing or is Corosync's example file. */
  private Optional<CorosyncNodes> ownMembership() throws AdminException {
    Optional<Path> path = wanted.settings().corosyncConf();
    Optional<NodeFileContent> file = path.isEmpty() ? Optional.empty() : machine.read(path.get());
    if (file.isEmpty()) {
      return Optional.empty();
    }
    CorosyncNodes own = CorosyncNodes.of(file.get().content());
    CorosyncConf conf = own.text().conf();
    return conf.isExample() ? Optional.empty() : Optional.of(own);
  }

  private void checkOwners() throws AdminException {
    for (NodeFileContent.Access access :
        wanted.files().stream().map(NodeFileContent::access).distinct().toList()) {
      if (!access.owner().equals("root") || !access.group().equals("root")) {
        need(
            String.format(
                Locale.ROOT,
                "getent passwd %s && getent group %s",
                ScriptRunner.quoted(access.owner()),
                ScriptRunner.quoted(access.group())),
            "the user " + access.owner() + " or the group " + access.group(),
            "Files of the cluster belong to them. Create them there.");
      }
    }
  }

  /** Fails if the machine lacks one of the node's addresses: its daemons could not start. */
  private void checkAddresses() throws AdminException {
    List<String> addresses = new ArrayList<>(wanted.addressesOf(wanted.node()));
    addresses.addAll(wanted.settings().addresses());
    for (String address : addresses) {
      if (InetAddresses.isInetAddress(address)
          && !InetAddresses.forString(address).isAnyLocalAddress()
          && !InetAddresses.forString(address).isLoopbackAddress()) {
        need(
            "! command -v ip || ip -o address show to "
                + ScriptRunner.quoted(address)
                + " | grep .",
            "the address " + address,
            "Give it that address. If systole.xml names it, write that file there first.");
      }
    }
  }

  private void need(String test, String thing, String remedy) throws AdminException {
    if (!machine.holds(test)) {
      throw new AdminException(Kind.NOT_INSTALLED, machine + " lacks " + thing, remedy);
    }
  }
}
