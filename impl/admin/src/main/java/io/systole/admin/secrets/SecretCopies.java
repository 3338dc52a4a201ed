package io.systole.admin.secrets;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.NodesOnLocalhost;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Copies secrets to the other nodes. It uses ssh, as Pacemaker does, because the cluster's own
 * messages are not meant for secrets. Nodes of a cluster on one machine, such as a demo, have no
 * host names and are reached without ssh.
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
   * A script that reads one secret per line, and writes the files as {@link Secrets#set} does.
   * Using a script lets the copy work on nodes with an older version of Systole. Secret values
   * never appear in the arguments of a process.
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

  /**
   * A script that prints "resource/parameter/digest" for each secret. The digest comes from the
   * secret's {@code .sign} file, and is printed only if it matches the value. Pacemaker appends a
   * newline to values, so both forms are tried. The script fails if the folder is inaccessible.
   */
  private static final String LIST =
      """
      near=$folder; until [ -e "$near" ]; do near=$(dirname "$near"); done
      [ "$near" = "$folder" ] || [ ! -x "$near" ] || exit 0
      cd "$folder" || exit
      for file in */*; do
        case $file in *.sign) continue ;; esac
        [ -f "$file" ] || continue
        digest=; [ ! -f "$file.sign" ] || digest=$(tr -d ' \\n' <"$file.sign")
        { md5sum <"$file"; head -c -1 "$file" | md5sum; } | grep -qxF -- "$digest  -" || digest=
        echo "$file/$digest"
      done
      """;

  private final Session session;
  private final NodeConfiguration self;
  private final List<String> nodes;

  /** A secret with its value. Both names must have passed {@link Secrets#checkedName}. */
  public record Secret(String resource, String parameter, String value) {
    public Name name() {
      return new Name(resource, parameter);
    }

    @Override
    public String toString() {
      return "secret " + parameter + " of " + resource;
    }

    private String line() {
      String encoded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
      return String.join(" ", resource, parameter, Secrets.digest(value), encoded) + "\n";
    }
  }

  public record Name(String resource, String parameter) {}

  /**
   * Prepares to reach the other cluster nodes. Remote nodes are left out, since they receive
   * secrets with each operation.
   */
  public SecretCopies(Session session, NodeConfiguration self, Element cib) {
    this.session = session;
    this.self = self;
    Stream<String> ofCib =
        cib.child("configuration").stream()
            .flatMap(configuration -> NodeDefinition.all(configuration).stream())
            .filter(node -> node.kind() == NodeKind.MEMBER)
            .map(NodeDefinition::name);
    // Include the nodes that have never joined: the CIB lacks them, but they may run agents later.
    Stream<String> ofEngine = self.engine().members().stream().map(one -> one.node().value());
    Set<String> seen = new HashSet<>(Set.of(NodeName.key(self.node().value())));
    this.nodes =
        Stream.concat(ofCib, ofEngine).filter(name -> seen.add(NodeName.key(name))).toList();
  }

  /** The parameters that a CIB marks as secrets, whose values are stored in files. */
  public static List<Name> named(Element cib) {
    AttributeSets sets = new AttributeSets(cib);
    return cib.children("configuration").stream()
        .flatMap(Element::descendants)
        .filter(element -> element.is("primitive"))
        .flatMap(primitive ->
            sets.possible(primitive, SetKind.PARAMETERS)
                .filter(pair -> pair.attribute("value", "").equals(Secrets.ELSEWHERE))
                .map(pair -> new Name(primitive.id(), pair.attribute("name", ""))))
        .toList();
  }

  /** All secrets of a node. Fails if a secret is damaged, or the CIB names a missing secret. */
  public static ImmutableList<Secret> complete(Secrets secrets, Element cib) throws AdminException {
    try {
      for (Name name : named(cib)) {
        String _ = secrets.checked(name.resource(), name.parameter());
      }
      ImmutableList.Builder<Secret> all = ImmutableList.builder();
      for (Map.Entry<String, String> name : secrets.names().entries()) {
        String value = secrets.checked(name.getKey(), name.getValue());
        all.add(new Secret(name.getKey(), name.getValue(), value));
      }
      return all.build();
    } catch (Secrets.SecretException e) {
      throw new AdminException(Kind.NO_SUCH, String.valueOf(e.getMessage()), "");
    }
  }

  /** Writes secrets into the folder of one machine, which need not be a node yet. */
  public static void store(ScriptRunner machine, Path folder, List<Secret> secrets)
      throws AdminException {
    String _ =
        machine.must(
            assignment("folder", folder.toString()) + PREPARE + RECEIVE,
            ScriptRunner.bytes(lines(secrets)));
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
    send(List.of(secret));
  }

  public void send(List<Secret> secrets) throws AdminException {
    onAll(RECEIVE, lines(secrets), "The CIB was not changed. Repeat the command.");
  }

  /** Stores these secrets on every reachable node, and deletes all other secrets there. */
  public void replaceAll(List<Secret> secrets) throws AdminException {
    List<String> kept = secrets.stream().map(s -> s.resource() + "/" + s.parameter()).toList();
    onAll(
        RECEIVE + assignment("kept", String.join("\n", kept)) + PRUNE,
        lines(secrets),
        "Run 'systole secret sync' again when all nodes can be reached.");
  }

  public void remove(String resource, String parameter) throws AdminException {
    onAll(
        assignment("resource", resource) + assignment("name", parameter) + REMOVE,
        "",
        "The CIB no longer names the secret. Run 'systole secret sync' to remove the"
            + " remaining files.");
  }

  /**
   * Maps each other node to the digests of its secrets. A damaged secret has an empty digest. A
   * node that does not answer maps to an empty {@code Optional}, and the user gets a warning.
   */
  Map<String, Optional<Map<Name, String>>> digests() {
    Map<String, Optional<Map<Name, String>>> all = new LinkedHashMap<>();
    for (String node : nodes) {
      try {
        Map<Name, String> digests = new HashMap<>();
        run(node, LIST, "")
            .lines()
            .map(Splitter.on('/')::splitToList)
            .filter(parts -> parts.size() == 3)
            .forEach(parts -> digests.put(new Name(parts.get(0), parts.get(1)), parts.get(2)));
        all.put(node, Optional.of(digests));
      } catch (AdminException e) {
        session.caller().notices().accept("warning: " + node + ": " + e.getMessage());
        all.put(node, Optional.empty());
      }
    }
    return all;
  }

  private void onAll(String script, String input, String remedy) throws AdminException {
    List<String> failures = new ArrayList<>();
    for (String node : nodes) {
      try {
        String _ = run(node, PREPARE + script, input);
      } catch (AdminException e) {
        failures.add(node + " did not get the secrets; " + e.getMessage());
      }
    }
    if (!failures.isEmpty()) {
      throw new AdminException(Kind.ERROR, String.join("\n", failures), remedy);
    }
  }

  private String run(String node, String script, String input) throws AdminException {
    Optional<NodeConfiguration> neighbour = NodesOnLocalhost.find(self, node);
    Path folder = Secrets.of(neighbour.orElse(self)).folder();
    ScriptRunner.Result result =
        (neighbour.isPresent() ? NodeShell.local(NodeShell.BRIEF) : remote(node))
            .run(assignment("folder", folder.toString()) + script, ScriptRunner.bytes(input));
    if (result.status() != 0) {
      List<String> lines = Splitter.on('\n').omitEmptyStrings().splitToList(result.err());
      throw new AdminException(
          Kind.ERROR, lines.isEmpty() ? "status " + result.status() : lines.getLast(), "");
    }
    return result.out();
  }

  private NodeShell remote(String node) throws AdminException {
    String named = session.environment(PROGRAM_VARIABLE);
    return NodeShell.over(named.isEmpty() ? "ssh" : named, node, NodeShell.BRIEF);
  }

  private static String lines(List<Secret> secrets) {
    return String.join("", secrets.stream().map(Secret::line).toList());
  }

  private static String assignment(String variable, String value) {
    return variable + "=" + ScriptRunner.quoted(value) + "\n";
  }
}
