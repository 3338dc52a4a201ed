<examples>
  <pacemaker-result api-version="2.30" request="cibadmin -Q -o nodes --output-as=xml">
    <output>&lt;nodes/&gt;</output>
    <status code="0" message="OK"/>
  </pacemaker-result>
</examples>
