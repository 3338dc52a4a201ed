package io.systole.tools.pacemaker.attribute;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.admin.attributes.AttributeLocation;
import io.systole.admin.cib.CibFragments;
import io.systole.kernel.NodeName;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.TargetNodeResolver;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;

/** Reads the options of {@code crm_attribute} that select where an attribute is stored. */
final class AttributeLocationOptions {

  private static final String STATUS = "status";
  private static final String NODES = "nodes";

  private AttributeLocationOptions() {}

  /** Finds where in the CIB the attribute is stored. The node defaults to the local node. */
  static AttributeLocation home(Context context, CommandLine line, Element cib)
      throws AdminException {
    String node = line.getOptionValue("node", "");
    String only = line.getOptionValue("set-name", "");
    String type = section(line.getOptionValue("type", ""));
    String lifetime = section(line.getOptionValue("lifetime", ""));
    boolean utilization = line.hasOption("utilization");
    boolean lasts = lifetime.equals(NODES) || type.equals(NODES);
    if ((line.hasOption("promotion") && !lasts) || lifetime.equals(STATUS) || type.equals(STATUS)) {
      return AttributeLocation.ofStatus(
          cib, known(cib, TargetNodeResolver.orNamed(context, node)), utilization, only);
    }
    if (!node.isEmpty() || utilization || type.equals(NODES) || (lasts && type.isEmpty())) {
      return AttributeLocation.ofNode(
          known(cib, TargetNodeResolver.orNamed(context, node)), utilization, only);
    }
    String scope = type.isEmpty() ? "crm_config" : type;
    return AttributeLocation.ofCluster(cib, scope, only)
        .orElseThrow(() ->
            ToolException.terse(
                ExitCode.NO_SUCH,
                lenientFormat("--type '%s' is no place of options", scope),
                "There are: crm_config, rsc_defaults, op_defaults, nodes, status."));
  }

  /** Maps a lifetime such as "reboot" to its CIB section. A section's name stays as it is. */
  private static String section(String word) {
    return switch (Ascii.toLowerCase(word)) {
      case "reboot" -> STATUS;
      case "forever" -> NODES;
      default -> word;
    };
  }

  private static Element known(Element cib, String name) throws AdminException {
    return CibFragments.nodes(cib)
        .filter(node -> NodeName.same(node.attribute("uname", ""), name) || node.id().equals(name))
        .findFirst()
        .orElseThrow(() ->
            ToolException.terse(
                ExitCode.NO_SUCH,
                lenientFormat("Could not map name=%s to a UUID", name),
                "There is no such node. Name a node by --node."));
  }
}
