<examples>
  <request id="1"><query section="crm_config"/></request>
  <request id="2"><query section="" xpath="//nvpair[@name='standby']"/></request>
  <reply id="1" status="ok"><crm_config><cluster_property_set id="options"><nvpair id="options-quorum" name="no-quorum-policy" value="stop"/></cluster_property_set></crm_config></reply>
  <reply id="2" status="ok"><matches><match path="/cib/configuration/nodes/node[@id='1']/instance_attributes[@id='nodes-1']/nvpair[@id='nodes-1-standby']"><nvpair id="nodes-1-standby" name="standby" value="off"/></match></matches></reply>
  <request id="3"><change if-version="1.12.7"><modify section="crm_config" create="true"><cluster_property_set id="options"><nvpair id="options-quorum" name="no-quorum-policy" value="freeze"/></cluster_property_set></modify></change></request>
  <request id="4"><change dry-run="true"><create section="resources"><primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/></create><replace section="tags"><tags/></replace><delete section="constraints"><rsc_location id="old"/></delete></change></request>
  <request id="5"><change epoch="4" coordinator="node1"><patch><diff format="2"><version><source admin_epoch="1" epoch="12" num_updates="7"/><target admin_epoch="1" epoch="12" num_updates="8"/></version></diff></patch></change></request>
  <request id="6"><change><erase/><bump/></change></request>
  <reply id="3" status="ok"><changed version="1.13.0"/></reply>
  <request id="7"><subscribe/></request>
  <reply id="7" status="ok"><cib admin_epoch="1" epoch="13" num_updates="0" validate-with="pacemaker-4.0"><configuration/><status/></cib></reply>
  <event><cib-changed version="1.13.0" term="4" coordinator="node1"><cib admin_epoch="1" epoch="13" num_updates="0" validate-with="pacemaker-4.0"><configuration/><status/></cib></cib-changed></event>
  <request id="8"><state/></request>
  <reply id="8" status="ok"><cib-state synchronised="true" live="true" term="4" coordinator="node1" version="1.13.0" digest="0f3a9c55d2b14e708d4417f5c2a9be61" replicas="3@node1" seen="4" seen-coordinator="node1"/></reply>
  <event><cib-state synchronised="false" live="true" term="4" coordinator="node1" version="1.13.0" digest="0f3a9c55d2b14e708d4417f5c2a9be61" seen="5" seen-coordinator="node2"/></event>
  <event><round-refused epoch="5" coordinator="node2"/></event>
  <event><changes-held/></event>
  <event><disk-state fault="its disk does not store the CIB in time"/></event>
  <request id="9"><synchronise epoch="5" coordinator="node2" source="node1" replicas="4@node2" quorate="true"/></request>
  <reply id="9" status="ok"><synchronised version="1.13.0"/></reply>
  <request id="10"><subscribe patches="true"/></request>
  <event><cib-patched version="1.14.0" term="5" coordinator="node2"><diff format="2"><version><source admin_epoch="1" epoch="13" num_updates="0"/><target admin_epoch="1" epoch="14" num_updates="0"/></version><change operation="delete" path="/cib/configuration/tags"/></diff></cib-patched></event>
  <request id="11"><change user="anna"><delete xpath="//nvpair[@name='is-managed']" all="true"/></change></request>
  <request id="12"><history/></request>
  <reply id="12" status="ok"><cib-history><entry number="7" version="1.14.0" user="anna" node="node1" time="2026-11-26T10:00:00Z" changes="1"/></cib-history></reply>
  <request id="13"><history number="7"/></request>
  <reply id="13" status="ok"><entry number="7" version="1.14.0" user="anna" node="node1" time="2026-11-26T10:00:00Z" changes="1"><diff format="2"><version><source admin_epoch="1" epoch="13" num_updates="0"/><target admin_epoch="1" epoch="14" num_updates="0"/></version><change operation="delete" path="/cib/configuration/tags"/></diff><cib admin_epoch="1" epoch="14" num_updates="0"><configuration/><status/></cib></entry></reply>
  <request id="14"><permission user="anna" group="haclient" kind="write"><status><node_state uname="node2"/></status></permission></request>
  <reply id="14" status="ok"><permissions restricted="true"><part permitted="false"/></permissions></reply>
  <request id="30"><query children="false"><question><part type="Extent"/></question></query></request>
  <reply id="30" status="ok"><filtered-answer><part text="PART"/></filtered-answer></reply>
  <request id="15"><change-outcome/></request>
  <reply id="15" status="ok"><not-changed/></reply>
  <request id="16"><aside/></request>
  <reply id="16" status="ok"><set-aside count="0"/></reply>
  <request id="17"><dismiss-aside name="aside-0.14.0-b3950470.xml"/></request>
  <reply id="17" status="ok"><dismissed file="/var/lib/systole/cib/dismissed-0.14.0-b3950470.xml"/></reply>
  <event><notices waiting="monitor of db"/></event>
</examples>
