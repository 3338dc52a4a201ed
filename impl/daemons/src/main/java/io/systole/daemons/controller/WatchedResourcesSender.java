package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.resources.WatchedResourceFinder;
import io.systole.daemons.inquiry.NodeInquiries;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Sends the executor, which reads no CIB, the resources whose processes it should watch for crashes
 * ({@link WatchedResourceFinder}). Nothing is sent while there are none, so that an older executor
 * gets no unknown request.
 */
final class WatchedResourcesSender {
  private final DaemonLink executor;
  private Optional<Digest> readFrom = Optional.empty();
  private boolean dated;
  private long readAtSeconds;
  private ImmutableSortedSet<String> wanted = ImmutableSortedSet.of();

  /** The resources that the executor watches; absent if it has a list that may be outdated. */
  private Optional<ImmutableSortedSet<String>> sent = Optional.of(wanted);

  WatchedResourcesSender(DaemonLink executor) {
    this.executor = executor;
  }

  /**
   * Recomputes the watched resources when the configuration changes. Date rules can change the
   * result as time passes, for example after a maintenance window. So with date rules, any CIB
   * change causes a recomputation.
   */
  void cibChanged(Cib cib, long nowSeconds) {
    boolean other = !readFrom.equals(Optional.of(cib.configurationDigest()));
    if (other || (dated && nowSeconds != readAtSeconds)) {
      dated = other ? cib.hasDateRule() : dated;
      readAtSeconds = nowSeconds;
      readFrom = Optional.of(cib.configurationDigest());
      wanted = WatchedResourceFinder.of(ResolvedConfiguration.of(cib.root(), nowSeconds));
      send();
    }
  }

  /** Sends the list of resources to watch, unless it is empty and the executor watches none. */
  void connected(boolean hasList) {
    sent = hasList ? Optional.empty() : Optional.of(ImmutableSortedSet.of());
    send();
  }

  private void send() {
    if (readFrom.isPresent() && executor.isConnected() && !sent.equals(Optional.of(wanted))) {
      sent = Optional.of(wanted);
      Element.Builder request = Element.builder("set-watches");
      wanted.forEach(id -> request.child(Element.of("primitive", "id", id)));
      executor.ask(request.build());
    }
  }

  /** Wraps {@code others}, so that the executor answers questions on watches and agent traces. */
  NodeInquiries.Answerer before(NodeInquiries.Answerer others) {
    return (question, receiver) -> {
      if (!question.is("watches") && !question.is("agent-trace")) {
        others.answer(question, receiver);
      } else if (executor.isConnected()) {
        executor.ask(
            question.is("watches")
                ? Element.of("watches").withChildren(question.children("primitive"))
                : question,
            receiver,
            reason -> receiver.accept(NodeInquiries.failure(reason.error().toString())));
      } else {
        receiver.accept(NodeInquiries.failure("its executor does not run"));
      }
    };
  }
}
