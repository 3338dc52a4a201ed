#!/bin/sh
# Runs before the package that replaces Pacemaker is installed. The removal of Pacemaker will disable the unit.
set -e
if [ "$1" = 1 ] && systemctl --quiet is-enabled pacemaker.service 2>/dev/null; then
  touch /run/systole-was-enabled
fi
