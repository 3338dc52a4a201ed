<examples>
  <systole-result api-version="1.0" request="options">
    <options>
      <option kind="cluster" name="fencing-reaction" type="select" default="stop" since="2.0.3" advised-against="false" obeyed="true">
        <older-name name="fence-reaction"/>
        <choice value="stop"/>
        <choice value="panic"/>
        <meaning>The reaction of a running node that learns that it was fenced.</meaning>
      </option>
      <option kind="resource" name="clone-max" type="integer" default-in-words="the number of nodes, at least 1" least="0" since="1.0" advised-against="false" obeyed="true">
        <meaning>Of a clone: how many instances there are.</meaning>
      </option>
    </options>
    <status code="0" message="OK"/>
  </systole-result>
</examples>
