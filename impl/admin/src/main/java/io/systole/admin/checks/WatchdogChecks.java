package io.systole.admin.checks;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.AdminException;
import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.status.WatchdogFencingGaps;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.values.Values;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.config.EngineQuorum;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.state.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks SBD's settings on one node, and the node's watchdog, whether SBD or Systole feeds it. */
record WatchdogChecks(
    ScriptRunner shell, CorosyncConf conf, Optional<ClusterState> cluster, Findings out) {
  private static final int SBD_DEFAULT_SECONDS = 5;

  void check(Optional<NodeConfiguration.Watchdog> own)
      throws AdminException, CorosyncConf.MalformedException {
    if (cluster.filter(WatchdogFencingGaps::isReliedOn).isPresent()) {
      votes(own);
    }
    SbdConfiguration sbd = SbdConfiguration.of(shell);
    List<String> disks = sbd.disks();
    boolean used =
        !disks.isEmpty() || (!sbd.settings().isEmpty() && own.isEmpty() && waitedSeconds() != 0);
    if (used) {
      settings(sbd);
      disks(sbd);
    }
    if (used || own.isPresent()) {
      times(
          own.map(known -> known.timeout().toSeconds())
              .orElse(
                  (long) Values.integer(sbd.setting("SBD_WATCHDOG_TIMEOUT"), SBD_DEFAULT_SECONDS)),
          !disks.isEmpty());
      device(
          own.map(known -> known.device().toString()).orElse(sbd.watchdogDevice()),
          used && own.isPresent());
    }
  }

  /**
   * Checks that the quorum settings in corosync.conf allow fencing by watchdog. The fencer has a
   * similar check, but misses edits that Corosync has not loaded yet.
   */
  private void votes(Optional<NodeConfiguration.Watchdog> own)
      throws CorosyncConf.MalformedException {
    EngineQuorum.of(conf)
        .voting()
        .refusal(
            own.map(NodeConfiguration.Watchdog::timeout)
                .orElse(NodeConfiguration.Watchdog.DEFAULT_TIMEOUT))
        .ifPresent(refusal ->
            out.add(
                Check.WATCHDOG_FENCING,
                "corosync.conf: " + refusal.finding(),
                "quorum for one part at most",
                refusal.remedy()));
  }

  private void settings(SbdConfiguration sbd) throws AdminException {
    if (shell.ask("systemctl is-enabled sbd && systemctl is-active sbd").isEmpty()) {
      out.add(
          Check.SBD_INACTIVE,
          "SBD is configured, but is not enabled or does not run",
          "running",
          "systemctl enable sbd; then restart the cluster on this node");
    }
    if (Values.isFalse(sbd.setting("SBD_PACEMAKER"))) {
      edit(
          Check.SBD_PACEMAKER,
          "SBD_PACEMAKER=no: the loss of the disks resets a healthy node",
          "SBD_PACEMAKER=yes");
    }
    if (sbd.setting("SBD_STARTMODE").equals("clean")) {
      edit(
          Check.SBD_START_MODE,
          "SBD_STARTMODE=clean: a fenced node stays away",
          "SBD_STARTMODE=always");
    }
  }

  private void disks(SbdConfiguration sbd) throws AdminException {
    List<String> disks = sbd.disks();
    Set<String> times = new TreeSet<>();
    for (String disk : disks) {
      SbdConfiguration.Header header = sbd.header(disk).orElse(new SbdConfiguration.Header(0, 0));
      times.add(header.watchdog() + "/" + header.msgwait() + " s");
      if (header.msgwait() < header.advisedMsgwait()) {
        out.add(
            Check.SBD_MSGWAIT,
            "msgwait of " + disk + " is " + header.msgwait() + " s",
            header.advisedMsgwait() + " s",
            lenientFormat(
                "with the cluster stopped: sbd -d %s -1 %s -4 %s create",
                ScriptRunner.quoted(disk), header.watchdog(), header.advisedMsgwait()));
      }
      long needed = header.advisedFencingSeconds();
      if (cluster
          .filter(known -> known.options().millis(ClusterOption.FENCING_TIMEOUT) < 1000 * needed)
          .isPresent()) {
        option(Check.FENCING_TIMEOUT, ClusterOption.FENCING_TIMEOUT, needed);
      }
    }
    if (disks.size() == 2 || times.size() > 1) {
      edit(
          Check.SBD_DISKS,
          "SBD has " + disks.size() + " disks with the times " + times,
          "SBD_DEVICE with one or three equal disks");
    }
  }

  private void times(long watchdog, boolean disks) {
    if (waitedSeconds() > 0 && (disks || waitedSeconds() < 2 * watchdog)) {
      option(
          Check.WATCHDOG_TIMEOUT, ClusterOption.FENCING_WATCHDOG_TIMEOUT, disks ? 0 : 2 * watchdog);
    }
    int sync = Values.integer(conf.values().getOrDefault("quorum.device.sync_timeout", ""), 30_000);
    if (conf.values().containsKey("quorum.device.model") && sync >= 1000 * watchdog) {
      out.add(
          Check.QDEVICE_TIMEOUT,
          "the qdevice may take " + sync + " ms",
          "less than the watchdog's " + watchdog + " s",
          "lower sync_timeout in corosync.conf on all nodes");
    }
  }

  /** Checks the watchdog device without opening it, since that would arm it. */
  private void device(String path, boolean both) throws AdminException {
    List<String> kinds =
        shell.ask("cat /sys/class/watchdog/*/identity").orElse("").lines().toList();
    if (shell.ask("test -e " + ScriptRunner.quoted(path)).isEmpty()) {
      out.add(
          Check.WATCHDOG_DEVICE,
          "there is no " + path,
          "a watchdog",
          "load its driver, or else: modprobe softdog");
    } else if (kinds.size() > 1 && kinds.contains("Software Watchdog")) {
      out.add(
          Check.WATCHDOG_DEVICE,
          "softdog is loaded beside real hardware",
          "the hardware alone",
          "modprobe -r softdog");
    }
    if (shell.ask("cat /sys/class/watchdog/*/nowayout").orElse("").lines().anyMatch("1"::equals)) {
      out.add(
          Check.WATCHDOG_DEVICE,
          "a watchdog's driver has nowayout: each stop of the node resets the machine",
          "a watchdog that can be stopped",
          "load the driver with nowayout=0");
    }
    if (both || !shell.ask("systemctl show -P RuntimeWatchdogUSec").orElse("").matches("0?")) {
      out.add(
          Check.WATCHDOG_DEVICE,
          (both ? "SBD" : "systemd") + " uses the watchdog, too",
          "one owner",
          both ? "systemctl disable sbd" : "set RuntimeWatchdogSec=0 in /etc/systemd/system.conf");
    }
  }

  /** {@code fencing-watchdog-timeout} in seconds; -1 if it follows the watchdog's own timeout. */
  private long waitedSeconds() {
    return cluster
        .map(known -> FencingWatchdogTimeout.of(known.options().values()))
        .map(wait -> wait.automatic() ? -1 : wait.configured().toSeconds())
        .orElse(0L);
  }

  private void option(Check check, ClusterOption option, long seconds) {
    ClusterState known = cluster.orElseThrow();
    out.add(
        check,
        option.word() + " is " + known.options().text(option),
        seconds + "s",
        Findings.set(known, option, seconds + "s"));
  }

  private void edit(Check check, String found, String expected) {
    out.add(check, found, expected, "set " + expected + " in SBD's configuration");
  }
}
