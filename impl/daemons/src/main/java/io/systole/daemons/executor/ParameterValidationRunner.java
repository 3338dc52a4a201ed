package io.systole.daemons.executor;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.Command;
import io.systole.agents.OperationStatus;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.OcfResult;
import io.systole.kernel.PlainText;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.node.secrets.Secrets;
import io.systole.node.validation.AgentValidationCall;
import io.systole.node.validation.AgentValidationResult;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Level;

/**
 * Runs {@code validate-all} for previews. The executor's machine sees none of these calls, so they
 * leave no history and do not count against the limit of parallel operations. A call is killed when
 * an operation other than a monitor arrives for its resource, and is repeated after that operation.
 * Only the event loop may use this.
 */
final class ParameterValidationRunner {

  /** A validation's time limit. A preview may run two, and both must fit the client's timeout. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private static final int MAX_RUNNING = 4;
  private static final int MAX_OPEN = 2 * AgentValidationCall.MAX_CALLS;

  private final RoleContext context;
  private final RunningAgents.Site site;
  private final Predicate<String> isChanging;

  private final List<Open> open = new ArrayList<>();

  /** Validations get negative call ids, so that they never share an id with an operation. */
  private long lastCallId;

  /**
   * @param isChanging whether a resource has an operation other than a monitor, running or waiting
   */
  ParameterValidationRunner(
      RoleContext context, RunningAgents.Site site, Predicate<String> isChanging) {
    this.context = context;
    this.site = site;
    this.isChanging = isChanging;
  }

  void requested(ExecutorRequest request) {
    if (site.machine().isEmpty()) {
      request.reply().accept(unknown("it is not connected, or its daemon cannot check").toXml());
    } else if (open.size() >= MAX_OPEN) {
      request.reply().accept(unknown(MAX_OPEN + " other checks wait there").toXml());
    } else {
      open.add(new Open(request, site.machine().get()));
      proceed();
    }
  }

  /**
   * Kills the validations of resources that are being started, stopped or otherwise changed. Then
   * starts the waiting validations that may run.
   */
  void proceed() {
    open.stream().filter(one -> isChanging.test(one.call.resource())).forEach(Open::kill);
    for (Open next : List.copyOf(open)) {
      List<String> running =
          open.stream().filter(one -> one.run.isPresent()).map(one -> one.call.resource()).toList();
      String resource = next.call.resource();
      if (running.size() < MAX_RUNNING
          && !running.contains(resource)
          && !isChanging.test(resource)) {
        next.begin();
      }
    }
  }

  void close() {
    List.copyOf(open).forEach(one -> one.answer(unknown("its executor has stopped")));
  }

  private static AgentValidationResult unknown(String reason) {
    return AgentValidationResult.unknown(reason);
  }

  /** A missing agent fails the validation. If the agent crashes, the verdict is "unknown". */
  private static AgentValidationResult verdict(AgentResult result) {
    return result.status() == OperationStatus.DONE
            || result.status() == OperationStatus.NOT_INSTALLED
        ? AgentValidationResult.of(
            result.exitCode(), result.isOk() ? "" : result.explained().reason())
        : unknown(result.reason());
  }

  private final class Open {
    final AgentValidationCall call;
    Optional<AgentRun> run = Optional.empty();

    private final ExecutorRequest request;
    private final RunningAgents.Machine machine;
    private final EventLoop.Timer deadline;

    Open(ExecutorRequest request, RunningAgents.Machine machine) {
      this.request = request;
      this.machine = machine;
      this.call = AgentValidationCall.read(request.body());
      this.deadline = context.loop().after(LIMIT, "end of validation", this::overdue);
    }

    /**
     * First reads the meta-data to see whether the agent supports validate-all. Many agents would
     * report an unsupported action as a bad parameter.
     */
    void begin() {
      start("meta-data", ImmutableSortedMap.of(), this::described);
    }

    void kill() {
      run.ifPresent(AgentRun::cancel);
      run = Optional.empty();
    }

    void answer(AgentValidationResult result) {
      kill();
      deadline.cancel();
      open.remove(this);
      // Log only the status: the agent's text may quote a password that was not redacted.
      String end = result.exitCode().map(code -> "status " + code).orElse("no verdict");
      context.log().info(PlainText.line("validate-all of " + call.resource() + ": " + end));
      request.reply().accept(result.toXml());
    }

    private void overdue() {
      answer(
          unknown(
              (run.isPresent() ? "its agent has not ended" : "other calls have not ended")
                  + " within "
                  + LIMIT.toSeconds()
                  + " s"));
      proceed();
    }

    private void described(AgentResult metadata) {
      try {
        if (metadata.status() == OperationStatus.NOT_INSTALLED) {
          answer(AgentValidationResult.of(metadata.exitCode(), call.agent() + " is not installed"));
        } else if (!metadata.isOk()) {
          answer(unknown("its agent returns no meta-data"));
        } else if (AgentMetadata.parse(metadata.output().text())
            .hasAction(AgentValidationCall.ACTION)) {
          validate(site.secrets().reveal(call.resource(), call.parameters()));
        } else {
          answer(AgentValidationResult.of(OcfResult.UNIMPLEMENTED, ""));
        }
      } catch (XmlException e) {
        answer(unknown("the meta-data of its agent is not understood: " + e.getMessage()));
      } catch (Secrets.SecretException e) {
        answer(
            AgentValidationResult.of(OcfResult.INVALID_PARAMETER, String.valueOf(e.getMessage())));
      }
    }

    private void validate(ImmutableSortedMap<String, String> revealed) {
      AgentOutputRedactor secrets = AgentOutputRedactor.of(call.parameters(), revealed);
      start(AgentValidationCall.ACTION, revealed, end -> answer(verdict(secrets.hiddenIn(end))));
    }

    private void start(
        String action, ImmutableSortedMap<String, String> given, Consumer<AgentResult> then) {
      long id = --lastCallId;
      note(() -> machine.calls().open(id));
      ImmutableSortedMap<String, String> parameters =
          ImmutableSortedMap.copyOf(
              ImmutableMap.<String, String>builder()
                  .putAll(given)
                  .put(AgentCall.PREVIEW, "true")
                  .put("CRM_meta_timeout", Long.toString(LIMIT.toMillis()))
                  .buildKeepingLast());
      AgentRun begun =
          machine
              .agents()
              .start(
                  new AgentCall(
                      call.agent(),
                      call.resource(),
                      action,
                      parameters,
                      new Command.Limits(LIMIT, Command.METADATA_BYTES),
                      machine.calls().mark(id)));
      run = Optional.of(begun);
      Consumer<AgentResult> ended =
          result -> {
            note(() -> machine.calls().close(id));
            if (run.equals(Optional.of(begun))) {
              run = Optional.empty();
              then.accept(result);
              proceed();
            }
          };
      var _ = begun.result().thenAcceptAsync(ended, context.loop());
    }

    private void note(Entry entry) {
      try {
        entry.write();
      } catch (IOException e) {
        context.log().log(Level.WARNING, "the list of open calls is wrong about a validation", e);
      }
    }
  }

  @FunctionalInterface
  private interface Entry {
    void write() throws IOException;
  }
}
