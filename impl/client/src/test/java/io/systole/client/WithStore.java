package io.systole.client;

import io.systole.testing.roles.Timeouts;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a running store and a client. */
@Timeout(value = Timeouts.HANG_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class WithStore {
  StoreDaemon daemon;
  Coordinator store;

  @BeforeEach
  void startStore(@TempDir Path folder) throws Exception {
    daemon = new StoreDaemon(folder);
    store = daemon.client();
  }

  @AfterEach
  void stopStore() {
    daemon.close();
  }
}
