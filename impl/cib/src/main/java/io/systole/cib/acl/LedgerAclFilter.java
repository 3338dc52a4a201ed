package io.systole.cib.acl;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Hides ledger entries and claims that mention a hidden resource or node. Access lists written for
 * Pacemaker do not cover the ledger, so it would reveal them. A resource is hidden if the user may
 * not read its definition or history. A node is hidden if the user may not read its state.
 */
final class LedgerAclFilter {
  private static final Pattern INSTANCE = Pattern.compile(":\\d+$");

  private final Set<String> resources = new TreeSet<>();
  private final Set<String> nodes = new TreeSet<>();

  private LedgerAclFilter() {}

  /** Denies, in {@code rights}, the ledger entries about unreadable resources or nodes. */
  static void restrict(Element root, PermissionTree rights) {
    Optional<Element> ledger = root.at("status", "ledger").filter(all -> !all.children().isEmpty());
    if (ledger.isEmpty()) {
      return;
    }
    LedgerAclFilter hidden = new LedgerAclFilter();
    hidden.collect(root, rights, AccessRight.DENY);
    int status = Iterables.indexOf(root.children(), child -> child.is("status"));
    int place =
        Iterables.indexOf(root.children().get(status).children(), child -> child.is("ledger"));
    List<Element> entries = ledger.get().children();
    Set<String> usedMeta =
        entries.stream()
            .filter(hidden::allowsEntry)
            .map(entry -> entry.attribute("meta", ""))
            .collect(toImmutableSet());
    for (int i = 0; i < entries.size(); i++) {
      Element child = entries.get(i);
      if (child.is("claims")) {
        hidden.restrictClaims(child, List.of(status, place, i), rights);
      } else if (!hidden.allowsEntry(child)
          && !(usedMeta.contains(child.id()) && hidden.allowsMeta(child))) {
        rights.add(List.of(status, place, i), AccessRight.DENY);
      }
    }
  }

  private void collect(Element here, PermissionTree rights, AccessRight inherited) {
    AccessRight right = rights.of(inherited);
    if (right.reads() && rights.isUniform()) {
      return;
    }
    if (!right.reads() && (here.is("primitive") || here.is("lrm_resource"))) {
      resources.add(configured(here.id()));
    } else if (!right.reads() && here.is(NodeState.TAG)) {
      nodes.add(NodeName.key(here.attribute("uname", "")));
    }
    for (int i = 0; i < here.children().size(); i++) {
      collect(here.children().get(i), rights.child(i), right);
    }
  }

  private boolean allowsEntry(Element entry) {
    return (entry.is("intent") || entry.is("refusal"))
        && !resources.contains(configured(entry.attribute("resource", "")))
        && allowsNodes(entry.attribute("node", "") + " " + entry.attribute("others", ""));
  }

  private boolean allowsNodes(String names) {
    return Splitter.on(' ').splitToStream(names).map(NodeName::key).noneMatch(nodes::contains);
  }

  private void restrictClaims(Element claims, List<Integer> path, PermissionTree rights) {
    for (int i = 0; i < claims.children().size(); i++) {
      Element holder = claims.children().get(i);
      if (!allowsNodes(holder.id())) {
        rights.add(below(path, i), AccessRight.DENY);
        continue;
      }
      for (int j = 0; j < holder.children().size(); j++) {
        Element claim = holder.children().get(j);
        if (resources.contains(configured(claim.id()))
            || !allowsNodes(claim.attribute("sender", ""))) {
          rights.add(below(below(path, i), j), AccessRight.DENY);
        }
      }
    }
  }

  private static List<Integer> below(List<Integer> path, int child) {
    return ImmutableList.<Integer>builder().addAll(path).add(child).build();
  }

  /**
   * Whether an operation's meta-attributes are free of hidden resource names. Such names can occur
   * in a notification, whose meta-attributes list all members of a group.
   */
  private boolean allowsMeta(Element meta) {
    return meta.attributes().values().stream()
        .flatMap(Splitter.on(' ')::splitToStream)
        .noneMatch(word -> resources.contains(configured(word)));
  }

  private static String configured(String id) {
    return INSTANCE.matcher(id).replaceFirst("");
  }
}
