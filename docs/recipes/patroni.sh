#!/bin/sh
# PostgreSQL with Patroni on two nodes, and an address that follows the primary.
# The steps are in /usr/share/doc/systole/recipes/patroni.md.
set -e

# Patroni chooses the primary. The cluster keeps Patroni running, and fences a lost node.
systole resource create db systemd:patroni --op 'monitor interval=10s timeout=100s' \
  --op 'stop timeout=150s' --clone

# It sets the attribute db-leader to 1 on the node of the primary, and to 0 on the other.
systole resource create db-leader systemd:db-leader --op 'monitor interval=10s timeout=100s' --clone

# With a full disk, Patroni would try its promotion for ever. So the database leaves such a node.
systole resource create db-space ocf:pacemaker:SysInfo disks=/var/lib/postgresql/15 \
  min_disk_free=200M --op 'monitor interval=10s timeout=20s' --clone \
  --meta allow-unhealthy-nodes=true
systole options set node-health-strategy=migrate-on-red

systole resource create db-address ocf:heartbeat:IPaddr2 ip=192.0.2.100
# A preference and not a ban: after a lost node, the address starts while Patroni promotes.
systole constraint add location db-address --rule 'db-leader eq 1' score=INFINITY \
  id=db-address-with-leader
