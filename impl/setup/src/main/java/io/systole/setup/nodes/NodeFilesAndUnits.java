package io.systole.setup.nodes;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.io.ByteSource;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives access to the files and systemd units of one node's machine. The access uses shell scripts,
 * because the machine may have another version of Systole or none. File contents are never passed
 * as arguments of a process.
 *
 * @param root the prefix for the machine's absolute paths; empty for {@code /}
 */
public record NodeFilesAndUnits(String name, ScriptRunner shell, String root) {

  /** The largest file that is read. Keys, certificates and settings are small. */
  public static final int MAX_FILE_BYTES = 4 << 20;

  /** A script that prints one line per file: {@code MODE OWNER GROUP =BASE64 PATH}. */
  private static final String READ =
      String.format(
          Locale.ROOT,
          """
          while read -r place; do
            above=$root${place%%/*}
            [ -e "$root$place" ] || { [ ! -d "$above" ] || ls "$above" >/dev/null; continue; }
            files=$(find -L "$root$place" -type f)
            [ -z "$files" ] || printf '%%s\\n' "$files" | sort | while read -r file; do
              [ "$(stat -Lc %%s "$file")" -le %d ] || { echo "$file is too large" >&2; exit 1; }
              content=$(base64 -w0 <"$file")
              rights=$(stat -Lc '%%a %%U %%G' "$file")
              printf '%%s =%%s %%s\\n' "$rights" "$content" "${file#"$root"}"
            done
          done
          """,
          MAX_FILE_BYTES);

  /** A script that writes one file per input line. It skips a line that was cut off in transit. */
  private static final String WRITE =
      """
      while read -r mode owner group content place; do
        file=$root$place; [ ! -L "$file" ] || file=$(readlink -f "$file")
        folder=${file%/*}; new=$folder/.${file##*/}.new
        (umask 022; mkdir -p "$folder"); rm -f "$new"
        (umask 077; printf %s "${content#=}" | base64 -d >"$new")
        [ "$(id -u)" != 0 ] || chown "$owner:$group" "$new"
        chmod "$mode" "$new"; sync "$new"; mv -f "$new" "$file"; sync "$folder"
      done
      """;

  @FunctionalInterface
  public interface Finder {
    NodeFilesAndUnits of(String node) throws AdminException;
  }

  /** A finder that reaches the node {@code self} directly, and all other nodes by ssh. */
  public static Finder from(String self) {
    return node -> new NodeFilesAndUnits(node, NodeShell.of(node, self, NodeShell.LONG), "");
  }

  /** Fails unless a script can be run on the machine. */
  public void reach() throws AdminException {
    ScriptRunner.Result result = shell.run("true", ByteSource.empty());
    if (result.status() != 0) {
      throw new AdminException(
          Kind.UNAVAILABLE,
          name + " cannot be reached: " + result.err().strip(),
          "Nothing was changed. 'ssh " + name + "' must work as root without a password.");
    }
  }

  /** Reads the files at these paths. For a folder, it reads all files below the folder. */
  public ImmutableList<NodeFileContent> read(Collection<Path> places) throws AdminException {
    String input = places.stream().distinct().map(p -> p + "\n").collect(Collectors.joining());
    ImmutableList.Builder<NodeFileContent> files = ImmutableList.builder();
    for (String line :
        Splitter.on('\n')
            .omitEmptyStrings()
            .split(shell.must(rooted(READ), ScriptRunner.bytes(input)))) {
      List<String> words = Splitter.on(' ').limit(5).splitToList(line);
      if (words.size() != 5 || !words.get(3).matches("=[A-Za-z0-9+/=]*+")) {
        throw new AdminException(
            Kind.DATA,
            name + " has answered with text that is no list of files",
            "The login of root there must print nothing.");
      }
      String mode = Strings.padStart(words.get(0), 3, '0');
      files.add(
          new NodeFileContent(
              Path.of(words.get(4)),
              new NodeFileContent.Access(
                  mode.substring(mode.length() - 3), words.get(1), words.get(2)),
              words.get(3).substring(1)));
    }
    return files.build();
  }

  public Optional<NodeFileContent> read(Path file) throws AdminException {
    return read(List.of(file)).stream().filter(found -> found.path().equals(file)).findFirst();
  }

  /** Replaces each file atomically, and returns when all files are on the disk. */
  public void write(Collection<NodeFileContent> files) throws AdminException {
    StringBuilder input = new StringBuilder();
    for (NodeFileContent file : files) {
      NodeFileContent.Access access = file.access();
      input.append(String.join(" ", access.mode(), access.owner(), access.group()));
      input.append(" =").append(file.base64()).append(' ').append(file.path()).append('\n');
    }
    String _ = shell.must(rooted(WRITE), ScriptRunner.bytes(input.toString()));
  }

  String must(String script) throws AdminException {
    return shell.must(rooted(script));
  }

  boolean holds(String script) throws AdminException {
    return must("if { " + script + "\n} >/dev/null 2>&1; then echo yes; fi").strip().equals("yes");
  }

  String word(Path path) {
    return ScriptRunner.quoted(root + path);
  }

  private String rooted(String script) {
    return "root=" + ScriptRunner.quoted(root) + "\n" + script;
  }

  @Override
  public String toString() {
    return name;
  }
}
