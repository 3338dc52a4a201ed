package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.advice.ChangeWarningSender;
import io.systole.admin.advice.MaintenanceEndWarning;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.QuestionCodec;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The CIB of the running cluster.
 *
 * @param user the default user of requests; empty for the user of this process
 */
public record LiveCib(ClusterClient cluster, String user, ChangeWarningSender advice)
    implements CibAccess {

  @Override
  public Element query(Element query) throws AdminException {
    return cluster.query(byUser(query));
  }

  @Override
  public <R> Optional<R> askIfRestricted(CibQuestion<R> question) throws AdminException {
    return askIfRestricted(cluster, user, question);
  }

  @Override
  public <R> Optional<R> keptAnswer(CibQuestion<R> question) throws AdminException {
    Element asked = QuestionCodec.write(question).with(CibQuestions.KEPT, "true");
    return QuestionCodec.readResult(
        question, answer(cluster, user, asked).filter(reply -> !reply.children().isEmpty()));
  }

  /** The answer filtered by the user's access lists. Empty if no access list applies. */
  public static <R> Optional<R> askIfRestricted(
      ClusterClient cluster, String user, CibQuestion<R> question) throws AdminException {
    return user.isEmpty() && cluster.isRoot()
        ? Optional.empty()
        : QuestionCodec.readResult(question, answer(cluster, user, QuestionCodec.write(question)));
  }

  private static Optional<Element> answer(ClusterClient cluster, String user, Element question)
      throws AdminException {
    Element query = Element.of("query", "children", "false").plus(question);
    return Optional.of(cluster.query(user.isEmpty() ? query : query.with("user", user)))
        .filter(reply -> reply.is(CibQuestions.ANSWER));
  }

  @Override
  public Element change(Element change) throws AdminException {
    if (change.has("dry-run") || !advice.concerns(change)) {
      return cluster.change(byUser(change));
    }
    Element before = query("");
    Element changed = cluster.change(byUser(change));
    advice.changed(before, query(""));
    return changed;
  }

  @Override
  public void modify(String section, Element fragment) throws AdminException {
    if (!user.isEmpty()) {
      CibAccess.super.modify(section, fragment);
    } else if (MaintenanceEndWarning.isPossible(fragment)) {
      Element before = query("");
      Element _ = cluster.modify(section, fragment);
      advice.modified(before, query(""));
    } else {
      Element _ = cluster.modify(section, fragment);
    }
  }

  @Override
  public void setTransient(String node, String name, Optional<String> value) throws AdminException {
    if (!user.isEmpty()) {
      // The attribute manager would not apply this user's rights, so check them by a dry run.
      Element edit =
          CibFragments.transientAttribute(
              cluster.query(""), node, name, value.or(() -> Optional.of("")));
      Element _ = change(Element.of("change", "dry-run", "true").plus(edit));
    }
    if (value.isPresent()) {
      cluster.setAttribute(node, name, value.get());
    } else {
      cluster.clearAttribute(node, name);
    }
  }

  private Element byUser(Element request) {
    return user.isEmpty() || request.has("user") ? request : request.with("user", user);
  }
}
