package io.systole.refinement.supervisor;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.conformance.tla.Tla;
import io.systole.daemons.supervisor.NodePhase;
import io.systole.daemons.supervisor.RolePhase;
import io.systole.daemons.supervisor.SupervisorEffect;
import io.systole.daemons.supervisor.SupervisorEvent;
import io.systole.daemons.supervisor.SupervisorMachine;
import io.systole.daemons.supervisor.SupervisorState;
import io.systole.kernel.Refusal;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.supervisor.SupervisorBinding.Deed;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The variables of {@code Supervisor.tla}. */
public record SupervisorWorld(
    SupervisorState node, Host host, ImmutableSet<Deed> open, ImmutableSet<Deed> done) {

  private static final SupervisorMachine MACHINE = new SupervisorMachine();
  private static final ImmutableSet<String> REQUESTS =
      ImmutableSet.of(
          "Find",
          "Launch",
          "Ping",
          "DumpStacks",
          "Finish",
          "Terminate",
          "Kill",
          "AskLeave",
          "CloseExecutor");

  /** The variables that no effect changes. */
  record Host(
      ImmutableSortedMap<String, String> process,
      ImmutableSortedSet<String> foreign,
      boolean begun,
      boolean updated,
      String resource,
      int incidents) {}

  boolean lives() {
    return host.begun && node.phase() != NodePhase.ENDED;
  }

  boolean asked(String type, String role) {
    return open.contains(new Deed(type, role));
  }

  boolean has(String role, String process) {
    return process.equals(host.process.get(role));
  }

  boolean is(String role, RolePhase phase) {
    return node.role(role).filter(one -> one.phase() == phase).isPresent();
  }

  boolean serves(String role) {
    return has(role, "well") && is(role, RolePhase.RUNNING);
  }

  boolean hasWatchdog() {
    return node.limits().watchdogTimeout() > 0;
  }

  String outcome(SupervisorEvent event) {
    return MACHINE.step(node, event).refusal().map(Refusal::name).orElse("Taken");
  }

  /** Spec: {@code Supervisor!Take}. */
  SupervisorWorld take(SupervisorEvent event) {
    Step<SupervisorState, SupervisorEffect> step = MACHINE.step(node, event);
    ImmutableSet.Builder<Deed> requests = ImmutableSet.<Deed>builder().addAll(open);
    ImmutableSet.Builder<Deed> lasting = ImmutableSet.<Deed>builder().addAll(done);
    for (SupervisorEffect effect : step.effects()) {
      SupervisorBinding.deed(effect)
          .ifPresent(deed -> (REQUESTS.contains(deed.type()) ? requests : lasting).add(deed));
      if (hasWatchdog() && effect.equals(new SupervisorEffect.Ping("executor"))) {
        requests.add(new Deed("Question", "executor"));
      }
    }
    return new SupervisorWorld(
        SupervisorBinding.canonical(step.state(), 0), host, requests.build(), lasting.build());
  }

  SupervisorWorld aMinuteLater() {
    return new SupervisorWorld(SupervisorBinding.canonical(node, 1), host, open, done);
  }

  SupervisorWorld without(String type, String role) {
    return withOpen(Sets.difference(open, ImmutableSet.of(new Deed(type, role))));
  }

  /** Without the role's process, and without the requests to it. */
  SupervisorWorld orphaned(String role) {
    Set<Deed> broken =
        asked("AskLeave", role) ? ImmutableSet.of(new Deed("Broken", "")) : ImmutableSet.of();
    return withProcess(role, "none", false)
        .withOpen(Sets.union(Sets.filter(open, deed -> !deed.subject().equals(role)), broken));
  }

  SupervisorWorld withProcess(String role, String process, boolean foreign) {
    return with(
        new Host(
            SortedCollections.with(host.process, role, process),
            foreign
                ? SortedCollections.with(host.foreign, role)
                : SortedCollections.without(host.foreign, role),
            host.begun,
            host.updated,
            host.resource,
            host.incidents));
  }

  SupervisorWorld begun(boolean updated) {
    return with(new Host(host.process, host.foreign, true, updated, host.resource, host.incidents));
  }

  SupervisorWorld withResource(String resource) {
    return with(
        new Host(host.process, host.foreign, host.begun, host.updated, resource, host.incidents));
  }

  /** With one more incident. */
  SupervisorWorld spent() {
    return with(
        new Host(
            host.process,
            host.foreign,
            host.begun,
            host.updated,
            host.resource,
            host.incidents + 1));
  }

  private SupervisorWorld with(Host next) {
    return new SupervisorWorld(node, next, open, done);
  }

  private SupervisorWorld withOpen(Set<Deed> next) {
    return new SupervisorWorld(node, host, ImmutableSet.copyOf(next), done);
  }

  Map<String, Tla> variables() {
    Map<Tla, Tla> processes = new TreeMap<>();
    host.process.forEach((role, process) -> processes.put(Tla.of(role), Tla.of(process)));
    return Composition.arguments(
        "node", SupervisorBinding.value(node),
        "process", Tla.function(processes),
        "foreign", Tla.set(host.foreign.stream().map(Tla::of).toList()),
        "open", Tla.set(open.stream().map(Deed::value).toList()),
        "host", Tla.record("begun", Tla.of(host.begun), "updated", Tla.of(host.updated)),
        "done", Tla.set(done.stream().map(Deed::value).toList()),
        "resource", Tla.of(host.resource),
        "incidents", Tla.of(host.incidents));
  }
}
