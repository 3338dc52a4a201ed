package io.systole.tools.pacemaker.fencing;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.agents.FenceTargetList;
import io.systole.cib.options.NvPair;
import io.systole.kernel.NodeName;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.TargetNodeResolver;
import io.systole.tools.pacemaker.fencing.StonithResultWriter.Kind;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Shows and changes the devices that are registered with this node's fencer. */
final class FencingDevices {

  private static final Kind REGISTERED =
      new Kind("Registered fence devices", "fence device", "fence devices");
  private static final Kind TARGETS = new Kind("Fence Targets", "fence target", "fence targets");
  private static final Splitter NAMES = Splitter.on(' ').omitEmptyStrings();

  private final Context context;
  private final ClusterClient cluster;
  private final StonithResultWriter output;
  private final Duration timeout;

  FencingDevices(Context context, StonithResultWriter output, Duration timeout)
      throws AdminException {
    this.context = context;
    this.cluster = context.cluster();
    this.output = output;
    this.timeout = timeout;
  }

  /** Lists the devices that can fence the target, or all devices if the target is empty. */
  void list(String target) throws AdminException {
    Element question = timed("fence-devices");
    List<String> names =
        known(
                target.isEmpty()
                    ? question
                    : question.with("target", TargetNodeResolver.spelling(context, target)))
            .stream()
            .map(Element::id)
            .toList();
    output.list(REGISTERED, names);
  }

  private ImmutableList<Element> known(Element question) throws AdminException {
    return cluster.fencer(question).children("fence-device");
  }

  /** Lists the nodes that a device can fence. If none are configured, its agent is asked. */
  void listTargets(String device) throws AdminException {
    List<String> configured =
        known(timed("fence-devices")).stream()
            .filter(known -> known.id().equals(device))
            .flatMap(FencingDevices::targets)
            .toList();
    output.list(
        TARGETS,
        configured.isEmpty()
            ? FenceTargetList.names(
                    ask(device, "list").child("output").map(Element::text).orElse(""))
                .asList()
            : configured);
  }

  /** Checks that a device works: runs {@code monitor} on it, and {@code list} if that fails. */
  void query(String device) throws AdminException {
    Element answer = test(device, "monitor");
    if (!isOk(answer)) {
      ask(device, "list");
    }
    output.done();
  }

  private Element ask(String device, String action) throws AdminException {
    Element answer = test(device, action);
    if (!isOk(answer)) {
      throw new ToolException(
          answer.attribute("ended", "").equals("timeout") ? ExitCode.TIMEOUT : ExitCode.ERROR,
          action + " by " + device + " failed: " + answer.attribute("reason", ""),
          "See the device's parameters, and the log of the fencer.");
    }
    return answer;
  }

  private Element test(String device, String action) throws AdminException {
    return cluster.fencer(timed("test-device").with("device", device).with("action", action));
  }

  private static boolean isOk(Element answer) {
    return answer.attribute("status", "").equals("ok");
  }

  private Element timed(String request) {
    return Element.of(request, "timeout-millis", Long.toString(timeout.toMillis()));
  }

  void register(String device, String agent, Map<String, String> parameters) throws AdminException {
    Element.Builder added =
        Element.builder("device").attribute("id", device).attribute("agent", agent);
    parameters.forEach(
        (name, value) -> added.child(Element.of("param", "name", name, "value", value)));
    send(Element.of("register-devices").plus(added.build()));
  }

  void deregister(String device) throws AdminException {
    send(Element.of("deregister-devices").plus(Element.of("device", "id", device)));
  }

  void registerLevel(String target, String index, List<String> devices) throws AdminException {
    Element request = Element.of("register-devices");
    for (Element level : levels(target, index)) {
      request = request.plus(level.with("devices", String.join(",", devices)));
    }
    send(request);
  }

  void deregisterLevel(String target, String index) throws AdminException {
    send(Element.of("deregister-devices").withChildren(levels(target, index)));
  }

  private void send(Element request) throws AdminException {
    cluster.fencer(request);
    output.done();
  }

  /** The fencer accepts no patterns, so this builds one fencing level per matching node. */
  private ImmutableList<Element> levels(String target, String index) throws AdminException {
    ImmutableList<Element> levels =
        nodes(target).stream()
            .map(node -> Element.of("level", "target", node, "index", index))
            .collect(ImmutableList.toImmutableList());
    if (levels.isEmpty()) {
      throw new AdminException(
          AdminException.Kind.NO_SUCH,
          "no node is meant by '" + target + "'",
          "Give a node's name, @ and a pattern, or ATTRIBUTE=VALUE.");
    }
    return levels;
  }

  private List<String> nodes(String target) throws AdminException {
    int assign = target.indexOf('=');
    if (!target.startsWith("@") && assign < 1) {
      return List.of(TargetNodeResolver.spelling(context, target));
    }
    Stream<Element> nodes = cluster.query("nodes").children("node").stream();
    if (!target.startsWith("@")) {
      return nodes
          .filter(byAttribute(target.substring(0, assign), target.substring(assign + 1)))
          .map(FencingDevices::name)
          .toList();
    }
    // A fence device can name machines that are not in the CIB. Include those names too.
    Set<String> names = new TreeSet<>(Comparator.comparing(NodeName::key));
    nodes.map(FencingDevices::name).forEach(names::add);
    known(timed("fence-devices")).stream().flatMap(FencingDevices::targets).forEach(names::add);
    return names.stream().filter(byName(target.substring(1))).toList();
  }

  private static String name(Element node) {
    return node.attribute("uname", node.id());
  }

  private static Stream<String> targets(Element device) {
    return NAMES.splitToStream(device.attribute("targets", ""));
  }

  private static Predicate<String> byName(String pattern) throws AdminException {
    try {
      return Pattern.compile(pattern).asPredicate();
    } catch (PatternSyntaxException e) {
      throw AdminException.usage(
          "'" + pattern + "' is no pattern: " + e.getDescription(), "Give a regular expression.");
    }
  }

  private static Predicate<Element> byAttribute(String name, String value) {
    return node ->
        node.descendants()
            .anyMatch(pair ->
                pair.is(NvPair.TAG)
                    && pair.attribute("name", "").equals(name)
                    && pair.attribute("value", "").equals(value));
  }
}
