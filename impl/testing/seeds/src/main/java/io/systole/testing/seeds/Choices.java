package io.systole.testing.seeds;

import java.util.Random;
import java.util.function.IntPredicate;

/**
 * The draws of a seed, of which only some are kept. Every other draw is 0: the first choice, the
 * smallest number, or false. So a generator makes a simpler value without knowing about shrinking.
 */
final class Choices extends Random {

  private final IntPredicate kept;
  private final int limit;
  private int drawn;

  /** A generator has passed the limit, for example because it draws until two values differ. */
  static final class ExhaustedException extends RuntimeException {}

  /**
   * @param kept whether the draw with this number has the seed's value
   * @param limit the most draws
   */
  Choices(long seed, IntPredicate kept, int limit) {
    super(seed);
    this.kept = kept;
    this.limit = limit;
  }

  /** The number of draws so far. */
  int drawn() {
    return drawn;
  }

  @Override
  protected int next(int bits) {
    if (drawn == limit) {
      throw new ExhaustedException();
    }
    int value = super.next(bits);
    return kept.test(drawn++) ? value : 0;
  }
}
