<examples>
  <pacemaker-result api-version="2.30" request="crm_node --output-as=xml -l">
    <nodes>
      <node id="1" name="node1" state="member"/>
      <node id="2" name="node2" state="lost"/>
    </nodes>
    <status code="0" message="OK"/>
  </pacemaker-result>
</examples>
