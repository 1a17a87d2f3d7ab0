/**
 * The script's reports with apt 3.0, dnf 4.23, zypper 1.14, pacman 7.0 and systemd 257, all Debian 13's builds, and
 * repositories of test packages. They are shortened, names and addresses are replaced, and the other distributions'
 * `os-release` files were written for the recording.
 */
export const recorded = {
  apt: `@steward count
@system
|NAME="Debian GNU/Linux"
|VERSION_ID="13"
|ID=debian
@manager apt
@digest 5c8bdd733d0300dbe47bc3f25f260667a88446d75a9c2707fdd43fbed38159ac
@plan
|Inst demo-security-helper (1.6 Example:13/stable [all])
|Inst demo-tool [1.4] (1.7 Example:13/stable [all])
|Inst demo-web [1.1] (1.8 Example-Security:13/stable-security [all])
|Remv demo-old
@held
|The following packages have been kept back:
|  demo-held
|The following packages will be upgraded:
|  demo-tool demo-web
|2 upgraded, 1 newly installed, 1 to remove and 1 not upgraded.
@reboot no
@end`,
  aptInVm: `@steward count
@system
|NAME="Debian GNU/Linux"
|VERSION_ID="13"
|ID=debian
@manager apt
@digest 74221e65a776af0802c28f716beadfe93ccaba54dd2ad4e534026515a14580cb
@plan
|Inst demo-web [1.1] (1.10 Example:13/stable [all])
|Inst qemu-guest-agent [1:10.0.13+ds-0+deb13u1] (1:10.0.13+ds-0+deb13u1+b1 Example:13/stable [amd64])
@held
|
@kernel 6.12.117+deb13-cloud-amd64
@kernels
|6.12.117+deb13-cloud-amd64
@end`,
  aptLocked: `@steward count
@system
|NAME="Debian GNU/Linux"
|VERSION_ID="13"
|ID=debian
@failed locked
@words
|E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 918 (perl)
|E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another process using it?
@end`,
  aptChangedOrigin: `@steward count
@system
|NAME="Debian GNU/Linux"
|VERSION_ID="13"
|ID=debian
@failed refresh
@words
|Reading package lists...
|E: Repository 'http://packages.example/main ./ Release' changed its 'Origin' value from 'Example' to 'Other'
|E: Repository 'http://packages.example/main ./ Release' changed its 'Label' value from 'Example' to 'Other'
|E: Repository 'http://packages.example/security ./ Release' changed its 'Origin' value from 'Example' to 'Other'
|E: Repository 'http://packages.example/security ./ Release' changed its 'Label' value from 'Example-Security' to 'Other-Security'
@end`,
  aptUnreachable: `@steward count
@system
|NAME="Debian GNU/Linux"
|VERSION_ID="13"
|ID=debian
@failed refresh
@words
|  Unable to connect to packages.example:
|  Could not connect to packages.example (192.0.2.1). - connect (111: Connection refused)
|  Unable to connect to packages.example:
|Reading package lists...
|E: Failed to fetch http://packages.example/main/./InRelease  Unable to connect to packages.example:
|E: Failed to fetch http://packages.example/security/./InRelease  Unable to connect to packages.example:
|E: Some index files failed to download. They have been ignored, or old ones used instead.
@end`,
  aptHalfInstalled: `@steward count
@system
|NAME="Debian GNU/Linux"
|VERSION_ID="13"
|ID=debian
@failed interrupted
@words
|demo-web is not fully installed. Run: dpkg --configure -a
@end`,
  aptInterrupted: `@steward count
@system
|NAME="Debian GNU/Linux"
|VERSION_ID="13"
|ID=debian
@failed interrupted
@words
|E: dpkg was interrupted, you must manually run 'dpkg --configure -a' to correct the problem.
@end`,
  dnf: `@steward count
@system
|NAME="Rocky Linux"
|ID="rocky"
|VERSION_ID="9.6"
@manager dnf
@digest 8a8f64d3a89ec5c94a3745fdfee7e1d23ba8fa239fb2430b2e019e81254ad09b
@plan
| Package Arch Version Repo
| Size
|Installing:
| newname noarch 1.1-1 own 5.5 k
| replacing oldname.noarch 1.0-1
|Upgrading:
| a-package-with-a-very-long-name-that-needs-a-wide-column-in-the-table noarch 1.1-1 own 5.6 k
| tls noarch 1:1.1-1 own 5.4 k
| web noarch 1.1-1 own 5.4 k
|Installing dependencies:
| helper noarch 2.0-1 own 5.4 k
|Skipping packages with broken dependencies:
| pinned noarch 1.1-1 own 5.4 k
@installed
|web 1.0-1
|tls 1.0-1
|pinned 1.0-1
|oldname 1.0-1
|a-package-with-a-very-long-name-that-needs-a-wide-column-in-the-table 1.0-1
@security
|
|tls.noarch
@kernel 6.12.0
@kernels
|
@end`,
  dnfOnlySkipped: `@steward count
@system
|NAME="Rocky Linux"
|ID="rocky"
|VERSION_ID="9.6"
@manager dnf
@digest 6505baf1c27a7eeb9f613dc2a34cea584f18192e563aa8a0b5e9cb1bfa4d4baa
@plan
| Package Architecture Version Repository Size
|Skipping packages with broken dependencies:
| pinned noarch 1.1-1 own 5.4 k
@installed
|pinned 1.0-1
|helper 2.0-1
|web 1.1-1
|tls 1:1.1-1
|a-package-with-a-very-long-name-that-needs-a-wide-column-in-the-table 1.1-1
|newname 1.1-1
@security
|
@kernel 6.12.0
@kernels
|
@end`,
  zypper: `@steward count
@system
|NAME="openSUSE Leap"
|ID="opensuse-leap"
|VERSION_ID="15.6"
@manager zypper
@digest 81b6ad2d1f9945b0207f6d0a763beb0a60629156ae007b11fb75af9d1142fd50
@plan
|<to-upgrade>
|<solvable name="a-package-with-a-very-long-name-that-needs-a-wide-column-in-the-table" edition="1.1-1" arch="noarch" edition-old="1.0-1">
|<solvable name="tls" edition="1:1.1-1" arch="noarch" edition-old="1.0-1">
|<solvable name="web" edition="1.1-1" arch="noarch" edition-old="1.0-1">
|<to-install>
|<solvable name="helper" edition="2.0-1" arch="noarch">
|<solvable name="newname" edition="1.1-1" arch="noarch">
|<to-remove>
|<solvable name="oldname" edition="1.0-1" arch="noarch">
@held
|a-package-with-a-very-long-name-that-needs-a-wide-column-in-the-table
|pinned
|tls
|web
@security
|<to-upgrade>
|<solvable name="tls" edition="1:1.1-1" arch="noarch" edition-old="1.0-1">
|<to-install>
@kernel 6.12.0
@kernels
|
@end`,
  pacman: `@steward count
@system
|NAME="Arch Linux"
|ID=arch
@manager pacman
@digest 824781c6ad73a869b139e63f0264b0ed4bad7de434652809df7f7ab51a5b801f
@plan
|helper 2.0-1
|newname 1.1-1 oldname<1.1
|tls 1.1-1
|web 1.1-1
@held
|pinned
@installed
|oldname 1.0-1
|pinned 1.0-1
|tls 1.0-1
|web 1.0-1
@kernel 6.12.0
@kernels
|
@end`,
  systemd: `@steward health
@systemd
|Type=idle
|BusName=
|Id=container-getty@1.service
|TriggeredBy=
|ActiveState=active
|UnitFileState=enabled
|Transient=no
|
|Type=simple
|BusName=
|Id=demo-web.service
|TriggeredBy=
|ActiveState=active
|UnitFileState=enabled
|Transient=no
|
|Type=forking
|BusName=
|Id=nginx.service
|TriggeredBy=
|ActiveState=active
|UnitFileState=enabled
|Transient=no
|
|Type=notify
|BusName=
|Id=ssh.service
|TriggeredBy=ssh.socket
|ActiveState=active
|UnitFileState=enabled
|Transient=no
|
|Type=notify-reload
|BusName=org.freedesktop.login1
|Id=systemd-logind.service
|TriggeredBy=
|ActiveState=active
|UnitFileState=static
|Transient=no
@random-ports
|32768\t60999
@ports
|00000000000000000000000000000000:0016
|00000000000000000000000000000000:0050
|00000000:0050
|00000000:1F90
@end`,
}
