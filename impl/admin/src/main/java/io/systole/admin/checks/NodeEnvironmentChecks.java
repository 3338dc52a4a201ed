package io.systole.admin.checks;

import com.google.common.base.Ascii;
import com.google.common.hash.Hashing;
import com.google.common.net.InetAddresses;
import io.systole.admin.AdminException;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.values.Values;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.BuildIds;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the network, the clock, the software and the accounts of one node. */
record NodeEnvironmentChecks(ScriptRunner shell, CorosyncConf conf, Findings out) {
  /**
   * A script that prints "known" if the user hacluster has a password from a tutorial. It never
   * prints the password's hash.
   */
  private static final String DEFAULT_PASSWORD =
      "getent shadow hacluster | perl -F: -ane 'for $word (qw(linux hacluster"
          + " redhat password CHANGEME)) { print qq(known) if length $F[1] > 12 &&"
          + " crypt($word, $F[1]) eq $F[1] }'";

  private static final String SHARED_PATHS = "/usr/lib/systole/libexec/shared-paths";

  void check(String self) throws AdminException, CorosyncConf.MalformedException {
    files();
    for (CorosyncConf.Node node : conf.nodes()) {
      addresses(node, node.name().equals(Optional.of(self)));
    }
    firewall();
    if (shell.ask("timedatectl show -P NTPSynchronized").equals(Optional.of("no"))) {
      out.add(
          Check.CLOCK,
          "the clock is not synchronised",
          "a time service",
          "timedatectl set-ntp true");
    }
    out.same(
        Check.VERSIONS_DIFFER,
        "Systole",
        BuildIds.brief(BuildIds.running()),
        "systole cluster update --with PACKAGE");
    for (String name : List.of("corosync", "resource-agents", "fence-agents", "sbd")) {
      out.same(
          Check.VERSIONS_DIFFER,
          name,
          shell
              .ask("dpkg-query -W -f '${Version}' " + name + " || rpm -q " + name)
              .filter(text -> !text.isEmpty())
              .orElse("none"),
          "install the same version of " + name);
    }
    List<String> taken = shell.ask(SHARED_PATHS + " check").orElse("").lines().toList();
    if (!taken.isEmpty()) {
      out.add(
          Check.FOREIGN_COMMANDS,
          taken.size() + " of Systole's files are replaced or missing, such as " + taken.getLast(),
          "Systole's own, which agents need",
          SHARED_PATHS + " repair");
    }
    if (shell.ask(DEFAULT_PASSWORD).orElse("").contains("known")) {
      out.add(
          Check.DEFAULT_PASSWORD,
          "hacluster has a well-known password",
          "its own",
          "passwd hacluster");
    }
  }

  private void files() throws AdminException {
    String digest =
        Hashing.sha256().hashString(conf.values().toString(), StandardCharsets.UTF_8).toString();
    out.same(
        Check.CONF_DIFFERS,
        "corosync.conf",
        digest.substring(0, 8),
        "scp /etc/corosync/corosync.conf NODE:/etc/corosync/; corosync-cfgtool" + " -R");
    String key =
        ScriptRunner.quoted(conf.value("totem", "keyfile").orElse("/etc/corosync/authkey"));
    out.same(
        Check.KEY_DIFFERS,
        "the key",
        shell.ask("sha256sum " + key).map(sum -> Ascii.truncate(sum, 8, "")).orElse("none"),
        "scp -p " + key + " NODE:/etc/corosync/; restart Corosync there");
    Optional<String> loaded = shell.ask("corosync-cmapctl");
    if (loaded.isPresent()) {
      Set<String> running =
          loaded
              .get()
              .lines()
              .map(line -> withoutNumber(line.replaceFirst(" \\(\\w+\\) = ", "=")))
              .collect(Collectors.toSet());
      if (conf.value("totem", "consensus").isEmpty()
          && running.stream().anyMatch(setting -> setting.startsWith("totem.consensus="))) {
        out.add(
            Check.CONF_NOT_LOADED,
            "Corosync runs with a totem.consensus that corosync.conf does not have",
            "none",
            "corosync-cmapctl -d totem.consensus");
      }
      conf.values()
          .forEach((name, value) -> {
            if (name.matches("(totem|quorum|nodelist\\.node\\d+)\\.(?!key$)\\w+")
                && !running.contains(withoutNumber(name + "=" + value))) {
              out.add(
                  Check.CONF_NOT_LOADED,
                  "Corosync runs with another " + name,
                  value,
                  "corosync-cfgtool -R");
            }
          });
    }
  }

  /** Removes the node's index from a key. Corosync numbers nodes by their place in the file. */
  private static String withoutNumber(String setting) {
    return setting.replaceFirst("^nodelist\\.node\\.?\\d+", "node");
  }

  private void addresses(CorosyncConf.Node node, boolean own) throws AdminException {
    String name = node.name().orElse("" + node.id());
    Set<String> interfaces = new HashSet<>();
    for (String address : node.addresses()) {
      Optional<String> number =
          InetAddresses.isInetAddress(address) ? Optional.of(address) : resolved(address);
      if (number.isEmpty()) {
        out.add(
            Check.NODELIST,
            "'" + address + "' of node " + name + " is not known",
            "an address",
            "give a number, or put the name into /etc/hosts on all nodes");
      } else if (!own && node.addresses().size() > 1) {
        shell
            .ask("ip -o route get " + ScriptRunner.quoted(number.get()))
            .map(route -> route.replaceFirst("(?s).* dev (\\S+).*", "$1"))
            .filter(device -> !interfaces.add(device))
            .ifPresent(device ->
                out.add(
                    Check.LINKS_SHARED,
                    "two links to " + name + " use " + device,
                    "an interface per link",
                    "give ring1_addr another network in corosync.conf"));
      }
    }
  }

  private Optional<String> resolved(String name) throws AdminException {
    Optional<String> number =
        shell
            .ask("getent ahosts " + ScriptRunner.quoted(name))
            .map(line -> line.split("\\s", 2)[0]);
    if (number.isPresent()) {
      out.same(Check.NAME_RESOLUTION, "the address of " + name, number.get(), "correct /etc/hosts");
      if (shell.ask("getent -s files hosts " + ScriptRunner.quoted(name)).isEmpty()) {
        out.add(
            Check.NAME_RESOLUTION,
            name + " is known by DNS alone",
            "a line in /etc/hosts",
            "echo " + ScriptRunner.quoted(number.get() + " " + name) + " >>/etc/hosts");
      }
    }
    return number;
  }

  /** Guesses whether the firewall blocks Corosync. Ignores rules by address or interface. */
  private void firewall() throws AdminException {
    String rules = shell.ask("nft list ruleset || iptables-save").orElse("");
    int port = Values.integer(conf.values().getOrDefault("totem.interface0.mcastport", ""), 5405);
    List<String> about =
        rules
            .lines()
            .filter(rule ->
                rule.contains("udp")
                    && Pattern.compile("\\b(\\d{1,5})(?:[-:](\\d{1,5}))?\\b")
                        .matcher(rule)
                        .results()
                        .anyMatch(range ->
                            Integer.parseInt(range.group(1)) <= port
                                && port
                                    <= Integer.parseInt(
                                        range.group(range.group(2) == null ? 1 : 2))))
            .toList();
    boolean closed =
        about.isEmpty()
            ? Pattern.compile("(?m)hook input.*policy drop|^:INPUT DROP|^\\s*reject\\b")
                .matcher(rules)
                .find()
            : about.getFirst().matches("(?i).*\\b(drop|reject)\\b.*");
    if (closed) {
      out.add(
          Check.FIREWALL,
          "no rule of the firewall accepts UDP port " + port,
          "ports 5404 to 5412 open to the other nodes",
          "nft insert rule inet filter input udp dport 5404-5412 accept");
    }
  }
}
