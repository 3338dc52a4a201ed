#!/bin/sh
# shellcheck disable=SC1010 # "then" is a word of the order constraints
# MariaDB Galera on three nodes, with an address on one of them.
# The steps are in /usr/share/doc/systole/recipes/galera.md.
set -e

# A promoted instance is a running server. An unpromoted one has only reported its last transaction.
# A promotion may copy the whole database, so its timeout has to allow for that.
systole resource create db ocf:heartbeat:galera wsrep_cluster_address=gcomm://node1,node2,node3 \
  check_user=root --op 'promote timeout=600s' \
  --op 'monitor interval=11s timeout=60s' --op 'monitor interval=10s timeout=60s role=Promoted' \
  --promotable --meta promoted-max=3

systole resource create db-address ocf:heartbeat:IPaddr2 ip=192.0.2.100
systole constraint add colocation db-address with db-clone with-rsc-role=Promoted
systole constraint add order db-clone then db-address first-action=promote then-action=start
