package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;

/** Gives a resource another id, also in all references to it. */
public record RenameResource(String from, String to) implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    Element resource = draft.resource(from);
    if (new EffectiveSettings(draft.cib(), 0)
        .possibleParameters(from)
        .containsValue(Secrets.ELSEWHERE)) {
      throw new AdminException(
          Kind.UNSAFE,
          "the secrets of " + from + " are stored under its id",
          "Run 'systole secret unstash' for each, rename it, and run 'systole secret stash'.");
    }
    if (AgentCatalog.nameOf(draft.referencesOf(resource).withTemplate(resource)).isConnection()) {
      throw new AdminException(
          Kind.UNSAFE,
          from + " is the name of a remote node too",
          "Delete the resource, and create it with the new name.");
    }
    List<String> patterns =
        draft.path(from).size() == 1 ? ResourceReferences.patterns(draft, from, to) : List.of();
    if (!patterns.isEmpty()) {
      throw new AdminException(
          Kind.UNSAFE, patterns.getFirst(), "Nothing was changed. Adapt the pattern first.");
    }
    draft.replaceResource(from, List.of(resource.with("id", draft.newId(to))));
    ResourceReferences.rename(draft, from, to);
    AclReferenceUpdater.keep(draft, Map.of(from, to));
  }

  @Override
  public List<String> words() {
    return List.of("resource", "rename", from, to);
  }
}
