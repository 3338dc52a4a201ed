<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Systole console</short>
  <description>The web console and the HTTP API.</description>
  <port protocol="tcp" port="7631"/>
</service>
