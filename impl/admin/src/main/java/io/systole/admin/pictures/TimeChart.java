package io.systole.admin.pictures;

import com.google.common.collect.ImmutableList;
import io.systole.admin.pictures.Svg.Font;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A chart of bars on a time axis, one per row. Each bar shows its duration.
 *
 * @param subtitle a line below the title, or the empty string
 * @param axis the label of the axis, such as "Time after the failure"
 */
public record TimeChart(String title, String subtitle, String axis, List<Bar> bars) {

  /** The most bars to draw. Further bars are replaced by a line such as "and 5 more". */
  public static final int MAX_BARS = 200;

  private static final int ROW = 26;
  private static final int PLOT = 560;
  private static final int MAX_TICKS = 8;

  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  /** The allowed distances between the ticks of the axis, in milliseconds. All are round. */
  private static final ImmutableList<Long> STEPS =
      ImmutableList.of(
          1L,
          2L,
          5L,
          10L,
          20L,
          50L,
          100L,
          200L,
          500L,
          1000L,
          2000L,
          5000L,
          10_000L,
          15_000L,
          30_000L,
          MINUTE,
          2 * MINUTE,
          5 * MINUTE,
          10 * MINUTE,
          15 * MINUTE,
          30 * MINUTE,
          HOUR,
          2 * HOUR,
          6 * HOUR,
          12 * HOUR);

  /**
   * One span of time, counted from the zero of the axis.
   *
   * @param toMillis empty if the span has not ended; the bar then reaches the end of the axis
   */
  public record Bar(String label, long fromMillis, OptionalLong toMillis, StateColor tone) {

    public static Bar of(String label, long fromMillis, long toMillis, StateColor tone) {
      return new Bar(label, fromMillis, OptionalLong.of(toMillis), tone);
    }

    public static Bar open(String label, long fromMillis, StateColor tone) {
      return new Bar(label, fromMillis, OptionalLong.empty(), tone);
    }

    private long last() {
      return Math.max(fromMillis, toMillis.orElse(fromMillis));
    }
  }

  /** Maps times to x coordinates. Times before zero are drawn at zero. */
  private record Scale(double left, long stepMillis, long endMillis) {
    double x(long millis) {
      return left + (double) PLOT * Math.max(0, millis) / endMillis;
    }
  }

  public Element svg() {
    List<Bar> shown = bars.stream().limit(MAX_BARS).toList();
    Scale scale = scale(shown);
    double bottom = (double) shown.size() * ROW + 6;
    List<Element> parts = new ArrayList<>();
    for (long tick = 0; tick <= scale.endMillis(); tick += scale.stepMillis()) {
      String text = tick == 0 ? "0" : tickText(tick, scale.stepMillis());
      parts.add(Svg.rule(scale.x(tick), 0, scale.x(tick), bottom));
      parts.add(Font.SMALL.at(scale.x(tick), bottom + 16, text).with("text-anchor", "middle"));
    }
    parts.add(
        Font.SMALL.at(scale.left() + PLOT / 2.0, bottom + 36, axis).with("text-anchor", "middle"));
    for (int row = 0; row < shown.size(); row++) {
      parts.add(Svg.moved(0, (double) row * ROW, row(shown.get(row), scale)));
    }
    if (bars.size() > shown.size()) {
      parts.add(Font.SMALL.at(0, bottom + 36, "and " + (bars.size() - shown.size()) + " more"));
    }
    return Svg.picture(title, subtitle, new Svg.Size(scale.left() + PLOT + 80, bottom + 36), parts);
  }

  private static Scale scale(List<Bar> shown) {
    double labels =
        shown.stream().mapToDouble(bar -> Font.PLAIN.width(bar.label())).reduce(120, Math::max);
    long last = shown.stream().mapToLong(Bar::last).reduce(1, Math::max);
    long least = Math.ceilDiv(last, MAX_TICKS);
    long step =
        STEPS.stream()
            .filter(one -> one >= least)
            .findFirst()
            .orElse(Math.ceilDiv(least, DAY) * DAY);
    boolean open = shown.stream().anyMatch(bar -> bar.toMillis().isEmpty());
    return new Scale(labels + 20, step, Math.ceilDiv(open ? last + 1 : last, step) * step);
  }

  private static List<Element> row(Bar bar, Scale scale) {
    boolean ended = bar.toMillis().isPresent();
    double from = scale.x(bar.fromMillis());
    double width = Math.max(2, scale.x(ended ? bar.last() : scale.endMillis()) - from);
    String length = ended ? duration(bar.last() - bar.fromMillis()) : "no end";
    Element.Builder shape =
        Svg.rect(from, 6, width, 15)
            .attributes("class", "bar " + bar.tone().styleClass(), "rx", "2")
            .attribute("fill", ended ? bar.tone().strong() : bar.tone().pale())
            .child(
                Svg.tooltip(bar.label() + ": from " + duration(bar.fromMillis()) + ", " + length));
    if (!ended) {
      shape.attributes("stroke", bar.tone().strong(), "stroke-dasharray", "4 3");
    }
    return List.of(
        Font.PLAIN.at(0, 18, bar.label()),
        shape.build(),
        Font.SMALL.at(from + width + 6, 17.5, length));
  }

  private static String tickText(long millis, long step) {
    if (step >= DAY) {
      return millis / DAY + " d";
    }
    if (step >= HOUR) {
      return millis / HOUR + " h";
    }
    if (step >= MINUTE) {
      return millis / MINUTE + " min";
    }
    return step >= 100 ? Svg.number(millis / 1000.0) + " s" : millis + " ms";
  }

  /** A duration as the bars show it, such as {@code 1.5 s}. */
  public static String duration(long millis) {
    if (millis >= HOUR) {
      return millis / HOUR + " h " + millis % HOUR / MINUTE + " min";
    }
    if (millis >= 2 * MINUTE) {
      return millis / MINUTE + " min " + millis % MINUTE / 1000 + " s";
    }
    return millis >= 1000 ? Svg.number(millis / 1000.0) + " s" : millis + " ms";
  }
}
