package io.systole.daemons.runtime;

import io.systole.node.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;

/**
 * Names the boot to which this node's transient attributes belong. The attributes also end with a
 * clean stop, but a DC cannot purge them on nodes that are absent then. So that stop changes the
 * name.
 */
public final class AttributeBoot {

  private AttributeBoot() {}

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

  /** Records a clean stop that some other nodes miss because they are absent. */
  public static void end(RoleContext context) {
    try (Disk.OpenFile file = context.platform().disk().open(stops(context))) {
      file.append(new byte[] {'\n'});
    } catch (IOException e) {
      warn(context, e);
    }
  }

  /** The file has one byte per stop. */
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
