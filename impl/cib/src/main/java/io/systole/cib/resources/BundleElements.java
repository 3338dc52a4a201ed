package io.systole.cib.resources;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the implicit resources of a bundle, as if they had been configured. */
public final class BundleElements {

  /** A placeholder for a container's address: the node that will run the container. */
  public static final String HOST = "#uname";

  private final BundleSpec bundle;

  public BundleElements(BundleSpec bundle) {
    this.bundle = bundle;
  }

  static Stream<Element> outside(BundleSpec bundle) {
    BundleElements parts = new BundleElements(bundle);
    return IntStream.range(0, bundle.replicas())
        .boxed()
        .flatMap(i -> Stream.concat(parts.address(i).stream(), Stream.of(parts.container(i))));
  }

  /** Returns the resource for the replica's IP address, or empty if the bundle has no addresses. */
  public Optional<Element> address(int replica) {
    return bundle
        .address(replica)
        .map(address -> {
          Map<String, String> parameters = new LinkedHashMap<>();
          parameters.put("ip", address);
          bundle.network().attribute("host-interface").ifPresent(nic -> parameters.put("nic", nic));
          parameters.put("cidr_netmask", bundle.network().attribute("host-netmask", "32"));
          return watched(bundle.id() + "-ip-" + address, "IPaddr2", parameters);
        });
  }

  public Element container(int replica) {
    ContainerLaunchOptions options = new ContainerLaunchOptions(bundle, replica);
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("image", bundle.engine().attribute("image", ""));
    parameters.put("allow_pull", "true");
    parameters.put("force_kill", "false");
    parameters.put("reuse", "false");
    parameters.put("run_opts", options.text());
    parameters.put("mount_points", options.folders());
    Optional<String> command = bundle.engine().attribute("run-command");
    if (bundle.content().isPresent()) {
      parameters.put("run_cmd", command.orElse("/usr/sbin/pacemaker-remoted"));
    } else {
      command.ifPresent(c -> parameters.put("run_cmd", c));
    }
    // Only check that the container is alive. The resource inside has its own monitor.
    parameters.put("monitor_cmd", "/bin/true");
    return watched(bundle.containerName(replica), bundle.engine().name(), parameters);
  }

  private static Element watched(String id, String type, Map<String, String> parameters) {
    return Element.builder("primitive")
        .attribute("id", id)
        .attribute("class", "ocf")
        .attribute("provider", "heartbeat")
        .attribute("type", type)
        .child(NvPair.set(SetKind.PARAMETERS, id + "-attributes", parameters))
        .child(
            Element.builder("operations")
                .child(
                    Element.of(
                        "op", "id", id + "-monitor-60s", "name", "monitor", "interval", "60s"))
                .build())
        .build();
  }

  public Element connection(int replica) {
    return ImplicitResources.connection(
        bundle.nodeName(replica),
        "",
        ImmutableMap.of("internal_rsc", "true", "container", bundle.containerName(replica)),
        ImmutableMap.of(
            "addr", bundle.address(replica).orElse(HOST), "port", bundle.controlPort()));
  }

  /** Wraps the bundle's inner resource in a clone that has one instance per container. */
  public Element clone(Element content) {
    boolean promotable = bundle.promotedMax() > 0;
    String id = bundle.id() + (promotable ? "-master" : "-clone");
    Map<String, String> meta = new LinkedHashMap<>();
    meta.put("ordered", "true");
    meta.put("clone-max", Integer.toString(bundle.replicas()));
    meta.put("clone-node-max", Integer.toString(bundle.perHost()));
    meta.put("globally-unique", Boolean.toString(bundle.perHost() > 1));
    if (promotable) {
      meta.put("promotable", "true");
      meta.put("promoted-max", Integer.toString(bundle.promotedMax()));
    }
    return Element.builder("clone")
        .attribute("id", id)
        .child(NvPair.set(SetKind.OPTIONS, id + "-meta", meta))
        .child(content)
        .build();
  }
}
