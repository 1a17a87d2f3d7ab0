#: Five functions for each package manager: refresh the lists, check that it is free, put the changes into $plan,
#: report details, and install. Only the first one fetches lists, so that the digest of $plan stays valid.
export DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 NEEDRESTART_MODE=l
export APT_LISTCHANGES_FRONTEND=none APT_LISTBUGS_FRONTEND=none
apt_upgrade='-q -o APT::Get::AutomaticRemove=false dist-upgrade'
# Without the error mode, which old versions lack, an unreachable repository is only a warning.
apt_refresh() { ask apt-get -q -o APT::Update::Error-Mode=any update && ! mentions '^W: (Failed to fetch|Some index)'; }
apt_ready() {
  ask apt-get -q check || return
  out=$(dpkg-query -W -f '${db:Status-Abbrev} ${Package} is not fully installed. Run: dpkg --configure -a\n' |
    sed -n 's/^.[HUF]. //p')
  [ -z "$out" ]
}
apt_plan() {
  ask apt-get -s -o Debug::NoLocking=1 $apt_upgrade || return
  plan=$(lines "$out" | sed -n 's/^\(Inst [^)]*)\).*/\1/p; s/^\(Remv [^ ]*\).*/\1/p' | sort -u)
}
apt_details() { section held 30000 "$(lines "$out" | sed -n '/kept back:$/,/^[0-9]/p; /to phasing:$/,/^[0-9]/p')"; }
apt_install() {
  apt-get -y -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold $apt_upgrade
}

dnf_with() { "$@" --setopt=exit_on_lock=1 --setopt=clean_requirements_on_remove=0 '--setopt=*.skip_if_unavailable=0'; }
dnf_refresh() { dnf_with ask dnf --assumeno makecache --refresh; }
dnf_ready() { :; }
dnf_plan() {
  dnf_with ask dnf -C --assumeno upgrade || mentions '^Operation aborted' || return
  plan=$(lines "$out" | sed -n '/^Transaction Summary/q; /^ *Package\( \|$\)/,$p' | grep -E '^ |:$' | tr -s ' ')
  [ -n "$plan" ] || mentions '^Nothing to do'
}
dnf_details() {
  section installed 100000 "$(rpm -qa --qf '%{NAME} %{EVR}\n')"
  # Some distributions publish no advisories, and then nothing is known about security fixes.
  ask dnf -q -C updateinfo list --all && mentions '[0-9]' || return 0
  ask dnf -q -C check-update --security
  case $? in 0 | 100) section security 40000 "$(lines "$out" | cut -d ' ' -f 1)" ;; esac
}
dnf_install() { dnf_with dnf -y upgrade --setopt=metadata_expire=-1 '--setopt=*.metadata_expire=-1'; }

case $system in *tumbleweed* | *slowroll*) zypper_upgrade=dist-upgrade ;; *) zypper_upgrade=update ;; esac
# 100 to 103 are successes with a hint, such as "reboot needed".
zypper_with() { "$@"; case $? in 0 | 10[0-3]) ;; *) return 1 ;; esac; }
zypper_changes() {
  lines "$out" | sed 's/></>\n</g' |
    sed -n '/^<to-[a-z-]*>/p; /^<solvable .*type="package"/{s/ \(summary\|repository\|type\|arch-old\)="[^"]*"//g; p;}'
}
zypper_refresh() { ask zypper -n refresh; }
zypper_ready() { :; }
zypper_plan() {
  zypper_with ask zypper -n -x --no-refresh $zypper_upgrade --dry-run || return
  plan=$(zypper_changes)
}
zypper_details() {
  ask zypper -n -x --no-refresh list-updates --all &&
    section held 30000 "$(lines "$out" | tr '<' '\n' | sed -n 's/^update .*name="\([^"]*\)".*/\1/p')"
  ask zypper -n -x --no-refresh search -t patch && mentions '<solvable ' &&
    zypper_with ask zypper -n -x --no-refresh patch --dry-run --with-interactive --category security &&
    section security 100000 "$(zypper_changes)"
}
zypper_install() { zypper_with zypper -n --no-refresh $zypper_upgrade; }

# apk fetches lists that are a few hours old again, unless it is told otherwise.
apk_upgrade='upgrade --no-progress --cache-max-age 525600'
# Without the option, apk 2.14 keeps lists that are less than four hours old.
apk_refresh() { ask apk update --force-refresh && ! mentions '^(WARNING|ERROR): .*(https?|ftp)://'; }
apk_ready() { :; }
apk_plan() {
  ask apk $apk_upgrade --simulate || return
  plan=$(lines "$out" | sed -n 's/^( *[0-9]*\/[0-9]*) //p' | sort)
}
apk_details() { ask apk version -l '<' && section held 100000 "$(lines "$out" | tr -s ' ')"; }
apk_install() { apk $apk_upgrade; }

# New lists without an upgrade would break the next "pacman -S", so they stay in a copy until the installation.
pacman_own=$(pacman-conf DBPath)
pacman_copy=$home/pacman
pacman_refresh() {
  mkdir -p "$pacman_copy" && ln -sfn "$pacman_own/local" "$pacman_copy/local" &&
    ask pacman -Sy --dbpath "$pacman_copy" --logfile /dev/null
}
pacman_ready() {
  out="unable to lock database: $pacman_own/db.lck exists"
  [ ! -e "$pacman_own/db.lck" ]
}
pacman_plan() {
  ask pacman -Su --dbpath "$pacman_copy" --print --print-format 'package %n %v %R' || return
  plan=$(lines "$out" | sed -n 's/^package //p' | sort)
}
pacman_details() {
  section held 30000 "$(pacman -Qu --dbpath "$pacman_copy" | sed -n 's/ .*\[ignored\]$//p')"
  section installed 100000 "$(pacman -Q)"
}
pacman_install() { cp -pR "$pacman_copy/sync" "$pacman_own/" && pacman -Su --noconfirm --noprogressbar; }

