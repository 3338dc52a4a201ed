package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.systole.agents.watch.ResourceWatcher;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The news of watches, in their order. */
final class RecordedNews implements ResourceWatcher.Listener {
  private final BlockingQueue<String> news = new LinkedBlockingQueue<>();

  @Override
  public void watching(String subject) {
    news.add("watching " + subject);
  }

  @Override
  public void ended(String evidence) {
    news.add(evidence);
  }

  String next() throws InterruptedException {
    String next = news.poll(120, TimeUnit.SECONDS);
    assertNotNull(next, "no news");
    return next;
  }
}
