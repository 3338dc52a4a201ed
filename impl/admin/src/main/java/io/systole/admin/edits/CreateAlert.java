package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.cib.NameValueArguments;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Adds an alert.
 *
 * @param path the path of the alert agent, which is the same on every node
 * @param selected the kinds of events that trigger the alert; empty for nodes, fencing and
 *     resources
 */
public record CreateAlert(
    String id,
    String path,
    ImmutableMap<String, String> parameters,
    ImmutableMap<String, String> meta,
    ImmutableList<String> recipients,
    ImmutableList<String> selected)
    implements ConfigurationEdit {

  private static final String SELECT = "select";
  private static final ImmutableList<String> KINDS =
      ImmutableList.of("nodes", "fencing", "resources", "attributes");
  private static final ImmutableList<String> META =
      ImmutableList.of("enabled", "timeout", "timestamp-format");

  /** The edit that best reproduces an existing alert. Some details may be lost. */
  public static CreateAlert of(Element alert) {
    return new CreateAlert(
        alert.id(),
        alert.attribute("path", ""),
        NameValueArguments.of(alert, SetKind.PARAMETERS),
        NameValueArguments.of(alert, SetKind.OPTIONS),
        alert.children("recipient").stream()
            .map(one -> one.attribute("value", ""))
            .collect(ImmutableList.toImmutableList()),
        alert.child(SELECT).stream()
            .flatMap(select -> select.children().stream())
            .map(kind -> kind.name().substring(SELECT.length() + 1))
            .collect(ImmutableList.toImmutableList()));
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    if (!path.startsWith("/")) {
      throw AdminException.usage(
          "'" + path + "' is no absolute path", "Name the agent as it lies on every node.");
    }
    requireAmong("kind of event", selected, KINDS);
    requireAmong("option of alerts", meta.keySet(), META);
    Element alert = Element.of("alert", "id", draft.newId(id), "path", path);
    if (!selected.isEmpty()) {
      alert =
          alert.plus(
              Element.of(SELECT)
                  .withChildren(
                      KINDS.stream()
                          .filter(selected::contains)
                          .map(kind -> Element.of(SELECT + "_" + kind))
                          .toList()));
    }
    alert =
        SettingWriter.added(
            draft,
            SettingWriter.added(draft, alert, SetKind.PARAMETERS, parameters),
            SetKind.OPTIONS,
            meta);
    for (String recipient : recipients) {
      alert =
          alert.plus(
              Element.of("recipient", "id", draft.freeId(id + "-recipient"), "value", recipient));
    }
    draft.put("alerts", alert);
  }

  private static void requireAmong(String what, Collection<String> given, List<String> known)
      throws AdminException {
    for (String word : given) {
      if (!known.contains(word)) {
        throw AdminException.noSuch(what, word, known);
      }
    }
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("alert", "create", id, path)
        .pairs("", parameters)
        .pairs("--meta", meta)
        .values("--recipient", recipients)
        .values("--select", selected)
        .list();
  }

  @Override
  public Set<String> creates() {
    return Set.of(id);
  }
}
