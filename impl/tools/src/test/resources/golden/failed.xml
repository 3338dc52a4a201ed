<cib validate-with="pacemaker-3.5" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/></nodes>
    <resources><primitive id="db" class="ocf" provider="systole" type="Dummy"/></resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="systole" type="Dummy">
          <lrm_rsc_op id="db_last_failure_0" operation_key="db_start_0" operation="start" interval="0" call-id="2"
              rc-code="5" op-status="0" transition-key="1:1:0:x" exit-reason="ERROR: postgres is missing"/>
          <lrm_rsc_op id="db_last_0" operation_key="db_stop_0" operation="stop" interval="0" call-id="3"
              rc-code="0" op-status="0" transition-key="1:2:0:x"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
