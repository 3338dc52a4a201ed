package io.systole.tools.pacemaker.resource;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.CibErrorMessages;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** The options of one {@code crm_resource} call, and the cluster's state at the call's start. */
record CrmResourceInvocation(
    Context context,
    CommandLine line,
    TextOrXmlOutput answer,
    CibAccess access,
    ClusterState cluster) {

  static CrmResourceInvocation read(Context context, CommandLine line, TextOrXmlOutput answer)
      throws AdminException {
    CibAccess access =
        line.hasOption("xml-file")
            ? CibAccess.ofFile(line.getOptionValue("xml-file"))
            : context.cib();
    Origin origin = isOfFile(context, line) ? Origin.SAVED : Origin.LIVE;
    try {
      return new CrmResourceInvocation(
          context,
          line,
          answer,
          access,
          ClusterState.readPresent(
              RunningOperations.asInPacemaker(InMemoryCibUpgrade.of(access.query(""))),
              System.currentTimeMillis() / 1000,
              origin));
    } catch (AdminException e) {
      if (e.kind() != Kind.NOT_ALLOWED) {
        throw e;
      }
      answer.warn("Could not obtain the current CIB: Permission denied");
      throw ToolException.inWords(e, CibErrorMessages.OPERATION + ExitCode.of(e).description());
    }
  }

  static boolean isOfFile(Context context, CommandLine line) throws AdminException {
    return line.hasOption("xml-file") || context.isOfFile();
  }

  boolean has(String option) {
    return line.hasOption(option);
  }

  /** The resource that is named, or all its instances if it is cloned. Never empty. */
  List<Resource> instances() throws AdminException {
    String id = PacemakerOptions.needed(line, "resource");
    try {
      return ActivePrimitives.instances(cluster, id);
    } catch (AdminException e) {
      throw failure(ExitCode.NO_SUCH, "Resource '" + id + "' not found", e.remedy());
    }
  }

  Resource resource() throws AdminException {
    return instances().getFirst();
  }

  /** The named resource. Fails if the name is that of a clone instance, such as {@code db:0}. */
  Resource wholeResource() throws AdminException {
    Resource resource = resource();
    if (!resource.configId().equals(line.getOptionValue("resource"))) {
      throw failure(
          ExitCode.INVALID_PARAMETER,
          "Cannot operate on clone resource instance '" + resource.id() + "'",
          "Name " + resource.top().id() + ".");
    }
    return resource;
  }

  Element element(Resource resource) throws AdminException {
    return CibFragments.resource(cluster.cib(), resource.configId())
        .orElseThrow(() ->
            failure(
                ExitCode.NO_SUCH,
                "Resource '" + resource.id() + "' is not in the configuration",
                ""));
  }

  List<Resource> primitives() throws AdminException {
    return instances().stream().flatMap(ActivePrimitives::primitives).toList();
  }

  /**
   * Returns the nodes on which the resource is active. If {@code promoted} is true, only promoted
   * instances count. A bundle is active on the nodes that run its containers.
   */
  List<Node> places(boolean promoted) throws AdminException {
    return ActivePrimitives.nodes(instances(), promoted);
  }

  Optional<Node> node() throws AdminException {
    return has("node") ? Optional.of(node(line.getOptionValue("node"))) : Optional.empty();
  }

  Node node(String name) throws AdminException {
    Node node = cluster.node(name);
    if (node == null) {
      throw failure(
          ExitCode.NO_SUCH,
          "Node '" + name + "' not found",
          AdminException.noSuch("node", name, CibFragments.nodeNames(cluster.cib())).remedy());
    }
    return node;
  }

  private static AdminException failure(ExitCode code, String problem, String remedy) {
    return ToolException.terse(
        code, problem + "\n" + CibErrorMessages.OPERATION + code.description(), remedy);
  }
}
