<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="systole-revert">
        <nvpair id="r1" name="systole-revert-deadline" value="1767225660"/>
        <nvpair id="r2" name="systole-revert-services" value="web"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="m"><nvpair id="t" name="migration-threshold" value="3"/></meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="cli-ban-web-on-n2" rsc="web" node="n2" score="-INFINITY"/>
      <rsc_ticket id="needs-site" rsc="web" ticket="site"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="s1">
          <nvpair id="f" name="fail-count-web#monitor_10000" value="2"/>
          <nvpair id="l" name="last-failure-web#monitor_10000" value="1767225600"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
