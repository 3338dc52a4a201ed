package io.systole.admin.checks;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.values.Values;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of the daemon {@code sbd} on one node. They are empty if the node lacks sbd. */
public record SbdConfiguration(ScriptRunner shell, ImmutableMap<String, String> settings) {

  private static final Pattern HEADER =
      Pattern.compile("(?s)\\(watchdog\\)\\s*: (\\d{1,9}).*\\(msgwait\\)\\s*: (\\d{1,9})");

  /**
   * The timeouts in the header of an SBD disk, in seconds. They override SBD's settings file.
   *
   * @param watchdog the time after which a node that cannot read the disk is reset
   * @param msgwait the time after which a fencing request on the disk counts as obeyed
   */
  public record Header(int watchdog, int msgwait) {

    public int advisedMsgwait() {
      return 2 * watchdog;
    }

    /** The fencing timeout that SBD's manual advises: a fifth more than {@code msgwait}. */
    public long advisedFencingSeconds() {
      return Math.ceilDiv(6L * msgwait, 5);
    }
  }

  public static SbdConfiguration of(ScriptRunner shell) throws AdminException {
    String file = shell.ask("cat /etc/sysconfig/sbd || cat /etc/default/sbd").orElse("");
    return new SbdConfiguration(shell, ImmutableMap.copyOf(SystemdConflictChecks.settings(file)));
  }

  public String setting(String name) {
    return settings.getOrDefault(name, "");
  }

  public String watchdogDevice() {
    return settings.getOrDefault("SBD_WATCHDOG_DEV", "/dev/watchdog");
  }

  public ImmutableList<String> disks() {
    return ImmutableList.copyOf(
        Splitter.onPattern("[;\\s]").omitEmptyStrings().split(setting("SBD_DEVICE")));
  }

  /** The header of a disk; empty if the disk cannot be read. */
  public Optional<Header> header(String disk) throws AdminException {
    Matcher times =
        HEADER.matcher(shell.ask("sbd -d " + ScriptRunner.quoted(disk) + " dump").orElse(""));
    return times.find()
        ? Optional.of(
            new Header(Values.integer(times.group(1), 0), Values.integer(times.group(2), 0)))
        : Optional.empty();
  }
}
