# shellcheck shell=bash disable=SC2154 # ci/package sets the variables
# The RPMs, for RHEL and SUSE alike. Their spec files are in impl/dist/src/package/rpm.

# Makes the RPM $2 from the tree $1. More arguments are given to rpmbuild.
build_rpm() {
  local tree=$1 name=$2 folder=$work/rpm/build-$2 package
  shift 2
  install -D -m 644 "$top/LICENSE" "$tree/usr/share/licenses/$name/LICENSE"
  rpmbuild -bb --target "$processor-linux" --define "_topdir $folder" --define "tree $tree" --define "parts $parts" \
    --define "scripts $work/rpm/scripts" --define "systole_version $version" \
    --define "day $(LC_ALL=C date -ud "@$SOURCE_DATE_EPOCH" '+%a %b %d %Y')" \
    --define '__os_install_post %{nil}' --define '_build_id_links none' --define '_binary_payload w6.gzdio' \
    --define '_buildhost localhost' --define 'use_source_date_epoch_as_buildtime 1' \
    --define 'clamp_mtime_to_source_date_epoch 1' \
    "$@" "$parts/rpm/$name.spec" >"$work/rpm/log" 2>&1 || die "$(tail "$work/rpm/log")"
  package=$out/$(basename "$folder"/RPMS/*/*.rpm)
  mv "$folder"/RPMS/*/*.rpm "$package"
  say "made $package"
}

# The spec files read these with -f.
write_scriptlets() {
  local name
  mkdir -p "$work/rpm/scripts/rpm"
  for name in installed renewed removing replaced unreplacing stop-pacemaker rpm/{label,unlabel,replacing,restore}; do
    script_of "$name" | tail -n +2 >"$work/rpm/scripts/$name"
  done
  cat "$work"/rpm/scripts/{rpm/label,renewed} >"$work/rpm/scripts/posttrans"
  cat "$work"/rpm/scripts/{replaced,rpm/restore} >"$work/rpm/scripts/replaced-posttrans"
}

rpm_dependencies() {
  printf 'libc.so.6(GLIBC_%s)(64bit)' "$(needed_glibc "$1")"
  needed_libraries "$1" | sed 's/.*/, &()(64bit)/' | tr -d '\n'
}

make_rpms() {
  local tree=$work/rpm/systole shared=$work/rpm/systole/usr/lib/systole/rootfs daemon
  command -v rpmbuild >/dev/null || install_package rpm || die "rpmbuild is missing"
  write_scriptlets
  build_rpm "$work/rpm/pacemaker" pacemaker --define "pacemaker_version $(pacemaker_version)"
  lay_out_replacement "$work/rpm/systole-pacemaker"
  build_rpm "$work/rpm/systole-pacemaker" systole-pacemaker --define "pacemaker_version $(pacemaker_version)"
  cp -al "$1" "$tree"
  # pcs and crmsh of these systems look for the daemons there.
  mkdir -p "$shared/usr/libexec/pacemaker"
  for daemon in "$shared"/usr/lib/pacemaker/*; do
    ln -sr "$daemon" "$shared/usr/libexec/pacemaker/"
  done
  install -D -m 644 -t "$tree/usr/share/selinux/packages" "$parts/rpm/systole.cil"
  install -D -m 644 "$image/licences/README.md" "$tree/usr/share/licenses/systole/README.md"
  build_rpm "$tree" systole --define "main_version $main_version" --define "native_needs $(rpm_dependencies "$1")" \
    --define "java $jdk_version" ${bundled:+--define 'bundled 1'}
}
