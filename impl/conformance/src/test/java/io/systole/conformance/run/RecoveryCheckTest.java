package io.systole.conformance.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Promise 1 in the smallest runs. The traces are those of all executors and of n1's controller. */
class RecoveryCheckTest {
  private static final String UUID = "10df63bf-a3da-8000-8000-000000000001";

  private final List<String> lines = new ArrayList<>(List.of("{}"));
  private List<String> view = List.of();
  private String epoch = "";
  private int epochs;
  private int orders;
  private String meta = "";
  private String configuration = "";

  /** Each story begins with three nodes in an epoch of n2. An operation may name its result. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | start n2, view n1 n3, epoch n1, start n3
          0 | start n2, view n1 n3, epoch n1, fenced n2 reboot, start n3
          0 | start n2, fenced n2 off, view n1 n3, epoch n1, start n3
          1 | start n2, view n1 n3, epoch n1, fenced n2 on, start n3
          1 | start n2, view n1 n3, epoch n1, fenced n3 off, start n1
          0 | start n2, stop n2, view n1 n3, epoch n1, start n3
          1 | start n2, stop n2 1, view n1 n3, epoch n1, start n3
          0 | start n2, dismissed n2, view n1 n3, epoch n1, start n3
          1 | start n2, epoch n3, epoch n1, start n3
          0 | start n2, epoch n1, start n2
          0 | start n2, epoch n1, stop n2, start n3
          1 | start n2, epoch n1, stop n2 1, start n3
          1 | start n2 1, epoch n1, start n3
          1 | start n2, epoch n1, monitor n2, start n3
          0 | start n2, epoch n1, monitor n2 7, start n3
          0 | start n2, epoch n1, migrate_to n2, migrate_from n3
          1 | start n2, epoch n1, migrate_from n3
          1 | fenced n2 reboot, view n1 n3, view n1 n2 n3, epoch n2, start n2, epoch n1, start n3
          # Another DC may have fenced, or the fencer may have missed it.
          0 | start n2, view n1 n3, epoch n3, epoch n1, start n3
          0 | start n2, view n1, view n1 n3, epoch n1, start n3
          0 | start n2, fencer Disconnected, view n1 n3, epoch n1, start n3
          # The configuration may do without fencing, but not without a stop.
          0 | option stonith-enabled false, start n2, view n1 n3, epoch n1, start n3
          1 | option stonith-enabled false, start n2, epoch n1, start n3
          0 | requires r quorum, start n2, view n1 n3, epoch n1, start n3
          1 | requires r unfencing, start n2, view n1 n3, epoch n1, start n3
          1 | requires other quorum, start n2, view n1 n3, epoch n1, start n3
          # Clones.
          0 | meta clone_max 3, start n2, epoch n1, start n3
          1 | meta clone_max 1, start n2, epoch n1, start n3
          1 | meta globally_unique true, start n2, epoch n1, start n3
          1 | meta promoted_max 1, epoch n1, promote n2, promote n3
          1 | meta promoted_max 1, promote n2, view n1 n3, epoch n1, promote n3
          0 | meta promoted_max 1, promote n2, view n1 n3, epoch n1, fenced n2 off, promote n3
          0 | meta promoted_max 1, promote n2, epoch n1, demote n2, promote n3
          1 | meta promoted_max 1, promote n2, epoch n1, demote n2 1, promote n3
          1 | meta promoted_max 1, promote n2, epoch n1, monitor n2 8, promote n3
          0 | meta promoted_max 1, promote n2, epoch n1, monitor n2, promote n3
          0 | meta promoted_max 2, promote n2, epoch n1, promote n3
          1 | meta promoted_max 2, promote n2, epoch n1, promote n3, promote n1
          0 | meta promoted_max 1, promote n2, epoch n1, meta promoted_max 2, promote n3
          """)
  void aStoryHasSoManyProblems(int problems, String story) throws JsonException {
    for (String event :
        Splitter.on(", ").split("fencer Connected, view n1 n2 n3, epoch n2, " + story)) {
      play(Splitter.on(' ').splitToList(event));
    }

    List<String> found =
        ClusterRunCheck.of(Map.of("run", lines)).values().stream()
            .map(TraceProblem::detail)
            .filter(detail -> detail.contains("the DC has seen neither"))
            .toList();

    assertEquals(problems, found.size(), found::toString);
  }

  private void play(List<String> words) {
    String subject = words.get(1);
    String last = words.getLast();
    switch (words.getFirst()) {
      case "fencer" -> controller(subject, "{'service':'FENCER'}", "");
      case "view" -> {
        view = words.subList(1, words.size());
        controller("ViewChanged", "{'view':{'nodes':['" + String.join("','", view) + "']}}", "");
      }
      case "epoch" -> open(subject);
      case "fenced" ->
          controller(
              "FencingHeard",
              "{'target':'%s','action':'%s','succeeded':true}".formatted(subject, last),
              "");
      case "dismissed" -> deliver("n2", "{'type':'ShutdownOrdered','to':'" + subject + "'}");
      case "option" ->
          configuration =
              "<crm_config><cluster_property_set><nvpair name=`%s` value=`%s`/></cluster_property_set></crm_config>"
                  .formatted(subject, last);
      case "requires" ->
          configuration =
              "<resources><primitive id=`%s`><meta_attributes><nvpair name=`requires` value=`%s`/></meta_attributes></primitive></resources>"
                  .formatted(subject, last);
      case "meta" -> meta = ",'CRM_meta_clone':'0','CRM_meta_%s':'%s'".formatted(subject, last);
      default -> order(words.getFirst(), subject, words.size() > 2 ? last : "0");
    }
  }

  private void open(String dc) {
    epoch = "'epoch':{'number':%s,'coordinator':'%s'}".formatted(++epochs, dc);
    for (String node : view) {
      step(node, "Executor", "'effects':[{'type':'RememberEpoch'," + epoch + "}]");
      deliver(node, "{'type':'JoinSaid','message':{'type':'JoinConfirm'," + epoch + "}}");
    }
    String cib = "<cib><configuration>" + configuration + "</configuration></cib>";
    controller("TimerFired", "{}", "{'type':'AskScheduler','cib':'" + cib + "'}");
  }

  private void order(String operation, String node, String rc) {
    String key = "'key':{'action':" + ++orders + "}";
    String xml =
        "<rsc_op operation=`%s` transition-key=`1:1:0:%s`>".formatted(operation, UUID)
            + "<primitive id=`r` class=`ocf` provider=`p` type=`T`/></rsc_op>";
    deliver(
        "n1",
        "{'type':'OperationOrdered',%s,'to':'%s',%s,'operation':'%s'}"
            .formatted(epoch, node, key, xml));
    String order =
        "'order':{%s,'resource':'r','operation':{'name':'%s'},'parameters':{'a':'b'%s}}"
            .formatted(key, operation, meta);
    step(node, "Executor", "'effects':[{'type':'Run','call':{" + order + "}}]");
    step(
        node,
        "Executor",
        "'effects':[{'type':'Tell','entry':{%s,'outcome':{'rcCode':%s}}}]".formatted(order, rc));
  }

  private void deliver(String sender, String message) {
    controller("MessageDelivered", "{'sender':'%s','message':%s}".formatted(sender, message), "");
  }

  private void controller(String action, String args, String effect) {
    step(
        "n1",
        "Controller",
        "'action':'%s','args':%s,'effects':[%s]".formatted(action, args, effect));
  }

  /** Lines are written with ' for the quotes of JSON, and with ` for those of XML. */
  private void step(String node, String machine, String rest) {
    String line = "{'node':'%s','machine':'%s','incarnation':1,%s}".formatted(node, machine, rest);
    lines.add(line.replace('\'', '"').replace('`', '\''));
  }
}
