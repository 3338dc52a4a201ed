package io.systole.admin.view;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.settings.Setting;
import io.systole.cib.configuration.SettingAuthors;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.node.secrets.Secrets;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Refuses edits that would affect a part of the CIB that the user cannot see. The static checks
 * need the whole CIB, so they run in the CIB manager. An instance lists the elements that the user
 * can see but must not change.
 *
 * @param shared the ids of visible elements to which hidden elements refer
 */
public record UnreadableElementGuard(Set<String> shared) {

  public static final UnreadableElementGuard NONE = new UnreadableElementGuard(Set.of());

  public static UnreadableElementGuard of(CibWithAclUser view) {
    Element seen = view.visibility().seen();
    IdReferenceResolver visible = IdReferenceResolver.of(seen);
    return new UnreadableElementGuard(
        Multisets.difference(references(view.whole()), references(seen)).stream()
            .filter(id -> visible.find(id) != null)
            .collect(toImmutableSet()));
  }

  /** Fails if a change affects a hidden element, or if a hidden value overrules the change. */
  public static void check(CibWithAclUser before, CibWithAclUser after) throws AdminException {
    IdReferenceResolver old = IdReferenceResolver.of(before.whole());
    IdReferenceResolver young = IdReferenceResolver.of(after.whole());
    for (String id : of(before).shared) {
      if (!Objects.equals(old.find(id), young.find(id))) {
        throw refusal("a hidden part of the configuration uses " + id + " too");
      }
    }
    keepInherited(before, after);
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
        if (isPlain(written)) {
          check(written, stored, !is.deciding(written).equals(seems.deciding(written)));
        }
      }
    }
  }

  /**
   * Refuses a new meta-attribute of a group or clone if a member has a conflicting hidden value.
   * Only {@code target-role} and {@code is-managed} are checked, since plans reveal those anyway.
   * For other meta-attributes, a refusal would let the user infer the hidden value.
   */
  public static void checkMembers(CibWithAclUser view, String id, String name, String value)
      throws AdminException {
    IdReferenceResolver whole = IdReferenceResolver.of(view.whole());
    IdReferenceResolver seen = IdReferenceResolver.of(view.visibility().seen());
    List<Element> members =
        CibFragments.resource(view.whole(), id).stream()
            .filter(_ -> seen.find(id) != null && name.matches("target-role|is-managed"))
            .flatMap(Element::descendants)
            .filter(one -> CibFragments.isResource(one) && !one.id().equals(id))
            .toList();
    for (Element member : members) {
      // A member can inherit a value from a template or an id-ref. The user's edit overrides such a
      // value on a visible member. So look up inherited values only for hidden members.
      boolean hidden = seen.find(member.id()) == null;
      UnaryOperator<Element> resolved = hidden ? whole::resolve : one -> one;
      if ((hidden ? whole.withTemplate(member) : member)
          .children(SetKind.OPTIONS.tag()).stream()
              .flatMap(set -> resolved.apply(set).children(NvPair.TAG).stream())
              .map(resolved)
              .filter(pair -> hidden || seen.find(pair.id()) == null)
              .filter(pair -> pair.attribute("name", "").equals(name))
              .anyMatch(pair -> !Ascii.equalsIgnoreCase(pair.attribute("value", value), value))) {
        throw refusal("a hidden value of a member overrules " + name + " of " + id);
      }
    }
  }

  /**
   * Refuses a meta-attribute that is already set, but that a hidden value overrules. The command
   * then changes nothing, so {@link #check} cannot find the conflict.
   */
  private static void checkUnchanged(CibWithAclUser view, String id, String name, String value)
      throws AdminException {
    Element seen = view.visibility().seen();
    long now = SavedCib.now(view.whole());
    EffectiveSettings seems = new EffectiveSettings(seen, now);
    EffectiveSettings is = new EffectiveSettings(view.whole(), now);
    for (Setting own :
        CibFragments.resource(seen, id).stream()
            .flatMap(Element::descendants)
            .filter(CibFragments::isResource)
            .flatMap(part -> seems.ofResource(part.id(), SetKind.OPTIONS).stream())
            .filter(one -> isPlain(one) && one.name().equals(name) && one.value().equals(value))
            .toList()) {
      check(own, is, !is.deciding(own).equals(seems.deciding(own)));
    }
  }

  private static boolean isPlain(Setting one) {
    return one.source() == Setting.Source.OWN && one.rule().isEmpty() && one.nodes().isEmpty();
  }

  /**
   * Fails if the user may not read the list of settings that agents and other programs maintain.
   * Without that list, {@code apply} would delete those settings.
   */
  public static void checkAuthors(CibWithAclUser view) throws AdminException {
    if (SettingAuthors.areHidden(view.whole(), view.visibility().seen())) {
      throw refusal(
          "you may not read the property set systole-authors,"
              + " which names the parts that agents keep");
    }
  }

  /** Asks which visible elements are used by hidden ones, and so must not be changed. */
  public record Shared() implements CibQuestion<UnreadableElementGuard> {
    @Override
    public Class<UnreadableElementGuard> result() {
      return UnreadableElementGuard.class;
    }

    @Override
    public UnreadableElementGuard answer(CibWithAclUser view) {
      return UnreadableElementGuard.of(view);
    }
  }

  /**
   * Asks the CIB manager whether a new meta-attribute would apply to a resource and all its
   * members. The question fails if one of them has a conflicting value that the user cannot see.
   */
  public record Throughout(String id, String name, String value)
      implements CibQuestion<AclVisibility.Extent> {
    @Override
    public Class<AclVisibility.Extent> result() {
      return AclVisibility.Extent.class;
    }

    @Override
    public AclVisibility.Extent answer(CibWithAclUser view) throws AdminException {
      UnreadableElementGuard.checkMembers(view, id, name, value);
      checkUnchanged(view, id, name, value);
      return view.visibility().extent();
    }
  }

  /** Makes the CIB manager run {@code checkAuthors}. Only a failure matters, not the result. */
  public record Owners() implements CibQuestion<AclVisibility.Extent> {
    @Override
    public Class<AclVisibility.Extent> result() {
      return AclVisibility.Extent.class;
    }

    @Override
    public AclVisibility.Extent answer(CibWithAclUser view) throws AdminException {
      UnreadableElementGuard.checkAuthors(view);
      return view.visibility().extent();
    }
  }

  private static void keepInherited(CibWithAclUser before, CibWithAclUser after)
      throws AdminException {
    IdReferenceResolver seen = IdReferenceResolver.of(before.visibility().seen());
    SetMultimap<String, String> hidden = names(before.whole(), id -> seen.find(id) == null);
    SetMultimap<String, String> kept = names(after.whole(), _ -> true);
    IdReferenceResolver young = IdReferenceResolver.of(after.whole());
    for (String id : hidden.keySet()) {
      if (seen.find(id) != null
          && young.find(id) != null
          && !kept.get(id).containsAll(hidden.get(id))) {
        throw refusal(id + " would lose a hidden value");
      }
    }
  }

  private static SetMultimap<String, String> names(Element cib, Predicate<String> ids) {
    SetMultimap<String, String> found = LinkedHashMultimap.create();
    IdReferenceResolver references = IdReferenceResolver.of(cib);
    Deque<Map.Entry<Element, ImmutableSet<String>>> open = new ArrayDeque<>();
    cib.at("configuration", "resources")
        .ifPresent(all -> open.add(Map.entry(all, ImmutableSet.of())));
    while (!open.isEmpty()) {
      Element resource = open.element().getKey();
      ImmutableSet.Builder<String> names =
          ImmutableSet.<String>builder().addAll(open.remove().getValue());
      for (SetKind kind : List.of(SetKind.OPTIONS, SetKind.PARAMETERS)) {
        resource.children(kind.tag()).stream()
            .flatMap(set -> references.resolve(set).children(NvPair.TAG).stream())
            .map(references::resolve)
            .filter(pair -> ids.test(pair.id()))
            .forEach(pair -> names.add(kind + " " + pair.attribute("name", "")));
      }
      ImmutableSet<String> all = names.build();
      if (resource.is("primitive")) {
        found.putAll(resource.id(), all);
      }
      resource.children().stream()
          .filter(CibFragments::isResource)
          .forEach(member -> open.add(Map.entry(member, all)));
    }
    return found;
  }

  /**
   * Refuses a new setting that replaces a secret, or that a hidden setting would override. The new
   * and the hidden value are never compared, so a user cannot test guesses of the hidden value.
   */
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
      throw refusal("a hidden value or rule overrules " + name);
    }
  }

  private static Multiset<String> references(Element cib) {
    return cib.child("configuration").stream()
        .flatMap(IdReferenceResolver::idsUsedIn)
        .collect(ImmutableMultiset.toImmutableMultiset());
  }

  private static AdminException refusal(String problem) {
    return new AdminException(
        Kind.NOT_ALLOWED, problem, "Nothing was changed. Ask an administrator.");
  }

  /** The primitives that the user cannot see and that share a service with {@code primitives}. */
  public static Set<String> membersBeside(CibWithAclUser view, Set<String> primitives) {
    return Services.present(view.whole()).resources().stream()
        .filter(one -> primitives.contains(one.configId()))
        .map(Resource::outermost)
        .distinct()
        .flatMap(ActivePrimitives::primitives)
        .map(Resource::configId)
        .filter(id -> !view.visibility().shows(id))
        .collect(toImmutableSet());
  }
}
