#!/bin/sh
# Runs after dpkg has removed the package. What a takeover has kept of Pacemaker stays.
set -e
[ "$1" != purge ] || rm -rf /var/lib/systole /var/log/systole /var/cache/systole /etc/systole
[ ! -d /run/systemd/system ] || systemctl daemon-reload
