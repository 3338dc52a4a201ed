package io.systole.demo;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.status.ClusterStatus;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.demo.local.LocalCluster;
import io.systole.tools.command.Terminal;
import io.systole.tools.status.SummaryText;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shows the current status of the cluster, from any node that answers. On a terminal it redraws the
 * whole status at each change. Otherwise it prints one line per change.
 */
final class LiveView {

  private static final long BETWEEN_NODES_MILLIS = 200;

  private final LocalCluster cluster;
  private final Terminal terminal;
  private final ImmutableList<String> hints;
  private final EventPrinter chronicle;

  /**
   * @param hints the lines to print below the status
   */
  LiveView(LocalCluster cluster, Terminal terminal, ImmutableList<String> hints) {
    this.cluster = cluster;
    this.terminal = terminal;
    this.hints = hints;
    this.chronicle = new EventPrinter(terminal);
  }

  /** Shows the status until the thread is interrupted or the process ends. */
  void show() throws InterruptedException {
    if (!terminal.interactive()) {
      hints.forEach(terminal::line);
    }
    CountDownLatch never = new CountDownLatch(1);
    while (true) {
      for (LocalNode node : cluster.layout().nodes()) {
        show(node);
      }
      // All nodes have been tried. Pause before starting again with the first node.
      boolean _ = never.await(BETWEEN_NODES_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void show(LocalNode node) throws InterruptedException {
    CountDownLatch gone = new CountDownLatch(1);
    try (ClusterClient client = cluster.client(node)) {
      client.watchCib(cib -> draw(ClusterStatus.of(cib)), gone::countDown);
      gone.await();
    } catch (AdminException e) {
      // This node is off. The caller asks the next node.
      System.getLogger(LiveView.class.getName())
          .log(System.Logger.Level.DEBUG, "{0} does not answer: {1}", node.name(), e.getMessage());
    }
  }

  private synchronized void draw(ClusterStatus status) {
    if (!terminal.interactive()) {
      chronicle.update(status);
      return;
    }
    terminal.clear();
    new SummaryText(terminal).lines(status).forEach(terminal::line);
    terminal.line("");
    hints.forEach(terminal::line);
    terminal.out().flush();
  }
}
