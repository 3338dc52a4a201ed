package io.systole.admin.past;

import com.google.common.collect.ImmutableList;
import io.systole.admin.snapshots.Source;
import io.systole.admin.timeline.Timeline;
import java.time.Instant;

/**
 * The stored data from which a question about an earlier time was answered.
 *
 * @param at the time that was asked for
 * @param source the last stored plan or state up to {@code at}
 * @param since the last events that happened after {@code source} was stored, up to {@code at}
 * @param notes warnings for the user, such as that the DC's plans are missing
 * @param gaps the nodes that could not be asked, and the files that could not be read
 */
public record Moment(
    Instant at,
    Source source,
    ImmutableList<Timeline.Event> since,
    ImmutableList<String> notes,
    ImmutableList<Timeline.Gap> gaps) {}
