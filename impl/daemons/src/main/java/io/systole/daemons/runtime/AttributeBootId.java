package io.systole.daemons.runtime;

import io.systole.node.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;

/**
 * The boot id that labels this node's transient attributes; attributes with an old id are void. A
 * clean stop of this node must also remove its attributes, but the DC cannot purge the copies on
 * absent nodes. So a stop changes the id if another node is absent.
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

  /** Changes the id. Call it at a clean stop of this node while another node is absent. */
  public static void end(RoleContext context) {
    try (Disk.OpenFile file = context.platform().disk().open(stops(context))) {
      file.append(new byte[] {'\n'});
    } catch (IOException e) {
      warn(context, e);
    }
  }

  /** The file whose size counts the clean stops of this node that an absent node has missed. */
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
