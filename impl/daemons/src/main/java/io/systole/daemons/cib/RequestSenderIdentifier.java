package io.systole.daemons.cib;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.node.access.SystemGroups;
import io.systole.posix.GroupMembershipCache;
import io.systole.xml.Element;
import java.util.Optional;

/** Identifies the sender of a request by its system account. */
final class RequestSenderIdentifier {

  /** The user as which the daemons act, by Pacemaker's convention. */
  private static final CibUser CLUSTER = CibUser.of("hacluster", ImmutableSortedSet.of());

  private final String own;
  private final GroupMembershipCache memberships = GroupMembershipCache.system();

  RequestSenderIdentifier(String own) {
    this.own = own;
  }

  /**
   * Looks up the groups that {@link #of} needs, which may be slow. Only users that the access
   * control lists may restrict are looked up.
   */
  void prepare(IpcRequest request) {
    CibUser peer = peer(request);
    if (!peer.isFree()) {
      GroupMembershipCache.Groups _ = memberships.of(peer.name());
    }
    Optional<String> named = request.body().attribute("user");
    if (peer.isFree() && named.isPresent() && !isFree(named.get())) {
      GroupMembershipCache.Groups _ = memberships.of(named.get());
    }
  }

  /**
   * Returns the user whose rights apply to a request. That is the sender, but an unrestricted
   * sender may name another user.
   *
   * @throws IpcException if a restricted sender names another user, or if the access lists need the
   *     user's groups and those are unknown
   */
  CibUser of(IpcRequest request, Cib cib) throws IpcException {
    CibUser peer = peer(request);
    Element body = request.body();
    String name = body.attribute("user", peer.name());
    if (name.equals(peer.name())) {
      return peer.isFree() ? peer : known(name, request.peer().credentials().group(), cib);
    }
    if (!peer.isFree()) {
      throw new IpcException(
          IpcException.Kind.REFUSED, CibMessages.denied("ask with the rights of another user"));
    }
    return isFree(name)
        ? CibUser.of(name, ImmutableSortedSet.of())
        : known(name, body.attribute("group", ""), cib);
  }

  private CibUser peer(IpcRequest request) {
    String name = request.peer().credentials().user();
    return name.equals(own) && !isFree(name) ? CLUSTER : CibUser.of(name, ImmutableSortedSet.of());
  }

  private static boolean isFree(String user) {
    return CibUser.of(user, ImmutableSortedSet.of()).isFree();
  }

  private CibUser known(String name, String effective, Cib cib) throws IpcException {
    // With access lists, unknown groups can be an error, because a group might deny access. Without
    // access lists the groups do not matter, so the request goes on.
    boolean needed = ClusterOptions.withoutRules(cib.root()).flag(ClusterOption.ENABLE_ACL);
    return needed
        ? SystemGroups.user(name, effective, cib, memberships.last(name))
        : SystemGroups.user(name, effective, memberships.last(name));
  }
}
