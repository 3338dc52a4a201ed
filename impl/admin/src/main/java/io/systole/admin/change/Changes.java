package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Caller;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.cib.CibFragments;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Records the steps of an action, verifies and simulates them, and executes the same steps. */
public final class Changes {

  /** How often an action is tried if the configuration keeps changing concurrently. */
  static final int MAX_TRIES = 10;

  /**
   * The result of an action, with its preview and its criteria of success.
   *
   * @param preview empty if the action was applied to a CIB file and not to a running cluster
   */
  public record Done<R>(R result, Optional<Preview> preview, SuccessCriteria expectation) {}

  private interface Review {
    Optional<Preview> of(ActionWorkingCopy target) throws AdminException;
  }

  private Changes() {}

  /** Previews an action without changing anything. Fails if the action would be refused. */
  public static <R> Done<R> preview(Session session, Action<R> action, Instant now)
      throws AdminException {
    CibAccess access = session.cib();
    ActionWorkingCopy target = ActionWorkingCopy.read(session, access);
    R result = action.perform(target);
    ChangeVerifier.check(target);
    askCluster(access, target);
    Preview preview = StepSimulation.of(target, now);
    List<String> warnings = new AgentValidator(action.agentCheck()).warnings(target);
    return done(result, target, Optional.of(preview.with(warnings)));
  }

  /**
   * Performs an action. After a concurrent change, a repeatable action is tried again.
   *
   * @param notice receives the preview before anything changes
   */
  public static <R> Done<R> apply(
      Session session, Action<R> action, Instant now, Consumer<Preview> notice)
      throws AdminException {
    Set<String> noted = new HashSet<>();
    return execute(
        session,
        action,
        Optional.empty(),
        target -> {
          Optional<Preview> preview =
              target.access().isLive()
                  ? Optional.of(StepSimulation.of(target, now))
                  : Optional.empty();
          target.notes().stream()
              .filter(noted::add)
              .forEach(text -> session.caller().notices().accept("note: " + text));
          preview.ifPresent(notice);
          return preview;
        });
  }

  /** Performs an action unless an administrator has changed the configuration since its preview. */
  public static <R> R applyAsPreviewed(Session session, Action<R> action, String basis)
      throws AdminException {
    return execute(
            session,
            action,
            Optional.of(basis),
            target ->
                holds(target)
                    ? Optional.of(StepSimulation.of(target, Instant.now()))
                    : Optional.empty())
        .result();
  }

  /** Performs a previewed action, unless a new simulation shows that it interrupts a service. */
  public static <R> R applyWithoutInterruption(Session session, Action<R> action, String basis)
      throws AdminException {
    return execute(
            session,
            action,
            Optional.of(basis),
            target -> {
              StepSimulation.of(target, Instant.now()).requireNoInterruption();
              return Optional.empty();
            })
        .result();
  }

  /** A CIB as an action would leave it. The caller needs no right to write. */
  public static Element onCopy(Session session, Element cib, Action<?> action)
      throws AdminException {
    ActionWorkingCopy target = new ActionWorkingCopy(session, cib, session.cib().isLive());
    var _ = action.perform(target);
    return target.copy().root();
  }

  /** A CIB as an action would leave it. The action gets no access to a node or its daemons. */
  public static Element onCopy(Element cib, Action<?> action) throws AdminException {
    CibAccess copy = new RecordingCib(cib, true);
    try (Session session =
        new Session(Path.of(""), new Caller("", _ -> "", false, _ -> {})) {
          @Override
          public CibAccess cib() {
            return copy;
          }

          @Override
          public boolean isNode() {
            return false;
          }
        }) {
      return onCopy(session, cib, action);
    }
  }

  /** Performs an action on a copy of the CIB that the caller sees. Returns that copy unverified. */
  public static Element onCopy(Session session, Action<?> action) throws AdminException {
    ActionWorkingCopy target = ActionWorkingCopy.read(session, session.cib());
    var _ = action.perform(target);
    return target.copy().root();
  }

  static AdminException overtaken() {
    return new AdminException(
        Kind.OLD,
        "somebody has changed the configuration meanwhile",
        "Nothing was changed. See 'systole cib log', and repeat the command.");
  }

  private static <R> Done<R> execute(
      Session session, Action<R> action, Optional<String> basis, Review review)
      throws AdminException {
    CibAccess access = session.cib();
    AgentValidator agents = new AgentValidator(action.agentCheck());
    Set<String> warned = new HashSet<>();
    for (int tries = 1; ; tries++) {
      ActionWorkingCopy target = ActionWorkingCopy.read(session, access);
      if (basis.isPresent() && !Preview.isBasisOf(basis.get(), target.cib())) {
        throw overtaken();
      }
      R result = action.perform(target);
      ChangeVerifier.check(target);
      if (target.steps().size() > 1 && ChangeVerifier.configures(target)) {
        askCluster(access, target);
      }
      agents.warnings(target).stream()
          .filter(warned::add)
          .forEach(text -> session.caller().notices().accept("warning: " + text));
      Optional<Preview> preview = review.of(target);
      StepRunner runner = new StepRunner(target, access, action.progress(session));
      try {
        runner.run(target.steps());
        return done(
            runner.version().map(version -> action.executed(result, version)).orElse(result),
            target,
            preview);
      } catch (AdminException e) {
        boolean untouched = e.kind() == Kind.OLD && runner.version().isEmpty();
        if (!untouched || tries == MAX_TRIES || !(action.isRepeatable() || basis.isPresent())) {
          throw e;
        }
      }
    }
  }

  private static boolean holds(ActionWorkingCopy target) {
    return target.steps().stream().anyMatch(ChangeStep.Hold.class::isInstance);
  }

  /**
   * Sends the action's edits to the cluster as a dry run. Only the cluster knows the caller's
   * rights and the hidden parts of the CIB.
   */
  private static void askCluster(CibAccess access, ActionWorkingCopy target) throws AdminException {
    Element question = Element.of("change", "dry-run", "true");
    for (ChangeStep step : target.steps()) {
      // Check a temporary change separately: a later step undoes it, so the final CIB lacks it.
      if (step instanceof ChangeStep.Hold hold) {
        Element _ = access.change(question.withChildren(hold.change().children()));
      }
    }
    if (!target.copy().edits().isEmpty()) {
      Element _ = access.change(question.withChildren(target.copy().edits()));
    }
  }

  /**
   * Returns the action's result together with the resources that {@code --wait} must check. An
   * action that has no steps and names no resource makes it check all resources.
   */
  private static <R> Done<R> done(R result, ActionWorkingCopy target, Optional<Preview> preview) {
    SuccessCriteria own = target.expectation();
    return new Done<>(
        result,
        preview,
        own.with(
            target.steps().isEmpty() && own.resources().isEmpty()
                ? CibFragments.resourceIds(target.cib())
                : preview.map(Preview::concerned).orElse(Set.of())));
  }
}
