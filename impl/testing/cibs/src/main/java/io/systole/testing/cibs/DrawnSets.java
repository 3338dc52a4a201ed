package io.systole.testing.cibs;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.List;

/** Draws the further sets of attributes of one CIB, with their scores, rules and references. */
final class DrawnSets {
  private final Dice dice;

  /** The ids to which no reference exists yet, by their kind. */
  private final ListMultimap<String, String> unreferenced = ArrayListMultimap.create();

  private int count;

  DrawnSets(Dice dice) {
    this.dice = dice;
  }

  /** Up to three sets of parameters and meta-attributes. They may contradict each other. */
  String ofResource() {
    StringBuilder all = new StringBuilder();
    for (int chance = 0; chance < 3; chance++) {
      if (dice.has(Trait.ATTRIBUTE_SETS)) {
        all.append(dice.below(Trait.ATTRIBUTE_SETS, 2) == 0 ? parameters() : meta());
      }
    }
    return all.toString();
  }

  String defaults() {
    return orReference("meta", "meta", content("resource-stickiness='3'", ShortXml.LATER));
  }

  /** Attributes of a node. */
  String site() {
    return orReference("site", "params", content("site='east' standby='off'", ShortXml.LATER));
  }

  String operations() {
    String interval = dice.pick(Trait.MONITORS, "10s", "10s", "10s", "10s", "7s", "8s");
    String timeout = dice.pick(Trait.MONITORS, "", " timeout='20s'");
    return orReference(
        "operations",
        "operations",
        "><op name='monitor' interval='" + interval + "'" + timeout + "/>");
  }

  private String parameters() {
    String pairs =
        dice.pick(Trait.ATTRIBUTE_SETS, "fake='1'", "fake='2' state='3'", "password='x'");
    return orReference("params", "params", content(pairs, ShortXml.ON_N1));
  }

  private String meta() {
    String pairs =
        dice.pick(
            Trait.ATTRIBUTE_SETS,
            "priority='1'",
            "priority='2'",
            "target-role='Started'",
            "target-role='Started' is-managed='true'",
            "target-role='Stopped'");
    return orReference("meta", "meta", content(pairs, ShortXml.LATER));
  }

  private String content(String pairs, String rule) {
    return dice.text(Trait.SET_SCORES, " score='5'", " score='-1'", " score='INFINITY'")
        + " "
        + pairs
        + ">"
        + dice.text(Trait.SET_RULES, rule);
  }

  private String orReference(String kind, String tag, String content) {
    List<String> known = unreferenced.get(kind);
    if (!known.isEmpty() && dice.has(Trait.REFERENCES)) {
      String id = known.remove(dice.below(Trait.REFERENCES, known.size()));
      return "<" + tag + " id-ref='" + id + "'/>";
    }
    known.add("s" + ++count);
    return "<" + tag + " id='" + known.getLast() + "'" + content + "</" + tag + ">";
  }
}
