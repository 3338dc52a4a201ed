package io.systole.tools.cib;

import io.systole.tools.Context;
import io.systole.tools.ToolException;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The CIB that a command of Pacemaker works on: the cluster's, or one in a file. */
public interface CibAccess {

  /** Names a file to work on instead of the cluster's CIB, as in all of Pacemaker's commands. */
  String FILE_VARIABLE = "CIB_file";

  /** Names the user whose rights count. Only who has all rights may name another. */
  String USER_VARIABLE = "CIB_user";

  /** Makes commands work on the cluster of another machine. */
  String PORT_VARIABLE = "CIB_port";

  /** Answers {@code <query>}. */
  Element query(Element query) throws ToolException;

  /** Makes {@code <change>} and tells the version that results. */
  Element change(Element change) throws ToolException;

  /** Merges a fragment into a section. It may be applied twice, so it must count nothing up. */
  default void modify(String section, Element fragment) throws ToolException {
    edit(Element.of("modify", "section", section, "create", "true").plus(fragment));
  }

  /** Gives a node an attribute that it loses when it leaves, or takes it away. */
  default void setTransient(String node, String name, Optional<String> value) throws ToolException {
    edit(CibFragments.transientAttribute(query(""), node, name, value));
  }

  /** Makes a file hold exactly this CIB, with its status and version. */
  default void overwrite(Element cib) throws ToolException {
    throw ToolException.usage("only a CIB in a file can be overwritten", "Set CIB_file.");
  }

  /** Whether a cluster acts on the changes. */
  default boolean isLive() {
    return this instanceof LiveCib || this instanceof RemoteCib;
  }

  /** Makes edits, all or none. */
  default void edit(Element... edits) throws ToolException {
    Element _ = change(Element.of("change").withChildren(Arrays.asList(edits)));
  }

  /** The CIB, or a section of it where {@code section} is not empty. */
  default Element query(String section) throws ToolException {
    return query(Element.of("query", "section", section));
  }

  /** Whatever the environment names: a shadow copy, a file, a server, or the cluster. */
  static CibAccess of(Context context) throws ToolException {
    Optional<ShadowCopy> shadow = ShadowCopy.active(context);
    if (shadow.isPresent()) {
      return new FileCib(shadow.get().file(), context.environment(USER_VARIABLE));
    }
    return ofCluster(context);
  }

  /** The CIB in a file, or on standard input where the file is {@code -}. */
  static CibAccess ofFile(String file) {
    return new FileCib(Path.of(file), "");
  }

  /** Whether the environment names a shadow copy or a file, and not the cluster. */
  static boolean isOfFile(Context context) throws ToolException {
    return ShadowCopy.active(context).isPresent() || !context.environment(FILE_VARIABLE).isEmpty();
  }

  /** The variable that names another CIB than that of this node's cluster, if one is set. */
  static Optional<String> redirection(Context context) {
    return Stream.of(ShadowCopy.NAME_VARIABLE, FILE_VARIABLE, PORT_VARIABLE)
        .filter(variable -> !context.environment(variable).isEmpty())
        .findFirst();
  }

  /** As {@link #of}, but what a shadow copy is a copy of. */
  static CibAccess ofCluster(Context context) throws ToolException {
    String file = context.environment(FILE_VARIABLE);
    if (file.equals("-")) {
      return new PipedCib();
    }
    if (file.isEmpty() && !context.environment(PORT_VARIABLE).isEmpty()) {
      return new RemoteCib(context);
    }
    String user = context.environment(USER_VARIABLE);
    return file.isEmpty()
        ? new LiveCib(context.daemons(), user, context)
        : new FileCib(Path.of(file), user);
  }
}
