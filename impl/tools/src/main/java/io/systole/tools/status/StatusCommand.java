package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.FailingFencings;
import io.systole.admin.status.WatchdogRefusals;
import io.systole.node.config.NodeConfiguration.EngineType;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.OutputFormat;
import io.systole.tools.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.ZoneId;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.jspecify.annotations.Nullable;

/** {@code systole status}: what runs where. */
public final class StatusCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage(
        "status",
        "",
        "Show the nodes and what runs where",
        "",
        ImmutableList.of(
            new Example("systole status", "shows the cluster once"),
            new Example("systole status --watch", "shows it anew at each change, until Ctrl-C"),
            new Example("systole status --output-as=xml", "shows it for programs")),
        new Options()
            .addOption(OutputFormat.option())
            .addOption(
                Option.builder("w")
                    .longOpt("watch")
                    .desc("Go on showing the status at each change, until Ctrl-C.")
                    .get()));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    boolean xml = OutputFormat.of(line) == OutputFormat.XML;
    if (line.hasOption("watch")) {
      if (xml) {
        throw AdminException.usage("--watch shows text only", "Leave --output-as=xml out.");
      }
      return watch(context);
    }
    Element cib = context.cib().query("");
    ClusterStatus status = ClusterStatus.of(cib);
    ImmutableList<Element> alerts =
        context.redirection().isPresent()
            ? ImmutableList.of()
            : AlertResults.of(context.cluster(), cib);
    Terminal terminal = context.terminal();
    if (xml) {
      terminal.document(Xml.writeIndented(SummaryXml.of(status, alerts)));
    } else {
      new SummaryText(terminal).lines(status).forEach(terminal::line);
      if (context.redirection().isEmpty()) {
        FailingFencings.of(context.cluster(), cib).forEach(terminal::line);
        WatchdogRefusals.lines(context.cluster(), cib).forEach(terminal::line);
      }
      AlertResults.lines(alerts, terminal, ZoneId.systemDefault()).forEach(terminal::line);
      strangers(context)
          .forEach(
              name -> terminal.line(name + " is not counted: it is no <member> in systole.xml"));
    }
    return ExitCode.OK;
  }

  /**
   * Returns the rejected nodes of the embedded engine. Corosync checks its own node list, and only
   * root may ask.
   */
  private static ImmutableList<String> strangers(Context context) {
    try {
      return context.configuration().engine().type() == EngineType.JGROUPS
          ? context.cluster().strangers()
          : ImmutableList.of();
    } catch (AdminException e) {
      return ImmutableList.of();
    }
  }

  /** Shows the status at each change, until the process is stopped. */
  private static ExitCode watch(Context context) throws AdminException {
    return watch(context, cib -> show(context.terminal(), cib));
  }

  /** Draws a CIB. */
  public interface Drawing {
    void draw(Element cib) throws AdminException;
  }

  /** Draws the CIB at each change, until the process is stopped. */
  public static ExitCode watch(Context context, Drawing drawing) throws AdminException {
    CountDownLatch closed = new CountDownLatch(1);
    AtomicReference<@Nullable AdminException> failure = new AtomicReference<>();
    try (ClusterClient client = context.cluster()) {
      client.watchCib(
          cib -> {
            try {
              drawing.draw(cib);
            } catch (AdminException e) {
              failure.set(e);
              closed.countDown();
            }
          },
          closed::countDown);
      closed.await();
      AdminException failed = failure.get();
      if (failed != null) {
        throw failed;
      }
      throw new AdminException(
          Kind.DISCONNECTED,
          "the CIB manager of this node has gone",
          "See 'systole node list' on another node.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.OK;
    }
  }

  /** Draws the whole status in the place of the last one. */
  public static synchronized void show(Terminal terminal, Element cib) {
    terminal.clear();
    new SummaryText(terminal).lines(ClusterStatus.of(cib)).forEach(terminal::line);
    terminal.line("");
    terminal.out().flush();
  }
}
