package io.systole.refinement.image;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The program behind {@code tests/runner/image-graphs}. The build rewrites the bytecode in the
 * image, so the other tests run different code than a cluster does.
 */
public final class ImageGraphs {
  private static final String SUFFIX = ".class";
  private static final int SHOWN = 10;

  private ImageGraphs() {}

  /** Arguments: the image's folder {@code lib}, then test classes; none means all graph tests. */
  public static void main(String[] arguments) throws Exception {
    List<String> names = Stream.of(arguments).skip(1).toList();
    TestExecutionSummary tests = run(names.isEmpty() ? "\\w+GraphTest" : String.join("|", names));
    tests.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
    Map<String, Path> classes = classesIn(Path.of(arguments[0]));
    List<String> strangers = loadedElsewhere(classes);
    strangers.stream().limit(SHOWN).forEach(text -> System.out.println("FAILED: " + text));
    boolean passed =
        tests.getTestsSucceededCount() > 0
            && tests.getTestsSucceededCount() == tests.getTestsFoundCount()
            && tests.getContainersSucceededCount() == tests.getContainersFoundCount()
            && !classes.isEmpty()
            && strangers.isEmpty();
    System.out.println(
        (passed ? "passed: " : "FAILED: ")
            + (tests.getTestsSucceededCount() + " of " + tests.getTestsFoundCount())
            + " tests succeeded; "
            + (classes.size() - strangers.size() + " of " + classes.size())
            + " classes came from the jars in "
            + arguments[0]);
    System.exit(passed ? 0 : 1);
  }

  private static TestExecutionSummary run(String names) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectPackage("io.systole.refinement"))
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .filters(ClassNameFilter.includeClassNamePatterns(".*\\.(" + names + ")(\\$.*)?"))
                .build(),
            listener);
    return listener.getSummary();
  }

  /** The classes in Systole's own jars, each with its jar. */
  static Map<String, Path> classesIn(Path lib) throws IOException {
    List<Path> jars;
    try (Stream<Path> all = Files.list(lib)) {
      jars = all.filter(jar -> String.valueOf(jar.getFileName()).startsWith("systole-")).toList();
    }
    Map<String, Path> classes = new TreeMap<>();
    for (Path jar : jars) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        zip.stream()
            .map(ZipEntry::getName)
            .filter(name -> name.startsWith("io/systole/") && name.endsWith(SUFFIX))
            .map(name -> name.substring(0, name.length() - SUFFIX.length()).replace('/', '.'))
            .forEach(name -> classes.put(name, jar));
      }
    }
    return classes;
  }

  /** A loader defines each name once, so these are the classes that the tests have used. */
  static List<String> loadedElsewhere(Map<String, Path> classes)
      throws ClassNotFoundException, IOException, URISyntaxException {
    List<String> strangers = new ArrayList<>();
    for (Map.Entry<String, Path> wanted : classes.entrySet()) {
      Class<?> type = Class.forName(wanted.getKey(), false, ImageGraphs.class.getClassLoader());
      CodeSource source = type.getProtectionDomain().getCodeSource();
      Path origin = Path.of(source.getLocation().toURI());
      if (!Files.isSameFile(origin, wanted.getValue())) {
        strangers.add(wanted.getKey() + " came from " + origin + ", not " + wanted.getValue());
      }
    }
    return strangers;
  }
}
