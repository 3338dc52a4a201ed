<examples>
  <pacemaker-result api-version="2.30" request="stonith_admin">
    <list name="Registered fence devices" count="1"><item>power</item></list>
    <status code="0" message="OK"/>
  </pacemaker-result>
  <pacemaker-result api-version="2.30" request="stonith_admin">
    <list name="Fencing history" count="1">
      <fence_event action="off" target="node2" client="stonith_admin (root)" origin="node1" status="success" exit-reason="confirmed by an administrator" delegate="node1" completed="2026-01-01 00:00:03Z"/>
    </list>
    <status code="0" message="OK"/>
  </pacemaker-result>
  <pacemaker-result api-version="2.30" request="stonith_admin">
    <last-fenced target="node2" when="2026-01-01 00:00:03Z"/>
    <status code="0" message="OK"/>
  </pacemaker-result>
  <pacemaker-result api-version="2.30" request="stonith_admin">
    <validate agent="fence_apc" valid="false"><command code="1"><output source="stderr">ip is missing</output></command></validate>
    <status code="1" message="Error occurred"/>
  </pacemaker-result>
</examples>
