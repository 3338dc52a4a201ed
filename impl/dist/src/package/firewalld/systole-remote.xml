<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Systole remote node</short>
  <description>Cluster nodes connect to this port of a remote node.</description>
  <port protocol="tcp" port="3121"/>
</service>
