package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.cib.Author;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Optional;

/** The last configurations that this node has had, the newest first. */
public record ConfigurationLog(ImmutableList<Entry> entries) {

  /**
   * One version of the configuration.
   *
   * @param number the entry's number on this node
   * @param user the user who made the change. Both {@code user} and {@code node} are empty if the
   *     whole configuration was copied from another node
   * @param changes the number of changes in the patchset
   * @param author such as "the agent of db"; empty if the client named no author
   * @param summary names the first changed objects; empty if Systole 0.2.0 or older wrote the entry
   */
  public record Entry(
      long number,
      String version,
      Instant time,
      Optional<String> user,
      Optional<String> node,
      long changes,
      Optional<String> author,
      Optional<String> summary) {}

  /**
   * One configuration with its content.
   *
   * @param patchset the difference from the configuration before it
   */
  public record Revision(Entry entry, Element patchset, Element cib) {}

  public static ConfigurationLog of(Session session) throws AdminException {
    return new ConfigurationLog(
        session.cluster().query(Element.of("history")).children().stream()
            .map(ConfigurationLog::entry)
            .collect(toImmutableList()));
  }

  /**
   * The entry before the given number. The log thins out old automatic changes, so the numbers can
   * have gaps. A gap never hides an administrator's change.
   */
  public Optional<Entry> before(long number) {
    return entries.stream().filter(one -> one.number() < number).findFirst();
  }

  /** Reads the configuration with the entry number that the user has typed. */
  public static Revision revision(Session session, String number) throws AdminException {
    if (!number.matches("[0-9]{1,18}")) {
      throw AdminException.usage(
          "'" + number + "' is no number", "Give a number that systole cib log lists.");
    }
    Element entry = session.revision(number);
    return new Revision(entry(entry), part(entry, "diff"), part(entry, "cib"));
  }

  private static Entry entry(Element entry) {
    return new Entry(
        Long.parseLong(entry.attribute("number", "0")),
        entry.attribute("version", ""),
        entry.attribute("time").map(Instant::parse).orElse(Instant.EPOCH),
        entry.attribute("user").filter(user -> !user.isEmpty()),
        entry.attribute("node").filter(node -> !node.isEmpty()),
        Long.parseLong(entry.attribute("changes", "0")),
        entry.attribute("author").flatMap(Author::parse).map(Author::words),
        entry.attribute("summary").filter(summary -> !summary.isEmpty()));
  }

  private static Element part(Element entry, String name) throws AdminException {
    return entry
        .child(name)
        .orElseThrow(() ->
            new AdminException(
                AdminException.Kind.DATA,
                "the CIB manager's answer has no <" + name + ">",
                "Use tools of the version of the daemons."));
  }
}
