package io.systole.admin.edits;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.AgentDefaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses malformed IP addresses in parameters. Agent metadata has no address type, so the
 * parameter's name decides which values are checked. Host names are accepted.
 */
final class IpParameterValidator {

  private static final String NETMASK = "cidr_netmask";

  /** The names of parameters that take only IP addresses. */
  private static final String OF_ADDRESSES =
      "(.*_)?(v?ip|ip_?addr(ess)?|ipv6addr)|gateway|broadcast";

  /** Names of parameters that take an IP address, or something else such as a port or a URL. */
  private static final String MAY_BE_ADDRESSES = "(.*_)?(addr|address|host|hostname)";

  private IpParameterValidator() {}

  static void check(AgentDefaults resource, Map<String, String> parameters) throws AdminException {
    for (Map.Entry<String, String> pair : parameters.entrySet()) {
      Optional<String> remedy = mistake(resource, pair.getKey(), pair.getValue());
      if (remedy.isPresent()) {
        throw new AdminException(
            Kind.INVALID_PARAMETER,
            "'"
                + pair.getValue()
                + "' is no "
                + (pair.getKey().equals(NETMASK) ? "netmask" : "IP address"),
            remedy.get() + " --force accepts it.");
      }
    }
  }

  private static Optional<String> mistake(AgentDefaults resource, String name, String value) {
    if (name.equals(NETMASK)) {
      boolean length = value.matches("\\d{0,3}") && Integer.parseInt("0" + value) <= 128;
      return Optional.of("Write the length of the prefix, as in 24.")
          .filter(_ -> !length && !isFourNumbers(value));
    }
    boolean certain = name.matches(OF_ADDRESSES);
    if (!certain && !name.matches(MAY_BE_ADDRESSES)) {
      return Optional.empty();
    }
    String address = value.replaceFirst("/[\\d.]*$", "");
    if (isWrongVersion4(address)) {
      return Optional.of("Write four numbers with dots. Each of its four numbers is at most 255.");
    }
    if (!certain) {
      return Optional.empty();
    }
    if (address.matches("\\p{Alnum}*(:\\p{Alnum}*){2,20}")
        && !InetAddresses.isInetAddress(address)) {
      return Optional.of("Write eight groups of hexadecimal digits, or fewer with one '::'.");
    }
    boolean hasMask = resource.knows(NETMASK);
    if (!address.equals(value) && (hasMask || takesNoNetwork(resource, name))) {
      return Optional.of(
          hasMask
              ? "Write "
                  + name
                  + "="
                  + address
                  + " "
                  + NETMASK
                  + "="
                  + value.substring(address.length() + 1)
                  + "."
              : "Leave out the length of the prefix.");
    }
    return Optional.of("Write one address, without a port.")
        .filter(_ -> hasMask && value.matches("(\\d+\\.){3}\\d+[:,; ].*"));
  }

  /**
   * Whether the parameter forbids a prefix length such as {@code /24}. This is known only for the
   * agents in the packages resource-agents and fence-agents.
   */
  private static boolean takesNoNetwork(AgentDefaults resource, String name) {
    return (resource.agent().isFenceDevice() || resource.agent().provider().equals("heartbeat"))
        && !List.of("portblock", "ipsec").contains(resource.agent().type())
        && !name.equals("alias_ip");
  }

  /** Whether a value is a mistyped IPv4 address: bad dotted numbers, or O or l for a digit. */
  private static boolean isWrongVersion4(String value) {
    boolean numeric = value.matches("[\\d.,; ]+") && value.replaceAll("\\d", "").length() > 1;
    boolean slip =
        value.matches("[\\dOolI]{1,3}(\\.[\\dOolI]{1,3}){3}") && value.matches(".*\\d.*");
    return (numeric || slip)
        && !Splitter.onPattern("[,;] ?| ")
            .splitToStream(value)
            .allMatch(IpParameterValidator::isFourNumbers);
  }

  private static boolean isFourNumbers(String value) {
    return value.matches("\\d{1,3}(\\.\\d{1,3}){3}")
        && Splitter.on('.').splitToStream(value).allMatch(part -> Integer.parseInt(part) <= 255);
  }
}
