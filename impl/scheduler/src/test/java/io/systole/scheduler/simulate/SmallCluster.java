package io.systole.scheduler.simulate;

import com.google.common.math.LongMath;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * A cluster of two nodes, by its number. Only the first node has trouble, which leaves out mirror
 * images.
 */
record SmallCluster(Trouble trouble, List<Kind> kinds, List<Place> places, List<Bond> bonds) {
  enum Trouble {
    NONE,
    LOST,
    STANDBY,
    TICKET_REVOKED
  }

  enum Kind {
    PLAIN,
    MIGRATING,
    CLONE,
    PROMOTABLE
  }

  enum Place {
    STOPPED,
    FIRST,
    SECOND,
    BOTH,
    FAILED_ON_FIRST,
    STUCK_ON_FIRST
  }

  /** Of a resource to the one before it. */
  enum Bond {
    NONE,
    AFTER,
    WITH,
    APART,
    AFTER_AND_WITH
  }

  static long count(int resources) {
    return Trouble.values().length
        * LongMath.pow((long) Kind.values().length * Place.values().length, resources)
        * LongMath.pow(Bond.values().length, resources - 1);
  }

  static SmallCluster of(int resources, long number) {
    AtomicLong rest = new AtomicLong(number);
    return new SmallCluster(
        digits(rest, 1, Trouble.values()).getFirst(),
        digits(rest, resources, Kind.values()),
        digits(rest, resources, Place.values()),
        digits(rest, resources - 1, Bond.values()));
  }

  private static <T> List<T> digits(AtomicLong rest, int count, T[] values) {
    return IntStream.range(0, count)
        .mapToObj(_ -> values[(int) (rest.getAndUpdate(n -> n / values.length) % values.length)])
        .toList();
  }

  List<String> activeOn(int resource) {
    return switch (places.get(resource)) {
      case STOPPED -> List.of();
      case SECOND -> List.of("n2");
      case BOTH -> List.of("n1", "n2");
      case FIRST, FAILED_ON_FIRST, STUCK_ON_FIRST -> List.of("n1");
    };
  }

  /** Where it is in the role that only one node may have. */
  List<String> exclusiveOn(int resource) {
    return switch (kinds.get(resource)) {
      case PLAIN, MIGRATING -> activeOn(resource);
      case CLONE -> List.of();
      case PROMOTABLE -> activeOn(resource).stream().limit(1).toList();
    };
  }

  Element cib() {
    CibBuilder cib = CibBuilder.nodes("n1", "n2").fencing();
    IntStream.range(0, kinds.size()).forEach(resource -> add(cib, resource));
    IntStream.range(0, bonds.size()).forEach(bond -> cib.constraints(bond(bond)));
    return (switch (trouble) {
          case NONE -> cib;
          case LOST -> cib.lost("n1");
          case STANDBY -> cib.attribute("n1", "standby", "true");
          case TICKET_REVOKED ->
              cib.constraints("<rsc_ticket id='t' ticket='T' rsc='%s'/>".formatted(top(0)));
        })
        .build();
  }

  private void add(CibBuilder cib, int resource) {
    String id = "r" + resource;
    Kind kind = kinds.get(resource);
    String primitive =
        Resources.watched(id, "allow-migrate=" + (kind == Kind.MIGRATING), "resource-stickiness=1");
    cib.resources(
        top(resource).equals(id)
            ? primitive
            : Resources.cloned(
                top(resource), primitive, "promotable=" + (kind == Kind.PROMOTABLE)));
    for (String node : List.of("n1", "n2")) {
      String promoted =
          kind == Kind.PROMOTABLE && exclusiveOn(resource).contains(node) ? " promote=0" : "";
      String failure =
          Map.of(Place.FAILED_ON_FIRST, " monitor/10000=1", Place.STUCK_ON_FIRST, " stop=1")
              .getOrDefault(places.get(resource), "");
      cib.status(node, "master-" + id, "5")
          .ran(
              node,
              id,
              activeOn(resource).contains(node) ? "start=0" + promoted + failure : "monitor=7");
    }
  }

  private String bond(int first) {
    boolean roles = kinds.get(first) == Kind.PROMOTABLE;
    String order =
        ("<rsc_order id='o%d' first='%s' first-action='%s' then='%s'" + " then-action='start'/>")
            .formatted(first, top(first), roles ? "promote" : "start", top(first + 1));
    String with =
        ("<rsc_colocation id='w%d' rsc='%s' with-rsc='%s' with-rsc-role='%s'"
                + " score='INFINITY'/>")
            .formatted(first, top(first + 1), top(first), roles ? "Promoted" : "Started");
    return switch (bonds.get(first)) {
      case NONE -> "";
      case AFTER -> order;
      case WITH -> with;
      case APART -> with.replace("'INF", "'-INF");
      case AFTER_AND_WITH -> order + with;
    };
  }

  private String top(int resource) {
    return (kinds.get(resource) == Kind.CLONE || kinds.get(resource) == Kind.PROMOTABLE ? "c" : "r")
        + resource;
  }
}
