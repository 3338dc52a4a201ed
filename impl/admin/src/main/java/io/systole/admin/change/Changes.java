package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Session;
import io.systole.admin.plan.PlanPreview;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.scheduler.Origin;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Previews actions and applies them. */
public final class Changes {

  /** How often other changes may come first. */
  private static final int MAX_TRIES = 10;

  /**
   * An action with its effect.
   *
   * @param preview empty if no cluster acts on the CIB, or if the caller sees too little of it
   */
  public record Done<R>(R result, Optional<Preview> preview) {}

  private Changes() {}

  /** Performs an action on a copy, and asks the cluster whether it would accept the edits. */
  public static <R> Done<R> preview(Session session, Action<R> action, Instant now)
      throws AdminException {
    Target target = Target.of(session);
    MemoryCib copy = new MemoryCib(target);
    R result = action.perform(new Target(session, copy, target.cib()));
    if (!copy.edits().isEmpty()) {
      Element _ =
          target
              .access()
              .change(Element.of("change", "dry-run", "true").withChildren(copy.edits()));
    }
    return new Done<>(result, Optional.of(effect(target, copy, now)));
  }

  /**
   * Performs an action. A repeatable one is computed again if another change comes first.
   *
   * @param notice receives the effect before anything changes
   */
  public static <R> Done<R> apply(
      Session session, Action<R> action, Instant now, Consumer<Preview> notice)
      throws AdminException {
    Target target = Target.of(session);
    Optional<Preview> preview =
        target.isRunning() ? effectIfKnown(target, action, now) : Optional.empty();
    preview.ifPresent(notice);
    return new Done<>(perform(target, action, Optional.empty()), preview);
  }

  /** Performs an action unless an administrator has changed the configuration since its preview. */
  public static <R> R applyAsPreviewed(Session session, Action<R> action, String basis)
      throws AdminException {
    return perform(Target.of(session), action, Optional.of(basis));
  }

  /** A CIB as an action would leave it. The caller needs no right to write. */
  public static Element onCopy(Session session, Element cib, Action<?> action)
      throws AdminException {
    MemoryCib copy = new MemoryCib(new Target(session, session.cib(), cib));
    var _ = action.perform(new Target(session, copy, cib));
    return copy.root();
  }

  /** An action that is planned again at the last moment, and refused if it interrupts a service. */
  public static <R> Action<R> withoutInterruption(Action<R> action, Instant now) {
    return target -> {
      effect(target, action, now).requireNoInterruption();
      return action.perform(target);
    };
  }

  private static <R> R perform(Target first, Action<R> action, Optional<String> basis)
      throws AdminException {
    Target target = first;
    for (int tries = 1; ; tries++) {
      if (basis.isPresent() && !basis.get().equals(Preview.basisOf(target.cib()))) {
        throw new AdminException(
            Kind.OLD,
            "somebody has changed the configuration meanwhile",
            "Nothing was changed. See 'systole cib log', and repeat the command.");
      }
      try {
        return action.perform(target);
      } catch (AdminException e) {
        if (e.kind() != Kind.OLD
            || tries == MAX_TRIES
            || !(action.isRepeatable() || basis.isPresent())) {
          throw e;
        }
        target = target.again();
      }
    }
  }

  private static Optional<Preview> effectIfKnown(Target target, Action<?> action, Instant now) {
    try {
      return Optional.of(effect(target, action, now));
    } catch (AdminException refused) {
      // Access lists may hide parts of the copy. The real attempt reports any real refusal.
      return Optional.empty();
    }
  }

  private static Preview effect(Target target, Action<?> action, Instant now)
      throws AdminException {
    MemoryCib copy = new MemoryCib(target);
    var _ = action.perform(new Target(target.session(), copy, target.cib()));
    return effect(target, copy, now);
  }

  private static Preview effect(Target target, MemoryCib copy, Instant now) {
    return new Preview(
        ConfigurationDiff.between(target.cib(), copy.root()),
        PlanPreview.of(target.cib(), copy.root(), now.getEpochSecond(), Origin.LIVE),
        Preview.basisOf(target.cib()));
  }
}
