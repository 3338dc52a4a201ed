package io.systole.admin.laws;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.systole.admin.Cibs;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Draws configurations with the features that real ones seldom have: scores, rules, references,
 * templates.
 */
final class DrawnCib {

  private final Random random;
  private final List<String> tops = new ArrayList<>();
  private final ListMultimap<String, String> shared = ArrayListMultimap.create();
  private final StringBuilder scores = new StringBuilder();
  private int count;

  private DrawnCib(Random random) {
    this.random = random;
  }

  static Element of(Random random) {
    return new DrawnCib(random).cib();
  }

  private Element cib() {
    StringBuilder resources =
        new StringBuilder("<template id='model'>" + sets() + operations() + "</template>");
    for (int left = 3 + random.nextInt(3); left > 0; left--) {
      tops.add("r" + (count + 1));
      resources.append(
          switch (random.nextInt(6)) {
            case 0, 1 -> group();
            case 2 -> "<clone id='r" + ++count + "'>" + sets() + group() + "</clone>";
            case 3 ->
                "<clone id='r" + ++count + "'><meta promotable='true'/>" + primitive() + "</clone>";
            default -> primitive();
          });
    }
    StringBuilder constraints = new StringBuilder();
    for (int at = 1; at < tops.size(); at++) {
      constraints.append(
          one(
                  "",
                  "<rsc_order first='A' then='B'/>",
                  "<rsc_ticket rsc='B' ticket='east'/>",
                  "<rsc_colocation rsc='B' with-rsc='A' score='INFINITY'/>",
                  "<rsc_location id='cli-prefer-B' rsc='B' node='n2' score='INFINITY'/>")
              .replace("A'", tops.get(random.nextInt(at)) + "'")
              .replace("B'", tops.get(at) + "'"));
    }
    return Cibs.of(
        resources.toString(),
        Cibs.constraints(constraints.toString()),
        "<rsc_defaults>" + set("meta", "resource-stickiness='3'", "LATER") + "</rsc_defaults>",
        "<nodes><node id='1' uname='n1'><params id='site' site='east' standby='off'>"
            + one("", "LATER")
            + "</params><params"
            + scores
            + "/></node><node id='2' uname='n2'>"
            + one("", "<params id-ref='site'/>")
            + "<params"
            + scores.toString().replace("'5'", "'4'")
            + "/>"
            + "</node></nodes>");
  }

  private String group() {
    return "<group id='r" + ++count + "'>" + sets() + primitive() + primitive() + "</group>";
  }

  private String primitive() {
    String id = "r" + ++count;
    scores.append(" master-").append(id).append("='5'");
    return "<p id='"
        + id
        + "'"
        + one("", "", " template='model'")
        + ">"
        + sets()
        + operations()
        + "</p>";
  }

  private String operations() {
    return random.nextBoolean()
        ? ""
        : orShared("operations", "><op name='monitor' interval='" + one("7s", "8s") + "'/>");
  }

  private String sets() {
    StringBuilder all = new StringBuilder();
    for (int left = random.nextInt(4); left > 0; left--) {
      all.append(
          random.nextBoolean()
              ? set("params", one("fake='1'", "fake='2' state='3'", "password='x'"), "ON_N1")
              : set(
                  "meta",
                  one(
                      "priority='1'",
                      "priority='2'",
                      "target-role='Started'",
                      "target-role='Started' is-managed='true'",
                      "target-role='Stopped'"),
                  "LATER"));
    }
    return all.toString();
  }

  private String set(String kind, String pairs, String rule) {
    return orShared(
        kind,
        one("", "", " score='5'", " score='-1'", " score='INFINITY'")
            + " "
            + pairs
            + ">"
            + one("", "", rule));
  }

  private String orShared(String kind, String rest) {
    List<String> known = shared.get(kind);
    if (!known.isEmpty() && random.nextInt(4) == 0) {
      return "<" + kind + " id-ref='" + known.remove(random.nextInt(known.size())) + "'/>";
    }
    known.add("s" + ++count);
    return "<" + kind + " id='" + known.getLast() + "'" + rest + "</" + kind + ">";
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
