# ci/packaging/rpm.sh defines the macros.
Name: systole-pacemaker
Version: %{systole_version}
Release: 1
Summary: Systole in place of Pacemaker
License: Apache-2.0
Group: Productivity/Clustering/HA
Packager: The Systole authors
BuildArch: noarch
AutoReqProv: no
Requires: systole >= %{version}, resource-agents
Requires(preun): systole
Recommends: iputils
# pcs of RHEL 9 needs a version 2, and later ones a version 3.
Provides: pacemaker = 2.1.5, pacemaker-cli = 2.1.5, pcmk-cluster-manager = 2.1.5
Provides: pacemaker = %{pacemaker_version}, pacemaker-cli = %{pacemaker_version}, pcmk-cluster-manager = %{pacemaker_version}
# booth needs this.
Provides: pacemaker-ticket-support = 2.0
# Our own package named pacemaker has the epoch 1. Obsoletes would replace Pacemaker in an ordinary update.
Conflicts: pacemaker < 1:0, pacemaker-cli < 1:0

%description
%(cat %{parts}/replacement.txt)

%install
cp -a %{tree}/. %{buildroot}

%pre -f %{scripts}/rpm/replacing

# Pacemaker's files are removed after ours are installed.
%posttrans -f %{scripts}/replaced-posttrans

%preun -f %{scripts}/unreplacing

%files
/usr/lib/systole/replaces-pacemaker
%license /usr/share/licenses/systole-pacemaker

%changelog
* %{day} The Systole authors <systole@localhost> - %{version}-%{release}
- See /usr/share/doc/systole/CHANGELOG.md.
