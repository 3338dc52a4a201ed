package io.systole.testing;

import io.systole.daemons.cib.CibRole;
import io.systole.ipc.IpcException;
import io.systole.testing.roles.CibRounds;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.nio.file.Path;

/** The only node of a cluster, of which no more than the CIB manager runs, in this process. */
public final class LoneNode implements AutoCloseable {

  private final RoleNode node;

  private LoneNode(RoleNode node) {
    this.node = node;
  }

  /** Starts it with what lies in {@code folder}, and makes its CIB everybody's. */
  public static LoneNode start(Path folder) throws Exception {
    return start(folder, "");
  }

  /** The same with more elements in {@code systole.xml}. */
  public static LoneNode start(Path folder, String more) throws Exception {
    RoleNode node =
        new RoleNode(
            NodeSettings.write(folder, "n1", NodeSettings.engine(1) + more), new MemoryCluster());
    node.timers().useClock();
    CibRounds.synchronise(node.start(CibRole::new));
    return new LoneNode(node);
  }

  /** The configuration by which tools find it. */
  public Path file() {
    return node.configuration().file();
  }

  /** Asks the CIB manager itself. */
  public Element ask(String request) throws IpcException, XmlException {
    return node.ask(Xml.parse(request));
  }

  @Override
  public void close() {
    node.close();
  }
}
