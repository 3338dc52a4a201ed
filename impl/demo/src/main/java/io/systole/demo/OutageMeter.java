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

  /**
   * The node that lost its power.
   *
   * @param at the time of the power cut
   */
  private record Loss(String node, long at) {}

  private Optional<Loss> loss = Optional.empty();
  private Optional<Long> lastBefore = Optional.empty();
  private Optional<Request> firstAfter = Optional.empty();
  private int answered;
  private int failedInOutage;
  private int failedBesides;

  /** Expects an outage: the power of {@code node}, which runs the service, is cut. */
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
      // The lost node's last answers may arrive late: only another node's answer ends the outage.
      firstAfter = Optional.of(request);
    }
  }

  /** A request that was sent during the outage counts for it, even if it fails later. */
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

  /** The first answer of another node after the loss. */
  Optional<Request> recovery() {
    return firstAfter;
  }

  /**
   * The time from the last answer before the loss to the first answer of another node; empty while
   * no other node has answered. If nothing was answered before, it begins with the loss.
   */
  Optional<Duration> outage() {
    return firstAfter.flatMap(end ->
        lastBefore
            .or(() -> loss.map(Loss::at))
            .map(begin -> Duration.ofNanos(end.ended() - begin)));
  }

  /** The number of requests that any node answered. */
  int answered() {
    return answered;
  }

  int failedInOutage() {
    return failedInOutage;
  }

  /** The number of failed requests that the loss of the node does not explain. */
  int failedBesides() {
    return failedBesides;
  }
}
