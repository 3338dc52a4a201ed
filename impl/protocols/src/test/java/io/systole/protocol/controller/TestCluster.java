package io.systole.protocol.controller;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.Epoch;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.leadership.TermDecision;
import io.systole.protocol.leadership.Votes;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Controllers on a bus that delivers at once and in one order. They share one CIB and one table of
 * attributes. Executors obey every order, and the fencer succeeds unless the test makes it fail.
 * All events are recorded for comparison with the expected ones.
 */
public final class TestCluster {

  /** The time that schedulers receive, in seconds since 1970. */
  static final long NOW = 1_700_000_000;

  public final TreeMap<NodeName, Node> nodes = new TreeMap<>();
  public final List<String> story = new ArrayList<>();
  public final TreeSet<NodeName> reachable = new TreeSet<>();
  public final TreeSet<NodeName> members = new TreeSet<>();
  final TreeMap<NodeName, Map<String, String>> attributes = new TreeMap<>();
  boolean attributesAreKnown; // so their managers report no change
  private final TreeMap<NodeName, Element> histories = new TreeMap<>();
  final Deque<Runnable> queue = new ArrayDeque<>();
  private final int expected;
  private Epoch term = new Epoch(0, node(1));
  private Epoch seen = term;
  private Optional<Survivors> survivors = Optional.empty();
  private long views;
  private long replicas;
  private boolean synchronised;

  /** Whether half of the nodes are quorate. */
  boolean arbiter;

  /** Whether any one node is quorate. */
  boolean lastManStanding;

  /** The votes on the disk of each node; empty if they can't be read. */
  final TreeMap<NodeName, Optional<Votes>> votes = new TreeMap<>();

  boolean votesCanBeStored = true;

  /** Members whose controllers receive nothing from the group. */
  final TreeSet<NodeName> paused = new TreeSet<>();

  /** Nodes whose executors send no history. */
  final TreeSet<NodeName> withoutExecutor = new TreeSet<>();

  /** Of the last round. */
  TermDecision decision = TermDecision.OF_QUORUM;

  public Cib cib;
  public boolean executorsAnswer = true;
  boolean replicasAnswer = true;
  public boolean fencingSucceeds = true;
  boolean fencerDeclines;
  boolean fencerAnswers = true;
  OrderAdmissionLimits.Places places = NodeActionLimits.UNREPORTED;
  public Function<Element, Element> scheduler = cib -> TestGraphs.graph();

  /** One node's controller and its environment. */
  public final class Node {
    final NodeName name;
    final MachineRunner<ControllerState, ControllerEvent, ControllerEffect> runner;

    /** The running timers, with their durations. */
    final TreeMap<Timer, Duration> timers = new TreeMap<>();

    public final List<ControllerEffect> heldBack = new ArrayList<>();
    Optional<String> left = Optional.empty();

    /** The devices last sent to its fencer. */
    public Element devices = Element.of("devices");

    Node(NodeName name, long incarnation) {
      this.name = name;
      TreeMap<NodeName, String> ids = new TreeMap<>();
      for (int i = 1; i <= expected; i++) {
        ids.put(new NodeName("n" + i), Integer.toString(i));
      }
      ControllerConstants constants =
          new ControllerConstants(
              name,
              ImmutableSortedMap.copyOf(ids),
              "run-" + name + "-" + incarnation,
              Duration.ZERO,
              Duration.ZERO,
              ImmutableSortedMap.of(),
              lastManStanding || arbiter,
              places);
      this.runner =
          new MachineRunner<>(
              "controller",
              name,
              incarnation,
              new Controller(constants),
              ControllerState.initial(name, votes.getOrDefault(name, Optional.of(Votes.NONE))),
              ControllerInvariants.of(name),
              Trace.NONE);
    }

    public ControllerState state() {
      return runner.state();
    }

    public Optional<Refusal> happen(ControllerEvent event) {
      var result = runner.step(event, new StepCause.Local(event.getClass().getSimpleName()));
      for (ControllerEffect effect : result.step().effects()) {
        carryOut(this, effect);
      }
      return result.step().refusal();
    }
  }

  public TestCluster(int expected) {
    this.expected = expected;
    this.cib = Cib.empty();
  }

  public static NodeName node(int number) {
    return new NodeName("n" + number);
  }

  public Node at(int number) {
    return requireNonNull(nodes.get(node(number)), "no node " + number);
  }

  /** Starts the controllers of these nodes, which then see each other in one view. */
  public TestCluster start(int... numbers) {
    for (int number : numbers) {
      boot(number, 1);
    }
    formView();
    return this;
  }

  void boot(int number, long incarnation) {
    NodeName name = node(number);
    Node node = new Node(name, incarnation);
    nodes.put(name, node);
    reachable.add(name);
    members.add(name);
    for (LocalDaemon service : LocalDaemon.values()) {
      node.happen(new ControllerEvent.Connected(service));
    }
    node.happen(new ControllerEvent.CibChanged(cib, NOW));
    node.happen(new ControllerEvent.AttributesTold(TestAttributes.copy(attributes)));
  }

  /** The process of the controller is gone; the machine is still there. */
  public void killController(int number) {
    nodes.remove(node(number));
    members.remove(node(number));
    note("n" + number + "'s controller is killed");
    formView();
  }

  public void restartController(int number, long incarnation) {
    note("n" + number + "'s controller is back");
    boot(number, incarnation);
    formView();
  }

  /** The whole machine is gone. */
  public void crash(int number) {
    nodes.remove(node(number));
    members.remove(node(number));
    reachable.remove(node(number));
    attributes.remove(node(number));
    histories.remove(node(number));
    note("n" + number + " crashes");
    formView();
  }

  void formView() {
    replicas = views + 1;
    synchronised = false;
    formViewOfControllers();
  }

  private void formViewOfControllers() {
    views++;
    int quorum = arbiter || expected == 2 ? expected / 2 : expected / 2 + 1;
    quorum = lastManStanding ? 1 : quorum;
    View view =
        new View(
            new ViewId(views, reachable.first()),
            ImmutableSortedSet.copyOf(reachable),
            ImmutableSortedSet.copyOf(members),
            quorum,
            reachable.size() >= quorum);
    queue.clear();
    for (Node node : listeners()) {
      node.happen(new ControllerEvent.ViewChanged(view));
      node.happen(cibState());
    }
    run();
  }

  /** The controller of a lone node is restarted; the replicas' view stays. */
  void restartInPlace(int number, long incarnation) {
    note("n" + number + "'s controller is restarted");
    boot(number, incarnation);
    formViewOfControllers();
  }

  /** The replicas' view alone changes, as when a CIB manager is restarted. */
  void desynchronise() {
    replicas = ++views;
    synchronised = false;
    note("the replicas' view changes");
    nodes.values().forEach(node -> node.happen(cibState()));
    run();
  }

  private ControllerEvent.CibStateChanged cibState() {
    return new ControllerEvent.CibStateChanged(
        new HeldCib(
            new CibSummary(term, cib.version(), true, cib.digest()), new ViewId(replicas, node(1))),
        seen,
        synchronised,
        survivors);
  }

  /** Lets happen what is under way, until nothing is. */
  public void run() {
    int steps = 0;
    while (!queue.isEmpty()) {
      queue.remove().run();
      if (++steps > 20_000) {
        throw new IllegalStateException("no end: " + Joiner.on('\n').join(lastLines(40)));
      }
    }
  }

  public List<String> lastLines(int count) {
    return story.subList(Math.max(0, story.size() - count), story.size());
  }

  /** Fires a timer that runs on a node. */
  public Optional<Refusal> fire(int number, Timer timer) {
    if (at(number).timers.remove(timer) == null) {
      throw new IllegalArgumentException(timer + " does not run: " + at(number).timers);
    }
    note("n" + number + ": " + timer + " runs out");
    Optional<Refusal> refusal = at(number).happen(new ControllerEvent.TimerFired(timer));
    run();
    return refusal;
  }

  public void happen(int number, ControllerEvent event) {
    at(number).happen(event);
    run();
  }

  void note(String line) {
    story.add(line);
  }

  public Node dc() {
    return nodes.values().stream()
        .filter(node -> node.state().dc().isPresent())
        .reduce((one, other) -> {
          throw new IllegalStateException("two DCs: " + one.name + " and " + other.name);
        })
        .orElseThrow();
  }

  private void carryOut(Node node, ControllerEffect effect) {
    switch (effect) {
      case ControllerEffect.Multicast multicast -> multicast(node, multicast.message());
      case ControllerEffect.AnnounceEpoch announced -> {
        note(node.name + " opens epoch " + announced.epoch());
        toAll(new ControllerEvent.EpochSeen(announced.epoch()));
      }
      case ControllerEffect.EnterGroups _ -> enter(node);
      case ControllerEffect.LeaveGroups leave -> {
        note(node.name + " stands aside: " + leave.reason());
        members.remove(node.name);
        formViewAtRest();
      }
      case ControllerEffect.StartTimer start -> node.timers.put(start.timer(), start.after());
      case ControllerEffect.CancelTimer cancel -> node.timers.remove(cancel.timer());
      case ControllerEffect.ProposeEdits propose -> queue.add(() -> propose(node, propose));
      case ControllerEffect.SynchroniseCib synchronise -> {
        decision = synchronise.decision();
        String whose = synchronise.quorate() ? "everybody's" : "its part's";
        note(node.name + " has the CIB of " + synchronise.source() + " made " + whose);
        if (!replicasAnswer) {
          return;
        }
        queue.add(() -> {
          seen = synchronise.epoch();
          term = synchronise.quorate() ? seen : term;
          survivors = decision.leads() ? decision.keepers().flatMap(Keepers::survivors) : survivors;
          synchronised = true;
          nodes.values().forEach(each -> each.happen(cibState()));
          tell(node, new ControllerEvent.CibSynchronised(synchronise.epoch()));
        });
      }
      case ControllerEffect.StoreVotes store -> queue.add(() -> store(node, store.votes()));
      case ControllerEffect.AskScheduler ask -> {
        note(node.name + " asks the scheduler");
        Element graph = scheduler.apply(ask.cib());
        queue.add(() -> tell(node, new ControllerEvent.Scheduled(ask.number(), graph, NOW)));
      }
      case ControllerEffect.Execute execute -> execute(node, execute);
      case ControllerEffect.CancelOperation cancel ->
          queue.add(() -> tell(node, new ControllerEvent.OperationCancelled(cancel.key())));
      case ControllerEffect.ForgetFailure forget ->
          note(node.name + " forgets the failure of " + forget.resource());
      case ControllerEffect.AskHistory _ -> {
        if (!withoutExecutor.contains(node.name)) {
          queue.add(() -> tell(node, new ControllerEvent.HistoryTold(history(node))));
        }
      }
      case ControllerEffect.Warn warn -> note(node.name + " warns: " + warn.text());
      case ControllerEffect.PushDevices push -> node.devices = push.devices();
      case ControllerEffect.Fence fence -> fence(node, fence);
      case ControllerEffect.FenceEarly early -> fenceEarly(node, early.fence());
      case ControllerEffect.UpdateAttribute update -> queue.add(() -> update(update));
      case ControllerEffect.PurgeAttributes purge -> {
        note(purge.node() + "'s attributes are purged");
        TestAttributes.deletions(purge.node(), attributes).forEach(this::update);
      }
      case ControllerEffect.StopAtOnce stop -> {
        node.left = Optional.of(stop.reason());
        note(node.name + (stop.panic() ? " panics: " : " stops at once: ") + stop.reason());
      }
      case ControllerEffect.EndMisconfigured end -> note(node.name + " ends: " + end.reason());
      case ControllerEffect.LeaveCompleted leave -> {
        node.left = Optional.of(leave.reason());
        note(node.name + " may leave: " + leave.reason());
      }
    }
  }

  private void enter(Node node) {
    if (members.add(node.name)) {
      formViewAtRest();
    }
  }

  /** A new view drops what is under way, also the answers of a node's own daemons. */
  private void formViewAtRest() {
    queue.add(() -> {
      if (queue.isEmpty()) {
        formViewOfControllers();
      } else {
        formViewAtRest();
      }
    });
  }

  /** The controllers that receive the messages of the group. */
  private ImmutableList<Node> listeners() {
    return nodes.values().stream()
        .filter(node -> members.contains(node.name) && !paused.contains(node.name))
        .collect(ImmutableList.toImmutableList());
  }

  private void store(Node node, Votes stored) {
    if (votesCanBeStored) {
      votes.put(node.name, Optional.of(stored));
    }
    tell(
        node,
        votesCanBeStored
            ? new ControllerEvent.VotesStored(stored)
            : new ControllerEvent.VotesNotStored());
  }

  private void multicast(Node sender, ControllerMessage message) {
    queue.add(() -> {
      note(sender.name + " says " + Story.of(message));
      for (Node node : listeners()) {
        node.happen(new ControllerEvent.MessageDelivered(sender.name, message));
      }
    });
  }

  private void toAll(ControllerEvent event) {
    queue.add(() -> ImmutableList.copyOf(nodes.values()).forEach(node -> node.happen(event)));
  }

  private void tell(Node node, ControllerEvent event) {
    if (nodes.containsValue(node)) {
      node.happen(event);
    }
  }

  private void propose(Node node, ControllerEffect.ProposeEdits propose) {
    EditResult result = CibEdits.apply(cib, propose.edits());
    switch (result) {
      case EditResult.Applied applied -> {
        changeCib(applied.cib());
        tell(node, new ControllerEvent.EditsAccepted(propose.number(), cib.version()));
      }
      case EditResult.Refused refused ->
          throw new IllegalStateException(
              node.name + " proposed " + propose.edits() + ": " + refused.reason());
    }
  }

  /** Somebody changes the CIB. */
  public void changeCib(Cib changed) {
    cib = changed;
    ImmutableList.copyOf(nodes.values())
        .forEach(each -> each.happen(new ControllerEvent.CibChanged(cib, NOW)));
  }

  private void execute(Node node, ControllerEffect.Execute execute) {
    note(node.name + " executes " + execute.operation().attribute("operation_key", ""));
    if (executorsAnswer) {
      queue.add(() -> finish(node, execute, execute.key().targetRc()));
    } else {
      node.heldBack.add(execute);
    }
  }

  /** An operation ends on a node's executor. */
  public void finish(Node node, ControllerEffect.Execute execute, int rc) {
    Element result = TestResults.result(node.name, execute.operation(), execute.key(), rc);
    Element others = history(node).withoutChildren(resource -> resource.id().equals(result.id()));
    histories.put(node.name, others.plus(result));
    tell(node, new ControllerEvent.Executed(execute.key(), rc, result));
  }

  /** The executor's history has an operation as running from now on. */
  void showAsPending(Node node, ControllerEffect.Execute execute) {
    histories.put(node.name, history(node).plus(TestResults.pending(node.name, execute)));
  }

  /** An executor's history outlives the controller. */
  private Element history(Node node) {
    return histories.getOrDefault(node.name, Element.of("lrm_resources"));
  }

  private void fence(Node node, ControllerEffect.Fence fence) {
    note(node.name + " has " + fence.target() + " fenced: " + fence.action());
    ControllerEvent ended =
        new ControllerEvent.FenceEnded(
            fence.epoch(), fence.target(), fence.action(), fencingSucceeds, "");
    if (fencerAnswers) {
      queue.add(() -> tell(node, ended));
    }
  }

  private void fenceEarly(Node node, ControllerEffect.Fence fence) {
    if (fencerDeclines) {
      var declined = new ControllerEvent.EarlyFencingDeclined(fence.epoch(), fence.target());
      queue.add(() -> tell(node, declined));
    } else {
      fence(node, fence);
    }
  }

  private void update(ControllerEffect.UpdateAttribute update) {
    Optional<String> value = TestAttributes.apply(update, attributes);
    note(update.node() + "'s attribute " + update.name() + " is " + value.orElse("removed"));
    if (!attributesAreKnown) {
      toAll(new ControllerEvent.AttributeChanged(update.node(), update.name(), value));
    }
  }
}
