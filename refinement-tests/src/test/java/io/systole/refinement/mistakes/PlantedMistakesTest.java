package io.systole.refinement.mistakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import io.systole.simulation.Campaign;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Plants each mistake of {@code mistakes.txt} in today's code, and sees a test find it. {@code
 * -Dsystole.mistake=TEXT} plants only those whose description has that text, and {@code
 * -Dsystole.mistakes.third=0}, 1 or 2 every third.
 */
class PlantedMistakesTest {

  private static final Path MODULES = Path.of("..", "impl");
  private static final String SIMULATION = "simulation";
  private static final int SCHEDULES = 150;

  /** Mistakes of shells show in the first schedules, or in a test class of their own. */
  record Mistake(String description, String file, String right, String wrong, String test) {
    @Override
    public String toString() {
      return description;
    }
  }

  static Stream<Mistake> mistakes() throws IOException {
    String text = Resources.toString(Resources.getResource("mistakes.txt"), StandardCharsets.UTF_8);
    return Splitter.on("\n\n")
        .splitToStream(text.strip())
        .filter(block -> !block.startsWith("#"))
        .map(block -> block.lines().map(line -> line.replaceFirst("^  \\w+: ?", "")).toList())
        .map(is -> new Mistake(is.get(0), is.get(1), is.get(2), is.get(3), is.get(4)))
        .filter(
            mistake -> mistake.description().contains(System.getProperty("systole.mistake", "")));
  }

  static Stream<Mistake> sample() throws IOException {
    List<Mistake> all = mistakes().toList();
    Integer third = Integer.getInteger("systole.mistakes.third");
    return IntStream.range(0, all.size())
        .filter(i -> third == null || i % 3 == third)
        .mapToObj(all::get);
  }

  /** Also those outside the sample, so that the change that outdates one is the one that fails. */
  @ParameterizedTest
  @MethodSource("mistakes")
  void fitsTheCode(Mistake mistake, @TempDir Path planted) throws IOException {
    assertTrue(Files.readString(plant(mistake, planted)).contains(mistake.wrong()));
  }

  @ParameterizedTest
  @MethodSource("sample")
  void isFound(Mistake mistake, @TempDir Path planted) throws Exception {
    compile(mistake, planted);
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    try (URLClassLoader loader = new OwnClassesFirst(classPath(planted), usual)) {
      thread.setContextClassLoader(loader);
      Optional<?> found =
          mistake.test().equals(SIMULATION) ? simulated(loader) : tested(loader, mistake.test());
      assertTrue(found.isPresent(), () -> mistake.test() + " does not notice it");
      System.out.println(mistake + ": " + found.get());
    } finally {
      thread.setContextClassLoader(usual);
    }
  }

  private static Optional<?> simulated(ClassLoader loader) throws ReflectiveOperationException {
    return (Optional<?>)
        loader
            .loadClass(Campaign.class.getName())
            .getMethod("firstBroken", int.class)
            .invoke(null, SCHEDULES);
  }

  /** Only a failed assertion counts: a test that can't even run has noticed nothing. */
  private static Optional<String> tested(ClassLoader loader, String test)
      throws ClassNotFoundException {
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .addTestEngines(new JupiterTestEngine())
                .build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(loader.loadClass("io.systole." + test)))
                .build(),
            results);
    return results.getSummary().getFailures().stream()
        .filter(failure -> failure.getException() instanceof AssertionError)
        .map(failure -> test + " " + failure.getTestIdentifier().getDisplayName())
        .findFirst();
  }

  /** Writes the changed source. White space in the text to be replaced matches any. */
  private static Path plant(Mistake mistake, Path planted) throws IOException {
    List<String> place = Splitter.on(' ').splitToList(mistake.file());
    Path source =
        MODULES.resolve(
            place.getFirst()
                + "/src/main/java/io/systole/"
                + place.getLast().replace('.', '/')
                + ".java");
    Pattern right =
        Pattern.compile(
            Splitter.on(' ')
                .splitToStream(mistake.right())
                .map(Pattern::quote)
                .collect(Collectors.joining("\\s*")));
    String text = Files.readString(source);
    assertEquals(1, right.matcher(text).results().count(), () -> source + " has changed");
    Path changed = planted.resolve(String.valueOf(source.getFileName()));
    Files.writeString(
        changed, right.matcher(text).replaceFirst(Matcher.quoteReplacement(mistake.wrong())));
    return changed;
  }

  private static void compile(Mistake mistake, Path planted) throws IOException {
    Path changed = plant(mistake, planted);
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                errors,
                errors,
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                planted.toString(),
                changed.toString());
    assertEquals(0, status, () -> errors.toString(StandardCharsets.UTF_8));
  }

  private static URL[] classPath(Path planted) throws IOException {
    List<Path> places = new ArrayList<>(List.of(planted));
    Splitter.on(File.pathSeparator)
        .split(System.getProperty("java.class.path"))
        .forEach(place -> places.add(Path.of(place)));
    try (Stream<Path> modules = Files.list(MODULES)) {
      modules.forEach(module -> places.add(module.resolve("target/test-classes")));
    }
    URL[] urls = new URL[places.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = places.get(i).toUri().toURL();
    }
    return urls;
  }

  /** Loads all of Systole anew, and shares the libraries. */
  private static final class OwnClassesFirst extends URLClassLoader {

    OwnClassesFirst(URL[] places, ClassLoader libraries) {
      super(places, libraries);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith("io.systole.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
