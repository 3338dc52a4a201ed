package io.systole.kernel;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The conditions that every state of a machine must meet, named as in its specification. */
public final class Invariants<S> {

  private final ImmutableList<Invariant<S>> all;
  private final ImmutableList<Invariant<S>> ofParts;
  private final BinaryOperator<S> changedParts;

  private Invariants(
      ImmutableList<Invariant<S>> all,
      ImmutableList<Invariant<S>> ofParts,
      BinaryOperator<S> changedParts) {
    this.all = all;
    this.ofParts = ofParts;
    this.changedParts = changedParts;
  }

  /** A named condition on a state, with a function that selects the part to be checked. */
  public record Invariant<S>(String name, Function<S, ?> subject, Predicate<S> holds) {}

  @SafeVarargs
  @SuppressWarnings("varargs")
  public static <S> Invariants<S> of(Invariant<S>... all) {
    return new Invariants<>(ImmutableList.copyOf(all), ImmutableList.of(), (_, after) -> after);
  }

  /**
   * Adds conditions that each entry of a large collection in the state must meet. After a step,
   * only the changed entries are checked.
   *
   * @param changed receives the states before and after a step. It returns the later state, reduced
   *     to the entries that need a check
   */
  public Invariants<S> andOfEachPart(BinaryOperator<S> changed, List<Invariant<S>> conditions) {
    return new Invariants<>(all, ImmutableList.copyOf(conditions), changed);
  }

  public static <S> Invariant<S> invariant(String name, Predicate<S> holds) {
    return new Invariant<>(name, Function.identity(), holds);
  }

  /**
   * A condition on one part of a state. The check is skipped if the part is the same object before
   * and after a step.
   */
  public static <S, P> Invariant<S> invariant(
      String name, Function<S, P> part, Predicate<P> holds) {
    return new Invariant<>(name, part, state -> holds.test(part.apply(state)));
  }

  public ImmutableList<String> names() {
    return Stream.concat(all.stream(), ofParts.stream())
        .map(Invariant::name)
        .collect(ImmutableList.toImmutableList());
  }

  /** The names of the invariants that {@code state} breaks; empty for a valid state. */
  public ImmutableList<String> broken(S state) {
    return brokenIn(all, state, state);
  }

  /**
   * Returns the names of the invariants that {@code state} breaks. The previous state {@code good}
   * must be valid, because only the parts that have changed since then are checked.
   */
  @SuppressWarnings("ReferenceEquality") // to compare values would cost what is to be saved
  public ImmutableList<String> brokenSince(S good, S state) {
    List<Invariant<S>> concerned = new ArrayList<>(all.size());
    for (Invariant<S> invariant : all) {
      if (invariant.subject().apply(good) != invariant.subject().apply(state)) {
        concerned.add(invariant);
      }
    }
    return brokenIn(concerned, state, changedParts.apply(good, state));
  }

  private ImmutableList<String> brokenIn(List<Invariant<S>> ofWhole, S whole, S parts) {
    ImmutableList.Builder<String> broken = ImmutableList.builder();
    check(ofWhole, whole, broken);
    check(ofParts, parts, broken);
    return broken.build();
  }

  private void check(List<Invariant<S>> some, S state, ImmutableList.Builder<String> broken) {
    for (Invariant<S> invariant : some) {
      if (!invariant.holds().test(state)) {
        broken.add(invariant.name());
      }
    }
  }
}
