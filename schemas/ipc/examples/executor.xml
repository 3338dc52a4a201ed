<examples>
  <request id="1"><execute epoch="4" coordinator="node1"><rsc_op id="7" operation="start" operation_key="ip_start_0" transition-key="7:2:0:3b5d5c3712955042212316173ccf37be"><primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/><attributes CRM_meta_timeout="20000" ip="192.0.2.10"/></rsc_op></execute></request>
  <reply id="1" status="ok"><accepted/></reply>
  <reply id="2" status="error" code="stale-epoch" reason="the order is of epoch 3 of node2, and epoch 4@node1 was seen" remedy="the coordinator was replaced; it has to join again"/>
  <request id="3"><cancel epoch="4" coordinator="node1" rsc="ip" operation="monitor" interval="10000"/></request>
  <reply id="3" status="ok"><cancelled/></reply>
  <request id="4"><history/></request>
  <request id="5"><subscribe/></request>
  <reply id="4" status="ok"><lrm_resources><lrm_resource id="ip" class="ocf" provider="heartbeat" type="IPaddr2"><lrm_rsc_op id="ip_last_0" operation="start" operation_key="ip_start_0" rc-code="0"/></lrm_resource></lrm_resources></reply>
  <request id="6"><executor-state/></request>
  <reply id="6" status="ok"><executor-state running="1" waiting="0" limit="4" resources="3" active="1" due="0" epoch="4" coordinator="node1"/></reply>
  <request id="7"><finish/></request>
  <reply id="7" status="ok"><finished/></reply>
  <request id="8"><forget-failure rsc="ip" call-id="11" last-rc-change="1767225540"/></request>
  <reply id="8" status="ok"><failure-forgotten/></reply>
  <event><executed rsc="ip" operation="start" interval="0" transition-key="7:2:0:3b5d5c3712955042212316173ccf37be" call-id="12" exec-time="61" queue-time="0" last-rc-change="1767225600" rc-code="0" op-status="0" exit-reason=""><lrm_resource id="ip" class="ocf" provider="heartbeat" type="IPaddr2"><lrm_rsc_op id="ip_last_0" operation="start" operation_key="ip_start_0" rc-code="0"/></lrm_resource><errors dropped="0">Adding address 192.0.2.10</errors></executed></event>
  <event><executed rsc="ip" operation="delete" interval="0" transition-key="9:3:0:3b5d5c3712955042212316173ccf37be" rc-code="0" op-status="0" exit-reason=""/></event>
  <request id="9"><pause-timeout rsc="db"/></request>
  <reply id="9" status="ok"><timeout-paused operation="monitor"/></reply>
  <request id="10"><set-watches><primitive id="db"/></set-watches></request>
  <reply id="10" status="ok"><accepted/></reply>
  <request id="11"><watches><primitive id="db"/></watches></request>
  <reply id="11" status="ok"><watch-list><watch node="node1" rsc="db" subject="process 812 (postgres)"/></watch-list></reply>
  <request id="20"><validate rsc="db" provider="heartbeat" type="pgsql" host="node1"><attributes pgdata="/srv/dat"/></validate></request>
  <reply id="20" status="ok"><validated rc-code="5" reason="Configuration file /srv/dat/postgresql.conf doesn't exist"/></reply>
  <event><hiccup failures="1" limit="2"><executed rsc="db" operation="monitor" interval="10000" transition-key="8:2:0:3b5d5c3712955042212316173ccf37be" call-id="13" exec-time="20004" queue-time="0" last-rc-change="1767225700" rc-code="1" op-status="2" exit-reason="psql waited 19 s for an answer"/></hiccup></event>
  <request id="21"><agent-trace session="5f0c"><primitive id="db"/><node name="node1"/></agent-trace></request>
  <reply id="21" status="ok"><agent-traces><traced-calls node="node1"><traced-call rsc="db" operation="monitor" interval="10000" result="ok" exec-time="48" dropped="0">+ pgsql:2301: pgsql_monitor</traced-call></traced-calls></agent-traces></reply>
</examples>
