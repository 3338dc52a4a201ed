<examples>
  <pacemaker-result api-version="2.30" request="crm_resource -W -r db --output-as=xml">
    <nodes resource="db"><node state="promoted">node1</node></nodes>
    <status code="0" message="OK"/>
  </pacemaker-result>
</examples>
