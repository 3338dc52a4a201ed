package io.systole.console.web;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.admin.json.RecordJson;
import io.systole.cib.CibVersion;
import io.systole.console.http.Response;
import io.systole.console.http.ServerSentEventStream;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The server-sent events that notify one user of visible changes of the CIB. The first event is
 * {@code change} or {@code unavailable}. The event {@code alive} is a periodic heartbeat.
 */
public final class CibChangeStream {

  private static final Duration HEARTBEAT = Duration.ofSeconds(2);

  /** Reports a change of the CIB. The version is empty if the user may not read it. */
  record Change(Optional<String> version, Instant time) {}

  record Unavailable(AdminException.Kind kind, String problem, String remedy) {}

  private CibChangeStream() {}

  public static Response of(Request request) {
    return Response.events(events -> run(request, events));
  }

  private static void run(Request request, ServerSentEventStream events) throws IOException {
    CibWatch watch = request.site().cluster().watch();
    Object last = "";
    long beat = System.nanoTime();
    while (!watch.isClosed()) {
      CountDownLatch next = watch.next();
      try {
        DisplayedCluster.View view = request.view();
        // Compare without the CIB's version, which also grows at changes that the user may not
        // read.
        Element content =
            view.cib()
                .without("admin_epoch")
                .without("epoch")
                .without("num_updates")
                .without("cib-last-written");
        if (!content.equals(last)) {
          events.send("change", RecordJson.of(new Change(version(view.cib()), view.time())));
        }
        last = content;
      } catch (AdminException e) {
        Unavailable failure = new Unavailable(e.kind(), e.getMessage(), e.remedy());
        if (!failure.equals(last)) {
          events.send("unavailable", RecordJson.of(failure));
        }
        last = failure;
      }
      // Send heartbeats at a fixed period. Otherwise their timing would reveal changes that the
      // user may not read.
      if (System.nanoTime() - beat >= HEARTBEAT.toNanos()) {
        events.send("alive", "{}");
        beat = System.nanoTime();
      }
      boolean _ =
          Uninterruptibles.awaitUninterruptibly(
              next, HEARTBEAT.minusNanos(System.nanoTime() - beat));
    }
  }

  private static Optional<String> version(Element cib) {
    return CibVersion.parse(
            Stream.of("admin_epoch", "epoch", "num_updates")
                .map(part -> cib.attribute(part, ""))
                .collect(Collectors.joining(".")))
        .map(CibVersion::toString);
  }
}
