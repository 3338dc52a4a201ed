package io.systole.node.config;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.SystemServicePaths;
import io.systole.cib.Finding;
import io.systole.cib.schema.MessageGrammars;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration.Agents;
import io.systole.node.config.NodeConfiguration.Certificates;
import io.systole.node.config.NodeConfiguration.Engine;
import io.systole.node.config.NodeConfiguration.EngineType;
import io.systole.node.config.NodeConfiguration.Member;
import io.systole.node.config.NodeConfiguration.Remote;
import io.systole.remote.LrmdProtocol;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads {@code systole.xml}, and refuses unknown elements and attributes. It accepts the same files
 * as {@code schemas/systole.rnc}, but does not load that schema, which would delay the start of
 * each daemon and command.
 */
final class ConfigurationReader {

  private static final int MAX_PORT = 65_535;

  /** How many further configuration errors are reported along with the first error. */
  private static final int MAX_OTHERS = 5;

  private final Path file;

  ConfigurationReader(Path file) {
    this.file = file.toAbsolutePath().normalize();
  }

  NodeConfiguration read() throws ConfigurationException {
    Element root = ConfigurationDocument.parse(file);
    try {
      return read(new ConfigurationElement(file, root));
    } catch (ConfigurationException e) {
      throw e.with(others(root, e.line()));
    }
  }

  /** Finds further errors by using the schema. Skips {@code line}, which has the first error. */
  private static ImmutableList<String> others(Element root, int line) {
    if (!root.is("systole")) {
      return ImmutableList.of();
    }
    return MessageGrammars.shared().ofNode().judge(root).stream()
        .filter(fault -> fault.line() != line)
        .limit(MAX_OTHERS)
        .map(ConfigurationReader::words)
        .collect(ImmutableList.toImmutableList());
  }

  private static String words(Finding fault) {
    // Omit a remedy that quotes a regular expression: the manual explains the allowed values.
    boolean plain = !fault.remedy().isEmpty() && !fault.remedy().contains("regular expression");
    return "line "
        + fault.line()
        + ": "
        + fault.where()
        + ": "
        + fault.reason()
        + (plain ? "; " + fault.remedy() : "");
  }

  private NodeConfiguration read(ConfigurationElement root) throws ConfigurationException {
    String name = root.element().name();
    if (!name.equals("systole")) {
      throw root.error("the file's element is <" + name + ">, expected is <systole>");
    }
    root.allowAttributes("cluster", "node", "state", "run", "log", "group", "trace");
    root.allowChildren("engine", "agents", "supervision", "remote", "remote-nodes", "coordination");
    NodeConfiguration read =
        new NodeConfiguration(
            file,
            root.needed("cluster"),
            root.nodeName("node"),
            folder(root, "state", DefaultConfiguration.STATE.toString()),
            folder(root, "run", DefaultConfiguration.RUN.toString()),
            folder(root, "log", "/var/log/systole"),
            root.element().attribute("group"),
            root.path("trace"),
            engine(root),
            agents(root),
            SupervisorSettingsReader.read(root),
            remote(root),
            RemoteNodeTrust.read(root),
            CoordinationSettings.read(root));
    if (!read.engine().members().isEmpty() && read.member().isEmpty()) {
      throw root.error(
          "this node, '"
              + read.node()
              + "', is none of the engine's members; add a <member node=\""
              + read.node()
              + "\" .../>");
    }
    return read;
  }

  private static Path folder(ConfigurationElement element, String attribute, String otherwise)
      throws ConfigurationException {
    return element.path(attribute).orElse(Path.of(otherwise)).normalize();
  }

  private static Engine engine(ConfigurationElement root) throws ConfigurationException {
    ImmutableList<ConfigurationElement> engines = root.children("engine");
    if (engines.size() != 1) {
      throw root.error("one <engine> is needed, here are " + engines.size());
    }
    ConfigurationElement engine = engines.getFirst();
    return switch (engineType(engine)) {
      case COROSYNC -> corosync(engine);
      case JGROUPS -> jgroups(engine);
      case REMOTE -> remoteEngine(engine, root.nodeName("node"));
    };
  }

  private static EngineType engineType(ConfigurationElement engine) throws ConfigurationException {
    engine.needed("type");
    String type = engine.typed("type").orElse("");
    for (EngineType known : EngineType.values()) {
      if (Ascii.toLowerCase(known.name()).equals(type)) {
        return known;
      }
    }
    throw engine.error(
        "there is no engine '"
            + type
            + "'; there are jgroups and corosync, and remote for a remote node");
  }

  private static Engine jgroups(ConfigurationElement engine) throws ConfigurationException {
    engine.allowAttributes("type", "expected-votes", "two-node", "key-file");
    engine.allowChildren("member");
    ImmutableList<Member> members = members(engine);
    if (members.isEmpty()) {
      throw engine.error("the engine 'jgroups' needs a <member> for each node of the cluster");
    }
    int votes = engine.number("expected-votes", members.size());
    if (votes < 1) {
      throw engine.error("expected-votes is " + votes + ", at least 1 is needed");
    }
    return new Engine(
        EngineType.JGROUPS, votes, engine.flag("two-node"), engine.path("key-file"), members);
  }

  /** Reads the nodes and the quorum settings, which come only from {@code corosync.conf}. */
  private static Engine corosync(ConfigurationElement engine) throws ConfigurationException {
    engine.allowAttributes("type", "corosync-conf");
    engine.allowChildren();
    return corosync(
        folder(engine, "corosync-conf", CorosyncConf.DEFAULT.toString()), engine::error);
  }

  static Engine corosync(Path file, Function<String, ConfigurationException> error)
      throws ConfigurationException {
    try {
      CorosyncConf conf = CorosyncConf.read(file);
      ImmutableList.Builder<Member> members = ImmutableList.builder();
      for (CorosyncConf.Node node : conf.nodes()) {
        members.add(new Member(node.neededName(), node.id(), node.addresses(), 0));
      }
      ImmutableList<Member> all = members.build();
      return new Engine(
          EngineType.COROSYNC,
          Math.max(1, all.size()),
          conf.twoNode(),
          Optional.empty(),
          all,
          conf.minorityQuorum(),
          EngineQuorum.of(conf),
          Optional.of(file));
    } catch (CorosyncConf.MalformedException e) {
      throw error.apply(String.valueOf(e.getMessage()));
    }
  }

  private static ImmutableList<Member> members(ConfigurationElement engine)
      throws ConfigurationException {
    List<Member> members = new ArrayList<>();
    Set<String> known = new TreeSet<>();
    for (ConfigurationElement member : engine.children("member")) {
      member.allowAttributes("node", "id", "address", "port");
      member.allowChildren();
      NodeName node = member.nodeName("node");
      int id = member.number("id", members.size() + 1);
      member.needed("port");
      int port = port(member, 0);
      String address = member.needed("address");
      for (String once : ImmutableList.of("node " + node, "id " + id, address + ":" + port)) {
        if (!known.add(once)) {
          throw member.error("a member has " + once + " already; each needs its own");
        }
      }
      members.add(new Member(node, id, address, port));
    }
    return ImmutableList.copyOf(members);
  }

  private static Agents agents(ConfigurationElement root) throws ConfigurationException {
    ImmutableList.Builder<Path> ocf = ImmutableList.builder();
    ImmutableList.Builder<Path> fence = ImmutableList.builder();
    Map<String, String> variables = new TreeMap<>();
    Path initScripts = SystemServicePaths.INIT_SCRIPTS;
    Path bus = SystemServicePaths.BUS;
    for (ConfigurationElement agents : root.children("agents")) {
      agents.allowAttributes("ocf", "fence", "lsb", "bus");
      agents.allowChildren("variable");
      for (ConfigurationElement variable : agents.children("variable")) {
        variable.allowAttributes("name", "value");
        variable.allowChildren();
        if (!variable.has("value")) {
          throw variable.error("<variable> needs the attribute value");
        }
        variables.put(variableName(variable), variable.element().attribute("value", ""));
      }
      agents.path("ocf").ifPresent(ocf::add);
      agents.path("fence").ifPresent(fence::add);
      initScripts = agents.path("lsb").orElse(initScripts);
      bus = agents.path("bus").orElse(bus);
    }
    return new Agents(
        ocf.build(),
        fence.build(),
        ImmutableSortedMap.copyOf(variables),
        new SystemServicePaths(initScripts, bus, SystemServicePaths.UNITS));
  }

  private static String variableName(ConfigurationElement variable) throws ConfigurationException {
    String name = variable.needed("name");
    CharMatcher letters =
        CharMatcher.inRange('A', 'Z').or(CharMatcher.inRange('a', 'z')).or(CharMatcher.is('_'));
    if (!letters.matches(name.charAt(0))
        || !letters.or(CharMatcher.inRange('0', '9')).matchesAllOf(name)) {
      throw variable.wrong("name", "letters, digits and '_', with no digit at the beginning");
    }
    return name;
  }

  private static Optional<Remote> remote(ConfigurationElement root) throws ConfigurationException {
    Optional<ConfigurationElement> given = root.child("remote");
    if (given.isEmpty()) {
      return Optional.empty();
    }
    ConfigurationElement remote = given.get();
    remote.allowAttributes("address", "accounts", "anonymous", "certificate", "key", "ca");
    remote.allowChildren();
    Optional<Certificates> certificates = certificates(remote);
    boolean anonymous = remote.flag("anonymous");
    if (anonymous && certificates.isPresent()) {
      throw remote.error("anonymous and certificates exclude each other; remove one of them");
    }
    return Optional.of(
        new Remote(
            remote.element().attribute("address", "127.0.0.1"),
            remote.neededPath("accounts"),
            anonymous,
            certificates));
  }

  private static Engine remoteEngine(ConfigurationElement engine, NodeName node)
      throws ConfigurationException {
    engine.allowAttributes("type", "address", "port");
    engine.allowChildren();
    Member self = new Member(node, 0, engine.needed("address"), port(engine, LrmdProtocol.PORT));
    return new Engine(EngineType.REMOTE, 1, false, Optional.empty(), ImmutableList.of(self));
  }

  static int port(ConfigurationElement owner, int otherwise) throws ConfigurationException {
    int port = owner.number("port", otherwise);
    if (port < 1 || port > MAX_PORT) {
      throw owner.wrong("port", "1 to " + MAX_PORT);
    }
    return port;
  }

  static Optional<Certificates> certificates(ConfigurationElement owner)
      throws ConfigurationException {
    return owner.has("certificate") || owner.has("key") || owner.has("ca")
        ? Optional.of(
            new Certificates(
                owner.neededPath("certificate"), owner.neededPath("key"), owner.neededPath("ca")))
        : Optional.empty();
  }
}
