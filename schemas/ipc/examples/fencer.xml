<examples>
  <request id="1"><devices epoch="4" coordinator="node1"><device id="power" agent="fence_ipmilan" targets="" priority="0" verified="true"><param name="ip" value="192.0.2.20"/></device><level target="node2" index="1" devices="power"/></devices></request>
  <reply id="1" status="ok"><accepted/></reply>
  <request id="2"><fence target="node2" action="reboot" timeout-millis="60000"/></request>
  <request id="3"><fence target="node2" action="off" timeout-millis="60000" epoch="4" coordinator="node1"/></request>
  <reply id="2" status="ok"><fenced id="17@node1" target="node2" action="reboot" status="ok" client-node="node1" client="my-script" started="1767225600" reason="" executor="node3" finished="1767225603"/></reply>
  <request id="4"><fence-history/></request>
  <reply id="4" status="ok"><fence-operations><fenced id="18@node1" target="node2" action="off" status="pending" client-node="node1" client="controller" started="1767225700" epoch="4" coordinator="node1"/></fence-operations></reply>
  <request id="50"><valid-fencings/></request>
  <reply id="50" status="ok"><fencing-ages><fencing-age target="node2" action="reboot" began-millis="8200" ended-millis="5100" returned="false"/></fencing-ages></reply>
  <request id="5"><subscribe/></request>
  <reply id="5" status="ok"><subscribed/></reply>
  <request id="6"><register-devices><device id="spare" agent="fence_apc"><param name="ip" value="192.0.2.21"/></device><level target="node2" index="2" devices="spare"/></register-devices></request>
  <reply id="6" status="ok"><accepted/></reply>
  <request id="7"><fence-devices target="node2" node="node3"/></request>
  <reply id="7" status="ok"><known-devices node="node3"><fence-device id="power" agent="fence_ipmilan" targets="node2" runs-here="true" port="node2" delay-millis="0" longest-delay-millis="5000"><offer device="power" priority="0" verified="true" off-millis="65000" reboot-millis="65000"/></fence-device><fence-level devices="power"/></known-devices></reply>
  <request id="8"><test-device device="power" action="status" target="node2" node="node3" timeout-millis="20000"/></request>
  <reply id="8" status="ok"><device-tested device="power" action="status" status="ok" ended="done" exit-code="0" took-millis="310" reason=""><output>Status: ON</output></device-tested></reply>
  <request id="9"><deregister-devices><device id="spare"/><level target="node2" index="2"/></deregister-devices></request>
  <reply id="9" status="ok"><accepted/></reply>
  <request id="10"><clear-fence-history target="node2"/></request>
  <reply id="10" status="ok"><accepted/></reply>
  <event><fenced id="18@node1" target="node2" action="off" status="failed" client-node="node1" client="controller" started="1767225700" epoch="4" coordinator="node1" reason="no device" finished="1767225701"/></event>
  <reply id="39" status="ok"><known-devices node="node1"><watchdog-refusal id="two-node" targets="node1 node2" reason="watchdog fencing is refused (two-node): each of two nodes has quorum alone" remedy="use a fence device, or add a third vote"/></known-devices></reply>
  <request id="40"><watchdog-lease/></request>
  <reply id="40" status="ok"><lease status="granted" millis="7500"/></reply>
</examples>
