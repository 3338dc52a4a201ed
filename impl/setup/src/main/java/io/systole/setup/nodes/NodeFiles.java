package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.config.DefaultConfiguration;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files that make a machine a node: its settings, keys, accounts and certificates.
 *
 * @param configuration the path of the node's {@code systole.xml}, which is among the files
 * @param sbd whether the daemon sbd starts with the cluster
 */
public record NodeFiles(
    String node, Path configuration, ImmutableList<NodeFileContent> files, boolean sbd) {

  static final Path COROSYNC_KEY = Path.of("/etc/corosync/authkey");

  private static final ImmutableList<Path> OF_COROSYNC =
      ImmutableList.of(
          Path.of("/etc/corosync/uidgid.d"), Path.of("/etc/corosync/qdevice/net/nssdb"));

  private static final ImmutableList<Path> OF_SBD =
      ImmutableList.of(Path.of("/etc/default/sbd"), Path.of("/etc/sysconfig/sbd"));

  private static final ImmutableList<Path> CLUSTER_FOLDERS =
      ImmutableList.of(
          Path.of("/etc/systole"), Path.of("/etc/corosync"), Path.of("/etc/pacemaker"));

  /**
   * Reads a node's files from its machine.
   *
   * @param cluster the cluster's name, for the default settings if {@code systole.xml} is missing
   */
  public static NodeFiles read(NodeFilesAndUnits machine, Path configuration, String cluster)
      throws AdminException {
    NodeFileContent own =
        machine
            .read(configuration)
            .orElse(
                new NodeSettings(configuration, DefaultConfiguration.of(cluster, machine.name()))
                    .asFile());
    List<NodeFileContent> files = new ArrayList<>(List.of(own));
    Optional<Path> conf = NodeSettings.of(own).corosyncConf();
    if (conf.isPresent()) {
      machine.read(conf.get()).ifPresent(files::add);
    }
    boolean sbd = machine.holds("systemctl is-enabled sbd.service");
    NodeFiles first =
        new NodeFiles(machine.name(), configuration, ImmutableList.copyOf(files), sbd);
    if (!first.settings().isOf(cluster, machine.name())) {
      throw new AdminException(
          Kind.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "%s on %s is not that of this node of the cluster %s",
              configuration,
              machine,
              cluster),
          "Correct the file, or the address of that name.");
    }
    return first.plus(machine.read(first.places()));
  }

  /** Fails if the settings are invalid, or if a file is not one that belongs to a node. */
  public void check(String cluster) throws AdminException {
    if (!settings().isOf(cluster, node)) {
      throw new AdminException(Kind.DATA, configuration + " of " + node + " is another node's", "");
    }
    List<Path> places = places();
    for (NodeFileContent file : files) {
      Path path = file.path();
      boolean known =
          path.equals(configuration)
              || settings().corosyncConf().equals(Optional.of(path))
              || places.contains(path)
              || OF_COROSYNC.stream().anyMatch(path::startsWith);
      if (!known) {
        throw new AdminException(Kind.DATA, path + " is no file of the node " + node, "");
      }
    }
  }

  /**
   * Derives the files for another node of the same cluster. They lack this node's certificates and
   * private keys.
   */
  public NodeFiles forNode(String other) throws AdminException {
    NodeSettings settings = settings();
    List<Path> own = settings.ownFiles();
    ImmutableList.Builder<NodeFileContent> derived = ImmutableList.builder();
    for (NodeFileContent file : files) {
      if (file.path().equals(configuration)) {
        derived.add(settings.forNode(other, addresses(other)).asFile());
      } else if (OF_SBD.contains(file.path())) {
        derived.add(renamedInSbd(file, other));
      } else if (!own.contains(file.path())) {
        derived.add(file);
      }
    }
    return new NodeFiles(other, configuration, derived.build(), sbd);
  }

  /** The names of all nodes in the engine's configuration. */
  public ImmutableList<String> members() throws AdminException {
    Optional<CorosyncNodes> membership = membership();
    if (membership.isPresent()) {
      return membership.get().names();
    }
    return settings().xml().children("engine").stream()
        .flatMap(engine -> engine.children("member").stream())
        .map(member -> member.attribute("node", ""))
        .collect(ImmutableList.toImmutableList());
  }

  NodeFiles plus(List<NodeFileContent> more) {
    List<NodeFileContent> all = new ArrayList<>(files);
    for (NodeFileContent file : more) {
      all.removeIf(old -> old.path().equals(file.path()));
      all.add(file);
    }
    return new NodeFiles(node, configuration, ImmutableList.copyOf(all), sbd);
  }

  NodeSettings settings() throws AdminException {
    return NodeSettings.of(needed(configuration));
  }

  Optional<CorosyncNodes> membership() throws AdminException {
    Optional<Path> conf = settings().corosyncConf();
    return conf.isEmpty()
        ? Optional.empty()
        : Optional.of(CorosyncNodes.of(needed(conf.get()).content()));
  }

  NodeFileContent corosyncConf() throws AdminException {
    return needed(settings().corosyncConf().orElseThrow());
  }

  /** The systemd units that Systole needs beside its own, in the order of their start. */
  ImmutableList<String> units() throws AdminException {
    Optional<CorosyncNodes> membership = membership();
    ImmutableList.Builder<String> units = ImmutableList.builder();
    if (membership.isPresent()) {
      units.add("corosync.service");
      if (membership.get().hasDevice()) {
        units.add("corosync-qdevice.service");
      }
    }
    return units.build();
  }

  /** The files that give a machine access to the cluster: keys, accounts and certificates. */
  List<Path> credentials() throws AdminException {
    List<Path> credentials = new ArrayList<>(settings().sharedFiles());
    credentials.add(corosyncKey());
    credentials.addAll(OF_COROSYNC.stream().filter(path -> path.endsWith("nssdb")).toList());
    return credentials.stream().filter(NodeFiles::belongsToCluster).toList();
  }

  /** Whether a path belongs to the cluster alone, so that no other program uses it. */
  static boolean belongsToCluster(Path path) {
    return OF_SBD.contains(path)
        || CLUSTER_FOLDERS.stream()
            .anyMatch(folder -> path.startsWith(folder) && !path.equals(folder));
  }

  Optional<NodeFileContent> file(Path path) {
    return files.stream().filter(file -> file.path().equals(path)).findFirst();
  }

  Path corosyncKey() throws AdminException {
    Optional<String> named = membership().flatMap(conf -> conf.text().value("totem.keyfile"));
    return named.filter(path -> !path.contains("\0")).map(Path::of).orElse(COROSYNC_KEY);
  }

  private NodeFileContent needed(Path path) throws AdminException {
    return file(path)
        .orElseThrow(() -> new AdminException(Kind.DATA, node + " has no file " + path, ""));
  }

  /** The paths of all files except {@code systole.xml} and {@code corosync.conf}. */
  private List<Path> places() throws AdminException {
    List<Path> places = new ArrayList<>(settings().sharedFiles());
    places.addAll(settings().ownFiles());
    if (membership().isPresent()) {
      places.add(corosyncKey());
      places.addAll(OF_COROSYNC);
    }
    if (sbd) {
      places.addAll(OF_SBD);
    }
    return places;
  }

  private Map<String, String> addresses(String other) throws AdminException {
    Map<String, String> addresses = new HashMap<>();
    List<String> ours = addressesOf(node);
    List<String> theirs = addressesOf(other);
    for (int link = 0; link < Math.min(ours.size(), theirs.size()); link++) {
      addresses.put(ours.get(link), theirs.get(link));
    }
    addresses.put(node, other);
    return addresses;
  }

  /** The addresses of a node in the engine, one per link. */
  List<String> addressesOf(String name) throws AdminException {
    Optional<CorosyncNodes> membership = membership();
    if (membership.isPresent()) {
      return membership
          .get()
          .node(name)
          .map(CorosyncConf.Node::addresses)
          .orElse(ImmutableList.of());
    }
    return settings()
        .xml()
        .descendants()
        .filter(member -> member.is("member") && member.attribute("node", "").equals(name))
        .map(member -> member.attribute("address", ""))
        .toList();
  }

  /** Renames the node in the option -n of sbd, which names the node's slot on the disks. */
  private NodeFileContent renamedInSbd(NodeFileContent file, String other) {
    String text = new String(file.content(), StandardCharsets.ISO_8859_1);
    String option = "(?m)^(SBD_OPTS=.*-n\\s*)" + Pattern.quote(node) + "(?![\\w.-])";
    return file.with(
        text.replaceAll(option, "$1" + Matcher.quoteReplacement(other))
            .getBytes(StandardCharsets.ISO_8859_1));
  }
}
