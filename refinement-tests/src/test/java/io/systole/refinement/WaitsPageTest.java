package io.systole.refinement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ListMultimap;
import io.systole.cib.Cib;
import io.systole.cib.options.OptionValues;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcLimits;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.controller.Timer;
import io.systole.protocol.fencing.FencingTimer;
import io.systole.protocol.join.JoinTimer;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The page of waits has the limits of the code, and the code has no timer without a row. */
class WaitsPageTest {

  private static final Path TOP = Path.of("..");
  private static final Pattern NAME = Pattern.compile("`([\\w.]+)`");
  private static final Pattern LIMIT = Pattern.compile("(\\d+) (ms|s|min)\\b");
  private static final Pattern CONSTANT = Pattern.compile("static final Duration (\\w+)");
  private static final Pattern TIMER_EFFECT = Pattern.compile("record ((?:Start|Set)\\w*Timer)\\(");

  private static final ImmutableList<String> MODULES =
      ImmutableList.of(
          "agents",
          "cluster",
          "coordination",
          "daemons",
          "ipc",
          "node",
          "posix",
          "protocols",
          "remote");

  private static final ImmutableMap<String, ChronoUnit> UNITS =
      ImmutableMap.of("ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "min", ChronoUnit.MINUTES);

  /** These values have the limits that are no constants. */
  private static final ImmutableMap<String, Object> DEFAULTS =
      ImmutableMap.of(
          "Supervision", NodeConfiguration.Supervision.DEFAULT,
          "IpcLimits", IpcLimits.DEFAULT,
          "ClientOptions", ClientOptions.of(TOP, "", ""));

  /** Intervals, ages and bounds of settings; and effects whose timers have their own rows. */
  private static final String NO_WAITS =
      """
      AgentMetadataCache.FRESH CibRole.REJOIN CorosyncEngine.BUSY CorosyncEngine.RETRY
      DeviceParameters.LONGEST EpochAnnouncementListener.RETRY FencerMessages.LONGEST_TIMEOUT
      LoginThrottle.FIRST_DELAY LoginThrottle.FORGOTTEN LoginThrottle.LONGEST_DELAY Logins.TOKEN_LIFE
      StuckLoopLogger.LIMIT JoinedGroup.RETRY GroupMembershipCache.KEPT MessagingClient.RETRY
      NodeConfiguration.DEFAULT_TIMEOUT NodeHealth.INTERVAL CurrentConfiguration.INTERVAL
      RemoteDialer.FIRST_PAUSE RemoteDialer.LONGEST_PAUSE ConnectionToRole.FIRST_RETRY ConnectionToRole.LAST_RETRY
      StateSnapshotRecorder.ATTRIBUTES_ALONE StateSnapshotRecorder.FIRST_LOOK StateSnapshotRecorder.LONGEST_WAIT StateSnapshotRecorder.LOOK
      ConnectionToRole.SLOWEST_RETRY StoreServer.TICK SupervisorSettingsReader.URGENT_PINGS WatchHub.PROGRESS
      ConnectionLimiter.LOG_PAUSE ConnectionLimiter.SWEEP Logins.SECRET_LIFE StoreSizeLimits.DEFAULT_HISTORY
      ControllerProcessGroups.REJOIN ResultBatching.PER_PROBE HungStoreProcessDetector.NOISE
      StoreHealthLogger.QUIET PeerLinks.INTERVAL ReadinessState.NEAR ReadinessMachine.ROUND_INTERVAL
      SelfSignedCertificate.VALIDITY CertificateFile.NOTICE RemoteCibPorts.RETRY
      AgentMetadataCache.FRESH_FOR_A_START
      PacemakerRemoteAgentRunner.NO_QUEUE RemoteSecretSender.REREAD RemoteRelay.POKE_INTERVAL
      EngineQuorum.DETECTION NodeLossDelays.FEED_DELAY CurrentConfiguration.WRITING
      CorosyncTimeoutOverride.LENGTH SignsOfLifeShell.INTERVAL CachedQueryAnswer.FRESH CachedQueryAnswer.INTEREST NodeStartRecorder.RENEWAL
      Heartbeats.INTERVAL ForcedRingFormation.POLL EvidenceShell.FIRST_PAUSE EvidenceShell.LONGEST_PAUSE
      ControllerEffect.StartTimer FencingEffect.StartTimer JoinEffect.StartTimer
      TransitionEffect.StartActionTimer PlannerEffect.StartTimer OrdersEffect.StartPendingTimer
      LeadershipEffect.StartHandoverTimer
      FenceRequestEffect.StartTimer
      """;

  private final ListMultimap<String, Path> sources = ArrayListMultimap.create();

  /** The cell with the limit, for each name in the code. */
  private final ListMultimap<String, String> rows = ArrayListMultimap.create();

  @BeforeEach
  void read() throws IOException {
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(TOP.resolve("impl/" + module + "/src/main/java"))) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .forEach(
                file -> sources.put(String.valueOf(file.getFileName()).replace(".java", ""), file));
      }
    }
    for (String line : Files.readAllLines(TOP.resolve("docs/reference/waits.md"))) {
      List<String> cells = Splitter.on('|').trimResults().omitEmptyStrings().splitToList(line);
      if (cells.size() == 5) {
        found(NAME, cells.get(4)).forEach(name -> rows.put(name, cells.get(2)));
      }
    }
  }

  @Test
  void eachRowHasTheLimitOfTheCode() throws Exception {
    Set<String> timers = timers();
    for (Map.Entry<String, String> row : rows.entries()) {
      String name = row.getKey();
      Optional<Duration> limit = limitInCode(name, timers);
      assertTrue(limit.isPresent() || timers.contains(name) || sources.containsKey(name), name);
      if (limit.isPresent()) {
        Matcher written = LIMIT.matcher(row.getValue());
        assertTrue(written.lookingAt(), name + " has no number");
        ChronoUnit unit = Objects.requireNonNull(UNITS.get(written.group(2)));
        assertEquals(limit.get(), Duration.of(Long.parseLong(written.group(1)), unit), name);
      }
    }
  }

  @Test
  void eachTimerAndEachLimitHasARow() throws IOException {
    Set<String> missing = timers();
    for (Map.Entry<String, Path> source : sources.entries()) {
      // The constants of that class are checked through the controller's timers.
      if (!source.getKey().equals("TimerDurations")) {
        missing.addAll(declared(CONSTANT, source));
      }
    }
    missing.removeAll(rows.keySet());
    missing.removeAll(Splitter.onPattern("\\s").splitToList(NO_WAITS));
    assertEquals(Set.of(), missing, "add a row to docs/reference/waits.md, or a name to NO_WAITS");
  }

  private Set<String> timers() throws IOException {
    Set<String> timers = new TreeSet<>();
    Stream.of(Timer.Kind.values()).forEach(kind -> timers.add("Timer." + kind));
    Stream.of(JoinTimer.values()).forEach(timer -> timers.add("JoinTimer." + timer));
    Stream.of(FencingTimer.class.getPermittedSubclasses())
        .forEach(timer -> timers.add("FencingTimer." + timer.getSimpleName()));
    for (Map.Entry<String, Path> source : sources.entries()) {
      if (source.getKey().endsWith("Effect")) {
        timers.addAll(declared(TIMER_EFFECT, source));
      }
    }
    return timers;
  }

  /** Returns nothing for a class, and for a timer whose length each event gives. */
  private Optional<Duration> limitInCode(String name, Set<String> timers) throws Exception {
    List<String> parts = Splitter.on('.').splitToList(name);
    String owner = parts.getFirst();
    String member = parts.getLast();
    if (owner.equals("Timer")) {
      Method of =
          type(sources.get("TimerDurations").getFirst())
              .getDeclaredMethod("of", Timer.Kind.class, OptionValues.class);
      of.setAccessible(true);
      return Optional.of(
          (Duration) of.invoke(null, Timer.Kind.valueOf(member), Cib.empty().options(0)));
    }
    if (parts.size() == 1 || timers.contains(name)) {
      return Optional.empty();
    }
    Object defaults = DEFAULTS.get(owner);
    if (defaults != null) {
      return Optional.of((Duration) defaults.getClass().getMethod(member).invoke(defaults));
    }
    for (Path source : sources.get(owner)) {
      for (Field field : type(source).getDeclaredFields()) {
        if (field.getName().equals(member)) {
          field.setAccessible(true);
          Object value = field.get(null);
          return Optional.of(
              value instanceof Number millis
                  ? Duration.ofMillis(millis.longValue())
                  : (Duration) value);
        }
      }
    }
    return Optional.empty();
  }

  private static Class<?> type(Path source) throws ClassNotFoundException {
    return Class.forName(
        source.toString().replaceAll(".*/main/java/|\\.java$", "").replace('/', '.'));
  }

  private static List<String> declared(Pattern pattern, Map.Entry<String, Path> source)
      throws IOException {
    return found(pattern, Files.readString(source.getValue()))
        .map(name -> source.getKey() + "." + name)
        .toList();
  }

  private static Stream<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
