<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Systole</short>
  <description>Between cluster nodes: heartbeats, the eight links of Corosync, and the replicas of the store.</description>
  <port protocol="udp" port="5404"/>
  <port protocol="udp" port="5405-5412"/>
  <port protocol="tcp" port="7632"/>
</service>
