# ci/packaging/rpm.sh defines the macros.
Name: systole
Version: %{main_version}
Release: 1
Summary: Cluster resource manager
License: Apache-2.0
Group: Productivity/Clustering/HA
Packager: The Systole authors
# The libraries of the runtime are private, and Corosync's are opened by name.
AutoReqProv: no
Requires: corosync >= 3.1, systemd, %{native_needs}
Requires: libcpg.so.4()(64bit), libquorum.so.5()(64bit), libcmap.so.4()(64bit), libvotequorum.so.8()(64bit)
Requires: coreutils, findutils, grep, sed, util-linux >= 2.33
Requires(post): coreutils, findutils, grep, sed, systemd, /usr/sbin/groupadd, /usr/sbin/useradd
Requires(preun): coreutils, findutils, grep, systemd, util-linux
Recommends: resource-agents, openssh-clients
%if ! 0%{?bundled}
Requires: java-%{java}-openjdk-headless
%endif

%description
%(cat %{parts}/description.txt)

%install
cp -a %{tree}/. %{buildroot}

%post -f %{scripts}/installed

%posttrans -f %{scripts}/posttrans

%preun -f %{scripts}/removing

%postun -f %{scripts}/rpm/unlabel

# rpm has no diversions: these packages write over our links, and remove them with their own files.
%triggerin -- pacemaker, pacemaker-cli, pacemaker-schemas, pacemaker-remote
/usr/lib/systole/libexec/shared-paths repair

%triggerpostun -- pacemaker, pacemaker-cli, pacemaker-schemas, pacemaker-remote
if [ -x /usr/lib/systole/libexec/shared-paths ]; then /usr/lib/systole/libexec/shared-paths repair; fi

%if ! 0%{?bundled}
%triggerpostun -- java-%{java}-openjdk-headless
if [ "$2" -gt 0 ]; then /usr/lib/systole/libexec/renew-java --updated; fi
%endif

%files
%dir /etc/systole
%config(noreplace) /etc/systole/systole.xml.example
/usr/bin/*
/usr/lib/systole
%dir /usr/lib/firewalld
%dir /usr/lib/firewalld/services
/usr/lib/firewalld/services/*
/usr/lib/systemd/system/systole-*
# With systole-pacemaker it is a link.
%verify(not filedigest size link mode mtime) /usr/lib/systemd/system/systole.service
/usr/share/bash-completion/completions/*
%doc /usr/share/doc/systole
%license /usr/share/licenses/systole
/usr/share/man/*/*
/usr/share/selinux/packages/systole.cil
/usr/share/systole

%changelog
* %{day} The Systole authors <systole@localhost> - %{version}-%{release}
- See /usr/share/doc/systole/CHANGELOG.md.
