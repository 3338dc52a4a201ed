package io.systole.admin.rehearse;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The findings of a rehearsal that share one cause.
 *
 * @param single whether one failure is enough to stop a service
 * @param causes empty if no cause is known besides the failures themselves
 * @param courses the simulated sequences of failures, each with the services that it stops
 * @param remedies the changes that each saved all of these services
 * @param partialRemedies the changes that each saved only some of these services
 */
public record Group(
    boolean single,
    List<String> causes,
    List<Course> courses,
    List<String> remedies,
    List<String> partialRemedies) {

  /** The most list items to print separately. With more items, the report uses a compact form. */
  private static final int MAX_LISTED = 3;

  /** One failure or a sequence of failures, and the services that stay down as a result. */
  record Course(List<String> failures, List<String> services) {
    String text() {
      return String.join(", then ", failures);
    }
  }

  /** The lines of the report: "X stays down if ...", further failures, causes and remedies. */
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
