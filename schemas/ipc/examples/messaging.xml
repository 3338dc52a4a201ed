<examples>
  <request id="1"><join group="cib" stay="1"/></request>
  <reply id="1" status="ok"><ok/></reply>
  <event><view group="cib" stay="1" number="3" creator="node1" quorum="2" quorate="true"><node name="node1" member="true"/><node name="node2" member="false"/></view></event>
  <request id="2"><multicast group="cib" stay="1"><persisted epoch="12"/></multicast></request>
  <event><message group="cib" stay="1" sender="node1"><persisted epoch="12"/></message></event>
  <event><probe/></event>
  <request id="3"><alive/></request>
  <request id="4"><messaging-state/></request>
  <reply id="4" status="ok"><messaging-state number="3" creator="node1" quorum="2" quorate="true" node="node1"><node name="node1" member="true"/><node name="node2" member="true"/><stranger name="node9"/></messaging-state></reply>
  <request id="6"><expel number="3" creator="node1" quorum="1" quorate="true"><node name="node1" member="true"/><node name="node2" member="true"/><lost name="node2"/></expel></request>
  <request id="5"><leave group="cib" stay="1"/></request>
  <event><disconnected group="cib" stay="1" reason="the channel was closed"/></event>
</examples>
