package io.systole.admin.timeline;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.Redaction;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.resources.PosixRegex;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The nodes and the time of a timeline or a report.
 *
 * @param nodes the nodes to ask; empty for all
 * @param hidden patterns for the names of settings whose values are masked like passwords
 * @param ssh whether to use ssh for a node that does not answer otherwise
 */
public record TimelineScope(
    TimeSpan span, List<String> nodes, List<String> hidden, long maxBytes, boolean ssh) {

  /** The most bytes to fetch per node. This much fits in one XML document, even when escaped. */
  private static final long MAX_PER_NODE = 20_000_000;

  public List<String> names(Session session) throws AdminException {
    return nodes.isEmpty() ? session.members() : nodes;
  }

  /** The most bytes that may be collected from one node. */
  public long share(Session session) throws AdminException {
    return Math.min(MAX_PER_NODE, maxBytes / Math.max(1, names(session).size()));
  }

  /** Options that limit {@code systole timeline} or {@code systole report} to the local node. */
  public String partOptions(Session session) throws AdminException {
    return "--part -S --max-size "
        + share(session) / 1e6
        + " "
        + span.arguments()
        + hidden.stream()
            .map(one -> " --hide=" + ScriptRunner.quoted(one))
            .collect(Collectors.joining());
  }

  public Redaction redaction() throws AdminException {
    Predicate<String> any = _ -> false;
    for (String text : hidden) {
      PosixRegex pattern =
          PosixRegex.compile(text)
              .orElseThrow(() ->
                  AdminException.usage(
                      "--hide '" + text + "' can't be read",
                      "Give an extended regular expression."));
      any = any.or(name -> pattern.find(name).isPresent());
    }
    return new Redaction(any);
  }
}
