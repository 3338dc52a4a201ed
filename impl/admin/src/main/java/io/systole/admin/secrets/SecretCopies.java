package io.systole.admin.secrets;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Session;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.Shell;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.kernel.NodeName;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * The secrets on the other nodes. They travel by ssh, as with Pacemaker: the cluster's own messages
 * are not for secrets. Nodes of a cluster on one machine, such as a demo, have no host names and
 * are reached without ssh.
 */
public final class SecretCopies {

  /** Names the program that is called in place of ssh. */
  private static final String PROGRAM_VARIABLE = "CIBSECRET_SSH";

  private static final String PREPARE =
      """
      umask 077; mkdir -p "$folder"; cd "$folder"; test -w .
      sync . .. ../..
      """;

  /**
   * Reads one secret per line, and writes it in the order of {@link Secrets#set}. It is a script
   * because the other node may run an older version. No value becomes an argument of a process.
   */
  private static final String RECEIVE =
      """
      while read -r resource name digest value; do
        mkdir -p "$resource"; next=$resource/.$name.sign; new=$resource/.$name.new
        printf %s "$digest" >"$next"
        printf %s "$value" | base64 -d >"$new"
        sync "$next" "$new" "$resource" .
        mv -f "$new" "$resource/$name"; sync "$resource"
        mv -f "$next" "$resource/$name.sign"; sync "$resource"
      done
      """;

  /** Removes the files whose secret is not among the lines of {@code $kept}. */
  private static final String PRUNE =
      """
      for file in */*; do
        printf '%s\\n' "$kept" | grep -qxF -- "${file%.sign}" || rm -f -- "$file"
      done
      find . -mindepth 1 -type d -empty -delete
      """;

  private static final String REMOVE =
      """
      rm -f "$resource/$name" "$resource/$name.sign" "$resource/.$name.sign"
      [ ! -d "$resource" ] || rmdir --ignore-fail-on-non-empty "$resource"
      """;

  private final Session session;
  private final NodeConfiguration self;
  private final List<String> nodes;

  /** A parameter's value, under names that {@link Secrets#checkedName} has accepted. */
  public record Secret(String resource, String parameter, String value) {
    private String line() {
      String encoded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
      return String.join(" ", resource, parameter, Secrets.digest(value), encoded) + "\n";
    }
  }

  /** The copies on the other cluster nodes. Remote nodes receive values with each operation. */
  public SecretCopies(Session session, NodeConfiguration self, Element cib) {
    this.session = session;
    this.self = self;
    this.nodes =
        cib.child("configuration").stream()
            .flatMap(configuration -> NodeDefinition.all(configuration).stream())
            .filter(node -> node.kind() == NodeKind.MEMBER)
            .map(NodeDefinition::name)
            .filter(name -> !NodeName.same(name, self.node().value()))
            .toList();
  }

  /** Fails unless every node answers and can store secrets. */
  public void checkReach() throws AdminException {
    onAll(
        "",
        "",
        "Nothing was changed. Every node must be reachable by ssh without a password. Repeat the"
            + " command then, or remove a node that is gone for good.");
  }

  /** Returns when every node has the secret on its disk. */
  public void send(Secret secret) throws AdminException {
    onAll(RECEIVE, secret.line(), "The CIB was not changed. Repeat the command.");
  }

  /** Gives every node that can be reached these secrets, and takes all others away. */
  public void replaceAll(List<Secret> secrets) throws AdminException {
    List<String> kept = secrets.stream().map(s -> s.resource() + "/" + s.parameter()).toList();
    onAll(
        RECEIVE + assignment("kept", String.join("\n", kept)) + PRUNE,
        String.join("", secrets.stream().map(Secret::line).toList()),
        "Run cibsecret sync again when all nodes can be reached.");
  }

  public void remove(String resource, String parameter) throws AdminException {
    onAll(
        assignment("resource", resource) + assignment("name", parameter) + REMOVE,
        "",
        "The CIB no longer names the secret. Run cibsecret sync to remove the remaining files.");
  }

  private void onAll(String script, String input, String remedy) throws AdminException {
    List<String> failures = new ArrayList<>();
    for (String node : nodes) {
      try {
        run(node, script, input);
      } catch (AdminException e) {
        failures.add(node + " did not get the secrets; " + e.getMessage());
      }
    }
    if (!failures.isEmpty()) {
      throw new AdminException(Kind.ERROR, String.join("\n", failures), remedy);
    }
  }

  private void run(String node, String script, String input) throws AdminException {
    boolean local = isOnThisMachine(node);
    Path folder = Secrets.of(local ? neighbour(node) : self).folder();
    Shell.Result result =
        (local ? NodeShell.local(NodeShell.BRIEF) : remote(node))
            .run(assignment("folder", folder.toString()) + PREPARE + script, Shell.bytes(input));
    if (result.status() != 0) {
      List<String> lines = Splitter.on('\n').omitEmptyStrings().splitToList(result.err());
      throw new AdminException(
          Kind.ERROR, lines.isEmpty() ? "status " + result.status() : lines.getLast(), "");
    }
  }

  private NodeShell remote(String node) throws AdminException {
    String named = session.environment(PROGRAM_VARIABLE);
    return NodeShell.over(named.isEmpty() ? "ssh" : named, node, NodeShell.BRIEF);
  }

  private NodeConfiguration neighbour(String node) throws AdminException {
    Path own = Objects.requireNonNull(self.file().toAbsolutePath().getParent());
    Path file = own.resolveSibling(node).resolve("systole.xml");
    try {
      return NodeConfiguration.read(file);
    } catch (ConfigurationException e) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "it runs on this machine too, and its configuration is not " + file,
          "");
    }
  }

  /** A loopback address is of use to nodes of one machine alone. */
  private boolean isOnThisMachine(String node) {
    return self.engine().members().stream()
        .filter(member -> NodeName.same(member.node().value(), node))
        .anyMatch(member ->
            InetAddresses.isInetAddress(member.address())
                && InetAddresses.forString(member.address()).isLoopbackAddress());
  }

  private static String assignment(String variable, String value) {
    return variable + "=" + Shell.quoted(value) + "\n";
  }
}
