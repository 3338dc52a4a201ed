package io.systole.tools.pacemaker.monitor;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Version;
import io.systole.admin.access.CibAccess;
import io.systole.admin.view.UserVisibleCib;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.display.ClusterDisplay;
import io.systole.scheduler.display.HtmlListWriter;
import io.systole.scheduler.display.Section;
import io.systole.scheduler.display.SimpleStatus;
import io.systole.scheduler.display.StatusDisplayInputs;
import io.systole.scheduler.display.TextListWriter;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.pacemaker.PacemakerXmlResultWriter;
import io.systole.tools.pacemaker.monitor.MonitorOptions.Format;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Renders a CIB in the requested output format.
 *
 * @param words the command line
 */
record MonitorDisplay(
    Format format, ClusterDisplay.Request request, MonitorPage page, String words) {

  /** Collects the facts about a running cluster that are not in its CIB. */
  StatusDisplayInputs ofCluster(Context context) throws AdminException {
    boolean fencing = request.sections().stream().anyMatch(Section.FENCING::contains);
    return new StatusDisplayInputs(
        true,
        context.configuration().node().value(),
        fencing ? history(context) : Optional.of(ImmutableList.of()),
        ZoneId.systemDefault());
  }

  /** The fencing history; empty if the fencer does not answer, so that the status still shows. */
  private static Optional<ImmutableList<Element>> history(Context context) throws AdminException {
    try {
      return Optional.of(context.cluster().fenceHistory().children());
    } catch (AdminException e) {
      return Optional.empty();
    }
  }

  /**
   * The CIB to display. A user who is restricted by access lists sees only a part of it, but the
   * states of the resources are computed from the whole CIB.
   */
  static Element displayed(CibAccess access, Element read) throws AdminException {
    return access
        .askIfRestricted(new UserVisibleCib.Displayed())
        .map(UserVisibleCib::cib)
        .orElse(read);
  }

  /** Prints the status. Only {@code --simple-status} returns an error, to signal a warning. */
  ExitCode draw(Terminal terminal, Element cib, StatusDisplayInputs source) {
    Origin origin = source.live() ? Origin.LIVE : Origin.SAVED;
    ClusterState cluster =
        ClusterState.readPresent(
            RunningOperations.asInPacemaker(InMemoryCibUpgrade.of(cib)),
            System.currentTimeMillis() / 1000,
            origin);
    ClusterDisplay display = new ClusterDisplay(cluster, request, source);
    ExitCode code = ExitCode.OK;
    switch (format) {
      case NONE -> {
        // Print nothing. The exit status shows whether the cluster is available.
      }
      case TEXT -> {
        TextListWriter text = new TextListWriter();
        display.write(text);
        terminal.out().print(text.toString());
      }
      case XML -> PacemakerXmlResultWriter.print(terminal, words, display.xml(), ExitCode.OK);
      case OLD_XML ->
          terminal.document(
              Xml.writeBare(
                  Element.of("crm_mon", "version", Version.PACEMAKER).withChildren(display.xml())));
      case HTML -> {
        HtmlListWriter body = new HtmlListWriter();
        display.write(body);
        terminal.out().print(page.around(body.toString()));
      }
      case SIMPLE -> {
        SimpleStatus status = SimpleStatus.of(cluster);
        terminal.line(status.line());
        code = status.warns() ? ExitCode.ERROR : ExitCode.OK;
      }
    }
    terminal.out().flush();
    return code;
  }
}
