package io.systole.cib;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Reads a node's membership from its {@code <node_state>}. The XML attributes {@code in_ccm} and
 * {@code crmd} hold a word such as {@code true} or {@code online}. Since Pacemaker 2.1.7 they can
 * hold the time of joining instead, or 0 for an absent node.
 */
public record NodeState(Element element) {
  public static final String TAG = "node_state";

  /** The child that has the node's transient attributes. */
  public static final String TRANSIENT = "transient_attributes";

  /** Returned by {@link #memberSince} and {@link #controllerSince} if the attribute is unset. */
  public static final long NOT_TOLD = -1;

  /** The name of the {@code <node_state>} attribute that {@link #fault} reads. */
  public static final String FAULT = "systole_fault";

  /** Set on {@code <lrm_resources>} if the node has lost its history since it booted. */
  public static final String FORGOTTEN = "forgotten";

  /** The attribute of a remote node that names the last cluster node to connect to it. */
  public static final String HOST = "connection_host";

  /** The transient attribute by which a node reports why it can't store the CIB. */
  public static final String DISK_FAULT = "#sick-disk";

  /** This transient attribute lists operations and commands whose CIB change waits for a term. */
  public static final String WAITING_CHANGES = "#waiting-changes";

  /** This transient attribute lists the configurations that the node has set aside. */
  public static final String SET_ASIDE = "#set-aside";

  /** This XML attribute holds the DC's explanation of why the CIB cannot be changed. */
  public static final String OBSTACLE = "systole_obstacle";

  /** The attribute with advice on how to remove the problem in {@link #OBSTACLE}. */
  public static final String REMEDY = "systole_remedy";

  /** The states of all nodes of a whole CIB. */
  public static ImmutableList<NodeState> all(Element cib) {
    return cib.child("status").map(NodeState::in).orElse(ImmutableList.of());
  }

  /** The states of all nodes of a {@code <status>}. */
  public static ImmutableList<NodeState> in(Element status) {
    return status.children(TAG).stream().map(NodeState::new).collect(toImmutableList());
  }

  /** The state of a node in a whole CIB. The letter case of the name does not count. */
  public static Optional<NodeState> of(Element cib, String node) {
    return all(cib).stream().filter(state -> NodeName.same(state.uname(), node)).findFirst();
  }

  /** The node's name as it is written; empty if the element has none. */
  public String uname() {
    return element.attribute("uname", "");
  }

  /** The sets of the node's transient attributes, in the order of the document. */
  public Stream<Element> transientSets() {
    return element.children(TRANSIENT).stream().flatMap(section -> section.children().stream());
  }

  /** The node's name; empty if {@code uname} is missing or not a valid name. */
  public Optional<NodeName> name() {
    return element.attribute("uname").filter(NodeName::isValid).map(NodeName::new);
  }

  /** Since when the node can be reached, in seconds since 1970; 1 if the time is not known. */
  public long memberSince() {
    return since("in_ccm", "true");
  }

  /** When the node's controller came online, in seconds since 1970; 1 if the time is unknown. */
  public long controllerSince() {
    return since("crmd", "online");
  }

  private long since(String attribute, String yes) {
    String value = element.attribute(attribute, "");
    if (value.isEmpty()) {
      return NOT_TOLD;
    }
    if (value.equals(yes)) {
      return 1;
    }
    OptionalLong time = Values.leadingNumber(value);
    return time.isPresent() ? Math.max(0, time.getAsLong()) : 0;
  }

  public boolean isMember() {
    return memberSince() > 0;
  }

  public boolean hasController() {
    return controllerSince() > 0;
  }

  /** The node's join state: {@code member}, {@code pending}, {@code down} and others. */
  public String join() {
    return element.attribute("join", "");
  }

  /** Whether the node has joined, and takes orders of the DC. */
  public boolean hasJoined() {
    return join().equals("member");
  }

  /** Whether the node is expected to be a member, and so must be fenced if it is lost. */
  public boolean isExpectedUp() {
    return element.attribute("expected", "").equals("member");
  }

  /** Whether the node shut down cleanly, or was fenced. */
  public boolean isExpectedDown() {
    return element.attribute("expected", "").equals("down");
  }

  /** Why the node takes no orders, as the DC has recorded it; empty if no fault is known. */
  public String fault() {
    return element.attribute(FAULT, "");
  }

  /** Whether the node is a remote or guest node. */
  public boolean isRemote() {
    return Values.isTrue(element.attribute("remote_node", ""));
  }

  /** Whether this remote node was fenced since the cluster last connected to it. */
  public boolean isFencedRemote() {
    return !element.attribute("node_fenced", "0").equals("0");
  }

  /** Whether the node has lost its history, and so may run resources unknown to the cluster. */
  public boolean hasForgotten() {
    return element.at("lrm", "lrm_resources").filter(all -> all.has(FORGOTTEN)).isPresent();
  }
}
