package io.systole.bench;

import com.google.common.base.Stopwatch;
import com.google.common.collect.ImmutableList;
import io.systole.cib.CibException;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures our scheduler, warm in this process, and Pacemaker's tool, where it is installed, in
 * turn on the same inputs, and prints a table. Absolute times are noise on a machine that others
 * use; ratios and growth are not.
 */
public final class SchedulerBench {

  /** The compiler is done when it works for less than this part of a period. */
  private static final double COMPILING = 0.05;

  private static final Duration WARMING_PERIOD = Duration.ofSeconds(2);
  private static final Duration LONGEST_WARMING = Duration.ofSeconds(60);

  /** Both clocks of CPU time have 10 ms, so a measurement must take many of these. */
  private static final double SAMPLE_SECONDS = 0.5;

  private static final double TOO_LONG_TO_REPEAT = 5;

  private static final String REPLANNED = "64 x 2000 running";

  private final BenchOptions options;
  private final Optional<PeerRun> peer;
  private final PrintStream progress;

  /** The modes in which a rung was too much for the tool. */
  private final Set<String> tooMuch = new LinkedHashSet<>();

  private SchedulerBench(BenchOptions options, PrintStream progress) {
    this.options = options;
    this.progress = progress;
    this.peer = PeerRun.find().map(tool -> new PeerRun(tool, options.peerLimitSeconds()));
  }

  /** Exits with status 64 if an option is wrong. */
  public static void main(String... arguments) throws Exception {
    BenchOptions options;
    try {
      options = BenchOptions.parse(arguments);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(64);
      return;
    }
    SchedulerBench bench = new SchedulerBench(options, System.err);
    System.out.print(bench.run());
  }

  private String run() throws IOException, InterruptedException, XmlException, CibException {
    List<Measurement> measurements = new ArrayList<>();
    String replanning = "";
    if (options.suite().isPresent()) {
      measurements.add(measure(suite(options.suite().get())));
    }
    if (options.generator().isPresent()) {
      Path folder = Files.createTempDirectory("systole-bench");
      try {
        for (Ladder.Rung rung : options.rungs()) {
          Workload workload = new Ladder(options.generator().get(), folder).make(rung);
          try {
            measurements.add(measure(workload));
            if (workload.name().equals(REPLANNED)) {
              replanning = Replanning.measure(workload);
            }
          } finally {
            Ladder.remove(workload);
          }
        }
      } finally {
        Files.delete(folder);
      }
    }
    return machine() + "\n" + BenchTable.of(measurements) + replanning;
  }

  private static Workload suite(Path folder) throws IOException {
    Path own = folder.resolve("xml");
    try (Stream<Path> inputs = Files.list(own)) {
      ImmutableList<Path> sorted =
          inputs
              .filter(path -> path.toString().endsWith(".xml"))
              .sorted()
              .collect(ImmutableList.toImmutableList());
      return new Workload("suite, " + sorted.size() + " inputs", "suite", 0, own, sorted);
    }
  }

  private Measurement measure(Workload workload)
      throws IOException, InterruptedException, XmlException {
    progress.println("measuring " + workload.name());
    OurRun.resetPeak();
    long before = OurRun.usedMegabytes();
    OurRun ours = OurRun.parse(workload);
    long held = OurRun.usedMegabytes() - before;
    double first = ours.schedule(1);
    int repeat = repeat(warm(ours));
    List<Double> seconds = new ArrayList<>();
    PeerSamples peers = new PeerSamples(workload);
    for (int run = 0; run < options.runs(); run++) {
      seconds.add(ours.schedule(repeat));
      peers.takeOne();
    }
    return new Measurement(
        workload,
        ours.parseSeconds(),
        first,
        Samples.of(seconds),
        held,
        OurRun.peakMegabytes(),
        peers.samples(),
        peers.megabytes);
  }

  /** Schedules until the compiler has done its work; returns what it took at last. */
  private static double warm(OurRun ours) {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    Stopwatch warming = Stopwatch.createStarted();
    while (true) {
      long compiled = compiler.getTotalCompilationTime();
      Stopwatch period = Stopwatch.createStarted();
      double last;
      do {
        last = ours.schedule(1);
      } while (period.elapsed().compareTo(WARMING_PERIOD) < 0);
      long compiling = compiler.getTotalCompilationTime() - compiled;
      if (compiling < COMPILING * period.elapsed().toMillis()
          || warming.elapsed().compareTo(LONGEST_WARMING) > 0) {
        return last;
      }
    }
  }

  private static int repeat(double once) {
    return (int) Math.clamp(Math.ceil(SAMPLE_SECONDS / Math.max(once, 0.001)), 1, 50);
  }

  /** The measurements of Pacemaker's tool for one workload. */
  private final class PeerSamples {
    private final Workload workload;
    private final List<Double> seconds = new ArrayList<>();
    private long megabytes;
    private int repeat = 1;
    private boolean done;

    PeerSamples(Workload workload) {
      this.workload = workload;
      this.done = peer.isEmpty() || tooMuch.contains(workload.mode());
    }

    void takeOne() throws IOException, InterruptedException {
      if (done) {
        return;
      }
      if (seconds.isEmpty()) {
        Optional<PeerRun.Result> first = run();
        double once = first.map(PeerRun.Result::seconds).orElse(0.0);
        repeat = repeat(once);
        if (repeat == 1) {
          first.ifPresent(this::add);
          done |= once > TOO_LONG_TO_REPEAT;
          return;
        }
      }
      run().ifPresent(this::add);
    }

    private Optional<PeerRun.Result> run() throws IOException, InterruptedException {
      Optional<PeerRun.Result> result = peer.orElseThrow().schedule(workload, repeat);
      if (result.isEmpty()) {
        progress.println(
            "  the peer took more than " + options.peerLimitSeconds() + " s and was ended");
        tooMuch.add(workload.mode());
        done = true;
      }
      return result;
    }

    private void add(PeerRun.Result result) {
      seconds.add(result.seconds());
      megabytes = Math.max(megabytes, result.megabytes());
    }

    Optional<Samples> samples() {
      return seconds.isEmpty() ? Optional.empty() : Optional.of(Samples.of(seconds));
    }
  }

  private String machine() throws IOException, InterruptedException {
    Runtime runtime = Runtime.getRuntime();
    return "Java "
        + Runtime.version()
        + ", "
        + runtime.availableProcessors()
        + " processors, heap of at most "
        + (runtime.maxMemory() >> 20)
        + " MB. Peer: "
        + (peer.isPresent() ? peer.get().version() : "not installed")
        + ". "
        + options.runs()
        + " runs.\n";
  }
}
