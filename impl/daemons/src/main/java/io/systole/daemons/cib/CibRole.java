package io.systole.daemons.cib;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.EditResult;
import io.systole.cib.store.CibStore;
import io.systole.cib.store.FolderOperations;
import io.systole.cluster.EngineListener;
import io.systole.daemons.remote.RemoteCibPorts;
import io.systole.daemons.runtime.EngineLink;
import io.systole.daemons.runtime.MachineShell;
import io.systole.daemons.runtime.MessageTraceLabels;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.StateFolderFormat;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import io.systole.kernel.View;
import io.systole.node.access.CibQuestions;
import io.systole.node.access.SystemGroups;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibInvariants;
import io.systole.protocol.cib.CibMessage;
import io.systole.protocol.cib.CibMessageCodec;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.CibReplica;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;

/** Keeps this node's replica of the CIB, and lets this node's clients read, change and watch it. */
public final class CibRole implements Role {

  public static final String NAME = "cib";

  private static final String GROUP = "cib";

  /** The pause before the CIB manager joins its process group again. */
  private static final Duration REJOIN = Duration.ofMillis(200);

  private final FilesOpener opener;
  private final CibClients clients = new CibClients();
  private final RefusedChangeTracker held = new RefusedChangeTracker();
  private final UncertainChangeResolver lastChanges = new UncertainChangeResolver(held::refuse);
  private final CibFaultReporter notices = new CibFaultReporter(clients, held);
  private final RequestSenderIdentifier requesters =
      new RequestSenderIdentifier(System.getProperty("user.name"));
  private final CibQuestionRunner questions = new CibQuestionRunner();
  private Optional<Running> running = Optional.empty();
  private Optional<RemoteCibPorts> remote = Optional.empty();
  private final ChangeQueue desk =
      new ChangeQueue(
          this::state,
          () -> running.orElseThrow().context().platform().nowMillis(),
          new FromDesk());

  interface FilesOpener {

    FolderOperations open(RoleContext context) throws IOException;
  }

  private record Running(
      RoleContext context,
      MachineRunner<CibState, CibEvent, CibEffect> replica,
      CibWriter writer,
      CibWriteMonitor disk,
      CibHistory history,
      TemporaryChangeReverter abandoned,
      CachedQueryAnswer answer,
      EngineLink engine) {

    CibState state() {
      return replica.state();
    }
  }

  /** Stores the CIB in the folder {@code cib} of the node's state. */
  public CibRole() {
    this(context -> context.platform().disk().folder(InitialCib.folder(context)));
  }

  CibRole(FilesOpener opener) {
    this.opener = opener;
  }

  private CibState state() {
    return running.orElseThrow().state();
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(RoleContext context) throws RoleException {
    CibStore store = new CibStore(open(context));
    StateFolderFormat.mark(
        context.platform().disk(), context.configuration().state(), context.log());
    CibHistory history =
        CibHistory.open(context, context.configuration().state().resolve("cib-history"));
    CibState initial = CibState.initial(context.node(), InitialCib.of(context, store, history));
    MachineRunner<CibState, CibEvent, CibEffect> replica =
        MachineShell.runner(
            context, new MachineShell.Parts<>("Cib", new CibReplica(), initial, CibInvariants.ALL));
    Optional<CibXmlFileWriter> copies =
        InitialCib.checkpoints(context)
            .map(checkpoints -> new CibXmlFileWriter(context, checkpoints, initial.copy().cib()));
    running =
        Optional.of(
            new Running(
                context,
                replica,
                new CibWriter(context, store, copies, this::publishNotices),
                new CibWriteMonitor(context, this::diskChanged),
                history,
                new TemporaryChangeReverter(context, this::state, this::proposeOwn),
                new CachedQueryAnswer(context, () -> state().copy().cib()),
                EngineLink.open(context, listeners(context))));
    RemoteCibPorts access = new RemoteCibPorts(context, new FromRemote(context));
    access.follow(initial.copy().cib().root());
    remote = Optional.of(access);
    publishNotices();
  }

  private FolderOperations open(RoleContext context) throws RoleException {
    try {
      return opener.open(context);
    } catch (IOException e) {
      throw new RoleException(
          "the folder of the CIB can't be opened: " + e + "; check its owner and its disk", e);
    }
  }

  private ImmutableMap<String, EngineListener> listeners(RoleContext context) {
    return ImmutableMap.of(GROUP, new FromEngine(context));
  }

  @Override
  public void requested(IpcRequest request) {
    if (running.isEmpty()) {
      request.fail(new IpcError("stopping", "the CIB manager is stopping", "try again"));
      return;
    }
    Running now = running.get();
    Cib cib = now.state().copy().cib();
    try {
      CibUser user = requesters.of(request, cib);
      Optional<Acl> acl = Acl.of(cib, user);
      switch (request.body().name()) {
        case "query" -> {
          Optional<Element> question = request.body().child(CibQuestions.QUESTION);
          boolean kept = question.filter(one -> one.has(CibQuestions.KEPT)).isPresent();
          if (kept && acl.isEmpty()) {
            now.answer().requested(request, question.orElseThrow(), user);
          } else if (!kept && acl.isPresent() && question.isPresent()) {
            questions.requested(now.context(), request, cib, user);
          } else {
            CibQueryHandler.query(request, cib, acl);
          }
        }
        case "change" -> {
          lastChanges.forget(request.peer());
          CibChange change =
              CibEditCodec.readChange(request.body())
                  .by(Optional.of(SystemGroups.withinLists(user, cib)));
          desk.take(request, now.abandoned().tied(change, request.peer()));
        }
        case "change-outcome" -> {
          lastChanges.ask(request, now.state());
          publishNotices();
        }
        case "subscribe" -> {
          clients.subscribe(request, user, now.state());
          notices.subscribed(cib, now.disk());
        }
        case "synchronise" -> synchronise(request);
        case "permission" -> CibQueryHandler.permission(request, cib, acl);
        case "history" ->
            CibQueryHandler.history(
                request, now.history(), acl.filter(one -> !one.readsAll(cib.root())));
        case "aside", "dismiss-aside" -> now.writer().aside().requested(request);
        case "state" -> request.reply(CibMessages.state(user, now.state()));
        default -> request.fail(IpcError.unknownRequest(NAME, request.body().name()));
      }
    } catch (CibException e) {
      request.fail(IpcError.badRequest(e.getMessage()));
    } catch (IpcException e) {
      request.fail(e.error());
    }
  }

  @Override
  public void prepare(IpcRequest request) {
    requesters.prepare(request);
  }

  @Override
  public void closed(ConnectedClient peer) {
    clients.closed(peer);
    lastChanges.forget(peer);
    running.ifPresent(now -> now.abandoned().closed(peer));
    if (held.release(peer)) {
      publishNotices();
    }
  }

  private void publishNotices() {
    running.ifPresent(
        now -> notices.update(now.state().copy().cib(), now.writer().aside().names()));
  }

  private void diskChanged() {
    running.ifPresent(now -> notices.diskChanged(now.state().copy().cib(), now.disk()));
    withholdPromise();
  }

  /**
   * If this node's disk hangs, lets the current round go on without waiting for this node's write.
   * Each round needs this anew, so the method also runs whenever a round begins.
   */
  private void withholdPromise() {
    if (running.filter(now -> now.disk().isOverdue() && now.state().owesPromise()).isPresent()) {
      feed(new CibEvent.StoringOverdue());
    }
  }

  @Override
  public void stop() {
    running.ifPresent(now -> {
      now.engine().close();
      now.writer().close();
      now.disk().close();
      now.abandoned().close();
      now.answer().close();
      now.history().close();
    });
    running = Optional.empty();
    questions.close();
    remote.ifPresent(RemoteCibPorts::close);
    remote = Optional.empty();
  }

  private void synchronise(IpcRequest request) throws CibException {
    CibEvent.SynchroniseOrdered order = CibMessages.readOrder(request.body());
    held.ordered(order.epoch(), request.body());
    Step<CibState, CibEffect> step = step(order, new StepCause.Local("request"));
    // Register only an accepted request. A refused duplicate must not replace the original.
    if (step.refusal().isPresent()) {
      request.fail(CibMessages.error(step.refusal().get()));
    } else {
      clients.awaitRound(order.epoch(), request);
    }
  }

  private Step<CibState, CibEffect> step(CibEvent event, StepCause cause) {
    Running now = running.orElseThrow();
    CibState before = now.state();
    MachineRunner.Result<CibState, CibEffect> result = now.replica().step(event, cause);
    now.history().follow(before.copy().cib(), now.state().copy().cib(), event);
    // Publish before the effects, so a client sees the new CIB before the reply to its change.
    clients.publish(before, result.step());
    remote.ifPresent(access -> access.follow(now.state().copy().cib().root()));
    Iterator<MessageId> sends = result.sends().iterator();
    result.step().effects().forEach(effect -> carryOut(now, effect, sends));
    if (held.releaseIfOver(now.state())) {
      publishNotices();
    }
    lastChanges.follow(now.state());
    now.abandoned().follow();
    now.answer().follow();
    desk.advance();
    return result.step();
  }

  private void proposeOwn(CibChange change) {
    desk.own(change)
        .ifPresent(own -> feed(new CibEvent.ChangeProposed(clients.unawaitedChange(), own)));
  }

  private void carryOut(Running now, CibEffect effect, Iterator<MessageId> sends) {
    switch (effect) {
      case CibEffect.Multicast multicast ->
          now.engine()
              .multicast(GROUP, MessageTraceLabels.put(sends.next(), written(multicast.message())));
      case CibEffect.Store store -> {
        now.disk().begun();
        now.writer()
            .write(
                store.stored(),
                result -> {
                  now.disk().ended(result);
                  feed(result);
                });
      }
      case CibEffect.SetAside lost -> now.writer().aside().add(lost.cib());
      case CibEffect.RetryStoring _ ->
          now.disk().retryLater(() -> feed(new CibEvent.StoringRetried()));
      case CibEffect.TellChanged changed ->
          clients.changeDone(changed.request(), CibMessages.changed(changed.version()));
      case CibEffect.TellRefused refused -> {
        if (refused.cause() == CibRefusal.NO_QUORUM) {
          withoutTerm(now, refused.request());
        } else if (refused.cause() != CibRefusal.EDIT_REFUSED) {
          clients.changeFailed(refused.request(), CibMessages.error(refused.cause()));
        } else if (desk.triesAgain(refused.request(), refused.why())) {
          clients.forgetChange(refused.request());
        } else {
          clients.changeFailed(refused.request(), CibMessages.error(refused.why()));
        }
      }
      case CibEffect.TellUnknown unknown ->
          clients.changeFailed(unknown.request(), CibMessages.UNKNOWN_OUTCOME);
      case CibEffect.TellSynchronised synchronised ->
          clients.roundDone(synchronised.epoch(), CibMessages.synchronised(synchronised.version()));
      case CibEffect.TellNotSynchronised not ->
          clients.roundFailed(not.epoch(), CibMessages.error(not.reason()));
      case CibEffect.TellRoundRefused refused ->
          clients.notifySubscribers(CibMessages.roundRefused(refused.epoch()));
      case CibEffect.ReportDivergence divergence -> diverged(now, divergence);
    }
  }

  private Element written(CibMessage message) {
    Element written = CibMessageCodec.write(message);
    return message instanceof CibMessage.SnapshotWanted
        ? held.explained(message.epoch(), written)
        : written;
  }

  private void withoutTerm(Running now, long request) {
    desk.ifProposed(request, (client, change) -> held.keep(now.state(), client, change));
    clients.changeFailed(request, client -> held.refuse(now.state(), client));
    publishNotices();
  }

  /** Logs that this CIB differs from another node's, and forces a new round by rejoining. */
  private void diverged(Running now, CibEffect.ReportDivergence divergence) {
    now.context()
        .log()
        .severe(
            "at version "
                + divergence.version()
                + " this node makes another CIB than "
                + divergence.other()
                + "; all nodes agree on one again. Check that they run the same version");
    now.context().loop().post("divergence", () -> rejoin(now.context()));
  }

  private void rejoin(RoleContext context) {
    feed(new CibEvent.Disconnected());
    running.ifPresent(now -> now.engine().close());
    var _ = context.loop().after(REJOIN, "join " + GROUP, this::joinAgain);
  }

  private void joinAgain() {
    running =
        running.map(now ->
            new Running(
                now.context(),
                now.replica(),
                now.writer(),
                now.disk(),
                now.history(),
                now.abandoned(),
                now.answer(),
                now.engine().reopen(listeners(now.context()))));
  }

  private void feed(CibEvent event) {
    feed(event, new StepCause.Local(event.getClass().getSimpleName()));
  }

  private void feed(CibEvent event, StepCause cause) {
    if (running.isPresent()) {
      Step<CibState, CibEffect> _ = step(event, cause);
    }
  }

  private final class FromRemote implements RemoteCibPorts.Manager {

    private final RoleContext context;

    FromRemote(RoleContext context) {
      this.context = context;
    }

    @Override
    public void requested(IpcRequest request) {
      prepare(request);
      context.loop().post("remote", () -> CibRole.this.requested(request));
    }

    @Override
    public void closed(ConnectedClient peer) {
      context.loop().post("end of " + peer, () -> CibRole.this.closed(peer));
    }
  }

  private final class FromDesk implements ChangeQueue.Proposer {

    @Override
    public OptionalLong propose(IpcRequest request, CibChange change) {
      long number = clients.awaitChange(request);
      Step<CibState, CibEffect> step =
          step(new CibEvent.ChangeProposed(number, change), new StepCause.Local("request"));
      step.refusal().ifPresent(refusal -> clients.changeFailed(number, CibMessages.error(refusal)));
      return step.refusal().isPresent() ? OptionalLong.empty() : OptionalLong.of(number);
    }

    @Override
    public void expect(IpcRequest request, Cib after) {
      lastChanges.proposed(request.peer(), state(), after);
    }

    @Override
    public void answer(IpcRequest request, EditResult result) {
      switch (result) {
        case EditResult.Applied applied ->
            request.reply(CibMessages.changed(applied.cib().version()));
        case EditResult.Refused refused -> request.fail(CibMessages.error(refused));
      }
    }
  }

  private final class FromEngine implements EngineListener {

    private final RoleContext context;

    FromEngine(RoleContext context) {
      this.context = context;
    }

    @Override
    public void viewChanged(View view) {
      feed(new CibEvent.ViewChanged(view));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      try {
        CibMessage read = CibMessageCodec.read(message);
        feed(new CibEvent.Delivered(sender, read), MessageTraceLabels.cause(sender, message));
        if (read instanceof CibMessage.SnapshotWanted
            && running.filter(now -> now.state().copy().seen().equals(read.epoch())).isPresent()) {
          held.opened(read.epoch(), message);
          withholdPromise();
        }
      } catch (CibException e) {
        context
            .log()
            .warning(
                "a message of "
                    + sender
                    + " is passed over: "
                    + e.getMessage()
                    + "; check that all nodes run the same version");
      }
    }

    @Override
    public void disconnected(String reason) {
      context.log().warning("out of the group of CIB managers: " + reason + "; joining again");
      rejoin(context);
    }
  }
}
