# shellcheck shell=bash disable=SC2154 # ci/package sets the variables
# The files of the package systole, as they are for every format.

readonly completions=usr/share/bash-completion/completions

# Lays the package out below $1.
lay_out() {
  local root=$1 home=$1/usr/lib/systole
  mkdir -p "$root/usr/lib"
  cp -r "$image" "$home"
  rm -rf "$home/archive"
  find "$home/lib/late/jni" "$home/lib/zstd/linux" -mindepth 1 -maxdepth 1 \
    ! -name "$processor-Linux" ! -name "$processor" ! -name "$architecture" -exec rm -r {} +
  chmod 644 "$home/bin/systole-jvm.sh" "$home"/agents/lib/*
  make_relay "$home/libexec/systole-relay"
  keep_earlier_library_paths "$home"
  [ -z "$bundled" ] || make_runtime "$home/runtime"
  link_commands "$root" "$home/rootfs"
  install -D -m 644 -t "$root/usr/lib/systemd/system" "$image"/units/*
  install -D -m 644 -t "$root/usr/lib/firewalld/services" "$parts"/firewalld/*
  install -D -m 644 -t "$root/etc/systole" "$parts/systole.xml.example"
  install -D -m 755 -t "$root/usr/share/systole/recipes" "$top"/docs/recipes/*.sh
  install -D -m 644 -t "$root/usr/share/systole" "$top/docs/operate/prometheus-rules.yml"
  write_documents "$root" "$home"
}

# A daemon opens a jar at first use, which may be after this package has replaced its own.
keep_earlier_library_paths() {
  local jar earlier
  # Releases up to ca69ddff look for lib/late in lib/posix. dpkg keeps a folder that a package turns into a link.
  cp -r --symbolic-link "$1/lib/late" "$1/lib/posix"
  find "$1/lib/posix" -type l -exec sh -c 'for link; do ln -sfr "$(readlink "$link")" "$link"; done' sh {} +
  # Up to 9cb55544, our own jars had this version in their names.
  for jar in "$1"/lib/systole-*.jar; do
    earlier=${jar%-[0-9]*}-0.1.0-SNAPSHOT.jar
    [ -e "$earlier" ] || ln -s "${jar##*/}" "$earlier"
  done
}

# What Pacemaker has too stays below $2; libexec/shared-paths links to it.
link_commands() {
  local root=$1 shared=$2 program name
  mkdir -p "$root/usr/bin" "$shared"/{usr/{bin,sbin},$completions}
  for program in "$image"/bin/*; do
    name=${program##*/}
    case $name in
    systole-archive | systole-jvm.sh) ;; # what the others use
    systole*) ln -s "../lib/systole/bin/$name" "$root/usr/bin/$name" ;;
    *)
      ln -s "../../../bin/$name" "$shared/usr/bin/"
      ln -s "../../../bin/$name" "$shared/usr/sbin/" # front ends look there
      ln -sr "$root/$completions/systole" "$shared/$completions/$name"
      ;;
    esac
  done
}

write_documents() {
  local root=$1 home=$2 manual=$1/usr/share/doc/systole
  mkdir -p "$manual" "$root"/{usr/share/man,$completions} "$home/rootfs/usr/share/man"
  "$top/ci/manual.py" "$manual"
  "$top/ci/sbom.py" --cyclonedx ${bundled:+--runtime "$home/runtime"} "$image" >"$manual/systole.cdx.json"
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$image/lib/*" io.systole.tools.ManPages "$work/man"
  mv "$work/man/systole.bash" "$root/$completions/systole"
  cp "$parts/systoled.1" "$work/man/man1/"
  gzip -9nr "$work/man"
  mv "$work/man/man8" "$home/rootfs/usr/share/man/"
  mv "$work/man/"* "$root/usr/share/man/"
}

# Lays the package systole-pacemaker out below $1.
lay_out_replacement() {
  install -D -m 644 "$parts/replacement.txt" "$1/usr/lib/systole/replaces-pacemaker"
}

# Prints the release of Pacemaker that our commands stand for.
pacemaker_version() {
  "$image/bin/pacemakerd" --version | awk 'NR == 1 { print $2 }'
}

# Prints one script that runs these scripts of $parts in turn.
script_of() {
  local name
  printf '#!/bin/sh\nset -e\n'
  for name; do
    grep -vxF -e '#!/bin/sh' -e 'set -e' "$parts/$name.sh"
  done
}
