package io.systole.node.journal;

import java.time.Instant;

/**
 * A recorded event.
 *
 * @param id the event's id, equal on all nodes that record this event
 * @param time the time by the clock of the recording node
 * @param node the recording node
 * @param role the recording daemon
 */
public record JournalEntry(String id, Instant time, String node, String role, ClusterEvent event) {

  /**
   * Gives an event its id.
   *
   * @param sequence a counter that distinguishes the events of one daemon within a millisecond
   */
  public static JournalEntry of(
      Instant time, Recorder recorder, long sequence, ClusterEvent event) {
    String id =
        switch (event) {
          case ClusterEvent.ConfigurationChanged change -> "change-" + change.version();
          case ClusterEvent.ViewChanged view -> "view-" + view.view();
          case ClusterEvent.NodeLeft left ->
              "view-"
                  + left.view()
                  + "-without-"
                  + left.node()
                  + (left.epoch() == 0 ? "" : "-in-" + left.epoch());
          case ClusterEvent.NodeStarted start ->
              "start-" + start.node() + "-" + start.since().toEpochMilli();
          case ClusterEvent.OperationEnded ended when !ended.call().id().isEmpty() ->
              "result-" + ended.call().id();
          case ClusterEvent.FencingEnded fencing ->
              (fencing.succeeded() ? "fenced-" : "not-fenced-") + fencing.fencing();
          default ->
              recorder.node() + "-" + recorder.name() + "-" + time.toEpochMilli() + "-" + sequence;
        };
    return new JournalEntry(id, time, recorder.node(), recorder.role(), event);
  }

  /**
   * A daemon that records events in its own journal files.
   *
   * @param name the base name of the files, unique on its node
   */
  public record Recorder(String node, String role, String name) {}
}
