package io.systole.admin.secrets;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.node.secrets.Secrets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The secrets that the CIB names or that nodes have, without their values. */
public record SecretList(ImmutableList<Entry> secrets) {

  /** The condition of a secret's file on one node. */
  public enum State {
    STORED,
    MISSING,
    /** The stored digest does not match the value. */
    DAMAGED,
    /** The file is intact, but its value differs from that of a node listed earlier. */
    DIFFERENT,
    UNREACHABLE
  }

  /**
   * One secret.
   *
   * @param used whether the CIB names the secret
   * @param nodes the state of the file on each node, this node first
   */
  public record Entry(
      String resource, String parameter, boolean used, ImmutableMap<String, State> nodes) {}

  public static SecretList ofThisNode(Session session) throws AdminException {
    return of(session, ImmutableMap.of());
  }

  /** Lists the secrets with the state of their files on all cluster nodes. */
  public static SecretList ofAllNodes(Session session) throws AdminException {
    Secrets _ = StoredSecret.files(session);
    return of(session, StoredSecret.copies(session).digests());
  }

  /** Whether each node has the same value for each secret that the CIB names. */
  public boolean isSound() {
    return secrets.stream()
        .filter(Entry::used)
        .allMatch(one -> one.nodes().values().stream().allMatch(state -> state == State.STORED));
  }

  private static SecretList of(
      Session session, Map<String, Optional<Map<SecretCopies.Name, String>>> others)
      throws AdminException {
    Map<String, Optional<Map<SecretCopies.Name, String>>> nodes = new LinkedHashMap<>();
    nodes.put(
        session.configuration().node().value(), Optional.of(digests(StoredSecret.files(session))));
    nodes.putAll(others);
    List<SecretCopies.Name> used = SecretCopies.named(session.cib().query(""));
    return new SecretList(
        Stream.concat(
                used.stream(),
                nodes.values().stream()
                    .flatMap(Optional::stream)
                    .flatMap(all -> all.keySet().stream()))
            .distinct()
            .sorted(
                Comparator.comparing(SecretCopies.Name::resource)
                    .thenComparing(SecretCopies.Name::parameter))
            .map(name ->
                new Entry(
                    name.resource(), name.parameter(), used.contains(name), states(name, nodes)))
            .collect(toImmutableList()));
  }

  /** The digest of each secret on this node; the empty string for a damaged secret. */
  private static Map<SecretCopies.Name, String> digests(Secrets files) throws AdminException {
    Map<SecretCopies.Name, String> digests = new HashMap<>();
    for (Map.Entry<String, String> one : StoredSecret.onFiles(files::names).entries()) {
      SecretCopies.Name name = new SecretCopies.Name(one.getKey(), one.getValue());
      // Fail here if the file is unreadable. The code below would report the secret as damaged.
      Optional<String> _ = StoredSecret.onFiles(() -> files.get(name.resource(), name.parameter()));
      try {
        digests.put(name, Secrets.digest(files.checked(name.resource(), name.parameter())));
      } catch (Secrets.SecretException damaged) {
        digests.put(name, "");
      }
    }
    return digests;
  }

  private static ImmutableMap<String, State> states(
      SecretCopies.Name name, Map<String, Optional<Map<SecretCopies.Name, String>>> nodes) {
    String first =
        nodes.values().stream()
            .flatMap(Optional::stream)
            .map(all -> all.getOrDefault(name, ""))
            .filter(one -> !one.isEmpty())
            .findFirst()
            .orElse("");
    return ImmutableMap.copyOf(
        Maps.transformValues(
            nodes,
            files -> files.map(all -> state(all.get(name), first)).orElse(State.UNREACHABLE)));
  }

  private static State state(@Nullable String digest, String first) {
    if (digest == null) {
      return State.MISSING;
    }
    if (digest.isEmpty()) {
      return State.DAMAGED;
    }
    return digest.equals(first) ? State.STORED : State.DIFFERENT;
  }
}
