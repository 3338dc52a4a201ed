package io.systole.demo;

import java.time.Duration;
import java.util.Optional;

/**
 * Measures how long the users of a service had no answer while it moved to another node. It reads
 * no clock: each request carries the times at which it began and ended, as {@link
 * System#nanoTime()}.
 */
final class OutageMeter {

  /**
   * A request that has ended.
   *
   * @param asked the time at which the request was sent
   * @param ended the time at which the answer came, or the request failed
   * @param node the node that answered; empty if the request failed
   */
  record Request(long asked, long ended, Optional<String> node) {}

  private record Loss(String node, long at) {}

  private Optional<Loss> loss = Optional.empty();
  private Optional<Long> lastBefore = Optional.empty();
  private Optional<Request> firstAfter = Optional.empty();
  private int answered;
  private int failedInOutage;
  private int failedBesides;

  /** Records the power cut of {@code node}, which was running the service. */
  void lost(String node, long at) {
    loss = Optional.of(new Loss(node, at));
  }

  void add(Request request) {
    if (request.node().isEmpty()) {
      addFailure(request);
      return;
    }
    answered++;
    if (!isAfterLoss(request)) {
      lastBefore = Optional.of(Math.max(request.ended(), lastBefore.orElse(request.ended())));
    } else if (firstAfter.isEmpty() && !request.node().equals(loss.map(Loss::node))) {
      // Answers that the node sent before its power cut may arrive late. So only an answer from a
      // different node ends the outage.
      firstAfter = Optional.of(request);
    }
  }

  /**
   * Counts a failed request. A request that was sent during the outage is blamed on the outage,
   * even if the failure comes later.
   */
  private void addFailure(Request request) {
    if (isAfterLoss(request) && firstAfter.filter(end -> request.asked() > end.ended()).isEmpty()) {
      failedInOutage++;
    } else {
      failedBesides++;
    }
  }

  private boolean isAfterLoss(Request request) {
    return loss.filter(lost -> request.ended() > lost.at()).isPresent();
  }

  /** The first request that was answered after the power cut, by a node that kept its power. */
  Optional<Request> recovery() {
    return firstAfter;
  }

  /**
   * The length of the outage; empty until the service answers again. The outage begins with the
   * last answer before the power cut, or with the power cut if there was no earlier answer.
   */
  Optional<Duration> outage() {
    return firstAfter.flatMap(end ->
        lastBefore
            .or(() -> loss.map(Loss::at))
            .map(begin -> Duration.ofNanos(end.ended() - begin)));
  }

  int answered() {
    return answered;
  }

  int failedInOutage() {
    return failedInOutage;
  }

  /** The number of requests to the service that failed for a reason other than the outage. */
  int failedBesides() {
    return failedBesides;
  }
}
