#!/bin/sh
# shellcheck disable=SC1010 # "then" is a word of the order constraints
# PostgreSQL on two nodes, with synchronous replication and an address that follows the primary.
# The steps are in /usr/share/doc/systole/recipes/postgresql.md.
set -e

# The primary's monitor also manages the replica, so its interval is short.
systole resource create db ocf:heartbeat:pgsql rep_mode=sync 'node_list=node1 node2' \
  master_ip=192.0.2.100 repuser=replicator restore_command=false \
  pgctl=/usr/lib/postgresql/15/bin/pg_ctl psql=/usr/lib/postgresql/15/bin/psql \
  pgdata=/var/lib/postgresql/15/main config=/etc/postgresql/15/main/postgresql.conf \
  socketdir=/var/run/postgresql tmpdir=/var/lib/postgresql/agent \
  logfile=/var/log/postgresql/postgresql-15-main.log \
  --op 'monitor interval=6s timeout=60s max-fail-ignore=1' \
  --op 'monitor interval=5s timeout=60s role=Promoted max-fail-ignore=1' \
  --promotable --meta notify=true --meta migration-threshold=1 \
  --meta runbook=/usr/share/doc/systole/recipes/postgresql.md

systole resource create db-address ocf:heartbeat:IPaddr2 ip=192.0.2.100
systole constraint add colocation db-address with db-clone with-rsc-role=Promoted
systole constraint add order db-clone then db-address first-action=promote then-action=start \
  symmetrical=false id=db-address-after-promotion
# A primary that stops needs the address to send its last changes to the replica.
systole constraint add order db-clone then db-address first-action=demote then-action=stop \
  kind=Optional symmetrical=false id=db-address-until-demotion
