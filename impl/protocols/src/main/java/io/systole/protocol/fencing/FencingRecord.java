package io.systole.protocol.fencing;

import io.systole.kernel.Epoch;
import io.systole.kernel.OmittedIfEmpty;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The record of a fencing operation.
 *
 * @param client the name of the requesting client
 * @param startedMillis the time of the request, by the originator's clock, since 1970
 * @param asOf the greatest epoch that the originator had seen at the time of the request. Once the
 *     target has joined in a greater epoch, a success no longer proves that the target is off.
 * @param timeout the client's timeout, if any, for each device without a configured timeout
 * @param conclusion absent while the operation is pending
 * @param boot the target's boot id, or an empty text if the originator did not know the id. Absent
 *     if an older release has made or forwarded the record.
 */
public record FencingRecord(
    OperationId id,
    Aim aim,
    String client,
    long startedMillis,
    Optional<Epoch> asOf,
    Optional<Duration> timeout,
    Optional<Conclusion> conclusion,
    @OmittedIfEmpty Optional<String> boot) {

  /** Longest name of a client that is kept. */
  public static final int MAX_CLIENT = 128;

  public FencingRecord {
    client = client.length() > MAX_CLIENT ? client.substring(0, MAX_CLIENT) : client;
  }

  public FencingRecord(
      OperationId id,
      Aim aim,
      String client,
      long startedMillis,
      Optional<Epoch> asOf,
      Optional<Duration> timeout,
      Optional<Conclusion> conclusion) {
    this(id, aim, client, startedMillis, asOf, timeout, conclusion, Optional.empty());
  }

  /** Creates a record for a client that has set no timeout. */
  public FencingRecord(
      OperationId id,
      Aim aim,
      String client,
      long startedMillis,
      Optional<Epoch> asOf,
      Optional<Conclusion> conclusion) {
    this(id, aim, client, startedMillis, asOf, Optional.empty(), conclusion);
  }

  public boolean isPending() {
    return conclusion.isEmpty();
  }

  public boolean hasSucceeded() {
    return conclusion.filter(c -> c.status() == FencingStatus.SUCCEEDED).isPresent();
  }

  /** Whether the originator has decided, so that nothing can change any more. */
  public boolean isDecided() {
    return conclusion.filter(c -> c.status().isDecided()).isPresent();
  }

  boolean endedAs(FencingRecord other) {
    return conclusion.map(Conclusion::status).equals(other.conclusion.map(Conclusion::status))
        && conclusion
            .flatMap(Conclusion::executor)
            .equals(other.conclusion.flatMap(Conclusion::executor));
  }

  FencingRecord concluded(Conclusion how) {
    return new FencingRecord(id, aim, client, startedMillis, asOf, timeout, Optional.of(how), boot);
  }

  /**
   * Merges two records of one operation. Only the result and the boot id can differ between them.
   * The boot id can differ because an older release drops it.
   */
  FencingRecord merge(FencingRecord other) {
    Optional<Conclusion> merged =
        Stream.of(conclusion, other.conclusion).flatMap(Optional::stream).reduce(Conclusion::merge);
    Optional<String> named = boot.or(other::boot);
    return merged.equals(conclusion) && named.equals(boot)
        ? this
        : new FencingRecord(id, aim, client, startedMillis, asOf, timeout, merged, named);
  }
}
