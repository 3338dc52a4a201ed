#!/bin/sh
# Runs before the package is removed or replaced. For a removal $1 is `remove` (dpkg) or 0 (rpm).
set -e
case $1 in
remove | 0)
  if [ -d /run/systemd/system ]; then
    systemctl disable --now systole.service systole-remote.service systole-metrics.service systole-console.service systole-fence-test.timer
  fi
  /usr/lib/systole/libexec/shared-paths release
  rm -rf /usr/lib/systole/archive /usr/lib/systole/java
  ;;
esac
