package io.systole.admin.rehearse;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The findings that have one cause.
 *
 * @param single whether one failure is enough
 * @param causes empty if only the failures themselves are known as the cause
 * @param courses the failures that were played, each with the services that it stops
 * @param remedies each of them has helped all these services
 * @param partialRemedies each of them has helped some
 */
public record Group(
    boolean single,
    List<String> causes,
    List<Course> courses,
    List<String> remedies,
    List<String> partialRemedies) {

  /** Longer lists are counted, and more services share a line. */
  private static final int MAX_LISTED = 3;

  /** One failure, or one after another. */
  record Course(List<String> failures, List<String> services) {
    String text() {
      return String.join(", then ", failures);
    }
  }

  /** Names each service once, with a course that stops it. The other courses follow in short. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    List<String> others = new ArrayList<>();
    Set<String> named = new HashSet<>();
    for (Course course : courses) {
      List<String> services = course.services.stream().filter(named::add).toList();
      if (services.isEmpty()) {
        others.add(course.text());
      } else if (services.size() > MAX_LISTED) {
        lines.add(String.join(", ", services) + " stay down if " + course.text());
      } else {
        services.forEach(service -> lines.add(service + " stays down if " + course.text()));
      }
    }
    if (!others.isEmpty()) {
      lines.add("  also if: " + brief(others));
    }
    causes.forEach(cause -> lines.add("  cause: " + cause));
    remedies.forEach(remedy -> lines.add("  helps: " + remedy));
    if (!partialRemedies.isEmpty()) {
      lines.add("  for some of them: " + brief(partialRemedies));
    } else if (remedies.isEmpty()) {
      lines.add("  none of the tested changes helps");
    }
    return lines;
  }

  private static String brief(List<String> all) {
    int more = all.size() - MAX_LISTED;
    return String.join("; ", Iterables.limit(all, MAX_LISTED))
        + (more > 0 ? " (and " + more + " more)" : "");
  }
}
