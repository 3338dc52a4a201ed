package io.systole.simulation;

import io.systole.daemons.runtime.DatagramTransport;
import io.systole.simulation.engine.InProcessEngine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;

/** A daemon's socket for heartbeats. A cut loses all messages, and chance loses some. */
record SimulatedDatagrams(
    Cluster cluster, InProcessEngine process, InetSocketAddress address, Consumer<byte[]> receiver)
    implements DatagramTransport {
  private static final int LOSS_PER_MILLE = 20;

  static DatagramTransport open(
      Cluster cluster, InProcessEngine process, Consumer<byte[]> receiver) {
    int number = cluster.network().names().asList().indexOf(process.self()) + 1;
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), number);
    SimulatedDatagrams socket = new SimulatedDatagrams(cluster, process, address, receiver);
    cluster.datagrams().put(address, socket);
    return socket;
  }

  @Override
  public void send(InetSocketAddress to, byte[] message) {
    SimulatedDatagrams peer = cluster.datagrams().get(to);
    Draws draws = cluster.draws(RandomStream.DAEMONS);
    if (peer != null
        && !cluster.network().isCut(process.self(), peer.process.self())
        && !draws.chance(LOSS_PER_MILLE)) {
      peer.process.after(
          draws.between(Duration.ZERO, cluster.network().options().maxLatency()),
          () -> peer.receiver.accept(message));
    }
  }

  @Override
  public void close() {
    cluster.datagrams().remove(address);
  }
}
