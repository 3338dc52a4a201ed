package io.systole.setup.nodes;

import com.google.common.io.BaseEncoding;
import java.nio.file.Path;

/**
 * A file of a node, with its content.
 *
 * @param path the absolute path on the node
 * @param base64 the content. It is kept as text, so that two files compare by value
 */
public record NodeFileContent(Path path, Access access, String base64) {

  /**
   * The permissions and the owner of a file.
   *
   * @param mode the permissions as three octal digits
   */
  public record Access(String mode, String owner, String group) {
    /** Readable by everybody, and writable by root. */
    public static final Access PUBLIC = new Access("644", "root", "root");

    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,31}";

    /** Whether mode, owner and group are safe in a shell command. A setuid mode is refused too. */
    public boolean isPlain() {
      return mode.matches("[0-7]{3}") && owner.matches(NAME) && group.matches(NAME);
    }
  }

  public static NodeFileContent of(Path path, Access access, byte[] content) {
    return new NodeFileContent(path, access, BaseEncoding.base64().encode(content));
  }

  public byte[] content() {
    return BaseEncoding.base64().decode(base64);
  }

  NodeFileContent with(byte[] content) {
    return of(path, access, content);
  }

  /** Omits the content, which may be a key. */
  @Override
  public String toString() {
    return path.toString();
  }
}
