package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.shell.NodeQueries;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.resources.WatchedResourceFinder;
import io.systole.protocol.executor.ResourceWatchState;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the crash of a primitive is noticed at once.
 *
 * @param node the watching node; empty if no node watches the primitive
 * @param detail the watched processes or unit, or else the reason why there are none
 */
public record Watch(String resource, String node, boolean watched, String detail) {

  /**
   * Asks the nodes whether they would notice a crash of the resource's primitives at once. Empty
   * unless the session uses the CIB of this node's cluster.
   */
  static ImmutableList<Watch> of(Session session, Element cib, Element resource) {
    if (session.redirection().isPresent()) {
      return ImmutableList.of();
    }
    ImmutableSortedSet<String> wanted =
        WatchedResourceFinder.of(ResolvedConfiguration.of(cib, SavedCib.now(cib)));
    List<String> ids =
        Stream.concat(Stream.of(resource), resource.descendants())
            .filter(part -> part.is("primitive"))
            .map(Element::id)
            .distinct()
            .toList();
    Element question =
        Element.of("watches")
            .withChildren(
                ids.stream()
                    .filter(wanted::contains)
                    .map(id -> Element.of("primitive", "id", id))
                    .toList());
    List<NodeQueries.Answer> answers = new ArrayList<>();
    try {
      if (!question.children().isEmpty()) {
        answers.addAll(NodeQueries.ask(session, question, session.reachableNodes()));
      }
    } catch (AdminException e) {
      if (e.kind() == AdminException.Kind.NOT_ALLOWED) {
        return ImmutableList.of(); // access lists hide the processes of the nodes
      }
      answers.add(new NodeQueries.Answer("this node", Optional.empty(), e.getMessage(), 0));
    }
    return ids.stream()
        .flatMap(id ->
            wanted.contains(id)
                ? among(answers, id)
                : Stream.of(
                    new Watch(id, "", false, "it lacks monitor-on-evidence, or is not managed")))
        .collect(ImmutableList.toImmutableList());
  }

  static Stream<Watch> among(List<NodeQueries.Answer> answers, String id) {
    List<Watch> found =
        answers.stream()
            .flatMap(answer -> answer.content().stream())
            .flatMap(list -> list.children("watch").stream())
            .filter(watch -> ResourceWatchState.primitive(watch.attribute("rsc", "")).equals(id))
            .map(Watch::read)
            .toList();
    if (!found.isEmpty()) {
      return found.stream();
    }
    String reason =
        answers.stream()
            .filter(answer -> answer.content().isEmpty())
            .map(answer -> answer.node() + " has not answered: " + answer.reason())
            .findFirst()
            .orElse("no recurring monitor has found it running");
    return Stream.of(new Watch(id, "", false, reason));
  }

  private static Watch read(Element watch) {
    String subject = watch.attribute("subject", "");
    return new Watch(
        watch.attribute("rsc", ""),
        watch.attribute("node", ""),
        !subject.isEmpty(),
        subject.isEmpty() ? "no process or unit of it was found" : subject);
  }

  public String sentence() {
    return resource
        + (watched ? " is watched" : " is not watched")
        + (node.isEmpty() ? "" : " on " + node)
        + ": "
        + detail;
  }
}
