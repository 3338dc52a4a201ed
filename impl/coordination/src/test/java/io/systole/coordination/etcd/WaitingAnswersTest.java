package io.systole.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Large answers that wait for the memory budget, without a socket or a clock. */
final class WaitingAnswersTest {
  private static final int ANSWERS = 30;
  private static final long ANSWER_BYTES = 500_000;
  private static final Duration NEVER = Duration.ofDays(1);

  /** Far more real time than a test takes, so no client is dropped for a stall. */
  private static final Duration SHORT_PATIENCE = Duration.ofMinutes(10);

  private final ConnectionLimiter limiter =
      new ConnectionLimiter(new EtcdServerLimits(40, 8, 8 << 20, 256 << 10, NEVER, SHORT_PATIENCE));
  private final ConnectionUsage client = limiter.add(new EmbeddedChannel());
  private final List<Integer> encoded = new ArrayList<>();

  @Test
  void aSlowReaderKeepsItsConnectionAndReceivesAll() {
    queueAnswers();
    for (int sweep = 0; sweep < ANSWERS; sweep++) {
      limiter.sweep();
    }
    assertEquals(0, limiter.usage().dropped());

    for (int answer = 0; answer < encoded.size(); answer++) {
      read(encoded.get(answer));
    }
    assertEquals(ANSWERS, encoded.size());
  }

  @Test
  void idleCallsThatHoldMostOfTheBudgetDelayAnAnswerByOneSweep() {
    queueAnswers();
    client.charge(7 << 20);
    for (int answer = 0; answer < ANSWERS; answer++) {
      limiter.sweep();
      limiter.sweep();
      assertEquals(answer + 1, encoded.size());
      read(encoded.getLast());
    }
    assertEquals(0, limiter.usage().dropped());
  }

  @Test
  void aClientThatIsAlwaysBusyDelaysAnAnswerByTheShortPatience() {
    queueAnswers();
    client.charge(7 << 20);
    client.await("the rest of its latest request");
    for (int answer = 0; answer < ANSWERS; answer++) {
      for (int sweep = 0; sweep < SHORT_PATIENCE.dividedBy(ConnectionLimiter.SWEEP); sweep++) {
        limiter.sweep();
      }
      assertEquals(answer, encoded.size());
      limiter.sweep();
      assertEquals(answer + 1, encoded.size());
      read(encoded.getLast());
    }
    assertEquals(0, limiter.usage().dropped());
  }

  private void queueAnswers() {
    client.admit("root");
    for (int i = 0; i < ANSWERS; i++) {
      Integer answer = i;
      limiter.queue(() -> {
        encoded.add(answer);
        client.await(answer);
        client.charge(ANSWER_BYTES);
      });
    }
  }

  private void read(Integer answer) {
    client.charge(-ANSWER_BYTES);
    client.stopWaiting(answer);
    limiter.wake();
  }
}
