package io.systole.console.web;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.console.access.User;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster, or the saved CIB, that a console shows. */
public final class DisplayedCluster implements AutoCloseable {

  static final String COMMAND = "console";

  /** Cached views expire, since a user's groups can change without a change of the CIB. */
  private static final Duration OLDEST_VIEW = Duration.ofSeconds(10);

  private static final int MAX_VIEWS = 8;
  private static final int MAX_TRIES = 5;

  /** The user of this process, whom no access list restricts. */
  private static final User OWNER = User.local(System.getProperty("user.name"), "0");

  /**
   * The CIB as one user may read it, with the secrets that this user may read.
   *
   * @param whole the same version of the CIB, unfiltered, for computing states and plans
   */
  public record View(Element cib, Element whole, Instant time) {}

  /**
   * A cached view of the CIB.
   *
   * @param until for a running cluster, a latch that opens when the view becomes outdated
   * @param saved for a saved CIB, the version of the file that was read
   */
  private record Known(View view, CountDownLatch until, Optional<FileVersion> saved) {}

  private record FileVersion(FileTime modified, long size, @Nullable Object key) {}

  /** The cached view of one user, so that the user's requests share one query. */
  private static final class Slot {
    @Nullable Known known;
  }

  private final Path configuration;
  private final Optional<Path> file;
  private final CibWatch watch = new CibWatch();
  private final LoadingCache<String, Slot> views =
      CacheBuilder.newBuilder()
          .maximumSize(MAX_VIEWS)
          .concurrencyLevel(1)
          .build(CacheLoader.from(Slot::new));

  private DisplayedCluster(Path configuration, Optional<Path> file) {
    this.configuration = configuration;
    this.file = file;
  }

  public static DisplayedCluster of(NodeConfiguration node) {
    DisplayedCluster cluster = new DisplayedCluster(node.file(), Optional.empty());
    cluster.watch.start(node.run());
    return cluster;
  }

  /**
   * Opens a saved CIB. The file is read at once, with the rights of this process.
   *
   * @param configuration a node's configuration file, to find agents; it need not exist
   */
  public static DisplayedCluster ofFile(Path file, Path configuration) throws AdminException {
    DisplayedCluster cluster = new DisplayedCluster(configuration, Optional.of(file));
    View _ = cluster.view(OWNER);
    return cluster;
  }

  /** The file of the saved CIB; empty for a running cluster. */
  public Optional<Path> file() {
    return file;
  }

  /** A session with a user's rights. The environment of this process has no effect on it. */
  Session session(User user, Consumer<String> notices) {
    UnaryOperator<String> environment =
        name -> name.equals(CibAccess.FILE_VARIABLE) ? file.map(Path::toString).orElse("") : "";
    return new Session(configuration, new Caller(COMMAND, environment, false, notices)) {
      @Override
      protected Optional<String> user() {
        return Optional.of(user.name());
      }
    };
  }

  View view(User user) throws AdminException {
    Slot slot = views.getUnchecked(user.name());
    synchronized (slot) {
      Known known = slot.known;
      Optional<FileVersion> saved = file.flatMap(DisplayedCluster::version);
      if (known != null && saved.isPresent() && saved.equals(known.saved())) {
        return new View(known.view().cib(), known.view().whole(), Instant.now());
      }
      if (known == null || file.isPresent() || isOutdated(known)) {
        CountDownLatch until = watch.next();
        known = new Known(read(user), until, saved);
        slot.known = known;
      }
      return known.view();
    }
  }

  /**
   * Reads the CIB twice: with the user's rights, and unfiltered. Retries while the two copies have
   * different versions, but accepts a difference at the last try.
   */
  private View read(User user) throws AdminException {
    try (Session own = session(user, _ -> {});
        Session owner = session(OWNER, _ -> {})) {
      CibAccess access = own.cib();
      boolean restricted =
          access
              .askIfRestricted(new CibQuestion.Extent())
              .filter(extent -> extent != AclVisibility.Extent.ALL)
              .isPresent();
      for (int tries = 1; ; tries++) {
        Element seen = access.query("");
        Element whole = restricted ? owner.cib().query("") : seen;
        if (tries == MAX_TRIES
            || Stream.of("epoch", "num_updates")
                .allMatch(part -> seen.attribute(part).equals(whole.attribute(part)))) {
          return new View(seen, whole, Instant.now());
        }
      }
    }
  }

  private static boolean isOutdated(Known known) {
    return known.until().getCount() == 0
        || Duration.between(known.view().time(), Instant.now()).abs().compareTo(OLDEST_VIEW) > 0;
  }

  /** The file's version; empty on an I/O error, which the next query of the CIB reports. */
  private static Optional<FileVersion> version(Path file) {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return Optional.of(new FileVersion(now.lastModifiedTime(), now.size(), now.fileKey()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Frees the CIBs that are cached for pages. A saved CIB stays until its file changes. */
  public void forgetViews() {
    if (file.isEmpty()) {
      views.invalidateAll();
    }
  }

  CibWatch watch() {
    return watch;
  }

  @Override
  public void close() {
    watch.close();
  }
}
