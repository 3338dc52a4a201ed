# shellcheck shell=bash disable=SC2154 # ci/package sets the variables
# The Debian packages.

readonly maintainer='The Systole authors <systole@localhost>'
# Below every Pacemaker that runs on Corosync 3.1 in Debian or Ubuntu, so the way back is an upgrade. pcs needs 2.0.
readonly lowest_pacemaker=2.1.0

# Makes the package $2 with the version $3 from the tree $1. The input has its other fields.
build_deb() {
  local tree=$1 name=$2 version=$3 documents=$1/usr/share/doc/$2 control=$1/DEBIAN/control package
  mkdir -p "$documents"
  cat "$parts/deb/copyright" >>"$documents/copyright"
  printf '%s (%s) unstable; urgency=medium\n\n  * See /usr/share/doc/systole/CHANGELOG.md.\n\n -- %s  %s\n' \
    "$name" "$version" "$maintainer" "$(date -uRd "@$SOURCE_DATE_EPOCH")" | gzip -9n >"$documents/changelog.gz"
  mkdir -p "$tree/usr/share/lintian/overrides"
  cat "$parts"/deb/{all,"$name"}.lintian >"$tree/usr/share/lintian/overrides/$name"
  {
    printf 'Package: %s\nVersion: %s\nSection: admin\nPriority: optional\nMaintainer: %s\n' "$name" "$version" "$maintainer"
    echo "Installed-Size: $(du -sk --apparent-size "$tree" | cut -f1)"
    cat
  } >"$control"
  (cd "$tree" && find usr -type f -print0 | LC_ALL=C sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  find "$tree/DEBIAN" -type f \( -name 'pre*' -o -name 'post*' \) -exec chmod 755 {} +
  package=$out/${name}_${version}_$(sed -n 's/^Architecture: //p' "$control").deb
  # Most of it is packed already; xz would take much longer for nothing.
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$tree" "$package" >/dev/null
  say "made $package"
}

deb_dependencies() {
  printf 'corosync (>= 3.1), libcpg4, libquorum5, libcmap4, libvotequorum8, libc6 (>= %s)' "$(needed_glibc "$1")"
  needed_libraries "$1" | sed 's/^libz\..*/, zlib1g/; s/^libgcc_s\..*/, libgcc-s1/; s/^libstdc++\..*/, libstdc++6/' | tr -d '\n'
  [ -n "$bundled" ] || printf ', openjdk-%s-jre-headless' "$jdk_version"
}

make_main_deb() {
  local tree=$work/deb/systole
  cp -al "$1" "$tree"
  mkdir "$tree/DEBIAN"
  cp "$image/licences/README.md" "$tree/usr/share/doc/systole/copyright"
  script_of deb/triggered installed renewed >"$tree/DEBIAN/postinst"
  script_of removing >"$tree/DEBIAN/prerm"
  script_of deb/removed >"$tree/DEBIAN/postrm"
  echo /etc/systole/systole.xml.example >"$tree/DEBIAN/conffiles"
  printf 'interest-noawait %s\n' /usr/lib/pacemaker /usr/lib/ocf/resource.d/pacemaker >"$tree/DEBIAN/triggers"
  [ -n "$bundled" ] || echo "interest-noawait /usr/lib/jvm/java-$jdk_version-openjdk-$architecture" >>"$tree/DEBIAN/triggers"
  build_deb "$tree" systole "$main_version" <<X
Architecture: $architecture
Depends: $(deb_dependencies "$1")
Recommends: resource-agents, fence-agents | fence-agents-common, openssh-client
Description: cluster resource manager
$(sed 's/^/ /' "$parts/description.txt")
X
}

make_replacement_deb() {
  local tree=$work/deb/systole-pacemaker pacemaker
  local theirs="pacemaker (>= $lowest_pacemaker), pacemaker (<< $lowest_pacemaker~systole), pacemaker-cli-utils"
  pacemaker=$(pacemaker_version)
  lay_out_replacement "$tree"
  mkdir "$tree/DEBIAN"
  script_of deb/forget-pacemaker replaced >"$tree/DEBIAN/postinst"
  script_of unreplacing >"$tree/DEBIAN/prerm"
  build_deb "$tree" systole-pacemaker "$version" <<X
Architecture: all
Depends: systole (>= $version)
Recommends: pacemaker-resource-agents, pacemaker-common, resource-agents, iputils-ping
Provides: pacemaker (= $pacemaker), pacemaker-cli-utils (= $pacemaker)
Conflicts: $theirs
Replaces: $theirs
Description: Systole in place of Pacemaker
$(sed 's/^/ /' "$parts/replacement.txt")
X
}

make_name_deb() {
  local tree=$work/deb/pacemaker
  mkdir -p "$tree/DEBIAN"
  script_of stop-pacemaker >"$tree/DEBIAN/preinst"
  script_of deb/named >"$tree/DEBIAN/postinst"
  install -D -m 644 "$parts/deb/pacemaker.pref" "$tree/usr/lib/systole/pacemaker.pref"
  build_deb "$tree" pacemaker "$lowest_pacemaker~systole$version" <<X
Architecture: all
Depends: systole-pacemaker (>= $version)
Description: package name of Pacemaker for Systole
$(sed 's/^/ /' "$parts/name.txt")
X
}

make_debs() {
  command -v dpkg-deb >/dev/null || die "dpkg-deb is missing; this is for Debian"
  mkdir "$work/deb"
  make_name_deb
  make_replacement_deb
  make_main_deb "$1"
}
