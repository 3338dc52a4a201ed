#!/bin/sh
# Runs after our package with the name pacemaker was installed. This also puts its pin in place.
set -e
/usr/lib/systole/libexec/shared-paths claim
