package io.systole.protocol.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.watchdog.WatchdogMessage.Acknowledged;
import io.systole.protocol.watchdog.WatchdogMessage.Alive;
import io.systole.protocol.watchdog.WatchdogMessage.Reset;
import io.systole.protocol.watchdog.WatchdogMessage.Waited;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each row is a story of the fencer of n1, and its effects. It fences n3. {@code echo} delivers its
 * last message to itself.
 */
class WatchdogMachineTest {

  private static final NodeName SELF = new NodeName("n1");
  private static final NodeName OTHER = new NodeName("n2");
  private static final NodeName TARGET = new NodeName("n3");

  private final List<String> done = new ArrayList<>();
  private final List<WatchdogMessage> sent = new ArrayList<>();
  private WatchdogState state = WatchdogState.initial(SELF, "own", false);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ask                                      | WITHHELD
          alone ask                                | WITHHELD
          all ask                                  | alive
          all ask echo                             | alive GRANTED
          all ask alone echo                       | alive WITHHELD
          all ask reset:own echo                   | alive store REVOKED
          all reset:own alone all ask              | store REVOKED
          all reset: ask                           | store REVOKED
          all reset:earlier ask echo               | alive GRANTED
          all reset-of-target ask echo             | alive GRANTED
          all ordered-by-target ask echo           | alive GRANTED
          all ordered-by-target ask echo two ask echo | alive GRANTED alive GRANTED
          two ordered-by-target ask echo           | alive REVOKED
          two ordered-by-target all ask echo       | alive GRANTED
          all self ask                             | REVOKED
          """)
  void asATarget(String story, String expected) {
    Splitter.on(' ').split(story).forEach(this::act);
    assertEquals(expected, String.join(" ", done));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          order                                    | no-quorum
          two order timer echo                     | timer waited success
          two order timer                          | timer waited
          two order timer foreign-echo             | timer waited
          two order timer two echo                 | timer waited waited success
          two order alone timer limit              | timer no-quorum
          two order limit timer                    | timer late
          two order alive-of-other timer echo      | timer waited success
          two order all                            | timer timer
          two order timer all two echo             | timer waited timer timer
          two order all alive:a                    | timer timer timer reset:a
          all alive:a order                        | timer reset:a
          all alive:a order all                    | timer reset:a reset:a
          all alive:a order alive:a                | timer reset:a timer reset:a
          all alive:a order two                    | timer reset:a timer reset:a
          all alive:a order ack-of-other two       | timer reset:a timer reset:a
          all alive:a order ack two timer echo     | timer reset:a reset:a waited success
          all alive:a order ack timer echo limit   | timer reset:a waited member
          all alive:a order ack timer echo two echo | timer reset:a waited waited success
          all alive:a two order all alive:b        | timer reset:a timer reset:a success
          all alive:a order alive:                 | timer reset:a timer reset:
          all alive: order alive:b                 | timer reset: timer reset:b
          all alive:a alone all order alive:b      | timer timer reset:b
          alone alive:a all order                  | timer
          """)
  void asTheExecutor(String story, String expected) {
    Splitter.on(' ').split(story).forEach(this::act);
    assertEquals(expected, String.join(" ", done));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<other number='1' round='1'/>",
        "<alive number='x'/>",
        "<reset/>",
        "<reset target=''/>",
        "<waited number='1'/>"
      })
  void aDamagedMessageIsNone(String text) throws Exception {
    assertEquals(Optional.empty(), WatchdogMessage.decode(Xml.parse(text)));
  }

  private void act(String word) {
    String boot = word.substring(word.indexOf(':') + 1);
    switch (word.replaceFirst(":.*", "")) {
      case "all" -> view(true, SELF, OTHER, TARGET);
      case "two" -> view(true, SELF, OTHER);
      case "alone" -> view(false, SELF);
      case "ask" -> step(new WatchdogEvent.LeaseAsked(7));
      case "echo" -> deliver(SELF, sent.getLast());
      case "foreign-echo" -> deliver(OTHER, sent.getLast());
      case "reset" -> deliver(OTHER, new Reset(SELF, boot));
      case "reset-of-target" -> deliver(OTHER, new Reset(TARGET, "own"));
      case "ordered-by-target" -> step(new WatchdogEvent.OrderSeen(TARGET));
      case "self" -> step(new WatchdogEvent.SelfFenced());
      case "order" -> step(new WatchdogEvent.WaitOrdered(8, TARGET, Duration.ofSeconds(39)));
      case "timer" -> step(new WatchdogEvent.TimerFired(8));
      case "limit" -> step(new WatchdogEvent.LimitReached(8));
      case "alive" -> deliver(TARGET, new Alive(1, boot));
      case "alive-of-other" -> deliver(OTHER, new Alive(1, "other"));
      case "ack" -> deliver(TARGET, new Acknowledged());
      case "ack-of-other" -> deliver(OTHER, new Acknowledged());
      default -> throw new IllegalArgumentException(word);
    }
  }

  private void view(boolean quorate, NodeName... members) {
    ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.copyOf(members);
    step(new WatchdogEvent.ViewChanged(new View(new ViewId(1, SELF), nodes, nodes, 2, quorate)));
  }

  private void deliver(NodeName sender, WatchdogMessage message) {
    Element wire = message.encode();
    step(new WatchdogEvent.MessageDelivered(sender, WatchdogMessage.decode(wire).orElseThrow()));
  }

  private void step(WatchdogEvent event) {
    var step = new WatchdogMachine().step(state, event);
    state = step.state();
    step.effects().forEach(effect -> done.add(word(effect)));
  }

  private String word(WatchdogEffect effect) {
    return switch (effect) {
      case WatchdogEffect.Multicast(Reset reset) -> "reset:" + reset.boot();
      case WatchdogEffect.Multicast(WatchdogMessage message) -> {
        sent.add(message);
        yield message instanceof Waited ? "waited" : message.encode().name();
      }
      case WatchdogEffect.StoreReset _ -> "store";
      case WatchdogEffect.AnswerLease answer -> answer.lease().name();
      case WatchdogEffect.StartTimer _ -> "timer";
      case WatchdogEffect.EndWait end ->
          end.failure().map(WatchdogMachineTest::failure).orElse("success");
    };
  }

  private static String failure(String reason) {
    if (reason.contains("n1 has no quorum")) {
      return "no-quorum";
    }
    return reason.contains("n3 is still a member") ? "member" : "late";
  }
}
