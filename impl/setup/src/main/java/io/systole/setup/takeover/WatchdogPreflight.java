package io.systole.setup.takeover;

import static com.google.common.base.Strings.lenientFormat;
import static io.systole.setup.takeover.PreflightFinding.OBSTACLE;
import static io.systole.setup.takeover.PreflightFinding.PROBLEM;
import static io.systole.setup.takeover.PreflightFinding.WARNING;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.checks.SbdConfiguration;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.values.Values;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a node's fencing by watchdog or by SBD (storage-based death) still works after a
 * takeover. The daemon {@code sbd} cannot monitor Systole, so it is safe only with shared disks.
 */
record WatchdogPreflight(SbdConfiguration sbd, NodeConfiguration node, ClusterState cluster) {

  private static final String OPTION = "stonith-watchdog-timeout";

  ImmutableList<Element> run() throws AdminException {
    if (sbd.shell().ask("systemctl is-active sbd").isEmpty()) {
      return withoutSbd();
    }
    return sbd.disks().isEmpty() ? withoutDisks() : withDisks();
  }

  private ImmutableList<Element> withoutSbd() {
    if (!option().isSet()) {
      return ImmutableList.of();
    }
    Optional<Duration> timeout = node.supervision().watchdog().map(own -> own.timeout());
    Optional<String> obstacle;
    if (timeout.isEmpty()) {
      obstacle = Optional.of(OPTION + " is set, but systole.xml names no watchdog");
    } else if (option().forTimeout(timeout.get()).isEmpty()) {
      obstacle = Optional.of(OPTION + " is less than twice the watchdog-timeout of systole.xml");
    } else {
      obstacle =
          node.engine()
              .quorum()
              .voting()
              .refusal(timeout.get())
              .map(refusal -> refusal.finding() + "; " + refusal.remedy());
    }
    return obstacle.map(OBSTACLE::saying).map(ImmutableList::of).orElse(ImmutableList.of());
  }

  private ImmutableList<Element> withoutDisks() {
    Duration timeout = NodeConfiguration.Watchdog.DEFAULT_TIMEOUT;
    long seconds = Math.max(option().configured().toSeconds(), 2 * timeout.toSeconds());
    Element own =
        DefaultConfiguration.of(node.cluster(), "@NODE@")
            .plus(Element.of("supervision", "watchdog", sbd.watchdogDevice()));
    Stream<String> steps =
        Stream.of(
            "Systole's own watchdog replaces it. Resources run on; nothing is fenced meanwhile.",
            "1. On one node:",
            "     crm_attribute --name maintenance-mode --update true",
            "     crm_attribute --name " + OPTION + " --update " + seconds + "s",
            "2. On each node:",
            "     systemctl disable sbd",
            "     systemctl kill --kill-who=main sbd",
            lenientFormat(
                "     echo %s | sed \"s/@NODE@/$(crm_node --name)/\" >%s",
                ScriptRunner.quoted(Xml.write(own)), DefaultConfiguration.FILE),
            "3. On one node:",
            "     systole takeover --go",
            "     crm_attribute --name maintenance-mode --update false");
    return ImmutableList.<Element>builder()
        .add(OBSTACLE.saying("SBD has no disks, and would feed the watchdog also without quorum"))
        .addAll(steps.map(PreflightFinding.ADVICE::saying).iterator())
        .build();
  }

  private ImmutableList<Element> withDisks() throws AdminException {
    ImmutableList.Builder<Element> found = ImmutableList.builder();
    if (option().isSet()) {
      found.add(
          OBSTACLE.saying(
              lenientFormat(
                  "SBD can fence only by its disks; run: crm_attribute --name %s --update 0",
                  OPTION)));
    }
    if (cluster.resources().stream().noneMatch(Resource::isFenceDevice)) {
      found.add(OBSTACLE.saying("SBD has disks, but there is no fence device that writes to them"));
    }
    if (sbd.setting("SBD_OPTS").matches("(.*\\s)?-[DPRTWZcv]*z.*")) {
      found.add(OBSTACLE.saying("with -z in SBD_OPTS, SBD resets the node when Pacemaker is gone"));
    }
    if (node.supervision().watchdog().isPresent()) {
      found.add(OBSTACLE.saying("SBD has the watchdog; remove it from systole.xml"));
    }
    for (String disk : sbd.disks()) {
      Optional<SbdConfiguration.Header> header = sbd.header(disk);
      if (header.isEmpty()) {
        found.add(PROBLEM.saying("SBD's disk " + disk + " can't be read"));
      } else {
        found.addAll(times(disk, header.get()));
      }
    }
    String lost = sbd.disks().size() == 1 ? "its disk" : "two disks";
    found.add(
        WARNING.saying(
            "SBD will reset this node if it loses "
                + lost
                + ". Beside Pacemaker, a node with"
                + " quorum survives the loss of all disks. Three disks avoid most of that risk"));
    return found.build();
  }

  private ImmutableList<Element> times(String disk, SbdConfiguration.Header header) {
    ImmutableList.Builder<Element> found = ImmutableList.builder();
    String msgwait = "msgwait of " + disk + " is " + header.msgwait() + " s";
    if (header.msgwait() < header.advisedMsgwait()) {
      found.add(
          (header.msgwait() <= header.watchdog() ? PROBLEM : WARNING)
              .saying(
                  lenientFormat(
                      "%s, and its watchdog timeout %s s: a node may count as fenced before it is"
                          + " reset; create the disk anew with a msgwait of %s s",
                      msgwait, header.watchdog(), header.advisedMsgwait())));
    }
    long timeout = fencingSeconds();
    if (timeout < header.advisedFencingSeconds()) {
      found.add(
          (timeout <= header.msgwait() ? PROBLEM : WARNING)
              .saying(
                  lenientFormat(
                      "%s, but a fencing may take only %s s; raise stonith-timeout or the device's"
                          + " own timeout to %s s",
                      msgwait, timeout, header.advisedFencingSeconds())));
    }
    return found.build();
  }

  /** The shortest timeout of the fence devices that use {@code sbd}'s disks, in seconds. */
  private long fencingSeconds() {
    long general = cluster.options().millis(ClusterOption.FENCING_TIMEOUT);
    String own = "pcmk_" + cluster.options().fencingAction() + "_timeout";
    return cluster.resources().stream()
            .filter(Resource::isFenceDevice)
            .filter(device -> List.of("fence_sbd", "external/sbd").contains(device.agent().type()))
            .map(device -> Parameters.of(cluster, device, null).getOrDefault(own, ""))
            .mapToLong(value -> Values.millis(value).orElse(general))
            .min()
            .orElse(general)
        / 1000;
  }

  private FencingWatchdogTimeout option() {
    return FencingWatchdogTimeout.of(cluster.options().values());
  }
}
