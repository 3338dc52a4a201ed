#!/bin/sh
# Runs after the RPM was removed ($1 is 0) or replaced.
set -e
if [ "$1" = 0 ] && command -v semodule >/dev/null && semodule --list-modules 2>/dev/null | grep -qx systole; then
  semodule --priority=200 --remove=systole
fi
[ ! -d /run/systemd/system ] || systemctl daemon-reload
