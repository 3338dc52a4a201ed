package io.systole.admin.agents;

import io.systole.agents.AgentMetadata;
import io.systole.xml.XmlException;

/** The metadata of {@code ocf:pacemaker:remote}, which is built into the executor. */
public final class RemoteConnectionMetadata {

  public static final String METADATA =
      """
      <resource-agent name="remote" version="1.0">
        <version>1.1</version>
        <longdesc lang="en">The id of the resource is the name of the node.</longdesc>
        <shortdesc lang="en">The connection to a remote node</shortdesc>
        <parameters>
          <parameter name="server" unique-group="address">
            <longdesc lang="en">It must be reachable from each cluster node.</longdesc>
            <shortdesc lang="en">The node's address or host name; by default its name</shortdesc>
            <content type="string"/>
          </parameter>
          <parameter name="port" unique-group="address">
            <longdesc lang="en">The node's executor listens there.</longdesc>
            <shortdesc lang="en">The node's TCP port</shortdesc>
            <content type="integer" default="3121"/>
          </parameter>
          <parameter name="reconnect_interval" reloadable="1">
            <longdesc lang="en">With 0 it is connected at once, after any fencing.</longdesc>
            <shortdesc lang="en">The pause before a lost node is connected again</shortdesc>
            <content type="string" default="0"/>
          </parameter>
        </parameters>
        <actions>
          <action name="start" timeout="60s"/>
          <action name="stop" timeout="60s"/>
          <action name="monitor" timeout="30s" interval="10s"/>
          <action name="migrate_to" timeout="60s"/>
          <action name="migrate_from" timeout="60s"/>
          <action name="reload" timeout="60s"/>
          <action name="reload-agent" timeout="60s"/>
          <action name="meta-data" timeout="5s"/>
        </actions>
      </resource-agent>
      """;

  private RemoteConnectionMetadata() {}

  static AgentMetadata metadata() {
    try {
      return AgentMetadata.parse(METADATA);
    } catch (XmlException e) {
      throw new IllegalStateException(e);
    }
  }
}
