package io.systole.scheduler.state;

/** The knowledge that a reader takes over from earlier CIBs of the same cluster. */
public record Recollection(Definitions definitions, RecordedHistories histories, FailureAges ages) {

  /** Has no definitions and no histories yet. */
  public static Recollection fresh(FailureAges ages) {
    return new Recollection(new Definitions(), new RecordedHistories(), ages);
  }

  public Recollection with(FailureAges newAges) {
    return new Recollection(definitions, histories, newAges);
  }
}
