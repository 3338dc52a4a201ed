#!/bin/sh
# HAProxy on a floating address, on a node that reaches the gateway.
# The steps are in /usr/share/doc/systole/recipes/haproxy.md.
set -e

# Each node pings the gateway, and sets its attribute pingd to 1000 or 0.
systole resource create gateway ocf:pacemaker:ping host_list=192.0.2.254 multiplier=1000 \
  attempts=2 timeout=1 dampen=15s --op 'monitor interval=5s timeout=60s' --clone

systole resource create proxy-address ocf:heartbeat:IPaddr2 ip=192.0.2.100 --group proxy
systole resource create proxy-server systemd:haproxy --op 'monitor interval=5s timeout=100s' \
  --group proxy

# A preference and not a ban: if no node reaches the gateway, the proxy stays where it is.
systole constraint add location proxy --rule 'defined pingd' score-attribute=pingd id=proxy-gateway
