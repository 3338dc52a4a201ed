package io.systole.daemons.executor;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.kernel.AgentName;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.MessageChannel;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.xml.Element;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Notices when resources on a remote node end. It serves an executor that runs on the host. */
final class RemoteResourceWatcher implements ResourceWatcher {
  private static final int MAX_CHARACTERS = 400;

  /** Completes when the last request was sent. Each request chains on it, to keep the order. */
  private CompletableFuture<RemoteExecutorConnection> link;

  RemoteResourceWatcher(CompletableFuture<RemoteExecutorConnection> link) {
    this.link = link;
  }

  /** Returns a listener that forwards the events of a resource's watch to the host. */
  static Listener sendingTo(MessageChannel channel, String resource) {
    Element news = Element.of("lrmd_notify", LrmdProtocol.WATCH, resource);
    return new Listener() {
      @Override
      public void watching(String subject) {
        channel.send("notify", "0", news.with(LrmdProtocol.SUBJECT, subject));
      }

      @Override
      public void ended(String evidence) {
        channel.send("notify", "0", news.with(LrmdProtocol.EVIDENCE, evidence));
      }
    };
  }

  @Override
  public void watch(String resource, AgentName agent, Listener listener) {
    inTurn(open -> open.watch(resource, agent, news -> received(news, listener)));
  }

  @Override
  public void unwatch(String resource) {
    inTurn(open -> open.unwatch(resource));
  }

  private synchronized void inTurn(Consumer<RemoteExecutorConnection> request) {
    link =
        link.thenApply(open -> {
          request.accept(open);
          return open;
        });
  }

  private static void received(Element news, Listener listener) {
    news.attribute(LrmdProtocol.SUBJECT)
        .map(RemoteResourceWatcher::plain)
        .ifPresent(listener::watching);
    news.attribute(LrmdProtocol.EVIDENCE)
        .map(RemoteResourceWatcher::plain)
        .ifPresent(listener::ended);
  }

  static String plain(String text) {
    return Ascii.truncate(
        CharMatcher.javaIsoControl().replaceFrom(text, '?'), MAX_CHARACTERS, "...");
  }
}
