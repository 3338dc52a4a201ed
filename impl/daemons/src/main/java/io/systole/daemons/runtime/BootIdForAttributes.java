package io.systole.daemons.runtime;

import io.systole.node.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;

/**
 * The id that labels this node's transient attributes. Attributes with an old id are ignored. The
 * id changes at each boot, and also when this node stops cleanly while a peer is absent. That peer
 * misses the deletion of this node's attributes, and could otherwise bring them back later.
 */
public final class BootIdForAttributes {

  private BootIdForAttributes() {}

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

  /**
   * Changes the id by adding a byte to a counter file. Call this at a clean stop while a peer is
   * absent. Otherwise the peer could later bring this node's old transient attributes back.
   */
  public static void end(RoleContext context) {
    try (Disk.OpenFile file = context.platform().disk().open(stops(context))) {
      file.append(new byte[] {'\n'});
    } catch (IOException e) {
      warn(context, e);
    }
  }

  /** A file with one byte for each clean stop of this node while a peer was absent. */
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
