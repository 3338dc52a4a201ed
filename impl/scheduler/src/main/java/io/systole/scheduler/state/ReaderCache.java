package io.systole.scheduler.state;

/** The cached results that a reader reuses from earlier CIBs of the same cluster. */
public record ReaderCache(DefinitionCache definitions, HistoryCache histories, FailureAges ages) {

  /** Empty caches of definitions and histories, with the given failure ages. */
  public static ReaderCache fresh(FailureAges ages) {
    return new ReaderCache(new DefinitionCache(), new HistoryCache(), ages);
  }

  public ReaderCache with(FailureAges newAges) {
    return new ReaderCache(definitions, histories, newAges);
  }
}
