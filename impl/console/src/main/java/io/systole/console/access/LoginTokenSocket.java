package io.systole.console.access;

import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.Version;
import io.systole.console.http.ConsoleLimits;
import io.systole.ipc.AccessPolicy;
import io.systole.ipc.Credentials;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerHandler;
import io.systole.ipc.ServerOptions;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.FilePermissionRepair;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;

/** A local socket that issues login links and API tokens. The kernel identifies the caller. */
public final class LoginTokenSocket implements ServerHandler {

  static final String ROLE = "console";

  private final Logins logins;
  private final Tokens tokens;
  private final UnaryOperator<String> linkOfKey;

  LoginTokenSocket(Logins logins, Tokens tokens, UnaryOperator<String> linkOfKey) {
    this.logins = logins;
    this.tokens = tokens;
    this.linkOfKey = linkOfKey;
  }

  /** Opens the socket in the daemons' folder, for the users who may use the daemons. */
  public static IpcServer open(
      NodeConfiguration node, Logins logins, Tokens tokens, UnaryOperator<String> linkOfKey)
      throws AdminException {
    try {
      FilePermissionRepair.makePassable(node.run());
      return IpcServer.open(
          ServerOptions.of(node.socket(ROLE), ROLE, Version.build())
              .with(
                  node.group().isPresent()
                      ? AccessPolicy.withGroup(node.group().get())
                      : AccessPolicy.ownerAndRoot()),
          new LoginTokenSocket(logins, tokens, linkOfKey));
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.CANNOT_CREATE, "cannot make " + node.run() + ": " + e, "");
    } catch (IpcException e) {
      throw new AdminException(
          AdminException.Kind.UNAVAILABLE, e.error().reason(), e.error().remedy());
    }
  }

  @Override
  public void requested(IpcRequest request) {
    try {
      request.reply(answer(request.body(), request.peer().credentials()));
    } catch (AdminException e) {
      request.fail(new IpcError(LoginTokenClient.code(e.kind()), e.getMessage(), e.remedy()));
    }
  }

  Element answer(Element request, Credentials caller) throws AdminException {
    boolean forAll = AccessPolicy.ownerAndRoot().allows(caller);
    String user = request.attribute("user", caller.user());
    if (!forAll && !user.equals(caller.user())) {
      throw new AdminException(
          AdminException.Kind.NOT_ALLOWED,
          "only root may act for another user",
          "Leave --user out.");
    }
    logins.sweep();
    return switch (request.name()) {
      case "link" -> Element.of("link", "url", linkOfKey.apply(logins.link(user)));
      case "token-create" ->
          Element.of(
              "token", "key", tokens.add(token(request, user), logins.admitted(user).account()));
      case "token-delete" -> {
        tokens.delete(user, request.attribute("name", ""));
        yield Element.of("ok");
      }
      case "tokens" ->
          Element.of("tokens")
              .withChildren(
                  tokens.all().stream()
                      .filter(
                          token -> token.user().equals(user) || (forAll && !request.has("user")))
                      .map(Tokens.Token::written)
                      .toList());
      default -> throw AdminException.usage("the console has no such request", "");
    };
  }

  private static Tokens.Token token(Element request, String user) throws AdminException {
    Integer days = Ints.tryParse(request.attribute("days", ""));
    if (days == null || days < 1 || days > ConsoleLimits.MAX_TOKEN_DAYS) {
      throw AdminException.usage(
          "--days is no such number", "Give 1 to " + ConsoleLimits.MAX_TOKEN_DAYS + ".");
    }
    Instant now = Instant.ofEpochSecond(Instant.now().getEpochSecond());
    return new Tokens.Token(
        request.attribute("name", ""),
        user,
        request.has("read-only"),
        now.plus(Duration.ofDays(days)));
  }
}
