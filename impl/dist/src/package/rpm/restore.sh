#!/bin/sh
# Puts back what the removal of Pacemaker's RPMs has taken: the start at boot, and the variables for agents.
set -e
if [ -e /run/systole-was-enabled ]; then
  systemctl --quiet enable systole.service
  rm /run/systole-was-enabled
fi
if [ -e /etc/sysconfig/pacemaker.rpmsave ] && [ ! -e /etc/sysconfig/pacemaker ]; then
  mv /etc/sysconfig/pacemaker.rpmsave /etc/sysconfig/pacemaker
fi
