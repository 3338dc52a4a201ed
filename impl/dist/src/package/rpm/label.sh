#!/bin/sh
# Gives our files the types of Pacemaker's, where SELinux is set up.
set -e
if [ -e /etc/selinux/config ] && command -v semodule >/dev/null; then
  if semodule --priority=200 --install=/usr/share/selinux/packages/systole.cil; then
    restorecon -Ri /usr/lib/systole/bin /usr/lib/systemd/system/systole* /var/lib/systole /var/log/systole /run/systole ||
      echo "systole: its files have not got their SELinux types; run restorecon" >&2
  else
    echo "systole: the SELinux policy has refused the module systole; the daemons run without a type of their own" >&2
  fi
fi
