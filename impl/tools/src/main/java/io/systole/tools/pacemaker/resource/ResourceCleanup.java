package io.systole.tools.pacemaker.resource;

import io.systole.admin.AdminException;
import io.systole.admin.actions.ResourceFailureCleanup;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.cib.FailCountKey;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.tools.pacemaker.PacemakerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Implements {@code crm_resource --cleanup}, {@code --refresh} and {@code crm_failcount}. */
record ResourceCleanup(CrmResourceInvocation request, List<Resource> meant) {

  /** The clean-up covers the resource's whole group, clone or bundle, except with --force. */
  static ResourceCleanup of(CrmResourceInvocation request) throws AdminException {
    if (!request.has("resource")) {
      return new ResourceCleanup(request, request.cluster().resources());
    }
    return new ResourceCleanup(
        request,
        request.has("force")
            ? request.primitives()
            : ActivePrimitives.primitives(request.resource().top()).toList());
  }

  int count(Node node) throws AdminException {
    return cleanup().count(node);
  }

  void clean(Optional<Node> node, boolean refresh) throws AdminException {
    ResourceFailureCleanup.Cleaned cleaned = cleanup().clean(request.access(), node, refresh);
    if (!request.has("resource")) {
      request
          .answer()
          .note(
              "Cleaned up all resources on " + request.line().getOptionValue("node", "all nodes"));
    } else if (!request.has("quiet")) {
      cleaned.lines().forEach(request.answer()::note);
    }
  }

  private ResourceFailureCleanup cleanup() throws AdminException {
    long interval =
        PacemakerOptions.time(request.line(), "interval").orElse(Duration.ZERO).toMillis();
    return new ResourceFailureCleanup(
        request.cluster(),
        meant,
        Optional.ofNullable(request.line().getOptionValue("operation"))
            .map(name -> FailCountKey.of("", name, interval).operation()));
  }
}
