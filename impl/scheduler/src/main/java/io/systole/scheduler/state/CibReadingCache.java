package io.systole.scheduler.state;

/** The cached results that a reader reuses from earlier CIBs of the same cluster. */
public record CibReadingCache(
    ResourceDefinitionCache definitions, HistoryCache histories, FailureAges ages) {

  /** Empty caches of definitions and histories, with the given failure ages. */
  public static CibReadingCache fresh(FailureAges ages) {
    return new CibReadingCache(new ResourceDefinitionCache(), new HistoryCache(), ages);
  }

  public CibReadingCache with(FailureAges newAges) {
    return new CibReadingCache(definitions, histories, newAges);
  }
}
