package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The CIB that a command works on: that of a running cluster, or one in a file. */
public interface CibAccess {

  /** The variable that names a file to use instead of the cluster's CIB, as in Pacemaker. */
  String FILE_VARIABLE = "CIB_file";

  /** The variable that names a user to act as. Only a caller with full rights may use it. */
  String USER_VARIABLE = "CIB_user";

  /** The variable that makes commands work on the cluster of another machine. */
  String PORT_VARIABLE = "CIB_port";

  Element query(Element query) throws AdminException;

  /** The answer to a question, as far as the caller may see it. */
  default <R> R ask(CibQuestion<R> question) throws AdminException {
    Optional<R> filtered = askIfRestricted(question);
    return filtered.isPresent() ? filtered.get() : question.answer(CibWithAclUser.of(query("")));
  }

  /** Like the other {@code ask}, but reuses the given CIB if the caller has full rights. */
  default <R> R ask(CibQuestion<R> question, Element read) throws AdminException {
    Optional<R> filtered = askIfRestricted(question);
    return filtered.isPresent() ? filtered.get() : question.answer(CibWithAclUser.of(read));
  }

  /**
   * Answers a question from the whole CIB, and removes the parts that the caller may not see. Empty
   * if no access list applies to the caller.
   */
  default <R> Optional<R> askIfRestricted(CibQuestion<R> question) throws AdminException {
    return Optional.empty();
  }

  /** The answer that the CIB manager keeps up to date for a question, if it keeps one. */
  default <R> Optional<R> keptAnswer(CibQuestion<R> question) throws AdminException {
    return Optional.empty();
  }

  /** Applies a {@code <change>} and returns the resulting version. */
  Element change(Element change) throws AdminException;

  /**
   * Merges a fragment into a section. The edit may be applied twice, so the fragment must not
   * increment a value.
   */
  default void modify(String section, Element fragment) throws AdminException {
    edit(Element.of("modify", "section", section, "create", "true").plus(fragment));
  }

  /**
   * Sets a transient attribute, which the node loses when it leaves. An empty value removes the
   * attribute.
   */
  default void setTransient(String node, String name, Optional<String> value)
      throws AdminException {
    edit(CibFragments.transientAttribute(query(""), node, name, value));
  }

  /** Replaces the content of a CIB file by this CIB, including its status and version. */
  default void overwrite(Element cib) throws AdminException {
    throw AdminException.usage("only a CIB in a file can be overwritten", "Set CIB_file.");
  }

  /** Whether this is the CIB of a running cluster, and not a file or another copy. */
  default boolean isLive() {
    return this instanceof LiveCib || this instanceof RemoteCib;
  }

  /** Applies edits atomically: all or none. */
  default void edit(Element... edits) throws AdminException {
    Element _ = change(Element.of("change").withChildren(Arrays.asList(edits)));
  }

  /** The CIB, or a section of it where {@code section} is not empty. */
  default Element query(String section) throws AdminException {
    return query(Element.of("query", "section", section));
  }

  /** Opens the CIB in a file. The file name {@code -} stands for standard input. */
  static CibAccess ofFile(String file) {
    return new FileCib(Path.of(file), "");
  }
}
