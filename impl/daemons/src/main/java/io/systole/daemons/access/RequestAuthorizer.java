package io.systole.daemons.access;

import com.google.common.collect.ImmutableList;
import io.systole.cib.acl.CibUser;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.Credentials;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Admits or refuses a role's requests by {@link RequestPermissions}. If a rule depends on the
 * access control lists, it asks the CIB manager each time, so that a change of the lists counts at
 * once. If the CIB manager does not answer, the request is refused.
 *
 * <p>A check may block, so call it on the threads of connections and never on the role's loop.
 */
public final class RequestAuthorizer {

  private static final String ROOT = "root";

  /** The most CIB parts per permission query, so that the CIB manager can serve others too. */
  private static final int MOST_AT_ONCE = 200;

  private final NodeName node;
  private final ClientOptions cibManager;
  private final String served;
  private final String own = System.getProperty("user.name");

  /** Checks requests for the role {@code served}, which this process runs or forwards to. */
  public RequestAuthorizer(String served, NodeName node, ClientOptions cibManager) {
    this.node = node;
    this.cibManager = cibManager;
    this.served = served;
  }

  /** Checks a request from a remote node, which must not send the daemons' own requests. */
  public void admitRemote(IpcRequest request, Consumer<IpcRequest> role) {
    if (RequestPermissions.of(served, request.body()).senders()
        == RequestPermission.Senders.DAEMONS) {
      request.fail(refused(request, "a remote node may not send this").error());
    } else {
      judge(request, role);
    }
  }

  /** Hands a request on if its sender may send it, and fails it otherwise. */
  public void admit(IpcRequest request, Consumer<IpcRequest> role) {
    String sender = request.peer().credentials().user();
    if (sender.equals(ROOT) || sender.equals(own)) {
      role.accept(request);
    } else {
      judge(request, role);
    }
  }

  private void judge(IpcRequest request, Consumer<IpcRequest> role) {
    Credentials sender = request.peer().credentials();
    RequestPermission rule = RequestPermissions.of(served, request.body());
    try {
      switch (rule.senders()) {
        case DAEMONS -> throw refused(request, "only the daemons may send this request");
        case ADMITTED, LISTS -> role.accept(request);
        case UNRESTRICTED -> {
          if (permissions(sender, "read", ImmutableList.of()).isPresent()) {
            throw refused(request, "it is for users whom no access control list restricts");
          }
          role.accept(request);
        }
        case READERS -> {
          demand(request, "read", rule);
          role.accept(request);
        }
        case WRITERS -> {
          demand(request, "write", rule);
          role.accept(request);
        }
        case FILTERED -> role.accept(new Filtered(request, rule));
      }
    } catch (IpcException e) {
      request.fail(e.error());
    }
  }

  private void demand(IpcRequest request, String kind, RequestPermission rule) throws IpcException {
    Element about = request.body();
    ImmutableList<Element> parts =
        rule.parts().apply(about.has("node") ? about : about.with("node", node.value()));
    Optional<ImmutableList<Boolean>> permitted =
        permissions(request.peer().credentials(), kind, parts);
    int denied = permitted.map(each -> each.indexOf(false)).orElse(-1);
    if (denied >= 0) {
      throw refused(
          request,
          "the access control lists do not let this user " + kind + " " + words(parts.get(denied)));
    }
  }

  private static String words(Element part) {
    Element inner = part;
    while (!inner.children().isEmpty()) {
      inner = inner.children().getFirst();
    }
    return inner.toString();
  }

  /** Asks the CIB manager whether a user may access each part. Empty for an unrestricted user. */
  private Optional<ImmutableList<Boolean>> permissions(
      Credentials user, String kind, ImmutableList<Element> parts) throws IpcException {
    if (CibUser.of(user.user(), ImmutableList.of()).isFree()) {
      return Optional.empty();
    }
    Element question =
        Element.of("permission", "user", user.user(), "group", user.group(), "kind", kind);

    ImmutableList.Builder<Boolean> permitted = ImmutableList.builder();
    try (IpcClient cib = IpcClient.connect(cibManager, ClientListener.NONE)) {
      int asked = 0;
      do {
        int next = Math.min(parts.size(), asked + MOST_AT_ONCE);
        Element answer = cib.request(question.withChildren(parts.subList(asked, next)));
        if (answer.attribute("restricted", "true").equals("false")) {
          return Optional.empty();
        }
        if (answer.children().size() != next - asked) {
          throw new IpcException(
              IpcException.Kind.MALFORMED,
              new IpcError("malformed", "its answer is not about all that was asked", ""));
        }
        for (Element part : answer.children()) {
          permitted.add(part.attribute("permitted", "false").equals("true"));
        }
        asked = next;
      } while (asked < parts.size());
      return Optional.of(permitted.build());
    } catch (IpcException e) {
      throw new IpcException(
          e.kind(),
          new IpcError(
              "permission-unknown",
              "the CIB manager did not report what '"
                  + user.user()
                  + "' may do: "
                  + e.error().reason(),
              "try again when it runs (systole status), or run this as root"),
          e);
    }
  }

  private IpcException refused(IpcRequest request, String why) {
    return new IpcException(
        IpcException.Kind.REFUSED,
        new IpcError(
            "permission-denied",
            "the user '"
                + request.peer().credentials().user()
                + "' may not send <"
                + request.body().name()
                + "> to "
                + served
                + ": "
                + why,
            "run this as root, or ask an administrator for the right"));
  }

  private final class Filtered implements IpcRequest {

    private final IpcRequest request;
    private final RequestPermission rule;

    Filtered(IpcRequest request, RequestPermission rule) {
      this.request = request;
      this.rule = rule;
    }

    @Override
    public Element body() {
      return request.body();
    }

    @Override
    public ConnectedClient peer() {
      return request.peer();
    }

    @Override
    public void reply(Element answer) {
      // Filtering waits for the CIB manager, so it must not run on the caller's event loop.
      Thread.ofVirtual()
          .name("filter")
          .start(() -> {
            try {
              request.reply(readable(answer));
            } catch (IpcException e) {
              request.fail(e.error());
            }
          });
    }

    @Override
    public void fail(IpcError error) {
      request.fail(error);
    }

    private Element readable(Element answer) throws IpcException {
      ImmutableList<Element> entries = answer.children();
      Optional<ImmutableList<Boolean>> permitted =
          permissions(
              peer().credentials(),
              "read",
              entries.stream()
                  .flatMap(entry -> rule.parts().apply(entry).stream())
                  .collect(ImmutableList.toImmutableList()));
      if (permitted.isEmpty()) {
        return answer;
      }
      List<Element> kept = new ArrayList<>();
      for (int i = 0; i < entries.size(); i++) {
        if (permitted.get().get(i)) {
          kept.add(entries.get(i));
        }
      }
      return answer.withChildren(kept);
    }

    @Override
    public String toString() {
      return request.toString();
    }
  }
}
