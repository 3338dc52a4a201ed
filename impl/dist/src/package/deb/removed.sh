#!/bin/sh
# Runs after dpkg has removed the package. What a takeover has kept of Pacemaker stays.
set -e
if [ "$1" = purge ]; then
  # The copies of the CIB for front ends would be the configuration of the next installation.
  if [ -e /var/lib/systole/cib/copy.digests ] && [ ! -e /var/lib/pacemaker/cib/cib.xml.sig ]; then
    rm -f /var/lib/pacemaker/cib/cib.xml /var/lib/pacemaker/cib/cib-*.raw
  fi
  rm -rf /var/lib/systole /var/log/systole /var/cache/systole /etc/systole
fi
[ ! -d /run/systemd/system ] || systemctl daemon-reload
