#!/bin/sh
# Runs when the files of the package are the new ones, and the old ones are gone.
set -e
/usr/lib/systole/libexec/renew-java
