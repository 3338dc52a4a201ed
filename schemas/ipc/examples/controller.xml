<examples>
  <request id="1"><controller-state/></request>
  <reply id="1" status="ok"><controller-state node="node1" role="dc" dc="node1" quorate="true" election="idle" phase="confirmed" stage="transition" epoch="4" coordinator="node1"><node name="node1" member="true" phase="confirmed"/><node name="node2" member="true" phase="confirmed"/><transition number="2" actions="5" confirmed="3" started="1" failed="0" reason="" wanted="the CIB changed"/></controller-state></reply>
  <request id="2"><leave/></request>
  <reply id="2" status="ok"><left/></reply>
  <request id="3"><subscribe/></request>
  <reply id="3" status="ok"><subscribed/></reply>
  <event><own-fencing reaction="stop" reason="the cluster has fenced this node (reboot)"/></event>
  <request id="4"><alert-results/></request>
  <reply id="4" status="ok"><alert-results><alert-result alert="log" recipient="/var/log/cluster-events" kind="resource" sequence="12" finished="1767225600" status="ok" took-millis="15"/></alert-results></reply>
  <request id="5"><alert-test alert="mail"/></request>
  <reply id="5" status="ok"><alert-results><alert-result alert="mail" recipient="admin@example.com" kind="node" sequence="13" finished="1767225605" status="failed" took-millis="40" reason="the agent ended with exit status 1"><errors>sendmail: command not found</errors></alert-result></alert-results></reply>
  <request id="6"><ask-nodes><journal from-millis="1767222000000" to-millis="1767225600000"/><node name="node1"/><node name="node2"/></ask-nodes></request>
  <reply id="6" status="ok"><answers><answer node="node1" received-millis="1767225600020"><journal more="false"><entry id="node1-controller-1767225000000-7" time="1767225000000" node="node1" role="controller"><fencing-requested target="node2" action="reboot"/></entry></journal></answer><answer node="node2" received-millis="1767225600001"><no-answer reason="it is no member of the cluster now"/></answer></answers></reply>
  <request id="16"><ask-nodes><snapshots limit="1" subject="db"><span from-millis="0" to-millis="1767225600000"/></snapshots><node name="node1"/></ask-nodes></request>
  <reply id="16" status="ok"><answers><answer node="node1" received-millis="1767225600020"><snapshots><summary now="1767225000" version="0.14.3" dc="node1" quorate="true" graph="5f0e" omitted="0" file="pe-warn-17-1767225000120-2311.v1.gz"><member name="node1"/><decision text="Move db ( node2 -&gt; node1 )" goal="db Started node1"><subject name="db"/></decision></summary></snapshots></answer></answers></reply>
  <request id="17"><ask-agents><validations><validate rsc="ip" provider="heartbeat" type="IPaddr2" host="node1"><attributes ip="192.0.2.11"/></validate></validations><node name="node1"/></ask-agents></request>
  <reply id="17" status="ok"><answers><answer node="node1" received-millis="1767225600020"><validation-results><validated rc-code="0" reason=""/></validation-results></answer></answers></reply>
</examples>
