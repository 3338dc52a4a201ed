package io.systole.testing.cibs;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;

/** Draws the constraints of one CIB. Orders lead to later resources, so they have no cycle. */
final class DrawnConstraints {
  private static final String JULY =
      """
      <rsc_location id='july' rsc='r0'><rule score='-INFINITY' boolean-op='and'>
      <date_expression operation='in_range' start='2017-07-01' end='2017-07-31'/>
      <expression attribute='#uname' operation='eq' value='n1'/></rule></rsc_location>
      """;

  private final Dice dice;
  private final List<String> nodes;
  private final List<String> resources;
  private final boolean orders;
  private final boolean antiColocations;

  DrawnConstraints(Dice dice, List<String> nodes, List<String> resources) {
    this.dice = dice;
    this.nodes = nodes;
    this.resources = resources;
    boolean both = !dice.allows(Trait.COLOCATION_CYCLES);
    orders = both || dice.below(Trait.COLOCATION_CYCLES, 2) == 0;
    antiColocations = both || !orders;
  }

  void addTo(CibBuilder cib) {
    cib.constraints(dice.text(Trait.DATE_RULE, JULY));
    for (int place = 0; place < resources.size(); place++) {
      String id = resources.get(place);
      cib.constraints(
          dice.text(Trait.TICKETS, "<rsc_ticket rsc='" + id + "' ticket='east'/>"),
          dice.has(Trait.MOVES) ? move(id) : "");
      for (int chance = 0; chance < 2; chance++) {
        cib.constraints(
            dice.has(Trait.LOCATIONS) ? location(id) : "",
            orders && place > 0 && dice.has(Trait.ORDERS) ? order(place) : "",
            colocation(place, Trait.COLOCATIONS, "INFINITY"),
            colocation(place, Trait.OPTIONAL_COLOCATIONS, "1", "50", "100", "-50", "-100"),
            antiColocations ? colocation(place, Trait.ANTI_COLOCATIONS, "-INFINITY") : "");
      }
    }
  }

  private String move(String id) {
    return lenientFormat(
        "<rsc_location id='cli-prefer-%s' rsc='%s' node='%s' score='INFINITY'/>",
        id, id, nodes.get(dice.below(Trait.MOVES, nodes.size())));
  }

  private String location(String id) {
    String node = nodes.get(dice.below(Trait.LOCATIONS, nodes.size()));
    String score =
        dice.pick(
            Trait.LOCATIONS,
            "INFINITY",
            "100",
            "70",
            "10",
            "1",
            "-10",
            "-100",
            "-1000000",
            "-INFINITY");
    return lenientFormat("<rsc_location rsc='%s' node='%s' score='%s'/>", id, node, score);
  }

  private String order(int then) {
    String kind;
    if (dice.has(Trait.OPTIONAL_ORDERS)) {
      kind = " kind='Optional'";
    } else if (dice.has(Trait.SERIALIZED_ORDERS)) {
      kind = " kind='Serialize'";
    } else {
      kind = dice.pick(Trait.ORDERS, "", " kind='Mandatory'");
    }
    String symmetry =
        dice.has(Trait.ONE_WAY_ORDERS)
            ? " symmetrical='false'"
            : dice.pick(Trait.ORDERS, "", " symmetrical='true'");
    return lenientFormat(
        "<rsc_order first='%s' then='%s'%s%s/>",
        resources.get(dice.below(Trait.ORDERS, then)), resources.get(then), kind, symmetry);
  }

  private String colocation(int dependent, Trait trait, String... scores) {
    if (!dice.has(trait)) {
      return "";
    }
    int candidates = dice.has(Trait.COLOCATION_CYCLES) ? resources.size() : dependent;
    return candidates == 0
        ? ""
        : lenientFormat(
            "<rsc_colocation rsc='%s' with-rsc='%s' score='%s'/>",
            resources.get(dependent),
            resources.get(dice.below(trait, candidates)),
            dice.pick(trait, scores));
  }
}
