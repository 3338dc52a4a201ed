package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.ipc.ConnectedClient;
import io.systole.ipc.Credentials;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;

/** A request from a client of its own. It keeps the answer and the events for that client. */
public final class PlayedRequest implements IpcRequest, ConnectedClient {

  private final Element body;
  private final Queue<Element> events = new ArrayDeque<>();
  private Optional<Element> answer = Optional.empty();

  public PlayedRequest(Element body) {
    this.body = body;
  }

  /** The answer; {@code <refused code="..."/>} if the request has failed. */
  public Element answer() {
    return answer.orElseThrow(() -> new AssertionError(body.name() + " has no answer"));
  }

  public Queue<Element> events() {
    return events;
  }

  @Override
  public Element body() {
    return body;
  }

  @Override
  public ConnectedClient peer() {
    return this;
  }

  @Override
  public void reply(Element given) {
    assertEquals(Optional.empty(), answer);
    answer = Optional.of(given);
  }

  @Override
  public void fail(IpcError error) {
    reply(Element.of("refused", "code", error.code()));
  }

  @Override
  public long number() {
    return System.identityHashCode(this);
  }

  @Override
  public String role() {
    return "test";
  }

  @Override
  public String build() {
    return "test";
  }

  @Override
  public Credentials credentials() {
    throw new AssertionError("only the host of a role checks credentials");
  }

  @Override
  public void event(Element event) {
    events.add(event);
  }

  @Override
  public void latest(String key, Element event) {
    events.add(event);
  }

  @Override
  public void change(String key, String family, Element change, Supplier<Element> whole) {
    events.add(change);
  }

  @Override
  public void cutOff(IpcError why) {
    throw new AssertionError(why);
  }

  @Override
  public boolean isOpen() {
    return true;
  }
}
