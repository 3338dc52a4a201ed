# ci/packaging/rpm.sh defines the macros.
Name: pacemaker
# Newer than every Pacemaker, so that no update replaces it.
Epoch: 1
Version: %{pacemaker_version}~systole%{systole_version}
Release: 1
Summary: Package name that crmsh asks for, as provided by Systole
License: Apache-2.0
Group: Productivity/Clustering/HA
Packager: The Systole authors
BuildArch: noarch
AutoReqProv: no
Requires: systole-pacemaker >= %{systole_version}

%description
%(cat %{parts}/name.txt)

%install
cp -a %{tree}/. %{buildroot}

%pre -f %{scripts}/stop-pacemaker

%files
%license /usr/share/licenses/pacemaker

%changelog
* %{day} The Systole authors <systole@localhost> - %{epoch}:%{version}-%{release}
- See /usr/share/doc/systole/CHANGELOG.md.
