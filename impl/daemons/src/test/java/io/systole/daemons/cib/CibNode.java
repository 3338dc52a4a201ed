package io.systole.daemons.cib;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.node.config.NodeConfiguration;
import io.systole.testing.roles.CibRounds;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** A node with a CIB manager. */
public final class CibNode extends RoleNode {

  private static final Set<CibNode> OPEN = ConcurrentHashMap.newKeySet();

  private CibNode(NodeConfiguration configuration, MemoryCluster cluster) {
    super(configuration, cluster);
  }

  static CibNode start(String name, CibRole role, MemoryCluster cluster, Path folder)
      throws Exception {
    return start(role, cluster, settings(name, folder));
  }

  private static CibNode start(CibRole role, MemoryCluster cluster, NodeConfiguration settings)
      throws RoleException {
    CibNode node = new CibNode(settings, cluster);
    node.timers().skip("join");
    node.start(() -> role);
    OPEN.add(node);
    return node;
  }

  /** The synchronised node {@code n1}, alone in its cluster, with this access for remote tools. */
  public static CibNode alone(Path folder, Optional<NodeConfiguration.Remote> remote)
      throws Exception {
    CibNode node = start(new CibRole(), new MemoryCluster(), settings("n1", folder).with(remote));
    CibRounds.synchronise(node);
    return node;
  }

  IpcClient connect(ClientListener listener) throws IpcException {
    return connect(CibRole.NAME, listener);
  }

  /** The code of the error with which a request fails. */
  String failure(String request) {
    try {
      return "done: " + ask(request);
    } catch (IpcException e) {
      return e.error().code();
    }
  }

  /** Asks for what is refused at once in any case, until the reason is {@code code}. */
  void awaitFailure(String code) {
    Timeouts.until(
        () -> failure("<change><create section='none'><x/></create></change>"), code::equals);
  }

  void awaitView(int number) throws IpcException {
    awaitState("replicas", view -> view.startsWith(Integer.toString(number)));
  }

  void awaitState(String attribute, Predicate<String> wanted) throws IpcException {
    askUntil(Element.of("state"), state -> wanted.test(state.attribute(attribute, "")));
  }

  /** Makes this node's CIB everybody's, as its controller would. */
  Element synchronise(int epoch) throws IpcException {
    return ask(CibRounds.order(this, epoch, name()));
  }

  @Override
  public void close() {
    super.close();
    if (OPEN.remove(this) && OPEN.isEmpty()) {
      awaitWriters();
    }
  }

  /** A stopped role finishes the file that it is writing, in a folder that the test removes. */
  private static void awaitWriters() {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("cib-history") || thread.getName().equals("cib-store")) {
        Uninterruptibles.joinUninterruptibly(thread, Timeouts.HANG);
      }
    }
  }

  private static NodeConfiguration settings(String name, Path folder) throws Exception {
    return NodeSettings.write(folder.resolve(name), name, NodeSettings.engine(name));
  }
}
