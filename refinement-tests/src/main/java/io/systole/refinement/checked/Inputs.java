package io.systole.refinement.checked;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.ModelRun;
import io.systole.refinement.tlc.TlcSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Everything that the result of a check depends on. */
public final class Inputs {

  private static final String TLC = "impl/conformance/src/main/java/io/systole/conformance/tlc/";
  private static final String OWN = "refinement-tests/src/main/java/io/systole/refinement/";

  /** These modules are part of TLC. */
  private static final ImmutableSet<String> STANDARD =
      ImmutableSet.of("Bags", "FiniteSets", "Integers", "Naturals", "Sequences", "TLC");

  private static final Pattern TLA_COMMENT = Pattern.compile("(?s)\\(\\*.*?\\*\\)|\\\\\\*[^\\n]*");
  private static final Pattern USED =
      Pattern.compile("\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

  /** Matches a literal (group 1), a comment, an import, or white space. */
  private static final Pattern JAVA_LAYOUT =
      Pattern.compile(
          "(\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++')"
              + "|//[^\\n]*|/\\*(?s:.*?)\\*/|\\bimport [^;]*;|\\s+");

  private static final Supplier<String> TLC_VERSION = Suppliers.memoize(Inputs::hashOfTlc);
  private static final Map<String, String> WITHOUT_LAYOUT = new ConcurrentHashMap<>();

  private Inputs() {}

  /** The hash of the modules, configurations, manifest entries, TLC and the checking code. */
  public static String hash(Check check) throws IOException {
    Hasher hash = Hashing.sha256().newHasher();
    put(hash, TLC_VERSION.get(), check.name(), check.entry());
    for (Model model : check.models()) {
      put(hash, model.name(), model.module(), model.holds(), model.property());
      put(hash, model.distinct(), model.edges(), model.depth(), model.ends(), model.settles());
    }
    for (Path file : files(check)) {
      put(hash, file.getFileName(), Files.readString(file));
    }
    Path top = check.manifest().folder().resolve("../..");
    for (String source : code(check)) {
      String text = Files.readString(top.resolve(source + ".java"));
      put(hash, WITHOUT_LAYOUT.computeIfAbsent(text, Inputs::withoutLayout));
    }
    return hash.hash().toString();
  }

  /** The configurations of a check, and the modules that they use, directly or not. */
  public static ImmutableSortedSet<Path> files(Check check) throws IOException {
    Set<Path> files = new TreeSet<>();
    for (Model model : check.models()) {
      TlcSpec spec = ModelRun.spec(check.manifest(), model);
      files.add(spec.folder().resolve(spec.model() + ".cfg"));
      addModule(spec, spec.module(), files);
    }
    return ImmutableSortedSet.copyOf(files);
  }

  private static void addModule(TlcSpec spec, String module, Set<Path> files) throws IOException {
    Optional<Path> file =
        Stream.concat(Stream.of(spec.folder()), spec.libraries().stream())
            .map(folder -> folder.resolve(module + ".tla"))
            .filter(Files::exists)
            .findFirst();
    if (file.isEmpty() && !STANDARD.contains(module)) {
      throw new IOException(spec + " uses the module " + module + ", which has no file");
    }
    if (file.isPresent() && files.add(file.get())) {
      Matcher used = USED.matcher(TLA_COMMENT.matcher(Files.readString(file.get())).replaceAll(""));
      while (used.find()) {
        for (String name : Splitter.on(',').trimResults().split(used.group(1))) {
          addModule(spec, name, files);
        }
      }
    }
  }

  /** The classes that decide a verdict. Keep this list short: an edit makes the results stale. */
  private static ImmutableList<String> code(Check check) {
    ImmutableList.Builder<String> code = ImmutableList.builder();
    code.add(OWN + "checked/Check", OWN + "tlc/TlcSpec", TLC + "TlcWorker");
    boolean live = check.models().stream().anyMatch(Model::isLive);
    if (live) {
      code.add(OWN + "manifest/LiveRun", OWN + "manifest/FairText", OWN + "graph/Liveness");
    }
    String runner = OWN + (live ? "tlc/GraphWorker" : "tlc/TlcResult");
    List<String> own =
        switch (check) {
          case Check.OfModel _ -> List.of(runner, OWN + "manifest/ModelRun");
          case Check.OfGraph _ ->
              List.of(
                  OWN + "tlc/GraphWorker", OWN + "manifest/ModelRun", OWN + "graph/GraphDigest");
          case Check.OfMutant _ ->
              List.of(
                  OWN + "tlc/TlcResult",
                  runner,
                  OWN + "manifest/Mutants",
                  OWN + "manifest/Configuration");
          case Check.OfGuard _ ->
              List.of(
                  OWN + "tlc/GraphWorker",
                  OWN + "manifest/Mutants",
                  OWN + "manifest/Decisions",
                  OWN + "graph/GraphComparer");
        };
    return code.addAll(own).build();
  }

  /** Java source without comments, imports and white space, which change no result. */
  static String withoutLayout(String source) {
    return JAVA_LAYOUT.matcher(source).replaceAll("$1");
  }

  private static void put(Hasher hash, Object... values) {
    for (Object value : values) {
      String text = value.toString();
      hash.putInt(text.length()).putUnencodedChars(text);
    }
  }

  private static String hashOfTlc() {
    try {
      Path jar =
          Path.of(tlc2.TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return Hashing.sha256().hashBytes(Files.readAllBytes(jar)).toString();
    } catch (IOException e) {
      throw new UncheckedIOException("could not read the jar of TLC", e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException("could not find the jar of TLC", e);
    }
  }
}
