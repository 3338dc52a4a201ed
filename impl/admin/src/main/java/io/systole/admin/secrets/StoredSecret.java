package io.systole.admin.secrets;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.SettingWriter;
import io.systole.admin.status.WaitForIdle;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.options.NvPair;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One parameter whose value the nodes keep in files. Both {@code systole secret} and {@code
 * cibsecret} use this class.
 */
public final class StoredSecret {

  private static final String SET = "instance_attributes";
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  private final Session session;
  private final Secrets files;
  private final String resource;
  private final String parameter;

  interface FileWork<R> {
    R run() throws Secrets.SecretException;
  }

  public StoredSecret(Session session, String resource, String parameter) throws AdminException {
    this.session = session;
    this.files = files(session);
    this.resource = onFiles(() -> Secrets.checkedName(resource));
    this.parameter = onFiles(() -> Secrets.checkedName(parameter));
  }

  /** Copies this node's secrets to all others. Fails if one that the CIB needs is missing here. */
  public static void sync(Session session) throws AdminException {
    copies(session).replaceAll(SecretCopies.complete(files(session), session.cib().query("")));
  }

  /** The value on this node, whether its digest is right or not. */
  public String value() throws AdminException {
    return onFiles(() -> files.get(resource, parameter))
        .orElseThrow(() ->
            new AdminException(
                Kind.NO_SUCH,
                "this node has no secret " + name(),
                "Set it, or run 'systole secret sync' on a node that has it."));
  }

  /** The value on this node. Fails if the value does not match its digest. */
  public String checked() throws AdminException {
    return onFiles(() -> files.checked(resource, parameter));
  }

  /** Writes the secret's file on this node only. */
  public void setHere(String value) throws AdminException {
    var _ =
        onFiles(() -> {
          files.set(resource, parameter, value);
          return value;
        });
  }

  /** Removes the secret's file on this node only. */
  public void deleteHere() throws AdminException {
    var _ =
        onFiles(() -> {
          files.delete(resource, parameter);
          return parameter;
        });
  }

  public void set(String value) throws AdminException {
    requireNoPlainValue(cib());
    hide(value);
  }

  /** Moves the value from the CIB into files. */
  public void stash() throws AdminException {
    hide(plainValue(cib()));
  }

  /** Moves the secret's value from the nodes' files back into the CIB. */
  public void unstash() throws AdminException {
    requireSecret(cib());
    String value = checked();
    SecretCopies copies = reachAll();
    change(withValue(cib(), value));
    removeFiles(copies);
  }

  /** Removes the parameter and its files. */
  public void delete() throws AdminException {
    SecretCopies copies = reachAll();
    change(removal(cib()));
    removeFiles(copies);
  }

  void requireNoPlainValue(Element cib) throws AdminException {
    if (!inCib(cib).orElse(Secrets.ELSEWHERE).equals(Secrets.ELSEWHERE)) {
      throw new AdminException(
          Kind.EXISTS,
          name() + " has a value in the CIB",
          "Move it out of the CIB with 'systole secret stash' first.");
    }
  }

  String plainValue(Element cib) throws AdminException {
    String now = needed(cib);
    if (now.equals(Secrets.ELSEWHERE)) {
      throw new AdminException(Kind.EXISTS, name() + " is a secret already", "");
    }
    return now;
  }

  void requireSecret(Element cib) throws AdminException {
    if (!needed(cib).equals(Secrets.ELSEWHERE)) {
      throw new AdminException(Kind.NO_SUCH, name() + " is no secret", "");
    }
  }

  List<Element> withValue(Element cib, String value) throws AdminException {
    Draft draft = new Draft(cib, Optional.empty());
    SettingWriter.replaceParameter(draft, owner(cib), parameter, value);
    return CibEditCodec.write(
            CibChange.of(ImmutableList.copyOf(ConfigurationEdits.between(cib, draft.cib()))))
        .children();
  }

  /** The edits that remove the parameter from the CIB; none if its resource is already deleted. */
  List<Element> removal(Element cib) throws AdminException {
    Optional<Element> owner =
        onFiles(files::names).containsKey(resource)
            ? CibFragments.resource(cib, resource)
            : Optional.of(owner(cib));
    return owner.flatMap(one -> CibFragments.pair(one, SET, parameter)).stream()
        .map(pair ->
            Element.of("delete", "section", "resources")
                .plus(Element.of(NvPair.TAG, "id", pair.id())))
        .toList();
  }

  Optional<String> inCib(Element cib) throws AdminException {
    return CibFragments.pair(owner(cib), SET, parameter).flatMap(pair -> pair.attribute("value"));
  }

  String name() {
    return parameter + " of " + resource;
  }

  /**
   * This node's secret files. Only root and the cluster's user may use them, whatever the access
   * lists allow.
   */
  static Secrets files(Session session) throws AdminException {
    if (session.actsForAnother()) {
      throw new AdminException(
          Kind.NOT_ALLOWED,
          "only root and the cluster's user can work on secrets",
          "Run 'systole secret' on a node.");
    }
    return Secrets.of(session.configuration());
  }

  /**
   * Returns the object that copies secrets to the other nodes. The session must work on this node's
   * running cluster. Only while the local CIB manager is stopped may it use a CIB file instead.
   */
  static SecretCopies copies(Session session) throws AdminException {
    NodeConfiguration node = session.configuration();
    if (!session.isOfFile() || Files.exists(node.socket("cib"))) {
      session.requireOwnCluster();
    }
    return new SecretCopies(session, node, session.cib().query(""));
  }

  static <R> R onFiles(FileWork<R> work) throws AdminException {
    try {
      return work.run();
    } catch (Secrets.SecretException e) {
      String problem = String.valueOf(e.getMessage());
      throw Throwables.getRootCause(e) instanceof AccessDeniedException
          ? new AdminException(Kind.NOT_ALLOWED, problem, "Run this as root.")
          : new AdminException(Kind.NO_SUCH, problem, "");
    }
  }

  /** Writes the files on all nodes before changing the CIB: any node may then run the agent. */
  private void hide(String value) throws AdminException {
    SecretCopies copies = reachAll();
    setHere(value);
    copies.send(new SecretCopies.Secret(resource, parameter, value));
    change(withValue(cib(), Secrets.ELSEWHERE));
  }

  /**
   * Waits until the cluster is idle, and then removes the secret's files. The wait is needed
   * because monitors and stops may still use the secret.
   */
  private void removeFiles(SecretCopies copies) throws AdminException {
    if (session.cib().isLive()) {
      try {
        Element _ = session.await(new WaitForIdle.Idle(_ -> true, LONGEST_WAIT));
      } catch (AdminException e) {
        throw new AdminException(
            e.kind(),
            "the CIB is changed, but the files of the secret stay: " + e.getMessage(),
            "When the cluster is idle, remove them: 'systole secret delete --local',"
                + " then 'systole secret sync'.");
      }
    }
    deleteHere();
    copies.remove(resource, parameter);
  }

  private SecretCopies reachAll() throws AdminException {
    SecretCopies copies = copies(session);
    copies.checkReach();
    return copies;
  }

  private String needed(Element cib) throws AdminException {
    return inCib(cib)
        .orElseThrow(() ->
            new AdminException(
                Kind.NO_SUCH, resource + " has no parameter " + parameter + " in the CIB", ""));
  }

  private Element owner(Element cib) throws AdminException {
    return CibFragments.resource(cib, resource)
        .orElseThrow(
            () -> AdminException.noSuch("resource", resource, CibFragments.resourceIds(cib)));
  }

  private Element cib() throws AdminException {
    return session.cib().query("");
  }

  private void change(List<Element> edits) throws AdminException {
    if (!edits.isEmpty()) {
      session.cib().edit(edits.toArray(Element[]::new));
    }
  }
}
