package io.systole.scheduler.state;

/** The cached results that a reader reuses from earlier CIBs of the same cluster. */
public record Recollection(Definitions definitions, RecordedHistories histories, FailureAges ages) {

  /** Empty caches of definitions and histories, with the given failure ages. */
  public static Recollection fresh(FailureAges ages) {
    return new Recollection(new Definitions(), new RecordedHistories(), ages);
  }

  public Recollection with(FailureAges newAges) {
    return new Recollection(definitions, histories, newAges);
  }
}
