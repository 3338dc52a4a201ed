package io.systole.tools.preflight;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Splitter;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.WatchdogWait;
import io.systole.cib.values.Values;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.daemons.runtime.EngineQuorum;
import io.systole.daemons.runtime.NodeConfiguration;
import io.systole.scheduler.state.ClusterState;
import io.systole.tools.ToolException;
import io.systole.tools.shell.Shell;
import io.systole.tools.status.WatchdogRefusals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** SBD's settings on one node, and its watchdog, whoever feeds that. */
record WatchdogChecks(
    Shell shell, CorosyncConf conf, Optional<ClusterState> cluster, Findings out) {
  private static final int SBD_DEFAULT_SECONDS = 5;

  void check(Optional<NodeConfiguration.Watchdog> own)
      throws ToolException, CorosyncConf.MalformedException {
    if (cluster.filter(WatchdogRefusals::isReliedOn).isPresent()) {
      votes(own);
    }
    Map<String, String> sbd =
        UnitChecks.settings(shell.ask("cat /etc/sysconfig/sbd || cat /etc/default/sbd").orElse(""));
    List<String> disks =
        Splitter.on(';')
            .trimResults()
            .omitEmptyStrings()
            .splitToList(sbd.getOrDefault("SBD_DEVICE", ""));
    boolean used = !disks.isEmpty() || (!sbd.isEmpty() && own.isEmpty() && waitedSeconds() != 0);
    if (used) {
      settings(sbd);
      disks(disks);
    }
    if (used || own.isPresent()) {
      times(
          own.map(known -> known.timeout().toSeconds())
              .orElse(
                  (long)
                      Values.integer(
                          sbd.getOrDefault("SBD_WATCHDOG_TIMEOUT", ""), SBD_DEFAULT_SECONDS)),
          !disks.isEmpty());
      device(
          own.map(known -> known.device().toString())
              .orElse(sbd.getOrDefault("SBD_WATCHDOG_DEV", "/dev/watchdog")),
          used && own.isPresent());
    }
  }

  /** The file can differ from the running engine, whose refusals the fencer reports. */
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

  private void settings(Map<String, String> sbd) throws ToolException {
    if (shell.ask("systemctl is-enabled sbd && systemctl is-active sbd").isEmpty()) {
      out.add(
          Check.SBD_INACTIVE,
          "SBD is configured, but is not enabled or does not run",
          "running",
          "systemctl enable sbd; then restart the cluster on this node");
    }
    if (Values.isFalse(sbd.getOrDefault("SBD_PACEMAKER", ""))) {
      edit(
          Check.SBD_PACEMAKER,
          "SBD_PACEMAKER=no: the loss of the disks resets a healthy node",
          "SBD_PACEMAKER=yes");
    }
    if (sbd.getOrDefault("SBD_STARTMODE", "").equals("clean")) {
      edit(
          Check.SBD_START_MODE,
          "SBD_STARTMODE=clean: a fenced node stays away",
          "SBD_STARTMODE=always");
    }
  }

  private void disks(List<String> disks) throws ToolException {
    Set<String> times = new TreeSet<>();
    for (String disk : disks) {
      String header = shell.ask("sbd -d " + Shell.quoted(disk) + " dump").orElse("");
      int watchdog =
          Values.integer(header.replaceFirst("(?s).*\\(watchdog\\)\\s*: (\\d+).*", "$1"), 0);
      int wait = Values.integer(header.replaceFirst("(?s).*\\(msgwait\\)\\s*: (\\d+).*", "$1"), 0);
      times.add(watchdog + "/" + wait + " s");
      if (wait < 2 * watchdog) {
        out.add(
            Check.SBD_MSGWAIT,
            "msgwait of " + disk + " is " + wait + " s",
            2 * watchdog + " s",
            lenientFormat(
                "with the cluster stopped: sbd -d %s -1 %s -4 %s create",
                Shell.quoted(disk), watchdog, 2 * watchdog));
      }
      if (cluster
          .filter(known -> known.options().millis(ClusterOption.FENCING_TIMEOUT) < 1200L * wait)
          .isPresent()) {
        option(Check.FENCING_TIMEOUT, ClusterOption.FENCING_TIMEOUT, Math.ceilDiv(6 * wait, 5));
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

  /** The device is never opened: that would arm it. */
  private void device(String path, boolean both) throws ToolException {
    List<String> kinds =
        shell.ask("cat /sys/class/watchdog/*/identity").orElse("").lines().toList();
    if (shell.ask("test -e " + Shell.quoted(path)).isEmpty()) {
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

  /** Negative if the wait follows from the watchdog's timeout. */
  private long waitedSeconds() {
    return cluster
        .map(known -> WatchdogWait.of(known.options().values()))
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
