package io.systole.daemons.runtime;

import io.systole.node.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;

/**
 * The id that labels this node's transient attributes; attributes with an old id are ignored. It
 * changes at each boot. It also changes at a clean stop while another node is absent, because the
 * DC cannot delete the absent node's copy of the attributes.
 */
public final class AttributeBootId {

  private AttributeBootId() {}

  public static String of(RoleContext context) {
    String boot = context.platform().runId();
    Disk disk = context.platform().disk();
    if (!disk.exists(stops(context))) {
      return boot;
    }
    try (Disk.OpenFile file = disk.open(stops(context))) {
      return file.size() == 0 ? boot : boot + "+" + file.size();
    } catch (IOException e) {
      warn(context, e);
      return boot;
    }
  }

  /** Invalidates this node's transient attributes. Call at a clean stop if a peer is absent. */
  public static void end(RoleContext context) {
    try (Disk.OpenFile file = context.platform().disk().open(stops(context))) {
      file.append(new byte[] {'\n'});
    } catch (IOException e) {
      warn(context, e);
    }
  }

  /** The file that grows by one byte each time this node stops cleanly while a peer is absent. */
  private static Path stops(RoleContext context) {
    return context.configuration().run().resolve("missed-stops");
  }

  private static void warn(RoleContext context, IOException e) {
    context.log().log(
        Level.WARNING,
        "can't use " + stops(context) + ", so transient attributes may outlast a stop",
        e);
  }
}
