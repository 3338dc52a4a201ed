<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1" execution-date="1767225800">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2">
        <instance_attributes id="scores"><nvpair id="score" name="master-cache" value="5"/></instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="db" class="ocf" provider="test" type="slow"/>
      <primitive id="web" class="ocf" provider="test" type="slow"/>
      <primitive id="vm" class="ocf" provider="test" type="slow"/>
      <clone id="caches">
        <meta_attributes id="caches-meta"><nvpair id="promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="cache" class="ocf" provider="test" type="slow"/>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="db-node" rsc="db" node="node2" score="100"/>
      <rsc_location id="vm-node" rsc="vm" node="node2" score="100"/>
      <rsc_order id="db-web" first="db" then="web"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="db_last_0" operation="monitor" interval="0" transition-key="1:1:7:dc" call-id="1" rc-code="7" op-status="0"/>
        </lrm_resource>
        <lrm_resource id="web" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="web_last_0" operation="monitor" interval="0" transition-key="1:1:7:dc" call-id="1" rc-code="7" op-status="0"/>
        </lrm_resource>
        <lrm_resource id="vm" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="vm_last_0" operation="start" interval="0" transition-key="1:1:0:dc" call-id="1" rc-code="0" op-status="0"
            op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
        </lrm_resource>
        <lrm_resource id="cache" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="cache_last_0" operation="start" interval="0" transition-key="1:1:0:dc" call-id="1" rc-code="0" op-status="0"
            op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="db_last_0" operation="monitor" interval="0" transition-key="2:1:7:dc" call-id="1" rc-code="7" op-status="0"/>
        </lrm_resource>
        <lrm_resource id="web" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="web_last_0" operation="monitor" interval="0" transition-key="2:1:7:dc" call-id="1" rc-code="7" op-status="0"/>
        </lrm_resource>
        <lrm_resource id="vm" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="vm_last_0" operation="monitor" interval="0" transition-key="2:1:7:dc" call-id="1" rc-code="7" op-status="0"/>
        </lrm_resource>
        <lrm_resource id="cache" class="ocf" provider="test" type="slow">
          <lrm_rsc_op id="cache_last_0" operation="start" interval="0" transition-key="2:1:0:dc" call-id="1" rc-code="0" op-status="0"
            op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <ledger>
      <intent id="1:2:0:dc" resource="db" agent-class="ocf" agent-provider="test" agent-type="slow" task="start"
        node="node2" performer="node2" stage="open" since="1767225600" timeout="600000" meta="plain"/>
      <intent id="2:2:0:dc" resource="vm" agent-class="ocf" agent-provider="test" agent-type="slow" task="migrate_to"
        node="node1" performer="node1" stage="open" since="1767225600" timeout="600000" meta="ends"/>
      <intent id="3:2:0:dc" resource="cache" agent-class="ocf" agent-provider="test" agent-type="slow" task="promote"
        node="node2" performer="node2" stage="open" since="1767225600" timeout="600000" meta="plain"/>
      <intent_meta id="plain" record_pending="true"/>
      <intent_meta id="ends" migrate_source="node1" migrate_target="node2"/>
    </ledger>
  </status>
</cib>
