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
</examples>
