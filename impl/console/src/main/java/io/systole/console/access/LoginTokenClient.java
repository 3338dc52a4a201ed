package io.systole.console.access;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.admin.Version;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks the console of a node for login links and API tokens.
 *
 * @param user the owner of the links and tokens; empty for the caller
 */
public record LoginTokenClient(NodeConfiguration node, Optional<String> user) {

  public String link() throws AdminException {
    return ask(Element.of("link")).attribute("url", "");
  }

  /** Returns the key of the new token. */
  public String createToken(String name, String days, boolean readOnly) throws AdminException {
    Element request = Element.of("token-create", "name", name, "days", days);
    return ask(readOnly ? request.with("read-only", "true") : request).attribute("key", "");
  }

  public void deleteToken(String name) throws AdminException {
    Element _ = ask(Element.of("token-delete", "name", name));
  }

  public List<Tokens.Token> tokens() throws AdminException {
    return ask(Element.of("tokens")).children().stream().map(Tokens.Token::read).toList();
  }

  static String code(AdminException.Kind kind) {
    return Ascii.toLowerCase(kind.name()).replace('_', '-');
  }

  private Element ask(Element request) throws AdminException {
    try (IpcClient client =
        IpcClient.connect(
            ClientOptions.of(node.socket(LoginTokenSocket.ROLE), "tool", Version.build()))) {
      return client.request(user.map(name -> request.with("user", name)).orElse(request));
    } catch (IpcException e) {
      if (e.kind() == IpcException.Kind.ABSENT) {
        throw new AdminException(
            AdminException.Kind.UNAVAILABLE,
            "the console of this node does not run",
            "Start it: systemctl enable --now systole-console");
      }
      throw new AdminException(
          Stream.of(AdminException.Kind.values())
              .filter(kind -> code(kind).equals(e.error().code()))
              .findFirst()
              .orElse(AdminException.Kind.UNAVAILABLE),
          e.error().reason(),
          e.error().remedy());
    }
  }
}
