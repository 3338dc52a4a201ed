package io.systole.admin.rehearse;

import com.google.common.collect.Iterables;
import io.systole.scheduler.simulate.Playthrough;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/** A failure and what the cluster does about it, as bars over time in SVG. */
public final class Picture {
  private static final int WIDTH = 900;
  private static final int LABELS = 300;
  private static final int BARS = 530;
  private static final int LINE = 22;

  private final List<Element> parts = new ArrayList<>();
  private final long totalMillis;
  private int rows = 1;

  private Picture(long totalMillis) {
    this.totalMillis = totalMillis;
  }

  public static Element of(Rehearsal.Worst worst) {
    Trial.Result result = worst.result();
    long noticed = result.noticedMillis();
    Picture picture =
        new Picture(
            noticed
                + result.steps().stream()
                    .mapToLong(Playthrough.Timed::toMillis)
                    .reduce(1, Math::max));
    picture.text(
        LINE,
        String.join("; ", Iterables.concat(List.of(worst.failure().text()), result.causes())));
    picture.bar("not noticed yet", 0, noticed, "#999999");
    result.steps().stream()
        .filter(step -> !step.task().equals("monitor"))
        .forEach(step ->
            picture.bar(
                step.resource().isEmpty()
                    ? "fence " + step.node()
                    : step.task() + " " + step.resource() + " on " + step.node(),
                noticed + step.fromMillis(),
                noticed + step.toMillis(),
                "#3377bb"));
    result
        .stopped()
        .forEach(
            service -> picture.bar(service + " stays down", 0, picture.totalMillis, "#cc3311"));
    return Element.builder("svg")
        .attribute("xmlns", "http://www.w3.org/2000/svg")
        .attribute("width", WIDTH)
        .attribute("height", (picture.rows + 1L) * LINE)
        .attribute("style", "background: white; font: 13px sans-serif")
        .children(picture.parts)
        .build();
  }

  private void bar(String label, long fromMillis, long toMillis, String colour) {
    rows++;
    long from = LABELS + BARS * fromMillis / totalMillis;
    long to = LABELS + BARS * toMillis / totalMillis;
    text(LINE, label);
    parts.add(
        Element.builder("rect")
            .attribute("x", from)
            .attribute("y", (long) rows * LINE - LINE / 2)
            .attribute("width", Math.max(1, to - from))
            .attribute("height", LINE / 2)
            .attribute("fill", colour)
            .build());
    text(to + LINE / 4, toMillis + " ms");
  }

  private void text(long left, String text) {
    parts.add(
        Element.builder("text")
            .attribute("x", left)
            .attribute("y", (long) rows * LINE)
            .text(text)
            .build());
  }
}
