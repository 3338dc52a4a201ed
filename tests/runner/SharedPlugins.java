import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations in one JVM share the classes of Error Prone. Otherwise javac loads them for
 * each one, and the JVM compiles them anew. The option {@code -XDprocloader} in pom.xml names this
 * class. Where it is not on the boot class path, javac uses its own loader.
 */
public final class SharedPlugins extends URLClassLoader {

  private static final Map<String, ClassLoader> BY_PATH = new ConcurrentHashMap<>();

  /** javac closes this loader after a compilation. The shared one stays open. */
  public SharedPlugins(URL[] path, ClassLoader parent) {
    super(
        new URL[0],
        BY_PATH.computeIfAbsent(Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
  }
}
