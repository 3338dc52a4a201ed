package io.systole.daemons.scheduler;

import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.check.ConfigurationLinter;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.cib.values.Values;
import io.systole.daemons.commands.CommandHost;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.snapshots.PlanInputRecorder;
import io.systole.ipc.AccessPolicy;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.FailureAges;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;

/**
 * The role {@code scheduler}: turns a CIB into a transition graph. Plans are computed outside the
 * event loop, so that the loop still answers pings. The role also runs brief commands of the
 * command line, which saves them the start of a JVM.
 */
public final class SchedulerRole implements Role {

  public static final String NAME = "scheduler";

  /** The error if a client's patchset does not fit the CIB that the scheduler has cached. */
  public static final IpcError OTHER_CIB =
      new IpcError(
          "other-cib",
          "the scheduler does not have the CIB that this patchset is for",
          "send the whole CIB");

  /** Limits planning time. Pings miss a hung planning thread, since another thread answers them. */
  private static final Duration PLAN_LIMIT = Duration.ofMinutes(5);

  private static final int MAX_WARNINGS = 100;

  private Optional<Platform.Worker> worker = Optional.empty();
  private volatile boolean stopped;
  private Optional<RoleContext> context = Optional.empty();
  private Optional<CommandHost> commands = Optional.empty();
  private EventJournal journal = EventJournal.NONE;
  private Optional<PlanInputRecorder> plans = Optional.empty();

  /** The clients that have asked the scheduler to cache their CIB between requests. */
  private final Set<Long> keepers = new HashSet<>();

  /** The CIB that is cached between the requests of one client. Only the worker uses this field. */
  private Optional<ClientCibCache> kept = Optional.empty();

  /** The warnings that were already logged. Only the worker uses this and {@code toldOf}. */
  private ImmutableSet<String> told = ImmutableSet.of();

  private final DecisionRecorder decisions = new DecisionRecorder();
  private Optional<Digest> toldOf = Optional.empty();

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(RoleContext newContext) {
    context = Optional.of(newContext);
    worker = Optional.of(newContext.platform().worker(NAME + "-worker"));
    journal = newContext.platform().journal(NAME);
    plans = Optional.of(new PlanInputRecorder(newContext));
    commands = Optional.of(new CommandHost(newContext));
  }

  @Override
  public void requested(IpcRequest request) {
    Element body = request.body();
    if (body.is("command")) {
      commands.orElseThrow().requested(request);
      return;
    }
    if (!body.is("schedule")) {
      request.fail(IpcError.unknownRequest(NAME, body.name()));
      return;
    }
    Long now = Longs.tryParse(body.attribute("now", ""));
    Optional<Element> given = body.child("cib").or(() -> body.child(PatchCodec.DIFF));
    if (now == null || given.isEmpty()) {
      request.fail(IpcError.badRequest("<schedule> needs now=\"SECONDS\" and one <cib> in it"));
      return;
    }
    if (Values.isTrue(body.attribute("keep", ""))) {
      keepers.add(request.peer().number());
    }
    worker.orElseThrow().execute(() -> inTime(() -> schedule(request, given.get(), now)));
  }

  @Override
  public void closed(ConnectedClient peer) {
    commands.ifPresent(host -> host.closed(peer));
    long client = peer.number();
    if (keepers.remove(client) && !stopped) {
      worker.orElseThrow().execute(() -> kept = kept.filter(cib -> !cib.isOf(client)));
    }
  }

  @Override
  public void stop() {
    stopped = true;
    worker.ifPresent(Platform.Worker::close);
    plans.ifPresent(PlanInputRecorder::close);
    journal.close();
  }

  /** Plans, and ends the process on a timeout, since Java cannot kill a hanging thread. */
  private void inTime(Runnable planning) {
    RoleContext here = context.orElseThrow();
    here.loop()
        .limit(
            PLAN_LIMIT,
            planning,
            () ->
                here.fatal(
                    new RoleException(
                        "a plan has not ended within "
                            + PLAN_LIMIT.toMinutes()
                            + " min; report this with the CIB")));
  }

  private void schedule(IpcRequest request, Element given, long now) {
    if (stopped) {
      return;
    }
    Plan live;
    Element graph;
    try {
      if (given.is(PatchCodec.DIFF) && !patch(request, given)) {
        request.fail(OTHER_CIB);
        return;
      }
      live = plan(request, given, now);
      graph = live.graph().toXml();
    } catch (CibException e) {
      request.fail(IpcError.badRequest(String.valueOf(e.getMessage())));
      return;
    } catch (RuntimeException | StackOverflowError e) {
      // Do not crash: each restart would fail on the same CIB, and finally take the node down.
      kept = Optional.empty();
      context.orElseThrow().log().log(Level.SEVERE, "a schedule failed: " + e, e);
      request.fail(
          new IpcError(
              "internal-error",
              "the scheduler failed: " + e,
              "report this with the CIB and the log of the scheduler"));
      return;
    }
    Element ages = live.cluster().failureAges().written();
    // Read the clock before replying, so that a decision's timestamp precedes its operations.
    Instant planned = Instant.ofEpochMilli(context.orElseThrow().platform().nowMillis());
    request.reply(ages.children().isEmpty() ? graph : graph.plus(ages));
    if (request.peer().role().equals("controller")) {
      keepInput(request, live, graph, planned);
      reportDecisions(live, planned);
    }
    reportOptions(live.cluster().cib());
  }

  /**
   * Stores the input of the DC's plan as a snapshot. Any client could pretend to be the DC, so only
   * root and the daemons' user are trusted.
   */
  private void keepInput(IpcRequest request, Plan live, Element graph, Instant planned) {
    if (Values.isTrue(request.body().attribute("ledger", ""))
        && AccessPolicy.ownerAndRoot().allows(request.peer().credentials())
        && (request.body().child("cib").isEmpty()
            || Values.isTrue(request.body().attribute("keep", "")))) {
      plans.orElseThrow().planned(kept.orElseThrow().cib(), live, graph, planned);
    }
  }

  private boolean patch(IpcRequest request, Element diff) throws CibException {
    return kept.isPresent()
        && kept.get().isOf(request.peer().number())
        && kept.get().patch(diff, request.body().attribute("digest", ""));
  }

  private Plan plan(IpcRequest request, Element given, long now) throws CibException {
    if (given.is("cib")) {
      if (!Values.isTrue(request.body().attribute("keep", ""))) {
        return Plan.of(InMemoryCibUpgrade.of(given), now, Origin.LIVE);
      }
      kept = Optional.of(new ClientCibCache(request.peer().number(), Cib.of(given)));
    }
    Duration elapsed = context.orElseThrow().platform().elapsed();
    request
        .body()
        .child(FailureAges.ELEMENT)
        .ifPresent(ages -> kept.orElseThrow().adopt(ages, elapsed));
    return kept.orElseThrow()
        .plan(now, elapsed, Values.isTrue(request.body().attribute("ledger", "")));
  }

  private void reportDecisions(Plan plan, Instant planned) {
    List<ClusterEvent.Decided> events = decisions.next(plan, planned);
    if (!events.isEmpty()) {
      journal.recordAll(() -> events);
    }
    events.forEach(one -> context.orElseThrow().log().info("plans: " + one.text()));
  }

  /** Warns of invalid options, which fall back to their defaults. Does not repeat a warning. */
  private void reportOptions(Element cib) {
    if (cib.at("configuration").map(Element::digest).equals(toldOf)) {
      return;
    }
    toldOf = cib.at("configuration").map(Element::digest);
    ImmutableSet<String> warnings =
        ConfigurationLinter.options(cib).stream()
            .limit(MAX_WARNINGS)
            .map(finding -> finding.where() + ": " + finding.reason() + "; " + finding.remedy())
            .collect(ImmutableSet.toImmutableSet());
    for (String warning : warnings) {
      if (!told.contains(warning)) {
        context.orElseThrow().log().warning(warning);
      }
    }
    told = warnings;
  }
}
