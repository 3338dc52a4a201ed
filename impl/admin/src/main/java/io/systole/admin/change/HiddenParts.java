package io.systole.admin.change;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibFragments;
import io.systole.admin.access.SavedCib;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.settings.Setting;
import io.systole.admin.view.CibView;
import io.systole.cib.resources.References;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.util.Objects;
import java.util.Set;

/**
 * Finds where an edit meets parts of the CIB that its user cannot see. The holder of the whole CIB
 * computes it.
 *
 * @param shared the ids of visible elements to which hidden ones refer
 */
public record HiddenParts(Set<String> shared) {

  static final HiddenParts NONE = new HiddenParts(Set.of());

  public static HiddenParts of(CibView view) {
    Element seen = view.visibility().seen();
    References visible = References.of(seen);
    return new HiddenParts(
        Multisets.difference(references(view.whole()), references(seen)).stream()
            .filter(id -> visible.find(id) != null)
            .collect(toImmutableSet()));
  }

  /** Fails if a change reaches hidden users of an element, or if hidden values make it wrong. */
  static void check(CibView before, CibView after) throws AdminException {
    References old = References.of(before.whole());
    References young = References.of(after.whole());
    for (String id : of(before).shared) {
      if (!Objects.equals(old.find(id), young.find(id))) {
        throw refusal("a hidden part of the configuration uses " + id + " too");
      }
    }
    long now = SavedCib.now(after.whole());
    EffectiveSettings was = new EffectiveSettings(before.visibility().seen(), now);
    EffectiveSettings seems = new EffectiveSettings(after.visibility().seen(), now);
    EffectiveSettings is = new EffectiveSettings(after.whole(), now);
    EffectiveSettings stored = new EffectiveSettings(before.whole(), now);
    for (String id : CibFragments.resourceIds(before.visibility().seen())) {
      if (Objects.equals(old.find(id), young.find(id))) {
        continue;
      }
      for (Setting written :
          Sets.difference(
              ImmutableSet.copyOf(seems.ofResource(id)), ImmutableSet.copyOf(was.ofResource(id)))) {
        if (written.source() == Setting.Source.OWN
            && written.rule().isEmpty()
            && written.nodes().isEmpty()) {
          check(written, stored, !is.firstPair(written).equals(seems.firstPair(written)));
        }
      }
    }
  }

  /** It compares no hidden value, so that a refusal confirms no guess. */
  private static void check(Setting written, EffectiveSettings before, boolean overruled)
      throws AdminException {
    String name = written.name() + " of " + written.holder();
    if (!written.isStoredSecret()
        && before
            .possibleParameters(written.holder())
            .containsEntry(written.name(), Secrets.ELSEWHERE)) {
      throw refusal(name + " is a secret");
    }
    if (overruled) {
      throw refusal("a hidden value overrules " + name);
    }
  }

  private static Multiset<String> references(Element cib) {
    return cib.child("configuration").stream()
        .flatMap(References::idsUsedIn)
        .collect(ImmutableMultiset.toImmutableMultiset());
  }

  private static AdminException refusal(String problem) {
    return new AdminException(
        Kind.NOT_ALLOWED, problem, "Nothing was changed. Ask an administrator.");
  }
}
