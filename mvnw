#!/usr/bin/env bash
# Runs the Maven that .mvn/wrapper/maven-wrapper.properties names, and fetches it the first time.
#
# The repository to fetch from is the first of: MVNW_REPOURL, the mirror of Maven Central in the
# user's settings.xml. Without either, the Maven on PATH runs.
# Why no address stands here: docs/adr/0006-maven-without-an-address.md
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/ci/lib.sh"

property() {
  sed -n "s/^$1=//p" "$top/.mvn/wrapper/maven-wrapper.properties"
}

# Prints the address of a repository, or nothing.
repository() {
  local settings="${MAVEN_USER_HOME:-$HOME/.m2}/settings.xml"
  if [ -n "${MVNW_REPOURL:-}" ]; then
    printf '%s\n' "${MVNW_REPOURL%/}"
  elif [ -f "$settings" ]; then
    tr -d '\n' <"$settings" | sed 's/<!--/\n<!--/g; s/-->/-->\n/g' | grep -v '^<!--' | tr -d '\n' |
      sed 's/<mirror>/\n&/g' | grep -E '<mirrorOf>[^<]*(central|\*)[^<]*</mirrorOf>' |
      grep -v '<blocked>true' | sed -n 's/.*<url>\([^<]*\)<\/url>.*/\1/p' | head -n 1 | sed 's/\/$//'
  fi
}

download() {
  if command -v curl >/dev/null; then
    curl -fsSL --retry 3 -o "$2" "$1"
  elif command -v wget >/dev/null; then
    wget -q -O "$2" "$1"
  else
    die "mvnw fetches Maven by curl or wget and finds neither: install one of them, or Maven."
  fi
}

# Fetches the distribution from repository $1 into folder $2.
fetch() {
  local path url
  path=$(property distributionPath)
  url="$1/$path"
  work=$(mktemp -d)
  trap 'rm -rf "${work:?}"' EXIT
  say "fetching Maven from $url"
  download "$url" "$work/maven.tar.gz" || die "could not fetch $url: check MVNW_REPOURL and the network."
  printf '%s  %s\n' "$(property distributionSha512)" "$work/maven.tar.gz" | sha512sum -c --quiet - ||
    die "what $url gave is not the Maven that .mvn/wrapper/maven-wrapper.properties names; nothing was run."
  mkdir "$work/maven"
  tar -xzf "$work/maven.tar.gz" -C "$work/maven" --strip-components=1
  mkdir -p "$(dirname "$2")"
  mv -T "$work/maven" "$2" 2>/dev/null || [ -x "$2/bin/mvn" ] || die "could not put Maven into $2."
  rm -rf "$work"
}

home="${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/systole/$(basename "$(property distributionPath)" .tar.gz)"
if [ ! -x "$home/bin/mvn" ]; then
  from=$(repository || true)
  if [ -n "$from" ]; then
    fetch "$from" "$home"
  elif command -v mvn >/dev/null; then
    need_jdk
    exec mvn "$@"
  else
    die "Systole is built with Maven: install Maven 3.10 or later, or set MVNW_REPOURL to the address" \
      "of a Maven repository (Maven Central or a mirror of it) from which mvnw may fetch it."
  fi
fi
need_jdk
exec "$home/bin/mvn" "$@"
