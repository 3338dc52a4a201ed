package io.systole.admin.change;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.verify.OrderingLoops;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.admin.view.UnreadableElementGuard;
import io.systole.cib.Finding;
import io.systole.cib.check.ConfigurationLinter;
import io.systole.cib.configuration.PendingRevert;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses the steps of an action if they leave the configuration worse than it was. */
public final class ChangeVerifier {

  /** The errors that a change adds. Their texts mask any name that the user may not see. */
  public record Errors(List<Finding> findings) {}

  private ChangeVerifier() {}

  static boolean configures(ActionWorkingCopy target) {
    return !target.cib().child("configuration").equals(target.copy().root().child("configuration"));
  }

  static void check(ActionWorkingCopy target) throws AdminException {
    if (!configures(target)) {
      return;
    }
    Element before = target.cib();
    Element after = target.copy().root();
    if (!target.revealsSecret()) {
      keepSecrets(before, after);
    }
    AccessWarnings.check(target);
    Optional<Errors> filtered =
        target
            .session()
            .cib()
            .askIfRestricted(
                new NewErrors(Element.of("change").withChildren(target.copy().edits())));
    if (filtered.isEmpty() && target.access().isLive()) {
      UnsafeDeletionGuard.check(CibWithAclUser.of(before), after);
    }
    List<Finding> errors = filtered.map(Errors::findings).orElseGet(() -> newErrors(before, after));
    for (Finding error : errors) {
      String problem = error.where() + ": " + error.reason();
      if (!target.tolerates(error)) {
        throw new AdminException(
            Kind.CONFIGURATION,
            problem + "; " + error.remedy(),
            "Nothing was changed."
                + (ConfigurationLinter.lacksFenceDevice(error) ? " --force accepts it." : ""));
      }
      target.note(problem);
    }
    if (PendingRevert.isCancelled(before, after)) {
      target.note("this cancels the pending revert of an applied file");
    }
  }

  /**
   * Finds the errors that a change adds. It checks the whole CIB, because a loop of orderings can
   * include resources that are hidden from the user.
   */
  public static Errors newErrors(CibWithAclUser before, CibWithAclUser after)
      throws AdminException {
    UnreadableElementGuard.check(before, after);
    UnsafeDeletionGuard.check(before, after.whole());
    AclVisibility visibility = before.visibility().plus(after.visibility());
    return new Errors(
        newErrors(before.whole(), after.whole()).stream()
            .map(error ->
                ConfigurationLinter.lacksFenceDevice(error)
                    ? error
                    : new Finding(
                        error.severity(),
                        0,
                        0,
                        visibility.text(error.where()),
                        visibility.text(error.reason()),
                        visibility.text(error.remedy())))
            .toList());
  }

  /** Ignores where an error is, so a renamed resource's old error does not count as new. */
  private static List<Finding> newErrors(Element before, Element after) {
    List<Finding> errors = new ArrayList<>(errors(after));
    if (!errors.isEmpty()) {
      Multiset<String> old = HashMultiset.create(Lists.transform(errors(before), Finding::reason));
      boolean empty = CibFragments.resourceIds(after).isEmpty();
      errors.removeIf(error ->
          old.remove(error.reason()) || (empty && ConfigurationLinter.lacksFenceDevice(error)));
    }
    return errors;
  }

  private static List<Finding> errors(Element cib) {
    Element effective = InMemoryCibUpgrade.of(cib);
    return Stream.concat(
            ConfigurationLinter.check(effective).stream(), OrderingLoops.in(effective).stream())
        .filter(Finding::isError)
        .toList();
  }

  private static void keepSecrets(Element before, Element after) throws AdminException {
    if (before.child("configuration").stream()
        .flatMap(Element::descendants)
        .noneMatch(one -> one.attribute("value", "").equals(Secrets.ELSEWHERE))) {
      return;
    }
    EffectiveSettings old = new EffectiveSettings(before, SavedCib.now(before));
    EffectiveSettings young = new EffectiveSettings(after, SavedCib.now(before));
    for (String id : CibFragments.resourceIds(before)) {
      Multimap<String, String> known = old.possibleParameters(id);
      for (Map.Entry<String, String> pair : young.possibleParameters(id).entries()) {
        String name = pair.getKey();
        if (known.containsEntry(name, Secrets.ELSEWHERE)
            && !known.containsEntry(name, pair.getValue())) {
          throw new AdminException(
              Kind.UNSAFE,
              "the parameter "
                  + name
                  + " of "
                  + id
                  + " is a secret, and this would put its value into the CIB",
              "Nothing was changed. Use 'systole secret set "
                  + id
                  + " "
                  + name
                  + "', or run 'systole secret unstash' first.");
        }
      }
    }
  }

  /** Asks for the configuration errors that a {@code <change>} would add. */
  public record NewErrors(Element change) implements CibQuestion<Errors> {
    @Override
    public Class<Errors> result() {
      return Errors.class;
    }

    @Override
    public Errors answer(CibWithAclUser view) throws AdminException {
      return ChangeVerifier.newErrors(view, view.changed(change));
    }
  }
}
