package io.systole.admin.change;

import com.google.common.base.Splitter;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.AccessTree;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.EditResult;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.ipc.IpcException;
import io.systole.node.access.SystemGroups;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Predicts which actions the access lists refuse a user, so that a front end need not offer them.
 * This class grants nothing: the cluster checks each change itself. An uncertain action counts as
 * allowed.
 */
public final class ActionsDeniedByAcl {
  private static final Pattern PREDICATE = Pattern.compile("\\[[^\\[\\]]*]");
  private static final Pattern ONE_ELEMENT =
      Pattern.compile(".*\\[@id\\s*=\\s*['\"]([^'\"]*)['\"]]");

  /** A pattern for the names of the elements that hold the settings of a resource or node. */
  private static final String SETTINGS = "nvpair|op|operations|rule|\\w+_attributes|utilization";

  public enum Answer {
    ALLOWED,
    REFUSED,
    /** Undecided: the action would change nothing, or fails for a reason other than rights. */
    OPEN
  }

  /** The part of the configuration that a kind of command edits. */
  public enum Area {
    RESOURCES("resources", "primitive|group|clone|bundle|template"),
    CONSTRAINTS("constraints", "rsc_\\w+|resource_set|resource_ref|rule|expression"),
    NODES("nodes", "node|" + SETTINGS),
    OPTIONS("crm_config|rsc_defaults|op_defaults", "cluster_property_set|nvpair|meta_attributes"),
    TAGS("tags", "tag|obj_ref"),
    ACLS("acls", "acl_\\w+|role"),
    ANY(".*", ".*");

    private final String sections;
    private final String elements;

    Area(String sections, String elements) {
      this.sections = sections;
      this.elements = elements;
    }

    /** The area that a command edits. For example, {@code constraint add} edits constraints. */
    public static Area of(String command) {
      return switch (command.replaceFirst(" .*", "")) {
        case "resource", "secret" -> RESOURCES;
        case "constraint" -> CONSTRAINTS;
        case "node" -> NODES;
        case "options" -> OPTIONS;
        case "tag" -> TAGS;
        case "acl" -> ACLS;
        default -> ANY;
      };
    }
  }

  private final Cib whole;
  private final CibUser user;
  private final Acl acl;
  private final AccessTree marked;
  private final CibWithAclUser view;

  private ActionsDeniedByAcl(Cib whole, CibUser user, Acl acl) throws AdminException {
    this.whole = whole;
    this.user = user;
    this.acl = acl;
    marked = acl.marked(whole.root());
    view = CibWithAclUser.of(whole, user);
  }

  /** The rights of a user of this machine; empty if no access list applies. */
  public static Optional<ActionsDeniedByAcl> of(Element whole, String name) throws AdminException {
    if (!ClusterOptions.withoutRules(whole).flag(ClusterOption.ENABLE_ACL)) {
      return Optional.empty();
    }
    try {
      Cib cib = Cib.of(whole);
      CibUser user = SystemGroups.user(name, cib);
      Optional<Acl> acl = Acl.of(cib, user);
      return acl.isEmpty()
          ? Optional.empty()
          : Optional.of(new ActionsDeniedByAcl(cib, user, acl.get()));
    } catch (CibException e) {
      throw new AdminException(AdminException.Kind.DATA, String.valueOf(e.getMessage()), "");
    } catch (IpcException e) {
      throw new AdminException(
          AdminException.Kind.UNAVAILABLE, e.error().reason(), e.error().remedy());
    }
  }

  /** Whether the user is read-only, with no write permission anywhere in the CIB. */
  public boolean readsOnly() {
    return acl.writablePaths().isEmpty();
  }

  /** Predicts whether the access lists allow an action, by trying it on a copy of the CIB. */
  public Answer to(Session session, Action<?> action) {
    try {
      ActionWorkingCopy target = new ActionWorkingCopy(session, view.visibility().seen(), true);
      target.copy().leaveValidationToCluster();
      var _ = action.perform(target);
      // Check a temporary change separately: a later step undoes it, so the final result hides it.
      for (ChangeStep step : target.steps()) {
        if (step instanceof ChangeStep.Hold hold) {
          check(hold.change().children());
        }
      }
      check(target.copy().edits());
      return target.copy().edits().isEmpty() ? Answer.OPEN : Answer.ALLOWED;
    } catch (AdminException e) {
      return e.kind() == AdminException.Kind.NOT_ALLOWED ? Answer.REFUSED : Answer.OPEN;
    }
  }

  /**
   * Whether the user may make at least one edit of an object, or add an object to an area.
   *
   * @param id the object's id; empty for a new object
   */
  public boolean mayEdit(Area area, Optional<String> id) {
    List<AccessTree> sections =
        parts(marked).filter(one -> one.element().name().matches(area.sections)).toList();
    if (id.isPresent()) {
      return sections.stream()
              .flatMap(ActionsDeniedByAcl::parts)
              .filter(one -> one.element().id().equals(id.get()))
              .flatMap(ActionsDeniedByAcl::parts)
              .anyMatch(ActionsDeniedByAcl::isWritable)
          || mayCreate(area.elements + "|" + SETTINGS);
    }
    // A missing section inherits the rights on <configuration>, so check that element too.
    Stream<AccessTree> places =
        area == Area.RESOURCES || area == Area.CONSTRAINTS
            ? sections.stream()
                .flatMap(ActionsDeniedByAcl::parts)
                .filter(one -> one.element().name().matches(area.sections + "|group"))
            : Stream.concat(
                sections.stream().flatMap(ActionsDeniedByAcl::parts),
                marked.children().stream().filter(one -> one.element().is("configuration")));
    return places.anyMatch(ActionsDeniedByAcl::isWritable) || mayCreate(area.elements);
  }

  private void check(List<Element> edits) throws AdminException {
    try {
      if (!edits.isEmpty()
          && CibEditCodec.readChange(Element.of("change").withChildren(edits))
                  .by(Optional.of(user))
                  .applyTo(whole)
              instanceof EditResult.Refused refused) {
        throw new AdminException(
            CibRefusalMapper.kind(refused.fault()), refused.reason(), refused.remedy());
      }
    } catch (CibException e) {
      throw new AdminException(AdminException.Kind.DATA, String.valueOf(e.getMessage()), "");
    }
  }

  /** Whether a write permission could cover a new element whose name matches {@code names}. */
  private boolean mayCreate(String names) {
    return acl.writablePaths().stream()
        .flatMap(path -> Splitter.on('|').trimResults().splitToStream(path))
        .filter(path -> !isOfPresentElement(path))
        .map(ActionsDeniedByAcl::lastStep)
        .anyMatch(step -> step.matches(names) || !step.matches("[\\w-]+"));
  }

  private boolean isOfPresentElement(String path) {
    Matcher one = ONE_ELEMENT.matcher(path);
    return one.matches()
        && whole.configuration().descendants().anyMatch(part -> part.id().equals(one.group(1)));
  }

  private static String lastStep(String path) {
    String bare = PREDICATE.matcher(path).replaceAll("");
    return bare.substring(bare.lastIndexOf('/') + 1);
  }

  private static boolean isWritable(AccessTree part) {
    return part.access() == AccessTree.Access.WRITABLE;
  }

  private static Stream<AccessTree> parts(AccessTree tree) {
    return Stream.concat(
        Stream.of(tree), tree.children().stream().flatMap(ActionsDeniedByAcl::parts));
  }
}
