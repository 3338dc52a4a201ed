package io.systole.admin.past;

import io.systole.cib.history.ParameterDigest;
import io.systole.cib.history.RunningOperations;
import io.systole.testing.Laws;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Draws a troubled cluster with all that makes a plan depend on more than its CIB: a rule with a
 * date, failures that expire, and operations under way. Each primitive has a password, and some
 * were started with another one.
 */
public final class DrawnInput {

  /** The time of the plan. The rule holds only around it, and the failures are a day older. */
  public static final long NOW = 1_500_000_000;

  public static final String PASSWORD = "swordfish";
  public static final String OLD_PASSWORD = "tuna-fish";

  private static final String FAILED = Long.toString(NOW - 86_400);

  private final Random random;
  private final boolean timeless;

  private DrawnInput(long seed, boolean timeless) {
    this.random = new Random(seed * 104_729);
    this.timeless = timeless;
  }

  public static Element of(int seed) throws IOException, XmlException {
    return new DrawnInput(seed, false).cib(seed);
  }

  /** The same without operations under way and failures that expire. */
  public static Element settled(int seed) throws IOException, XmlException {
    return new DrawnInput(seed, true).cib(seed);
  }

  /** The digest of the parameters of each primitive. */
  public static String digest(String password) {
    return ParameterDigest.of(new TreeMap<>(Map.of("password", password, "port", "1")));
  }

  /** The digest of those that a reload cannot change. */
  public static String restartDigest(String password) {
    return ParameterDigest.of(new TreeMap<>(Map.of("password", password)));
  }

  private Element cib(int seed) throws IOException, XmlException {
    Element rule =
        Xml.parse(
            "<rsc_location id='july' rsc='svc0'><rule id='july-rule' score='-INFINITY'"
                + " boolean-op='and'><date_expression id='july-date' operation='in_range'"
                + " start='2017-07-01' end='2017-07-31'/><expression id='july-node'"
                + " attribute='#uname' operation='eq' value='node-a'/></rule></rsc_location>");
    Element defaults =
        Element.of("rsc_defaults")
            .plus(set("meta_attributes", "defaults", "failure-timeout", timeless ? "0" : "1h"));
    Element cib =
        Laws.rewritten(
            Laws.cib("seed " + seed),
            one ->
                switch (one.name()) {
                  case "constraints" -> one.plus(rule);
                  case "configuration" -> one.plus(defaults);
                  case "primitive" -> one.plus(parameters(one.id()));
                  case "lrm_rsc_op" -> entry(one);
                  case "lrm_resource" -> history(one);
                  case "node_state" -> one.plus(failCounts(one));
                  default -> one;
                });
    return RunningOperations.inLedger(cib);
  }

  private Element parameters(String id) {
    return set("instance_attributes", id + "-own", "password", password())
        .plus(Element.of("nvpair", "id", id + "-port", "name", "port", "value", "1"));
  }

  private String password() {
    return random.nextInt(6) == 0 ? OLD_PASSWORD : PASSWORD;
  }

  private Element entry(Element entry) {
    String password = password();
    Element dated = entry.with("last-rc-change", FAILED).with("op-digest", digest(password));
    return switch (random.nextInt(3)) {
      case 0 -> dated;
      case 1 ->
          dated
              .with("op-force-restart", " password ")
              .with("op-restart-digest", restartDigest(password));
      default ->
          dated
              .with("op-force-restart", " port ")
              .with("op-restart-digest", ParameterDigest.of(new TreeMap<>(Map.of("port", "1"))));
    };
  }

  private Element history(Element history) {
    Element last = history.children().getFirst();
    if (last.attribute("rc-code", "").equals("1")) {
      Element failure = last.with("exit-reason", "the login with " + PASSWORD + " was refused");
      return history
          .withChild(0, failure)
          .plus(failure.with("id", history.id() + "_last_failure_0"));
    }
    if (timeless || random.nextInt(8) > 0) {
      return history;
    }
    String task = last.attribute("operation", "").equals("stop") ? "start" : "stop";
    String key = (2 + random.nextInt(1_000_000)) + ":2:0:00000000-0000-0000-0000-000000000000";
    return history.plus(
        last.toBuilder()
            .attributes("id", history.id() + "_pending", "operation", task)
            .attributes("operation_key", history.id() + "_" + task + "_0", "transition-key", key)
            .attributes("call-id", "-1", "rc-code", "193", "op-status", "-1")
            .attribute("transition-magic", "-1:193;" + key)
            .build());
  }

  private static Element failCounts(Element state) {
    Element.Builder set = Element.builder("instance_attributes").attribute("id", state.id() + "-t");
    for (Element entry : state.descendants().toList()) {
      if (entry.id().endsWith("_last_failure_0")) {
        String key =
            entry.id().replace("_last_failure_0", "#") + entry.attribute("operation", "") + "_0";
        String id = state.id() + "-" + entry.id();
        set.child(Element.of("nvpair", "id", id, "name", "fail-count-" + key, "value", "INFINITY"))
            .child(
                Element.of(
                    "nvpair", "id", id + "-t", "name", "last-failure-" + key, "value", FAILED));
      }
    }
    return Element.of("transient_attributes", "id", state.id()).plus(set.build());
  }

  private static Element set(String tag, String id, String name, String value) {
    return Element.of(tag, "id", id)
        .plus(Element.of("nvpair", "id", id + "-" + name, "name", name, "value", value));
  }
}
