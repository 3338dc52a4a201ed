package io.systole.testing.cibs;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;

/** Draws the resources of one CIB. */
final class DrawnResources {
  record Primitive(String id, boolean promotable, boolean hasPassword) {}

  private final Dice dice;
  private final DrawnSets sets;
  private final boolean passwords;
  private final List<Primitive> primitives = new ArrayList<>();

  DrawnResources(Dice dice, DrawnSets sets) {
    this.dice = dice;
    this.sets = sets;
    passwords = dice.has(Trait.PASSWORDS);
  }

  void addTo(CibBuilder cib, List<String> ids) {
    if (dice.allows(Trait.TEMPLATES)) {
      cib.resources("<template id='model'>" + sets.ofResource() + operations() + "</template>");
    }
    for (String id : ids) {
      if (dice.has(Trait.CLONES)) {
        cib.resources(cloned(id));
      } else {
        cib.resources(dice.has(Trait.GROUPS) ? group(id, false) : primitive(id, false));
      }
    }
  }

  List<Primitive> primitives() {
    return primitives;
  }

  static String password(Dice dice) {
    return dice.has(Trait.CHANGED_PASSWORDS) ? CibGenerator.OLD_PASSWORD : CibGenerator.PASSWORD;
  }

  private String cloned(String id) {
    boolean promotable = dice.has(Trait.PROMOTABLE);
    String meta =
        (promotable ? " promotable='true'" : "")
            + dice.text(Trait.INTERLEAVE, " interleave='true'")
            + dice.text(Trait.ORDERED_CLONES, " ordered='true'")
            + dice.text(Trait.NOTIFY, " notify='true'")
            + dice.text(Trait.CLONE_MAX, " clone-max='1'", " clone-max='2'", " clone-max='3'");
    return lenientFormat(
        "<clone id='%s'>%s%s</clone>",
        id,
        meta(meta) + sets.ofResource(),
        dice.has(Trait.CLONED_GROUPS)
            ? group(id + "g", promotable)
            : primitive(id + "p", promotable));
  }

  private String group(String id, boolean promotable) {
    StringBuilder content = new StringBuilder(sets.ofResource());
    for (String member : List.of("x", "y", "z").subList(0, 1 + dice.below(Trait.GROUPS, 3))) {
      content.append(primitive(id + member, promotable));
    }
    return lenientFormat("<group id='%s'>%s</group>", id, content);
  }

  private String primitive(String id, boolean promotable) {
    primitives.add(new Primitive(id, promotable, passwords));
    String meta =
        dice.text(Trait.STOPPED, " target-role='Stopped'")
            + dice.text(Trait.UNMANAGED, " is-managed='false'")
            + dice.text(Trait.MIGRATION, " allow-migrate='true'")
            + dice.text(
                Trait.STICKINESS,
                " resource-stickiness='" + dice.below(Trait.STICKINESS, 200) + "'")
            + dice.text(Trait.PRIORITIES, " priority='1'", " priority='2'")
            + dice.text(Trait.MULTIPLE_ACTIVE, " multiple-active='block'");
    String parameters = passwords ? "<params password='" + password(dice) + "' port='1'/>" : "";
    return lenientFormat(
        "<p id='%s'%s>%s</p>",
        id,
        dice.text(Trait.TEMPLATES, " template='model'"),
        meta(meta) + parameters + sets.ofResource() + operations());
  }

  private String operations() {
    return dice.has(Trait.MONITORS) ? sets.operations() : "";
  }

  private static String meta(String attributes) {
    return attributes.isEmpty() ? "" : "<meta" + attributes + "/>";
  }
}
