package io.systole.setup.takeover;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.base.Stopwatch;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.NodeState;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.NvPair;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Resource;
import io.systole.setup.nodes.UninterruptibleStepRunner;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Carries out the steps of a {@link TakeoverJournal}, from Pacemaker to Systole or back. Both
 * directions use commands such as {@code cibadmin}, which both managers provide. The PATH finds the
 * command of the manager that currently runs the node.
 */
public record Takeover(
    Consumer<String> progress, ScriptRunner here, ImmutableList<NodeShell> nodes, boolean force) {
  public static final String QUERY = "cibadmin --query";

  private static final String WAIT = "crm_resource --wait --timeout=600s";

  /**
   * The most attempts at a step. The limit leaves a margin, because one restart of a node can
   * already cause two failures: one when the node leaves, and one when it rejoins.
   */
  private static final int ATTEMPTS = 4;

  /** A failed step is not retried once its attempts have taken this long. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * A script that waits until all nodes have joined. It polls, since Pacemaker sends no event for a
   * join. Joining can be slow: Pacemaker waits 20 s before it replaces a missing DC.
   */
  private static final String AWAIT_NODES =
      """
      for try in $(seq 600); do
        joined=$(cibadmin -Q -o status 2>/dev/null | grep -v remote_node= |
          grep -c '<node_state .* join="member"' || true)
        [ "$joined" != "$count" ] || exit 0
        sleep 0.3
      done
      crm_mon -1 >&2 || true
      echo 'not all nodes have joined' >&2; exit 1
      """;

  /** The node attributes that are not copied, because each cluster manager sets them itself. */
  private static final Pattern OWN =
      Pattern.compile("shutdown|terminate|#feature-set|#health-systole.*");

  public void run(TakeoverJournal begun) throws AdminException {
    TakeoverJournal journal = begun;
    for (journal.store(); journal.next() != TakeoverJournal.Step.DONE; journal.store()) {
      progress.accept("step: " + Ascii.toLowerCase(journal.next().name()));
      take(journal);
      journal =
          journal.advanced(
              journal.next() == TakeoverJournal.Step.FREEZE ? frozen() : journal.cib());
    }
  }

  /**
   * Runs the takeover's next step. A step can fail while a node's daemons restart, so a failed step
   * is retried once all nodes have joined again. Retrying is safe, because the cluster does not
   * move or restart services during a takeover.
   */
  void take(TakeoverJournal journal) throws AdminException {
    Stopwatch since = Stopwatch.createStarted();
    for (int attempt = 1; ; attempt++) {
      try {
        attempt(journal);
        return;
      } catch (AdminException e) {
        boolean patient = attempt < ATTEMPTS && since.elapsed().compareTo(PATIENCE) < 0;
        if (!patient || e.kind() != Kind.ERROR || !journal.next().asksTheManager()) {
          throw e;
        }
        progress.accept(String.valueOf(e.getMessage()));
        e.remedy().lines().forEach(line -> progress.accept("  " + line));
        progress.accept("trying again when all nodes have joined");
        awaitNodes();
      }
    }
  }

  private void attempt(TakeoverJournal journal) throws AdminException {
    switch (journal.next()) {
      case FREEZE, REFREEZE -> maintain(true);
      case STOP -> onAll(PacemakerOrSystole.STOP_BOTH);
      case PREPARE -> onAll(journal.to().prepare(TakeoverJournal.FOLDER.resolve(journal.id())));
      case START -> {
        onAll("systemctl enable --now " + journal.to().unit());
        awaitNodes();
      }
      case LOAD -> load(journal);
      case CONNECT -> connect(journal);
      case COMPARE -> compare(journal);
      case THAW -> maintain(journal.maintenance());
      case DONE -> throw new IllegalStateException("nothing follows the last step");
    }
  }

  private void awaitNodes() throws AdminException {
    String _ = here.must("count=" + nodes.size() + "\n" + AWAIT_NODES);
  }

  private void maintain(boolean on) throws AdminException {
    String _ = here.must("crm_attribute --name maintenance-mode --update " + on + "; " + WAIT);
  }

  /**
   * Reads the CIB. Fails if a running resource is still managed, because that resource would be
   * stopped together with the old cluster manager.
   */
  private Element frozen() throws AdminException {
    Element cib = here.document(QUERY);
    for (Resource resource : Services.present(cib).resources()) {
      if (resource.status().managed() && !resource.status().running().isEmpty()) {
        throw new AdminException(
            Kind.UNSAFE,
            resource.id() + " is managed in spite of maintenance-mode",
            "Remove the setting or rule that overrides it.");
      }
    }
    return cib;
  }

  private void onAll(String script) throws AdminException {
    for (NodeShell node : nodes) {
      new UninterruptibleStepRunner(progress).run(node, script);
    }
  }

  /** Loads the old CIB. Node attributes and tickets come first, as the first plan needs them. */
  private void load(TakeoverJournal journal) throws AdminException {
    String _ = here.must("sh -e", ScriptRunner.bytes(statusScript(journal.cib())));
    configure(configuration(journal));
  }

  /** Connects and probes the remote nodes, by turning maintenance mode off and then on again. */
  private void connect(TakeoverJournal journal) throws AdminException {
    Element frozen = configuration(journal);
    configure(frozen);
    String _ = here.must(WAIT);
    refuse(TakeoverChecks.planOfConnecting(here.document(QUERY)), "connecting to the remote nodes");
    configure(RemoteNodeHandover.connecting(frozen));
    String _ = here.must(WAIT);
    configure(frozen);
    String _ = here.must("sh -e", ScriptRunner.bytes(lines(attributeUpdates(journal.cib(), true))));
  }

  /** The old manager's CIB, still in maintenance mode, adapted for the manager that takes over. */
  private Element configuration(TakeoverJournal journal) throws AdminException {
    String version =
        Services.present(here.document(QUERY)).options().text(ClusterOption.DC_VERSION);
    return TakeoverChecks.withOptions(
        journal.to().reading(journal.cib()), pair -> translated(pair, version));
  }

  private void configure(Element cib) throws AdminException {
    String _ =
        here.must(
            "cibadmin --replace --scope configuration --xml-pipe",
            ScriptRunner.bytes(Xml.write(cib.child("configuration").orElseThrow())));
  }

  /** Renames an option so that Pacemaker and Systole both know it. Updates {@code dc-version}. */
  private static Element translated(Element pair, String version) {
    String name = pair.attribute("name", "");
    if (name.equals(ClusterOption.DC_VERSION.word())) {
      return pair.with("value", version);
    }
    return Arrays.stream(ClusterOption.values())
        .filter(option -> option.word().equals(name))
        .flatMap(option -> option.facts().olderNames().stream())
        .findFirst()
        .map(older -> pair.with("name", older))
        .orElse(pair);
  }

  static String statusScript(Element cib) {
    Element root =
        Element.builder("cib")
            .attributes(
                Maps.filterKeys(
                    cib.attributes(), name -> name.matches("validate-with|remote-.*-port")))
            .build();
    List<String> commands = new ArrayList<>();
    commands.add("cibadmin --modify --xml-text " + ScriptRunner.quoted(Xml.write(root)));
    cib.at("status", "tickets")
        .ifPresent(tickets ->
            commands.add(
                "cibadmin --modify --allow-create --scope status --xml-text "
                    + ScriptRunner.quoted(Xml.write(Element.of("status").plus(tickets)))));
    commands.addAll(attributeUpdates(cib, false));
    return lines(commands);
  }

  private static String lines(List<String> commands) {
    return String.join("\n", commands) + "\n";
  }

  /**
   * The commands that restore the transient attributes of cluster nodes or of remote nodes. Run
   * those for remote nodes only after the takeover has connected to these nodes.
   */
  private static List<String> attributeUpdates(Element cib, boolean ofRemoteNodes) {
    List<String> commands = new ArrayList<>();
    for (NodeState state : NodeState.in(cib.child("status").orElseThrow())) {
      if (state.isRemote() == ofRemoteNodes) {
        state.transientSets().forEach(set -> commands.addAll(updates(state.element(), set)));
      }
    }
    return commands;
  }

  private static List<String> updates(Element state, Element set) {
    return set.children(NvPair.TAG).stream()
        .filter(pair -> pair.has("value") && !OWN.matcher(pair.attribute("name", "")).matches())
        .map(pair ->
            lenientFormat(
                "attrd_updater --node=%s --name=%s --update=%s%s",
                ScriptRunner.quoted(state.attribute("uname", "")),
                ScriptRunner.quoted(pair.attribute("name", "")),
                ScriptRunner.quoted(pair.attribute("value", "")),
                set.is("utilization") ? " --utilization" : ""))
        .toList();
  }

  private void compare(TakeoverJournal journal) throws AdminException {
    List<String> differences = differences(journal);
    if (!differences.isEmpty()) {
      // The old and new state may differ because a node is offline. Wait, and compare again.
      awaitNodes();
      differences = differences(journal);
    }
    refuse(differences, "the end of the maintenance");
  }

  private void refuse(List<String> changes, String cause) throws AdminException {
    changes.forEach(progress);
    if (!changes.isEmpty() && !force) {
      throw new AdminException(
          Kind.UNSAFE,
          cause + " would change something",
          "Remove the cause, or accept it with --force.");
    }
  }

  private List<String> differences(TakeoverJournal journal) throws AdminException {
    String _ = here.must(WAIT);
    return TakeoverChecks.differences(journal.cib(), here.document(QUERY));
  }
}
