<examples>
  <pacemaker-result api-version="2.30" request="crm_shadow --which --output-as=xml">
    <shadow instance="try"/>
    <status code="0" message="OK"/>
  </pacemaker-result>
</examples>
