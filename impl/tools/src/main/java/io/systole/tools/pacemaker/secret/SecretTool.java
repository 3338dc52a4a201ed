package io.systole.tools.pacemaker.secret;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibFragments;
import io.systole.admin.access.WaitForIdle;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.SettingWriter;
import io.systole.admin.secrets.SecretCopies;
import io.systole.cib.CibChange;
import io.systole.cib.CibEdit;
import io.systole.cib.CibEditCodec;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.SecretInput;
import io.systole.tools.ToolException;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code cibsecret}: keeps the values of sensitive parameters out of the CIB. */
public final class SecretTool implements PacemakerCommand {

  private static final String SET = "instance_attributes";

  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  /** In the place of a value. */
  private static final String FROM_INPUT = "-";

  /** The subject of one command line. */
  private record Work(
      Context context,
      NodeConfiguration node,
      Secrets secrets,
      boolean cibToo,
      String resource,
      String parameter) {}

  @Override
  public String name() {
    return "cibsecret";
  }

  @Override
  public String summary() {
    return "Keep sensitive parameters out of the CIB: set RESOURCE PARAMETER; get, check, stash,"
        + " unstash or delete RESOURCE PARAMETER; sync. The value is asked for, or read from"
        + " standard input. It may also be given as an argument, which other users can see.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions().flag("C", "no-cib", "Neither read nor change the CIB.").get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    List<String> words = line.getArgList();
    String command = words.isEmpty() ? "" : words.getFirst();
    boolean hasValue = command.equals("set") && words.size() == 4;
    int expected = hasValue ? 4 : command.equals("sync") ? 1 : 3;
    if (words.size() != expected) {
      throw AdminException.usage(
          "'" + String.join(" ", words) + "' is no command", "See: cibsecret --help");
    }
    NodeConfiguration node = context.configuration();
    Secrets secrets = Secrets.of(node);
    boolean cibToo = !line.hasOption("no-cib");
    try {
      if (command.equals("sync")) {
        sync(context, node, secrets);
      } else {
        String resource = Secrets.checkedName(words.get(1));
        String parameter = Secrets.checkedName(words.get(2));
        carryOut(new Work(context, node, secrets, cibToo, resource, parameter), command, words);
      }
      return ExitCode.OK;
    } catch (Secrets.SecretException e) {
      throw new AdminException(Kind.NO_SUCH, String.valueOf(e.getMessage()), "");
    }
  }

  private static void carryOut(Work work, String command, List<String> words)
      throws AdminException, Secrets.SecretException {
    switch (command) {
      case "get" -> work.context().terminal().document(value(work) + "\n");
      case "check" -> {
        String _ = work.secrets().checked(work.resource(), work.parameter());
      }
      case "set" -> set(work, newValue(words));
      case "stash" -> stash(work);
      case "unstash" -> unstash(work);
      case "delete" -> delete(work);
      default ->
          throw AdminException.usage(
              "there is no command '" + command + "'",
              "There are: set, get, check, stash, unstash, delete, sync.");
    }
  }

  private static String newValue(List<String> words) throws AdminException {
    return words.size() == 4 && !words.get(3).equals(FROM_INPUT)
        ? words.get(3)
        : SecretInput.read("Value of " + words.get(2) + " of " + words.get(1));
  }

  private static String value(Work work) throws AdminException, Secrets.SecretException {
    return work.secrets()
        .get(work.resource(), work.parameter())
        .orElseThrow(() ->
            new AdminException(
                Kind.NO_SUCH,
                "this node has no secret " + work.parameter() + " of " + work.resource(),
                "Set it, or copy the secrets of another node by cibsecret sync there."));
  }

  private static void set(Work work, String value) throws AdminException, Secrets.SecretException {
    if (!work.cibToo()) {
      work.secrets().set(work.resource(), work.parameter(), value);
      return;
    }
    if (!inCib(work).orElse(Secrets.ELSEWHERE).equals(Secrets.ELSEWHERE)) {
      throw new AdminException(
          Kind.EXISTS,
          work.parameter() + " of " + work.resource() + " has a value in the CIB",
          "Move it out of the CIB with cibsecret stash, and set it then.");
    }
    hide(work, value);
  }

  private static void stash(Work work) throws AdminException, Secrets.SecretException {
    String now = needed(work);
    if (now.equals(Secrets.ELSEWHERE)) {
      throw new AdminException(
          Kind.EXISTS, work.parameter() + " of " + work.resource() + " is a secret already", "");
    }
    hide(work, now);
  }

  /** Any node may run the agent as soon as the CIB names the secret, so the CIB comes last. */
  private static void hide(Work work, String value) throws AdminException, Secrets.SecretException {
    SecretCopies copies = reachAll(work);
    work.secrets().set(work.resource(), work.parameter(), value);
    copies.send(new SecretCopies.Secret(work.resource(), work.parameter(), value));
    putIntoCib(work, Secrets.ELSEWHERE);
  }

  private static void unstash(Work work) throws AdminException, Secrets.SecretException {
    if (!needed(work).equals(Secrets.ELSEWHERE)) {
      throw new AdminException(
          Kind.NO_SUCH, work.parameter() + " of " + work.resource() + " is no secret", "");
    }
    String value = work.secrets().checked(work.resource(), work.parameter());
    SecretCopies copies = reachAll(work);
    putIntoCib(work, value);
    removeFiles(work, copies);
  }

  private static void delete(Work work) throws AdminException, Secrets.SecretException {
    if (!work.cibToo()) {
      work.secrets().delete(work.resource(), work.parameter());
      return;
    }
    SecretCopies copies = reachAll(work);
    removeFromCib(work);
    removeFiles(work, copies);
  }

  /** Monitors and the stop use the old parameters until the cluster has acted on the change. */
  private static void removeFiles(Work work, SecretCopies copies)
      throws AdminException, Secrets.SecretException {
    if (work.context().cib().isLive()) {
      try {
        WaitForIdle.await(work.context().cluster(), LONGEST_WAIT);
      } catch (AdminException e) {
        throw new ToolException(
            ExitCode.of(e),
            "the CIB is changed, but the files of the secret stay: " + e.getMessage(),
            "When the cluster is idle, remove them: cibsecret -C delete, then cibsecret sync.");
      }
    }
    work.secrets().delete(work.resource(), work.parameter());
    copies.remove(work.resource(), work.parameter());
  }

  private static SecretCopies reachAll(Work work) throws AdminException {
    SecretCopies copies = copies(work.context(), work.node());
    copies.checkReach();
    return copies;
  }

  /** The files are those of this node's cluster, so no other CIB may decide about them. */
  private static SecretCopies copies(Context context, NodeConfiguration node)
      throws AdminException {
    if (!context.isOfFile() || Files.exists(node.socket("cib"))) {
      context.requireOwnCluster();
    }
    return new SecretCopies(context, node, context.cib().query(""));
  }

  private static String needed(Work work) throws AdminException {
    if (!work.cibToo()) {
      throw AdminException.usage("this command is about the CIB", "Leave -C out.");
    }
    return inCib(work)
        .orElseThrow(() ->
            new AdminException(
                Kind.NO_SUCH,
                work.resource() + " has no parameter " + work.parameter() + " in the CIB",
                ""));
  }

  private static Optional<String> inCib(Work work) throws AdminException {
    return CibFragments.pair(resource(work, cib(work)), SET, work.parameter())
        .flatMap(pair -> pair.attribute("value"));
  }

  private static void putIntoCib(Work work, String value) throws AdminException {
    Element cib = cib(work);
    Draft draft = new Draft(cib, Optional.empty());
    SettingWriter.replaceParameter(draft, resource(work, cib), work.parameter(), value);
    List<CibEdit> edits = ConfigurationEdits.between(cib, draft.cib());
    if (!edits.isEmpty()) {
      change(
          work,
          CibEditCodec.write(CibChange.of(ImmutableList.copyOf(edits)))
              .children()
              .toArray(Element[]::new));
    }
  }

  private static void removeFromCib(Work work) throws AdminException, Secrets.SecretException {
    // The files of a resource that was deleted can still be removed.
    Optional<Element> pair =
        work.secrets().names().containsKey(work.resource())
            ? CibFragments.resource(cib(work), work.resource())
                .flatMap(resource -> CibFragments.pair(resource, SET, work.parameter()))
            : CibFragments.pair(resource(work, cib(work)), SET, work.parameter());
    if (pair.isPresent()) {
      change(
          work,
          Element.of("delete", "section", "resources")
              .plus(Element.of("nvpair", "id", pair.get().id())));
    }
  }

  private static Element cib(Work work) throws AdminException {
    return work.context().cib().query("");
  }

  private static void change(Work work, Element... edits) throws AdminException {
    work.context().cib().edit(edits);
  }

  private static Element resource(Work work, Element cib) throws AdminException {
    return CibFragments.resource(cib, work.resource())
        .orElseThrow(() -> noSuch(work, CibFragments.resourceIds(cib)));
  }

  private static AdminException noSuch(Work work, ImmutableList<String> known) {
    return AdminException.noSuch("resource", work.resource(), known);
  }

  /** A node that lacks a secret, such as a new one, must not take it from the others. */
  private static void sync(Context context, NodeConfiguration node, Secrets secrets)
      throws AdminException {
    SecretCopies copies = copies(context, node);
    copies.replaceAll(SecretCopies.complete(secrets, context.cib().query("")));
  }
}
