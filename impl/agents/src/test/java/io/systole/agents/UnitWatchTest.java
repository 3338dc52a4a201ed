package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.agents.watch.LocalResourceWatcher;
import io.systole.agents.watch.OperationTimeSpans;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.kernel.AgentName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches units on a bus of its own. */
@Tag("lab")
final class UnitWatchTest {
  private static final Logger LOG = Logger.getAnonymousLogger();

  private final RecordedNews news = new RecordedNews();

  @TempDir private Path folder;
  private FakeSystemd systemd;
  private ResourceWatcher watcher;

  @BeforeEach
  void setUp() throws Exception {
    systemd = new FakeSystemd(folder.resolve("bus"), folder, "web.service", "db.service");
    watcher =
        new LocalResourceWatcher(
            new AgentRunner(AgentSettings.standard(folder))::unit,
            new OperationTimeSpans(folder, LOG),
            folder.resolve("bus"),
            LOG);
    watch("web");
    watch("db");
  }

  @AfterEach
  void tearDown() throws Exception {
    watcher.unwatch("web");
    watcher.unwatch("db");
    systemd.close();
  }

  @Test
  void anEndIsReportedOnce() throws Exception {
    systemd.unit("web.service").is("deactivating").is("failed").is("inactive");
    assertEquals("unit web.service has ended", news.next());
    assertNothingMore();
  }

  @Test
  void aReloadARestartAndOtherUnitsAreNoEnd() throws Exception {
    systemd.unit("web.service").is("reloading").is("inactive", 7).is("activating", 7).is("active");
    systemd.unit("other.service").is("failed");
    assertNothingMore();
  }

  @Test
  void aStopByHandIsReportedAfterItsJob() throws Exception {
    systemd.unit("web.service").is("inactive", 7).is("inactive");
    assertEquals("unit web.service has ended", news.next());
  }

  @Test
  void aUnitThatEndedWhileTheBusWasAwayIsReported() throws Exception {
    loseTheBus();

    systemd = new FakeSystemd(folder.resolve("bus"), folder);

    assertEquals("unit web.service has ended", news.next());
    assertEquals("watching unit web.service", news.next());
  }

  @Test
  void aFailedAttemptDoesNotRepeatTheLoss() throws Exception {
    loseTheBus();
    RecordedNews later = new RecordedNews();
    watcher.watch("db", new AgentName("systemd", "", "db"), later);
    assertEquals("watching ", later.next(), "an attempt has failed");

    systemd = new FakeSystemd(folder.resolve("bus"), folder, "web.service", "db.service");

    assertEquals("watching unit web.service", news.next());
    assertEquals("watching unit db.service", later.next());
  }

  @Test
  void otherRequestsDoNotPutOffTheReturnToTheBus() throws Exception {
    loseTheBus();
    try (ScheduledExecutorService others = Executors.newSingleThreadScheduledExecutor()) {
      Future<?> requests =
          others.scheduleAtFixedRate(
              () -> {
                watcher.watch("db", new AgentName("systemd", "", "db"), new RecordedNews());
                watcher.unwatch("db");
              },
              0,
              100,
              TimeUnit.MILLISECONDS);

      systemd = new FakeSystemd(folder.resolve("bus"), folder, "web.service");

      assertEquals("watching unit web.service", news.next());
      assertTrue(requests.cancel(false), "the requests have gone on");
    }
  }

  /** Only web stays watched. */
  private void loseTheBus() throws Exception {
    watcher.unwatch("db");
    systemd.killBus();
    assertEquals("watching ", news.next());
    systemd.close();
    Files.delete(folder.resolve("bus"));
  }

  private void watch(String name) throws InterruptedException {
    watcher.watch(name, new AgentName("systemd", "", name), news);
    assertEquals("watching unit " + name + ".service", news.next());
  }

  /** Signals keep their order, so the next one shows that none came before it. */
  private void assertNothingMore() throws Exception {
    systemd.unit("db.service").is("failed");
    assertEquals("unit db.service has ended", news.next());
  }
}
