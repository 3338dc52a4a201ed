package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.CibFragments;
import io.systole.kernel.NodeName;
import io.systole.tools.command.Context;
import io.systole.xml.Element;

/** Finds the node that a command applies to, and the cluster's spelling of a node's name. */
public final class TargetNodeResolver {

  /** This environment variable names the node that an agent acts for, possibly another node. */
  private static final String HOST = "OCF_RESKEY_CRM_meta_on_node";

  private TargetNodeResolver() {}

  /** The named node; by default the calling agent's target node, or else the local node. */
  public static String orNamed(Context context, String named) throws AdminException {
    if (!named.isEmpty()) {
      return named;
    }
    String host = context.environment(HOST);
    return host.isEmpty() ? context.configuration().node().value() : host;
  }

  /** Returns a node's name as the cluster spells it. Only other nodes need a query of the CIB. */
  public static String spelling(Context context, String name) throws AdminException {
    String self = context.configuration().node().value();
    if (NodeName.same(name, self)) {
      return self;
    }
    try {
      return CibFragments.spelling(
          Element.of("cib").plus(context.cluster().query("configuration")), name);
    } catch (AdminException e) {
      // If the CIB cannot be read, use the name as given: fencing and attributes still work.
      if (e.kind() == Kind.UNAVAILABLE || e.kind() == Kind.NOT_ALLOWED) {
        return name;
      }
      throw e;
    }
  }
}
