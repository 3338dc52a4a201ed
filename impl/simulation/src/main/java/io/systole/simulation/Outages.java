package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.systole.ipc.AsyncClient;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.fencing.FencingState;
import io.systole.simulation.calls.Finding;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One schedule of {@code ci/simulate survivors}. A drawn {@link Site} loses nodes for a long time,
 * while the agents of its database write permanent attributes. After each outage all nodes return.
 */
final class Outages {

  private static final int OUTAGES_PER_RUN = 4;

  /** Enough for the engine to form its views, and for the controllers to join. */
  private static final Duration SETTLING = Duration.ofSeconds(20);

  /** Besides the fencings. A failure of the database expires within this time. */
  private static final Duration RECOVERY = Duration.ofMinutes(4);

  private final long seed;
  private final Site site;
  private final Simulation run;
  private final Cluster cluster;
  private final Votequorum votes;
  private final Draws draws;
  private final SurvivorChecks checks;
  private int faults;

  Outages(long seed) {
    this.seed = seed;
    this.site = Site.drawn(seed);
    SimulationOptions options =
        SimulationOptions.of(seed, site.nodes()).quiet().with(Theme.SURVIVORS);
    this.run = new Simulation(options, site.workload(options.names()));
    this.cluster = run.cluster();
    this.votes = new Votequorum(site.quorum(), cluster.network());
    this.draws = cluster.draws(RandomStream.CLIENTS);
    this.checks =
        new SurvivorChecks(run, RECOVERY.plus(site.fencingTakes().multipliedBy(2L * site.nodes())));
    cluster.conditions().countVotesBy(votes);
    if (site.allowsBranches()) {
      cluster.promises().allowBranches();
    }
  }

  Verdict run() {
    List<Finding> findings = new ArrayList<>();
    try {
      boolean spare = site.quorum() == Site.Quorum.PLAIN && draws.chance(500);
      list(spare ? votes.listed().headSet(votes.listed().last()) : votes.listed());
      run.power().keepOff(cluster.network().names());
      allReturn();
      for (int done = 0; done < OUTAGES_PER_RUN; done++) {
        outage();
        allReturn();
      }
    } catch (BrokenPromise e) {
      findings.add(
          new Finding(
              e.promise().name(), run.time().now().toMillis(), site + ": " + e.getMessage()));
    }
    return new Verdict(
        "outages " + seed, findings, faults, () -> cluster.story().text() + findings);
  }

  private void outage() {
    if (site.quorum() == Site.Quorum.PLAIN) {
      resize();
    }
    run.power().keepOff(cluster.network().names());
    switch (draws.below(6)) {
      case 0 -> powerCut(some(running()));
      case 1 -> split(some(running()));
      case 2 -> hang();
      default -> lose(some(running()));
    }
    while (running().size() > 1 && draws.chance(400)) {
      lose(ImmutableSortedSet.of(one(running())));
    }
    if (draws.chance(400)) {
      rebootSurvivors();
    }
    if (draws.chance(400) && !absent().isEmpty()) {
      powerCut(absent());
    }
  }

  /** Survivors that may run resources need no help, and their agents' writes fail no operation. */
  private void lose(Set<NodeName> nodes) {
    begin("the loss of " + nodes);
    int timeouts = cluster.world().writeTimeouts();
    nodes.forEach(this::switchOff);
    changeEverywhere();
    boolean unaided = mayRun(running());
    recover();
    if (unaided && cluster.world().writeTimeouts() > timeouts) {
      cluster
          .promises()
          .broken(Promise.SURVIVORS_CARRY_ON, "an operation has timed out in a write");
    }
  }

  private void rebootSurvivors() {
    ImmutableSortedSet<NodeName> survivors = running();
    begin("a reboot of " + survivors);
    replaceRunningBy(survivors);
    recover();
  }

  /** These nodes cannot know whether they have all changes, so they may need the administrator. */
  private void powerCut(Set<NodeName> returning) {
    begin("a power cut, after which " + returning + " return");
    replaceRunningBy(returning);
    run.runFor(site.fencingTakes());
    changeEverywhere();
    if (draws.chance(500)) {
      allReturn();
      run.power().keepOff(cluster.network().names());
    } else {
      unblock();
      checks.carriesOn(running());
    }
  }

  private void split(ImmutableSortedSet<NodeName> one) {
    Set<NodeName> other = Sets.difference(running(), one).immutableCopy();
    begin("a split between " + one + " and " + other);
    cluster.network().partition(List.of(one, other));
    changeEverywhere();
    if (site.fencing() == Site.Fencing.DISABLED || !(mayRun(one) || mayRun(other))) {
      Stream.of(one, other).filter(this::mayRun).forEach(checks::carriesOn);
      allReturn();
      run.power().keepOff(cluster.network().names());
    } else {
      checks.await(
          "no part has won", () -> one.containsAll(running()) || other.containsAll(running()));
      changeEverywhere();
      cluster.network().heal();
      recover();
    }
  }

  /** Corosync keeps a process in its groups, so the next election waits for this controller. */
  private void hang() {
    if (site.fencing() == Site.Fencing.DISABLED) {
      return;
    }
    NodeName hung = one(running());
    begin("a hanging controller on " + hung);
    run.node(hung.value()).pause(Role.CONTROLLER);
    cluster.network().lose(hung);
    checks.await(hung + " is not fenced", () -> !running().contains(hung));
    changeEverywhere();
    recover();
  }

  private void resize() {
    Set<NodeName> spare = Sets.difference(cluster.network().names(), votes.listed());
    if (!spare.isEmpty() && (votes.listed().size() == 2 || draws.chance(500))) {
      NodeName added = one(spare);
      begin("the addition of " + added);
      list(SortedCollections.with(votes.listed(), added));
    } else {
      SimNode removed = run.node(one(running()).value());
      begin("the removal of " + removed.name());
      removed.stopInOrder();
      checks.await(removed.name() + " has not left", removed::hasLeft);
      removed.crash();
      list(running());
    }
    allReturn();
  }

  private void recover() {
    if (!mayRun(running()) && site.quorum() == Site.Quorum.LOWERED) {
      votes.expect(running(), running().size());
    } else if (!mayRun(running())) {
      unblock();
    }
    checks.carriesOn(running());
    run.runFor(SETTLING);
  }

  /** The steps of {@code systole cluster unblock}. */
  private void unblock() {
    cluster.story().told("OUTAGE the administrator unblocks " + running());
    cluster.promises().allowBranches();
    AsyncClient fencer = run.node(one(running()).value()).connect(Role.FENCER).orElseThrow();
    for (NodeName node : Sets.difference(cluster.network().names(), running())) {
      cluster.world().fenced(node);
      var answer =
          fencer.requestAsync(
              Element.of("fence", "target", node.value(), "action", "off", "confirmed", "true"));
      checks.await(
          node + " is not confirmed", () -> answer.isDone() && !answer.isCompletedExceptionally());
    }
    fencer.close();
    if (!votes.isQuorate(running().first())) {
      votes.expect(running(), running().size());
    }
  }

  private void allReturn() {
    cluster.story().told("OUTAGE all nodes return");
    cluster.network().heal();
    switchAllOn();
    checks.await("a fencing is pending", () -> absent().isEmpty() && !isFencingPending());
    checks.nothingIsLost(votes.listed());
    checks.carriesOn(votes.listed());
    run.runFor(SETTLING);
  }

  /** A fencing that has begun may still hit a node that is back. */
  private void switchAllOn() {
    run.power().keepOff(Sets.difference(cluster.network().names(), votes.listed()));
    absent().forEach(node -> run.power().restore(run.node(node.value())));
    run.runFor(SETTLING.plus(site.fencingTakes()));
  }

  private boolean isFencingPending() {
    return run.nodes().values().stream()
        .flatMap(node -> node.state(Role.FENCER, FencingState.class).stream())
        .anyMatch(fencer -> !fencer.history().pending(_ -> true).isEmpty());
  }

  private void replaceRunningBy(Set<NodeName> nodes) {
    running().forEach(this::switchOff);
    run.runFor(SETTLING);
    run.power().keepOff(Sets.difference(cluster.network().names(), nodes));
    nodes.forEach(node -> run.power().restore(run.node(node.value())));
    run.power().keepOff(cluster.network().names());
    changeEverywhere();
  }

  /** Tries changes before and after the engine has noticed a fault. */
  private void changeEverywhere() {
    for (int turn = 0; turn < 2; turn++) {
      running()
          .forEach(node -> {
            String _ = checks.tryChange(run.node(node.value()));
          });
      run.runFor(SETTLING.dividedBy(2));
    }
  }

  private void list(Set<NodeName> nodes) {
    votes.list(nodes);
    run.nodes().values().forEach(node -> node.reload(votes));
  }

  private void switchOff(NodeName node) {
    run.power().crash(run.node(node.value()));
  }

  private void begin(String fault) {
    faults++;
    cluster.story().told("OUTAGE " + fault);
  }

  private boolean mayRun(Set<NodeName> part) {
    return site.quorum() == Site.Quorum.IGNORED || part.stream().anyMatch(votes::isQuorate);
  }

  private ImmutableSortedSet<NodeName> running() {
    return SortedCollections.only(votes.listed(), cluster.network()::isUp);
  }

  private ImmutableSortedSet<NodeName> absent() {
    return ImmutableSortedSet.copyOf(Sets.difference(votes.listed(), running()));
  }

  private NodeName one(Set<NodeName> nodes) {
    return Iterables.get(nodes, draws.below(nodes.size()));
  }

  /** At least one of the nodes and not all; often half of them. */
  private ImmutableSortedSet<NodeName> some(Set<NodeName> nodes) {
    int count = draws.chance(500) ? nodes.size() / 2 : 1 + draws.below(nodes.size() - 1);
    TreeSet<NodeName> chosen = new TreeSet<>();
    while (chosen.size() < count) {
      chosen.add(one(nodes));
    }
    return ImmutableSortedSet.copyOf(chosen);
  }
}
