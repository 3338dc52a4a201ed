<examples>
  <request id="1"><schedule now="1767225600"><cib admin_epoch="1" epoch="13" num_updates="0" validate-with="pacemaker-4.0"><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib></schedule></request>
  <reply id="1" status="ok"><transition_graph cluster-delay="60s" transition_id="0"/></reply>
  <request id="2"><command><argument value="Y3JtX25vZGU="/><argument value="LW4="/><variable name="SYSTOLE_CONFIG" value="L2V0Yy9zeXN0b2xlL3N5c3RvbGUueG1s"/><variable name="SYSTOLE_HOME" value="L3Vzci9saWIvc3lzdG9sZQ=="/></command></request>
  <reply id="2" status="ok"><ran exit="0" out="bm9kZTEK" err=""/></reply>
  <reply id="3" status="ok"><declined/></reply>
</examples>
