#!/bin/sh
# Runs before the package that replaces Pacemaker is removed or replaced. For a removal $1 is `remove` (dpkg) or 0 (rpm).
set -e
case $1 in
remove | 0)
  /usr/lib/systole/libexec/unit-name systole
  rm -f /etc/apt/preferences.d/systole-pacemaker
  ;;
esac
