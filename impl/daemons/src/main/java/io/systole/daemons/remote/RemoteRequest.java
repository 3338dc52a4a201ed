package io.systole.daemons.remote;

import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A request to a Systole daemon, made on behalf of a remote peer. */
final class RemoteRequest implements IpcRequest {

  private final ConnectedClient peer;
  private final Element body;
  private final Consumer<Element> done;
  private final Consumer<IpcError> failed;
  private final AtomicBoolean answered = new AtomicBoolean();

  RemoteRequest(
      ConnectedClient peer, Element body, Consumer<Element> done, Consumer<IpcError> failed) {
    this.peer = peer;
    this.body = body;
    this.done = done;
    this.failed = failed;
  }

  @Override
  public Element body() {
    return body;
  }

  @Override
  public ConnectedClient peer() {
    return peer;
  }

  @Override
  public void reply(Element answer) {
    once();
    done.accept(answer);
  }

  @Override
  public void fail(IpcError error) {
    once();
    failed.accept(error);
  }

  private void once() {
    if (!answered.compareAndSet(false, true)) {
      throw new IllegalStateException("answered twice: " + body.name() + " of " + peer);
    }
  }

  @Override
  public String toString() {
    return body.name() + " of " + peer;
  }
}
