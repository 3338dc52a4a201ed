package io.systole.refinement.mistakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Plants each mistake of {@code mistakes.txt} in today's code, and sees a test find it. {@code
 * -Dsystole.mistake=TEXT} plants only those whose description has that text. The stored seed or
 * method of a mistake is tried first. If it misses the mistake, a search follows. {@code
 * -Dsystole.mistakes.write=true} stores the seeds and methods of this run.
 */
class PlantedMistakesTest {

  private static final Path MODULES = Path.of("..", "impl");
  private static final String SIMULATION = "simulation";
  private static final int SCHEDULES = 150;

  private static final boolean WRITE = Boolean.getBoolean("systole.mistakes.write");

  /** Only these packages use the module {@code daemons}, which has most of the mistakes. */
  private static final List<String> FROM_DAEMONS =
      List.of(
          "io.systole.testing.roles.",
          "io.systole.daemons.",
          "io.systole.simulation.",
          "io.systole.refinement.");

  /** It keeps the indexes of the jars for all compilations. */
  @AutoClose
  private static final StandardJavaFileManager FILES =
      ToolProvider.getSystemJavaCompiler()
          .getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);

  /**
   * How a mistake was found.
   *
   * @param first the seed or the method
   */
  private record Finding(String first, String report) {}

  static Stream<Mistake> mistakes() throws IOException {
    String wanted = System.getProperty("systole.mistake", "");
    return Mistake.all().filter(mistake -> mistake.description().contains(wanted));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void fitsTheCode(Mistake mistake, @TempDir Path planted) throws IOException {
    assertTrue(Files.readString(plant(mistake, planted)).contains(mistake.wrong()));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  @Tag("slow")
  void isFound(Mistake mistake, @TempDir Path planted) throws Exception {
    compile(mistake, planted);
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    List<String> own =
        mistake.file().startsWith("daemons ") ? FROM_DAEMONS : List.of("io.systole.");
    try (URLClassLoader loader = new OwnClassesFirst(classPath(planted), usual, own)) {
      thread.setContextClassLoader(loader);
      Optional<Finding> found = Optional.empty();
      if (mistake.first().isPresent()) {
        found = find(loader, mistake.test(), mistake.first());
      }
      if (found.isEmpty()) {
        System.out.println(
            mistake + ": searching; -Dsystole.mistakes.write=true stores the result");
        found = find(loader, mistake.test(), Optional.empty());
      }
      assertTrue(found.isPresent(), () -> mistake.test() + " does not notice it");
      System.out.println(mistake + ": " + found.get().report());
      if (WRITE) {
        mistake.storeFirst(found.get().first());
      }
    } finally {
      thread.setContextClassLoader(usual);
    }
  }

  /** Runs the seed or the method {@code only}, or else all. */
  private static Optional<Finding> find(ClassLoader loader, String test, Optional<String> only)
      throws ReflectiveOperationException {
    if (!test.startsWith(SIMULATION)) {
      return tested(loader, test, only);
    }
    String theme = test.equals(SIMULATION) ? "STORM" : test.substring(SIMULATION.length() + 1);
    Method run =
        loader.loadClass(Schedule.class.getName()).getMethod("broken", int.class, String.class);
    int first = only.map(Integer::valueOf).orElse(0);
    for (int seed = first; seed < (only.isPresent() ? first + 1 : SCHEDULES); seed++) {
      if (run.invoke(null, seed, theme) instanceof Optional<?> report && report.isPresent()) {
        return Optional.of(new Finding(Integer.toString(seed), report.get().toString()));
      }
    }
    return Optional.empty();
  }

  /** Only a failed assertion counts: a test that can't even run has noticed nothing. */
  private static Optional<Finding> tested(ClassLoader loader, String test, Optional<String> only)
      throws ClassNotFoundException {
    PostDiscoveryFilter wanted =
        one -> FilterResult.includedIf(only.map(method(one.getSource())::equals).orElse(true));
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .addTestEngines(new JupiterTestEngine())
                .build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(loader.loadClass("io.systole." + test)))
                .filters(wanted)
                .build(),
            results);
    return results.getSummary().getFailures().stream()
        .filter(failure -> failure.getException() instanceof AssertionError)
        .map(failure -> failure.getTestIdentifier())
        .map(one -> new Finding(method(one.getSource()), test + " " + one.getDisplayName()))
        .findFirst();
  }

  private static String method(Optional<TestSource> source) {
    return source.orElse(null)
            instanceof org.junit.platform.engine.support.descriptor.MethodSource method
        ? method.getMethodName()
        : "";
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
    FILES.setLocationFromPaths(StandardLocation.CLASS_PATH, ownClassPath());
    FILES.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(planted));
    StringWriter errors = new StringWriter();
    boolean compiled =
        ToolProvider.getSystemJavaCompiler()
            .getTask(
                errors, FILES, null, List.of("-proc:none"), null, FILES.getJavaFileObjects(changed))
            .call();
    assertTrue(compiled, errors::toString);
  }

  private static List<Path> ownClassPath() {
    return Splitter.on(File.pathSeparator)
        .splitToStream(System.getProperty("java.class.path"))
        .map(Path::of)
        .toList();
  }

  private static URL[] classPath(Path planted) throws IOException {
    List<Path> places = new ArrayList<>(List.of(planted));
    places.addAll(ownClassPath());
    try (Stream<Path> modules = Files.list(MODULES)) {
      modules.forEach(module -> places.add(module.resolve("target/test-classes")));
    }
    URL[] urls = new URL[places.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = places.get(i).toUri().toURL();
    }
    return urls;
  }

  /** Loads some packages anew. The others are shared, and the JVM has compiled them already. */
  private static final class OwnClassesFirst extends URLClassLoader {

    private final List<String> own;

    OwnClassesFirst(URL[] places, ClassLoader libraries, List<String> own) {
      super(places, libraries);
      this.own = own;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (own.stream().noneMatch(name::startsWith)) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
