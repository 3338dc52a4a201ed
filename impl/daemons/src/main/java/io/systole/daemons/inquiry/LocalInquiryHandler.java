package io.systole.daemons.inquiry;

import io.systole.cib.values.Values;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.disk.Disk;
import io.systole.node.journal.JournalFiles;
import io.systole.node.snapshots.SnapshotFiles;
import io.systole.node.snapshots.SnapshotQuery;
import io.systole.node.snapshots.SnapshotQueryHandler;
import io.systole.posix.Threads;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Answers requests for this node's event journal, snapshots and checks, outside the event loop. The
 * asker cannot choose which program runs, or its arguments, and can name no file other than a
 * snapshot.
 */
public final class LocalInquiryHandler implements NodeInquiries.Answerer {

  /** The size limit of an answer, so that it does not delay the DC's orders in the same group. */
  private static final int MAX_ANSWER_BYTES = 512 << 10;

  private static final int MAX_READINGS = 4;
  private static final int MAX_CHECK_RECEIVERS = 32;
  private static final Duration CHECK_LIMIT = Duration.ofSeconds(45);

  private final RoleContext context;
  private final Disk disk;
  private int readings;

  /** The callers that wait for the running {@code cluster check}. All get the same result. */
  private final List<Consumer<Element>> checkReceivers = new ArrayList<>();

  public LocalInquiryHandler(RoleContext context) {
    this.context = context;
    this.disk = context.platform().disk();
  }

  @Override
  public void answer(Element question, Consumer<Element> receiver) {
    switch (question.name()) {
      case "journal" -> readJournal(question, receiver);
      case SnapshotQuery.TAG, SnapshotQueryHandler.PIECE -> readSnapshots(question, receiver);
      case "check" -> check(receiver);
      default ->
          receiver.accept(NodeInquiries.failure("it does not know <" + question.name() + ">"));
    }
  }

  private void readJournal(Element question, Consumer<Element> receiver) {
    JournalFiles files = new JournalFiles(context.configuration().state());
    Instant from = time(question, "from-millis");
    Instant to = time(question, "to-millis");
    readFiles(() -> files.read(from, to, MAX_ANSWER_BYTES), receiver);
  }

  private void readSnapshots(Element question, Consumer<Element> receiver) {
    SnapshotFiles files = new SnapshotFiles(disk, context.configuration().state());
    readFiles(() -> new SnapshotQueryHandler(files).answer(question), receiver);
  }

  private void readFiles(Disk.Work<Element> reading, Consumer<Element> receiver) {
    if (readings >= MAX_READINGS) {
      receiver.accept(NodeInquiries.failure("it reads its files for " + readings + " others"));
      return;
    }
    readings++;
    aside(
        () -> disk.inTime(reading),
        answer -> {
          readings--;
          receiver.accept(answer);
        });
  }

  private static Instant time(Element question, String name) {
    return Instant.ofEpochMilli(Values.strictNumber(question.attribute(name, "")).orElse(0L));
  }

  private void check(Consumer<Element> receiver) {
    if (context.image().isEmpty() || checkReceivers.size() >= MAX_CHECK_RECEIVERS) {
      receiver.accept(NodeInquiries.failure("it cannot start another check"));
      return;
    }
    checkReceivers.add(receiver);
    if (checkReceivers.size() == 1) {
      Path program = context.image().get().resolve("bin/systole");
      aside(
          () -> runCheck(program, context.configuration().file(), CHECK_LIMIT),
          answer -> {
            List<Consumer<Element>> receivers = List.copyOf(checkReceivers);
            checkReceivers.clear();
            receivers.forEach(one -> one.accept(answer));
          });
    }
  }

  private void aside(Disk.Work<Element> work, Consumer<Element> receiver) {
    context
        .platform()
        .aside(
            "inquiry",
            () -> {
              Element answer = attempt(work);
              context.loop().post("answer", () -> receiver.accept(answer));
            });
  }

  private static Element attempt(Disk.Work<Element> work) {
    try {
      return work.run();
    } catch (IOException | RuntimeException e) {
      return NodeInquiries.failure(String.valueOf(e.getMessage()));
    }
  }

  /** Runs {@code cluster check} in its own process, since it starts programs that may hang. */
  static Element runCheck(Path program, Path configuration, Duration limit) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(program.toString(), "cluster", "check", "--local", "--output-as=xml")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().removeIf(name -> name.matches("CIB_.*|NOTIFY_SOCKET"));
    builder.environment().put("SYSTOLE_CONFIG", configuration.toAbsolutePath().toString());
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      FutureTask<byte[]> output = new FutureTask<>(() -> read(process.getInputStream()));
      Threads.start("check", output);
      return Xml.parse(output.get(limit.toMillis(), TimeUnit.MILLISECONDS), XmlLimits.MESSAGE)
          .child("checks")
          .orElseThrow(() -> new IOException("its check has failed"));
    } catch (TimeoutException e) {
      throw new IOException("its check has not ended within " + limit.toSeconds() + " s", e);
    } catch (XmlException | ExecutionException e) {
      throw new IOException("its check has printed no result", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("its check was interrupted", e);
    } finally {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static byte[] read(InputStream stream) throws IOException {
    try (stream) {
      return stream.readNBytes(MAX_ANSWER_BYTES);
    }
  }
}
