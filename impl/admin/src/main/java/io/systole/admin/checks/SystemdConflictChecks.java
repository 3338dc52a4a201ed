package io.systole.admin.checks;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.values.Values;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds services and mounts on one node that both systemd and the cluster would manage. */
record SystemdConflictChecks(ScriptRunner shell, ClusterState cluster, Findings out) {
  /** Maps an agent to the systemd units that usually start the same service. */
  private static final ImmutableMap<String, String> USUAL =
      ImmutableMap.of(
          "apache",
          "apache2 httpd",
          "nginx",
          "nginx",
          "pgsql",
          "postgresql",
          "mysql",
          "mariadb mysql",
          "galera",
          "mariadb",
          "redis",
          "redis-server redis",
          "nfsserver",
          "nfs-server",
          "CTDB",
          "ctdb smbd",
          "VirtualDomain",
          "libvirt-guests",
          "drbd",
          "drbd");

  private static final String SHOW =
      "systemctl show -p"
          + " UnitFileState,Restart,TimeoutStartUSec,TimeoutStopUSec,After,Requires,BindsTo"
          + " -- ";

  void check() throws AdminException {
    String fstab = shell.ask("cat /etc/fstab").orElse("");
    Map<String, Map<String, String>> units = new HashMap<>();
    for (Resource resource : Findings.primitives(cluster)) {
      String type = resource.xml().attribute("type", "");
      boolean own = resource.standard().matches("systemd|service|lsb");
      for (String unit :
          Splitter.on(' ').omitEmptyStrings().split(own ? type : USUAL.getOrDefault(type, ""))) {
        Map<String, String> shown =
            units.containsKey(unit)
                ? units.get(unit)
                : settings(shell.ask(SHOW + ScriptRunner.quoted(unit)).orElse(""));
        units.put(unit, shown);
        if (shown.getOrDefault("UnitFileState", "").startsWith("enabled")) {
          out.add(
              Check.UNIT_ENABLED,
              unit + " starts at boot, but belongs to " + resource.configId(),
              "disabled",
              "systemctl disable " + unit);
        }
        if (own) {
          unit(resource, unit, shown);
        }
      }
      if (type.equals("Filesystem")) {
        fstab.lines().forEach(line -> mount(resource, line));
      }
    }
  }

  static Map<String, String> settings(String text) {
    Map<String, String> settings = new TreeMap<>();
    Pattern.compile("(?m)^[ \\t]*(\\w+)=[\"']?([^\"'#\\r\\n]*)")
        .matcher(text)
        .results()
        .forEach(line -> settings.put(line.group(1), line.group(2).strip()));
    return settings;
  }

  static long timeoutMillis(ClusterState cluster, Resource resource, String task, long interval) {
    return Values.integer(
        new OperationOptionResolver(cluster)
            .of(resource, task, interval)
            .getOrDefault("timeout", ""),
        20_000);
  }

  /** The command that sets the timeout of an operation such as "monitor interval=10s". */
  static String raise(Resource resource, String operation, long millis) {
    return "systole resource update "
        + resource.configId()
        + " --op "
        + ScriptRunner.quoted(operation + " timeout=" + Math.ceilDiv(millis, 1000) + "s");
  }

  private void unit(Resource resource, String unit, Map<String, String> shown)
      throws AdminException {
    String edit = "systemctl edit --full " + unit;
    if (!shown.getOrDefault("Restart", "no").equals("no")) {
      out.add(
          Check.UNIT_RESTART,
          unit
              + " has Restart="
              + shown.get("Restart")
              + ", which hides failures unless the cluster has started it",
          "Restart=no",
          edit);
    }
    for (String relation : List.of("After", "Requires", "BindsTo")) {
      if (shown
          .getOrDefault(relation, "")
          .matches("(.* )?((systole|pacemaker)\\.service|multi-user\\.target)( .*)?")) {
        out.add(
            Check.UNIT_LOOP,
            unit + " depends on the cluster by " + relation + "=, and the cluster on it",
            "no such dependency",
            edit);
      }
    }
    shell
        .ask(
            "systemd-analyze verify -- "
                + ScriptRunner.quoted(unit.contains(".") ? unit : unit + ".service")
                + " 2>&1 | grep -m 1 'ordering cycle'")
        .ifPresent(cycle -> out.add(Check.UNIT_LOOP, cycle, "no cycle", edit));
    for (String task : List.of("Start", "Stop")) {
      long needed =
          Splitter.on(' ')
              .splitToStream(shown.getOrDefault("Timeout" + task + "USec", ""))
              .mapToLong(part -> Values.millis(part).orElse(0))
              .sum();
      String name = Ascii.toLowerCase(task);
      long given = timeoutMillis(cluster, resource, name, 0);
      if (given < needed) {
        out.add(
            Check.UNIT_TIMEOUT,
            "the cluster waits " + given / 1000 + " s for the " + name + " of " + unit,
            "systemd's " + needed / 1000 + " s at least",
            raise(resource, name, needed + 10_000));
      }
    }
  }

  private void mount(Resource resource, String line) {
    List<String> fields =
        Splitter.onPattern("\\s+").omitEmptyStrings().splitToList(line.replaceFirst("#.*", ""));
    Map<String, String> parameters = Parameters.of(cluster, resource, null);
    if (fields.size() > 3
        && !fields.get(3).matches("(.*,)?noauto(,.*)?")
        && (fields.get(0).equals(parameters.get("device"))
            || fields
                .get(1)
                .replaceFirst("/$", "")
                .equals(parameters.getOrDefault("directory", "-").replaceFirst("/$", "")))) {
      out.add(
          Check.FSTAB,
          fields.get(1) + " is mounted at boot, but belongs to " + resource.configId(),
          "noauto",
          "add noauto to its options in /etc/fstab");
    }
  }
}
