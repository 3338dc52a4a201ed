package io.systole.simulation;

import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import io.systole.node.journal.JournalCodec;
import io.systole.node.journal.JournalEntry;
import io.systole.node.journal.NodeRunningMarker;
import io.systole.simulation.engine.VirtualTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The journals of events of all nodes, with the time of a clock that is right. */
final class SimulatedJournals {

  private final VirtualTime time;
  private final List<JournalEntry> entries = new ArrayList<>();
  private final Map<String, NodeRunningMarker.Left> marks = new HashMap<>();

  SimulatedJournals(VirtualTime time) {
    this.time = time;
  }

  List<JournalEntry> entries() {
    return List.copyOf(entries);
  }

  EventJournal open(JournalEntry.Recorder recorder) {
    return new Journal(recorder);
  }

  private Instant now() {
    return SimulatedClock.RIGHT_START.plusMillis(time.now().toMillis());
  }

  private final class Journal implements EventJournal, NodeRunningMarker {

    private final JournalEntry.Recorder recorder;

    Journal(JournalEntry.Recorder recorder) {
      this.recorder = recorder;
    }

    @Override
    public void recordAll(Supplier<List<? extends ClusterEvent>> events) {
      for (ClusterEvent event : events.get()) {
        JournalEntry entry = JournalEntry.of(now(), recorder, entries.size(), event);
        entries.add(JournalCodec.read(JournalCodec.write(entry)).orElseThrow());
      }
    }

    @Override
    public Optional<NodeRunningMarker> mark() {
      return Optional.of(this);
    }

    @Override
    public void set(String boot, Consumer<Optional<Left>> found) {
      found.accept(Optional.ofNullable(marks.put(recorder.node(), new Left(boot, now()))));
    }

    @Override
    public void renew() {
      marks.computeIfPresent(recorder.node(), (_, mark) -> new Left(mark.boot(), now()));
    }

    @Override
    public void remove() {
      marks.remove(recorder.node());
    }
  }
}
