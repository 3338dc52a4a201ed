<examples>
  <request id="1"><grant seconds="20"/></request>
  <reply id="1" status="ok"><lease lease="77" seconds="20"/></reply>
  <request id="2"><put key="L2E=" value="b25l" lease="77" if-changed="0"/></request>
  <reply id="2" status="ok"><written revision="2" done="true"/></reply>
  <request id="3"><get key="Lw==" prefix="true"/></request>
  <reply id="3" status="ok"><entries revision="2"><entry key="L2E=" value="b25l" created="2" changed="2"/></entries></reply>
  <request id="4"><changes key="L2E=" after="2" wait="5000"/></request>
  <request id="5"><renew lease="77"/></request>
  <request id="6"><delete key="L2E="/></request>
  <request id="7"><revoke lease="77"/></request>
  <request id="8"><store-status/></request>
  <reply id="8" status="ok">
    <store revision="2" keys="1" leases="1" bytes="261" max-bytes="268435456" history-bytes="642" leader="node1">
      <replica node="node1" standing="in" term="1" index="3" revision="2" lag="0" bytes="261"/>
    </store>
  </reply>
  <request id="9"><store-usage/></request>
  <reply id="9" status="ok">
    <usage><application prefix="" bytes="133" max-bytes="0" history-bytes="642"/><held key="L2E=" seconds="20"/></usage>
  </reply>
  <request id="10"><accept/></request>
  <reply id="10" status="ok"><jumped revision="1798675200000000"/></reply>
  <request id="11"><snapshot/></request>
  <reply id="11" status="ok"><piece data="c3lzdG9sZSBzbmFwc2hvdCAxCg==" last="false"/></reply>
  <request id="12"><next-piece/></request>
  <request id="13"><restore-part data="EgIIATAB"/></request>
  <request id="14"><restore/></request>
</examples>
