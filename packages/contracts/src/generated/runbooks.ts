// Written by `pnpm generate` from the schemas in packages/runbooks.
export type RunbookInputs = {
  'access-put-back': { path: string; lines: { [key: string]: string | null }; replaced?: { [key: string]: string | null } | undefined }
  'api-token-create': { userid: string; tokenid: string; privsep?: boolean | undefined; expire?: number | undefined; comment?: string | undefined }
  'api-token-edit': { id: string; privsep?: boolean | undefined; expire?: number | null | undefined; comment?: string | null | undefined }
  'api-token-regenerate': { id: string }
  'api-token-remove': { id: string }
  'application-keep': { vmid: number; name: string; label: string }
  'application-recheck': { vmid: number; name: string; label: string }
  'application-restart': { vmid: number; name: string; service: string }
  'application-rollback': { vmid: number; name: string; label: string; imagesOnly?: boolean | undefined }
  'application-update': { vmid: number; by?: "user" | "batch" | "schedule" | undefined; name: string; onFailure?: "ask" | "roll-back" | undefined }
  'backup-delete': { node: string; volid: string }
  'backup-job-add-guest': { id: string; vmid: number }
  'backup-job-create': { which?: "all" | "some" | undefined; vmids?: ReadonlyArray<number> | undefined; storage: string; days?: "daily" | "sun" | undefined; time: string; retention?: "own" | "storage" | undefined; "keep-daily"?: number | undefined; "keep-weekly"?: number | undefined; "keep-monthly"?: number | undefined }
  'backup-job-edit': { id: string; comment?: string | undefined; schedule?: string | undefined; storage?: string | undefined; mode?: "snapshot" | "suspend" | "stop" | undefined; vmids?: ReadonlyArray<number> | undefined; allExcept?: ReadonlyArray<number> | undefined; pool?: string | undefined; bwlimit?: number | null | undefined; fleecingStorage?: string | null | undefined; retention?: "own" | "storage" | undefined; "keep-last"?: number | undefined; "keep-hourly"?: number | undefined; "keep-daily"?: number | undefined; "keep-weekly"?: number | undefined; "keep-monthly"?: number | undefined; "keep-yearly"?: number | undefined }
  'backup-job-pause': { id: string; paused?: boolean | undefined }
  'backup-job-remove': { id: string }
  'backup-job-run': { id: string }
  'backup-note': { node: string; volid: string; notes: string }
  'backup-protect': { node: string; volid: string; protected?: boolean | undefined }
  'backup-protect-former': { vmid: number }
  'backup-prune': { storage: string; node: string; which?: "all" | "some" | undefined; vmids?: ReadonlyArray<number> | undefined; "keep-last"?: number | undefined; "keep-hourly"?: number | undefined; "keep-daily"?: number | undefined; "keep-weekly"?: number | undefined; "keep-monthly"?: number | undefined; "keep-yearly"?: number | undefined }
  'backup-restore': { from: string; archive: string; target: string; vmid?: number | undefined; name?: string | undefined; storage?: string | undefined; unique?: boolean | undefined; start?: boolean | undefined }
  'backup-tmpdir': { node: string; vmid?: number | undefined }
  'certificate-renew': { node: string; file: "pve-ssl.pem" | "pveproxy-ssl.pem" }
  'cluster-create': { name: string; link0: string; link1?: string | undefined }
  'cluster-expected': { node: string }
  'cluster-join': { connection?: string | undefined; address: string; port?: number | undefined; fingerprint: string; password: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined }; bring?: boolean | undefined; others?: ReadonlyArray<string> | undefined; clusterPassword: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } }
  'cluster-shutdown': {  }
  'cluster-update': { runningGuests?: "migrate" | "shutdown" | undefined; nodes?: ReadonlyArray<string> | undefined }
  'cluster-wake': { nodes: ReadonlyArray<string> }
  'container-clone-keys': { node: string; guests: ReadonlyArray<{ vmid: number; name: string }>; keys: ReadonlyArray<string>; keepHostKeys?: boolean | undefined }
  'container-create': { node: string; from?: "list" | "file" | undefined; source: string; listed?: string | undefined; file?: string | undefined; name: string; newid?: number | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; keys?: ReadonlyArray<string> | undefined; cores?: number | undefined; memory?: number | undefined; storage: string; gib: number; bridge: string; network?: "dhcp" | "fixed" | undefined; address?: string | undefined; gateway?: string | undefined; privileged?: boolean | undefined; nesting?: boolean | undefined; start?: boolean | undefined }
  'container-fsck': { vmid: number; start?: boolean | undefined }
  'container-hand-over': { vmid: number; to: number }
  'container-unprivileged': { vmid: number; storage: string; newid?: number | undefined }
  'corosync-edit': { members: ReadonlyArray<{ name: string; votes: number; links: { [key: string]: string } }> }
  'corosync-repair': { node: string }
  'datacenter-options': { keyboard?: string | null | undefined; language?: string | null | undefined; console?: "default" | "html5" | "xtermjs" | "vv" | undefined; emailFrom?: string | null | undefined; httpProxy?: string | null | undefined; maxWorkers?: number | null | undefined; macPrefix?: string | null | undefined; lowerVmid?: number | null | undefined; upperVmid?: number | null | undefined; migrationType?: "secure" | "insecure" | undefined; migrationNetwork?: string | null | undefined; shutdownPolicy?: "conditional" | "migrate" | "failover" | "freeze" | undefined; scheduler?: "basic" | "static" | "dynamic" | undefined; defaultLimit?: number | null | undefined; migrationLimit?: number | null | undefined; restoreLimit?: number | null | undefined; cloneLimit?: number | null | undefined; moveLimit?: number | null | undefined }
  'disk-import': { to?: "new" | "existing" | undefined; vmid?: number | undefined; node?: string | undefined; from?: "file" | "system" | "url" | "guest" | undefined; appliance?: "haos" | "talos" | "freebsd" | "openwrt" | undefined; url?: string | undefined; checksum?: string | undefined; source?: string | undefined; file?: string | undefined; of?: number | undefined; disk?: string | undefined; storage: string; name?: string | undefined; newid?: number | undefined; system?: "linux" | "windows" | "other" | undefined; cores?: number | undefined; memory?: number | undefined; firmware?: "auto" | "bios" | "uefi" | "secure-boot" | undefined; kvm?: boolean | undefined; bridge?: string | undefined; gib?: number | undefined; bus?: "auto" | "scsi" | "virtio" | "sata" | "ide" | undefined; boot?: boolean | undefined; start?: boolean | undefined; onboot?: boolean | undefined; unpackOn?: string | undefined }
  'disk-make-bootable': { node: string; serial: string }
  'disk-use': { node: string; serial: string; storage: string; type?: "lvmthin" | "zfspool" | "dir" | undefined; mirror?: string | undefined; wipe?: boolean | undefined }
  'disk-wipe': { node: string; serial: string }
  'firewall-alias-create': { scope?: string | undefined; name: string; cidr: string; comment?: string | undefined }
  'firewall-alias-edit': { scope?: string | undefined; name: string; cidr?: string | undefined; comment?: string | null | undefined }
  'firewall-alias-remove': { scope?: string | undefined; name: string }
  'firewall-card': { vmid: number; nic: string; enable: boolean }
  'firewall-group-create': { scope?: string | undefined; name: string; comment?: string | undefined }
  'firewall-group-edit': { scope?: string | undefined; name: string; comment?: string | null | undefined }
  'firewall-group-remove': { scope?: string | undefined; name: string }
  'firewall-ipset-create': { scope?: string | undefined; name: string; addresses?: string | undefined; comment?: string | undefined }
  'firewall-ipset-edit': { scope?: string | undefined; name: string; addresses?: string | null | undefined; comment?: string | null | undefined; digest?: string | undefined }
  'firewall-ipset-remove': { scope?: string | undefined; name: string }
  'firewall-options': { scope?: string | undefined; policy_in?: "ACCEPT" | "DROP" | "REJECT" | undefined; policy_out?: "ACCEPT" | "DROP" | "REJECT" | undefined; policy_forward?: "ACCEPT" | "DROP" | undefined; macfilter?: boolean | undefined; ipfilter?: boolean | undefined; dhcp?: boolean | undefined; ndp?: boolean | undefined; radv?: boolean | undefined; ebtables?: boolean | undefined; nftables?: boolean | undefined; nosmurfs?: boolean | undefined; tcpflags?: boolean | undefined; protection_synflood?: boolean | undefined; nf_conntrack_allow_invalid?: boolean | undefined; log_level_in?: "nolog" | "emerg" | "alert" | "crit" | "err" | "warning" | "notice" | "info" | "debug" | undefined; log_level_out?: "nolog" | "emerg" | "alert" | "crit" | "err" | "warning" | "notice" | "info" | "debug" | undefined; log_level_forward?: "nolog" | "emerg" | "alert" | "crit" | "err" | "warning" | "notice" | "info" | "debug" | undefined; smurf_log_level?: "nolog" | "emerg" | "alert" | "crit" | "err" | "warning" | "notice" | "info" | "debug" | undefined; tcp_flags_log_level?: "nolog" | "emerg" | "alert" | "crit" | "err" | "warning" | "notice" | "info" | "debug" | undefined; log_ratelimit?: string | null | undefined; nf_conntrack_max?: number | null | undefined; nf_conntrack_tcp_timeout_established?: number | null | undefined }
  'firewall-put-back': { scope?: string | undefined; lines: { [key: string]: string | null }; replaced?: { [key: string]: string | null } | undefined }
  'firewall-rule-create': { scope?: string | undefined; type?: "in" | "out" | "group" | "forward" | undefined; group?: string | undefined; action?: "ACCEPT" | "DROP" | "REJECT" | undefined; dport?: string | undefined; proto?: string | undefined; macro?: string | undefined; source?: string | undefined; dest?: string | undefined; comment?: string | undefined; sport?: string | undefined; "icmp-type"?: string | undefined; iface?: string | undefined; log?: "nolog" | "emerg" | "alert" | "crit" | "err" | "warning" | "notice" | "info" | "debug" | undefined; enable?: boolean | undefined; above?: string | undefined }
  'firewall-rule-edit': { scope?: string | undefined; id: string; type?: "in" | "out" | "group" | "forward" | undefined; group?: string | null | undefined; action?: "ACCEPT" | "DROP" | "REJECT" | undefined; dport?: string | null | undefined; proto?: string | null | undefined; macro?: string | null | undefined; source?: string | null | undefined; dest?: string | null | undefined; comment?: string | null | undefined; sport?: string | null | undefined; "icmp-type"?: string | null | undefined; iface?: string | null | undefined; log?: "nolog" | "emerg" | "alert" | "crit" | "err" | "warning" | "notice" | "info" | "debug" | undefined; enable?: boolean | undefined }
  'firewall-rule-move': { scope?: string | undefined; id: string; above?: string | undefined }
  'firewall-rule-remove': { scope?: string | undefined; id: string }
  'firewall-switch': { scope?: string | undefined; enable: boolean; keepAccess?: boolean | undefined }
  'free-space': { node: string; storage?: string | undefined; proposals: ReadonlyArray<string> }
  'group-create': { groupid: string; comment?: string | undefined }
  'group-edit': { groupid: string; comment?: string | null | undefined }
  'group-members': { groupid: string; users?: ReadonlyArray<string> | undefined }
  'group-remove': { groupid: string }
  'guest-agent': { vmid: number }
  'guest-attach': { vmid: number; kind: "share" | "directory" | "device"; protocol?: "smb" | "nfs" | undefined; server?: string | undefined; share?: string | undefined; directory?: string | undefined; username?: string | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; nfs4?: boolean | undefined; source?: string | undefined; device?: string | undefined; path?: string | undefined; readOnly?: boolean | undefined; user?: string | undefined; uid?: number | undefined; gid?: number | undefined; ownerUid?: number | undefined; ownerGid?: number | undefined; key?: string | undefined }
  'guest-attachment-test': { vmid: number; key?: string | undefined; path?: string | undefined; uid?: number | undefined }
  'guest-backup': { vmid: number; storage: string; mode?: "snapshot" | "suspend" | "stop" | undefined; prune?: boolean | undefined }
  'guest-boot-order': { vmid: number; disk?: string | null | undefined }
  'guest-cd': { vmid: number; drive?: string | undefined; media?: "iso" | "none" | undefined; source?: string | undefined; file?: string | undefined; boot?: boolean | undefined }
  'guest-clear-lock': { vmid: number }
  'guest-clone': { vmid: number; newid: number; name: string; copy?: "linked" | "full" | undefined; storage?: string | null | undefined; format?: "qcow2" | undefined; target?: string | undefined; pool?: string | undefined; lines?: { [key: string]: string } | undefined; detachAgentFile?: boolean | undefined; moveDrive?: { from: string; to: string; storage: string } | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; gib?: number | undefined; start?: boolean | undefined; wait?: boolean | undefined; keepHostKeys?: boolean | undefined; recheck?: true | undefined }
  'guest-clones': { vmid: number; name: string; count?: number | undefined; firstNumber?: number | undefined; first?: number | undefined; copy?: "linked" | "full" | undefined; storage?: string | undefined; spread?: boolean | undefined; nodes?: ReadonlyArray<string> | undefined; target?: string | undefined; fix?: boolean | undefined; pool?: string | undefined; cores?: number | undefined; memory?: number | undefined; gib?: number | undefined; tags?: ReadonlyArray<string> | null | undefined; user?: string | null | undefined; keys?: ReadonlyArray<string> | undefined; keepHostKeys?: boolean | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; ip?: string | undefined; gateway?: string | undefined; ip6?: string | undefined; gateway6?: string | undefined; auto6?: boolean | undefined; ip1?: string | undefined; nameserver?: string | undefined; domain?: string | undefined; start?: boolean | undefined }
  'guest-cloudinit': { vmid: number }
  'guest-cloudinit-custom': { vmid: number; agent?: boolean | undefined; packages?: string | undefined; commands?: string | undefined; timezone?: string | undefined; packageMirror?: string | undefined; keepHosts?: boolean | undefined; yaml?: string | undefined; yamlAs?: "vendor" | "user" | undefined; snippetStorage?: string | undefined; everyNode?: boolean | undefined }
  'guest-cloudinit-move': { vmid: number }
  'guest-cloudinit-settings': { vmid: number; user?: string | null | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; keys?: ReadonlyArray<string> | null | undefined; nic?: string | undefined; ip?: string | null | undefined; gateway?: string | null | undefined; nameserver?: string | null | undefined; searchdomain?: string | null | undefined; upgrade?: boolean | undefined; reboot?: boolean | undefined }
  'guest-config': { vmid: number; name?: string | undefined; cores?: number | null | undefined; sockets?: number | undefined; memory?: number | undefined; swap?: number | undefined; tags?: ReadonlyArray<string> | null | undefined; onboot?: boolean | undefined; protection?: boolean | undefined; agent?: boolean | undefined; kvm?: boolean | undefined; order?: number | null | undefined; up?: number | null | undefined; down?: number | null | undefined; cpuType?: "x86-64-v2-AES" | "x86-64-v3" | "host" | "x86-64-v2" | "x86-64-v4" | "kvm64" | "qemu64" | "max" | "Nehalem" | "Westmere" | "SandyBridge" | "IvyBridge" | "Haswell" | "Broadwell" | "Skylake-Client" | "Skylake-Server" | "Cascadelake-Server" | "Icelake-Server" | "SapphireRapids" | "EPYC" | "EPYC-Rome" | "EPYC-Milan" | "EPYC-Genoa" | undefined; numa?: boolean | undefined; cpuLimit?: string | null | undefined; cpuUnits?: number | null | undefined; ballooning?: boolean | undefined; minMemory?: number | null | undefined; display?: "std" | "virtio" | "virtio-gl" | "qxl" | "vmware" | "serial0" | "none" | undefined; displayMemory?: number | null | undefined; serial?: boolean | undefined; machine?: "i440fx" | "q35" | undefined; bios?: "seabios" | "ovmf" | undefined; controller?: "virtio-scsi-single" | "virtio-scsi-pci" | "lsi" | "megasas" | "pvscsi" | undefined; system?: "l26" | "win11" | "win10" | "win8" | "win7" | "other" | undefined; boot?: ReadonlyArray<string> | undefined; agentTrim?: boolean | undefined; plugDisk?: boolean | undefined; plugNetwork?: boolean | undefined; plugUsb?: boolean | undefined; plugMemory?: boolean | undefined; plugCpu?: boolean | undefined; nameserver?: string | null | undefined; searchdomain?: string | null | undefined; timezone?: string | null | undefined; set?: { [key: string]: string } | undefined; remove?: ReadonlyArray<string> | undefined; drives?: ReadonlyArray<{ drive: string; option: string; value: string | null }> | undefined; eject?: ReadonlyArray<string> | undefined; reboot?: boolean | undefined }
  'guest-container-device': { vmid: number; key?: string | undefined; type?: "gpu" | "usb" | "tun" | "other" | undefined; path: string; forAll?: boolean | undefined; group?: number | null | undefined; readOnly?: boolean | undefined; reboot?: boolean | undefined }
  'guest-cpu-limit': { vmid: number; limit?: string | null | undefined }
  'guest-delete': { vmid: number; halfMade?: true | undefined; stop?: true | undefined; replacedBy?: number | undefined }
  'guest-device-add': { vmid: number; device: string; reboot?: boolean | undefined }
  'guest-device-remove': { vmid: number; key: string }
  'guest-discard': { vmid: number; by: string }
  'guest-discard-hibernation': { vmid: number }
  'guest-disk-add': { vmid: number; storage: string; gib: number; path?: string | undefined; bus?: "auto" | "scsi" | "virtio" | "sata" | "ide" | undefined; backup?: boolean | undefined }
  'guest-disk-attach': { vmid: number; disk: string }
  'guest-disk-delete': { vmid: number; disk: string }
  'guest-disk-detach': { vmid: number; disk: string }
  'guest-disk-grow': { vmid: number; disk: string; gib: number }
  'guest-disk-move': { vmid: number; disk: string; storage: string; keepSource?: boolean | undefined }
  'guest-disk-options': { vmid: number; disk: string; path?: string | undefined; backup?: boolean | undefined; discard?: boolean | undefined; ssd?: boolean | undefined; iothread?: boolean | undefined; readOnly?: boolean | undefined; cache?: "none" | "directsync" | "writethrough" | "writeback" | "unsafe" | undefined; mbps?: string | null | undefined; mbpsRead?: string | null | undefined; mbpsWrite?: string | null | undefined; iops?: string | null | undefined; iopsRead?: string | null | undefined; iopsWrite?: string | null | undefined; reboot?: boolean | undefined }
  'guest-end-task': { vmid: number; upid: string }
  'guest-features': { vmid: number; nesting?: boolean | undefined; keyctl?: boolean | undefined; fuse?: boolean | undefined; mknod?: boolean | undefined; nfs?: boolean | undefined; cifs?: boolean | undefined; reboot?: boolean | undefined }
  'guest-fix': { vmid: number; rule: string }
  'guest-folder': { vmid: number; key?: string | undefined; folder: string; path: string; readOnly?: boolean | undefined; owners?: "keep" | "user" | "same" | "shifted" | undefined; userInside?: number | undefined; userOnNode?: number | undefined; reboot?: boolean | undefined }
  'guest-grow-filesystem': { vmid: number; mount?: string | undefined; gib?: number | undefined }
  'guest-ha': { vmid: number; managed: boolean }
  'guest-like-template': { vmid: number }
  'guest-migrate': { vmid: number; target: string; storage?: string | null | undefined }
  'guest-network': { vmid: number; nic?: string | undefined; bridge: string; vlan?: number | null | undefined; model?: "virtio" | "e1000" | "rtl8139" | undefined; firewall?: boolean | undefined; connected?: boolean | undefined; ipv4?: "dhcp" | "static" | "none" | undefined; address4?: string | undefined; gateway4?: string | null | undefined; ipv6?: "auto" | "dhcp" | "static" | "none" | undefined; address6?: string | undefined; gateway6?: string | null | undefined; undoIfUnreachable?: boolean | undefined; rate?: string | null | undefined; mtu?: number | null | undefined }
  'guest-network-remove': { vmid: number; nic: string }
  'guest-notes': { vmid: number; notes: string; before: string }
  'guest-own-address': { vmid: number; other: number; address?: string | undefined }
  'guest-pool': { vmid: number; pool?: string | null | undefined }
  'guest-power': { vmid: number; action: "start" | "shutdown" | "stop" | "reboot" | "reset" | "pause" | "hibernate" | "resume"; awaitPage?: boolean | undefined }
  'guest-put-back': { vmid: number; lines: { [key: string]: string | null }; replaced?: { [key: string]: string | null } | undefined }
  'guest-repair-boot': { vmid: number; bootDisk?: string | undefined; sataDisk?: string | undefined; attachDisk?: string | undefined; disableSecureBoot?: true | undefined; memory?: number | undefined; bios?: "seabios" | "ovmf" | undefined; controller?: "virtio-scsi-single" | "virtio-scsi-pci" | "lsi" | "megasas" | "pvscsi" | undefined; cpuType?: "x86-64-v2-AES" | "x86-64-v3" | "host" | "x86-64-v2" | "x86-64-v4" | "kvm64" | "qemu64" | "max" | "Nehalem" | "Westmere" | "SandyBridge" | "IvyBridge" | "Haswell" | "Broadwell" | "Skylake-Client" | "Skylake-Server" | "Cascadelake-Server" | "Icelake-Server" | "SapphireRapids" | "EPYC" | "EPYC-Rome" | "EPYC-Milan" | "EPYC-Genoa" | undefined }
  'guest-repair-network': { vmid: number; nic: string; connect?: true | undefined; replug?: true | undefined; removeRateLimit?: true | undefined; bridge?: string | undefined; vlan?: number | null | undefined; model?: "virtio" | "e1000" | "e1000e" | "rtl8139" | "vmxnet3" | undefined; ip?: string | "dhcp" | "manual" | undefined; gw?: string | null | undefined; ip6?: string | "dhcp" | "auto" | "manual" | undefined; gw6?: string | null | undefined }
  'guest-repair-start': { vmid: number; changes?: ReadonlyArray<{ key: string; from: string | null; to: string | null }> | undefined; prepare?: { action: "enable-storage" | "create-directory" | "make-executable" | "allow-id-ranges" | "make-mount-optional" | "disable-lxc-line"; target: string; line?: string | undefined } | undefined; debug?: boolean | undefined; others?: boolean | undefined }
  'guest-rescue': { vmid: number; after: "off" | "start" }
  'guest-restore': { vmid: number; archive: string; from: string; over: boolean }
  'guest-restore-elsewhere': { vmid: number; target: string; storage?: string | undefined }
  'guest-rollback': { vmid: number; name: string; start?: boolean | undefined }
  'guest-secure-boot-certificates': { vmid: number }
  'guest-share': { vmid: number; user?: string | undefined; userid?: string | undefined; level?: "look" | "use" | "manage" | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; expire?: number | undefined }
  'guest-snapshot': { vmid: number; name: string; description?: string | undefined; memory?: boolean | undefined; within?: number | undefined }
  'guest-snapshot-delete': { vmid: number; name: string; force?: boolean | undefined; forRollbackTo?: string | undefined }
  'guest-snapshot-keep': { vmid: number; name: string }
  'guest-snapshot-rotate': { vmid: number; series: string; label: string; "keep-last"?: number | null | undefined; keepDays?: number | null | undefined }
  'guest-start-elsewhere': { vmid: number; target: string; start?: boolean | undefined }
  'guest-system-drive': { vmid: number; drive: "efi" | "tpm" | "cloudinit"; storage: string; secureBoot?: boolean | undefined; reboot?: boolean | undefined }
  'guest-update': { vmid: number; by?: "user" | "batch" | "schedule" | undefined }
  'guest-update-check': { vmids: ReadonlyArray<number>; by?: "schedule" | undefined }
  'guest-update-clean-up': { vmid: number; label: string }
  'guest-wanted': { clone?: { template: number; copy?: "linked" | "full" | undefined; storage?: string | number | undefined; pool?: string | undefined; keys?: ReadonlyArray<string> | undefined; keepHostKeys?: boolean | undefined; start?: boolean | undefined } | undefined; digest?: string | number | undefined; node?: string | number | undefined; name?: string | number | undefined; description?: string | number | undefined; tags?: ReadonlyArray<string> | null | undefined; cores?: number | null | undefined; sockets?: number | undefined; memory?: number | string | undefined; swap?: number | string | undefined; onboot?: boolean | undefined; protection?: boolean | undefined; agent?: boolean | undefined; boot?: ReadonlyArray<string | number> | undefined; networks?: { [key: string]: { model?: string | number | undefined; mac?: string | number | undefined; name?: string | number | undefined; bridge?: string | number | null | undefined; tag?: string | number | null | undefined; firewall?: boolean | null | undefined; link_down?: boolean | null | undefined; rate?: string | number | null | undefined; mtu?: string | number | null | undefined; queues?: string | number | null | undefined; trunks?: string | number | null | undefined; ip?: string | number | null | undefined; gw?: string | number | null | undefined; ip6?: string | number | null | undefined; gw6?: string | number | null | undefined } } | undefined; disks?: { [key: string]: { volume?: string | number | undefined; storage?: string | number | undefined; size?: string | number | undefined; path?: string | number | undefined; discard?: "on" | "ignore" | null | undefined; ssd?: boolean | null | undefined; iothread?: boolean | null | undefined; cache?: "none" | "writethrough" | "writeback" | "directsync" | "unsafe" | null | undefined; backup?: boolean | null | undefined; replicate?: boolean | null | undefined } } | undefined; cdroms?: { [key: string]: string | number } | undefined; options?: { [key: string]: string | number } | undefined; vmid: number; mayDetach?: ReadonlyArray<string> | undefined }
  'guest-web-page': { vmid: number; url: string | null }
  'guest-zfs-snapshots-delete': { vmid: number; newerThan: string; names: ReadonlyArray<string> }
  'guests-ssh-key': { keys: ReadonlyArray<string>; user?: string | undefined; vmids: ReadonlyArray<number> }
  'guests-update': { vmids: ReadonlyArray<number>; applications?: ReadonlyArray<{ vmid: number; name: string }> | undefined; by?: "batch" | "schedule" | undefined }
  'guests-wanted': { guests: { [key: string]: { clone?: { template: number; copy?: "linked" | "full" | undefined; storage?: string | number | undefined; pool?: string | undefined; keys?: ReadonlyArray<string> | undefined; keepHostKeys?: boolean | undefined; start?: boolean | undefined } | undefined; digest?: string | number | undefined; node?: string | number | undefined; name?: string | number | undefined; description?: string | number | undefined; tags?: ReadonlyArray<string> | null | undefined; cores?: number | null | undefined; sockets?: number | undefined; memory?: number | string | undefined; swap?: number | string | undefined; onboot?: boolean | undefined; protection?: boolean | undefined; agent?: boolean | undefined; boot?: ReadonlyArray<string | number> | undefined; networks?: { [key: string]: { model?: string | number | undefined; mac?: string | number | undefined; name?: string | number | undefined; bridge?: string | number | null | undefined; tag?: string | number | null | undefined; firewall?: boolean | null | undefined; link_down?: boolean | null | undefined; rate?: string | number | null | undefined; mtu?: string | number | null | undefined; queues?: string | number | null | undefined; trunks?: string | number | null | undefined; ip?: string | number | null | undefined; gw?: string | number | null | undefined; ip6?: string | number | null | undefined; gw6?: string | number | null | undefined } } | undefined; disks?: { [key: string]: { volume?: string | number | undefined; storage?: string | number | undefined; size?: string | number | undefined; path?: string | number | undefined; discard?: "on" | "ignore" | null | undefined; ssd?: boolean | null | undefined; iothread?: boolean | null | undefined; cache?: "none" | "writethrough" | "writeback" | "directsync" | "unsafe" | null | undefined; backup?: boolean | null | undefined; replicate?: boolean | null | undefined } } | undefined; cdroms?: { [key: string]: string | number } | undefined; options?: { [key: string]: string | number } | undefined } } }
  'ha-arm': {  }
  'ha-clear-error': { vmid: number; wanted: "started" | "stopped" }
  'ha-create': { vmid: number }
  'ha-disarm': { mode?: "freeze" | "ignore" | undefined }
  'ha-edit': { sid: string; usesGroups?: boolean | undefined; state?: "started" | "stopped" | "disabled" | "ignored" | undefined; group?: string | null | undefined; failback?: boolean | undefined; max_restart?: number | null | undefined; max_relocate?: number | null | undefined; comment?: string | null | undefined }
  'ha-group-create': { group: string; nodes: ReadonlyArray<string>; first?: ReadonlyArray<string> | undefined; strict?: boolean | undefined; nofailback?: boolean | undefined; comment?: string | undefined }
  'ha-group-edit': { group: string; nodes?: ReadonlyArray<string> | undefined; first?: ReadonlyArray<string> | undefined; strict?: boolean | undefined; nofailback?: boolean | undefined; comment?: string | null | undefined }
  'ha-group-remove': { group: string }
  'ha-remove': { sid: string }
  'ha-rule-create': { vmids: ReadonlyArray<number>; keep?: "nodes" | "together" | "apart" | undefined; nodes?: ReadonlyArray<string> | undefined; first?: ReadonlyArray<string> | undefined; strict?: boolean | undefined; rule: string; comment?: string | undefined }
  'ha-rule-edit': { rule: string; vmids?: ReadonlyArray<number> | undefined; keep?: "together" | "apart" | undefined; nodes?: ReadonlyArray<string> | undefined; first?: ReadonlyArray<string> | undefined; strict?: boolean | undefined; comment?: string | null | undefined; enabled?: boolean | undefined }
  'ha-rule-remove': { rule: string }
  'jobs-resume': { backups?: ReadonlyArray<string> | undefined; replications?: ReadonlyArray<string> | undefined }
  'journal-access': {  }
  'many': { runs: ReadonlyArray<{ runbook: string; input: unknown; stage?: number | undefined }>; perNode?: number | undefined }
  'network-apply': { node: string }
  'network-bond': { node: string; name: string; ports: ReadonlyArray<string>; mode: "active-backup" | "802.3ad" | "balance-alb" | "balance-tlb" | "balance-xor" | "balance-rr" | "broadcast"; cidr?: string | undefined; gateway?: string | undefined; cidr6?: string | undefined; gateway6?: string | undefined; mtu?: number | undefined; comments?: string | undefined }
  'network-bridge': { node: string; name: string; ports?: ReadonlyArray<string> | undefined; vlanAware?: boolean | undefined; cidr?: string | undefined; gateway?: string | undefined; cidr6?: string | undefined; gateway6?: string | undefined; mtu?: number | undefined; comments?: string | undefined }
  'network-discard': { node: string }
  'network-edit': { node: string; name: string; ports?: ReadonlyArray<string> | null | undefined; mode?: "active-backup" | "802.3ad" | "balance-alb" | "balance-tlb" | "balance-xor" | "balance-rr" | "broadcast" | undefined; vlanAware?: boolean | undefined; cidr?: string | null | undefined; gateway?: string | null | undefined; cidr6?: string | null | undefined; gateway6?: string | null | undefined; mtu?: number | null | undefined; comments?: string | null | undefined }
  'network-interface-up': { node: string; name: string }
  'network-offloading-off': { node: string; card: string }
  'network-put-back': { node: string; lines: { [key: string]: string | null }; replaced?: { [key: string]: string | null } | undefined }
  'network-remove': { node: string; name: string }
  'network-rescan': { node: string }
  'network-vlan': { node: string; device: string; tag: number; cidr?: string | undefined; gateway?: string | undefined; cidr6?: string | undefined; gateway6?: string | undefined; mtu?: number | undefined; comments?: string | undefined }
  'node-address': { node: string; name: string; cidr: string; gateway?: string | undefined }
  'node-dns': { node: string; servers?: string | undefined; search?: string | undefined }
  'node-empty': { node: string; targets?: { [key: string]: string } | undefined }
  'node-end-task': { upid: string }
  'node-folder-remove': { node: string }
  'node-free-repositories': { node: string }
  'node-hosts': { node: string; data?: string | undefined; digest?: string | undefined }
  'node-maintenance': { node: string; on: boolean }
  'node-notes': { node: string; notes: string; before: string }
  'node-power': { node: string; command: "reboot" | "shutdown"; empty?: true | undefined }
  'node-rebuild': { node: string; lost?: ReadonlyArray<string> | undefined; skip?: ReadonlyArray<number> | undefined; archives?: ReadonlyArray<string> | undefined; storage?: string | undefined; network?: boolean | undefined; firewall?: boolean | undefined; passwords?: { [key: string]: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } } | undefined; keys?: { [key: string]: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } } | undefined; join?: { address: string; port?: number | undefined; fingerprint: string; password: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined }; clusterPassword: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } } | undefined }
  'node-refill': { node: string; vmids: ReadonlyArray<number>; ha: boolean }
  'node-remove': { node: string }
  'node-retire': { node: string; targets?: { [key: string]: string } | undefined }
  'node-start-delay': { node: string; vmids?: ReadonlyArray<number> | undefined }
  'node-start-elsewhere': { node: string; guests: ReadonlyArray<{ vmid: number; target: string }> }
  'node-start-service': { node: string; service: "pvestatd" | "pvedaemon" | "pveproxy" | "pvescheduler" | "pve-ha-lrm" | "pve-ha-crm" | "corosync" | "corosync-qdevice" | "pve-cluster" | "pve-firewall" | "qmeventd" | "chrony" }
  'node-time-sync': { node: string }
  'node-time-zone': { node: string; timezone?: string | undefined }
  'node-update': { node: string; runningGuests?: "migrate" | "shutdown" | undefined; targets?: { [key: string]: string } | undefined }
  'node-wake': { node: string }
  'nodes-and-guests-update': { nodes: ReadonlyArray<string>; runningGuests?: "migrate" | "shutdown" | undefined; vmids: ReadonlyArray<number>; applications?: ReadonlyArray<{ vmid: number; name: string }> | undefined }
  'packages-refresh': {  }
  'permission-create': { holder: string; path: string; role: string; propagate?: boolean | undefined }
  'permission-edit': { id: string; role?: string | undefined; propagate?: boolean | undefined }
  'permission-remove': { id: string }
  'pool-create': { poolid: string; comment?: string | undefined }
  'pool-edit': { poolid: string; comment?: string | null | undefined }
  'pool-members': { poolid: string; vms?: ReadonlyArray<number> | undefined; storage?: ReadonlyArray<string> | undefined }
  'pool-remove': { poolid: string }
  'prepared-change': { first: "shutdown" | "unlock" | "delete-snapshots" | "delete-all-snapshots" | "disarm-ha" | "leave-ha-rule"; runbook: "guest-disk-move" | "guest-cloudinit-move" | "guest-delete" | "guest-power" | "guest-snapshot" | "guest-snapshot-delete" | "guest-rollback" | "guest-backup" | "guest-migrate" | "node-power" | "node-address" | "corosync-edit"; input: unknown }
  'pve-notifications': { url: string; key?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined }
  'qdevice-remove': {  }
  'qdevice-setup': { address: string }
  'reading-access': {  }
  'replication-create': { vmid: number; target: string; schedule?: string | undefined; rate?: number | undefined; comment?: string | undefined }
  'replication-edit': { id: string; schedule?: string | undefined; rate?: number | null | undefined; comment?: string | null | undefined; enabled?: boolean | undefined }
  'replication-remove': { id: string; keep?: boolean | undefined }
  'replication-run': { id: string }
  'restore-test': { vmid: number; volume?: string | undefined; storage?: string | undefined }
  'role-create': { roleid: string; privs: ReadonlyArray<string> }
  'role-edit': { roleid: string; privs?: ReadonlyArray<string> | undefined }
  'role-remove': { roleid: string }
  'save-point': { label: string; vmids: ReadonlyArray<number>; keepDays?: number | undefined; keepHours?: number | undefined; name?: string | undefined }
  'save-point-remove': { name: string; vmids: ReadonlyArray<number>; evenIfKept?: boolean | undefined }
  'save-point-return': { name: string; vmids: ReadonlyArray<number>; deleteNewer?: boolean | undefined }
  'settings-put-back': { kind: "storage" | "ha" | "ha-rule" | "ha-group" | "job" | "replication" | "user" | "api-token" | "permission" | "group" | "role" | "firewall-rule" | "firewall-alias" | "firewall-ipset" | "firewall-group" | "pool"; id: string; lines: { [key: string]: string | null }; replaced?: { [key: string]: string | null } | undefined }
  'start-at-boot-restore': { vmids: ReadonlyArray<number> }
  'storage-add': { type: "nfs" | "cifs" | "pbs" | "dir"; server?: string | undefined; username?: string | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; fingerprint?: string | undefined; export?: string | undefined; share?: string | undefined; subdir?: string | undefined; datastore?: string | undefined; nfs4?: boolean | undefined; path?: string | undefined; separateDisk?: boolean | undefined; mountPoint?: string | undefined; encrypt?: boolean | undefined; key?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; storage: string; content?: ReadonlyArray<string> | undefined; nodes?: ReadonlyArray<string> | undefined; domain?: string | undefined; namespace?: string | undefined; port?: number | undefined }
  'storage-add-existing': { node: string; type: "zfspool" | "lvmthin" | "lvm"; source: string; storage: string }
  'storage-content': { node: string; storage: string; content: "import" | "iso" | "vztmpl" | "images" | "snippets" }
  'storage-download': { url: string; checksum?: string | undefined; content: "iso" | "vztmpl" | "import"; node: string; storage: string; name?: string | undefined }
  'storage-edit': { storage: string; enabled?: boolean | undefined; content?: ReadonlyArray<string> | undefined; nodes?: ReadonlyArray<string> | undefined; "keep-last"?: number | null | undefined; "keep-hourly"?: number | null | undefined; "keep-daily"?: number | null | undefined; "keep-weekly"?: number | null | undefined; "keep-monthly"?: number | null | undefined; "keep-yearly"?: number | null | undefined; username?: string | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; key?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; fingerprint?: string | null | undefined; options?: string | null | undefined; mountPoint?: string | null | undefined }
  'storage-file-delete': { node: string; volid: string }
  'storage-mount': { node: string; storage: string }
  'storage-remove': { storage: string }
  'storage-retire': { storage: string; target?: string | undefined; backupStorage?: string | undefined; deleteSnapshots?: boolean | undefined }
  'template-create': { image: string; url?: string | undefined; checksum?: string | undefined; mirror?: "vendor" | "nju" | "ustc" | "tuna" | "other" | undefined; mirrorUrl?: string | undefined; node: string; source: string; file?: string | undefined; storage: string; name: string; newid?: number | undefined; cores?: number | undefined; memory?: number | undefined; gib: number; bridge: string; vlan?: number | undefined; firmware?: "auto" | "bios" | "uefi" | "secure-boot" | undefined; cpu?: "auto" | "host" | undefined; kvm?: boolean | undefined; user?: string | undefined; keys?: ReadonlyArray<string> | undefined; github?: string | undefined; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; gitlab?: string | undefined; agent?: boolean | undefined; packages?: string | undefined; commands?: string | undefined; timezone?: string | undefined; packageMirror?: string | undefined; keepHosts?: boolean | undefined; yaml?: string | undefined; yamlAs?: "vendor" | "user" | undefined; snippetStorage?: string | undefined; everyNode?: boolean | undefined; cicustom?: string | undefined; dns?: string | undefined; domain?: string | undefined; upgrade?: boolean | undefined }
  'template-from-guest': { vmid: number; way?: "copy" | "itself" | undefined; name?: string | undefined; newid?: number | undefined; vim?: boolean | undefined; git?: boolean | undefined; docker?: boolean | undefined; packages?: string | undefined; inside?: "agent" | "hand" | undefined }
  'template-test': { vmid: number; newid?: number | undefined; address?: string | undefined }
  'thin-pool-repair': { node: string; pool: string }
  'user-create': { userid: string; password?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined; groups?: ReadonlyArray<string> | undefined; expire?: number | undefined; firstname?: string | undefined; lastname?: string | undefined; email?: string | undefined; comment?: string | undefined }
  'user-edit': { userid: string; enable?: boolean | undefined; groups?: ReadonlyArray<string> | null | undefined; expire?: number | null | undefined; firstname?: string | null | undefined; lastname?: string | null | undefined; email?: string | null | undefined; comment?: string | null | undefined }
  'user-password': { userid: string; password: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined }; ownPassword?: string | { secret: string; id: string; fingerprint?: string | undefined; isUnusable?: true | undefined } | undefined }
  'user-remove': { userid: string }
  'user-sign-out': { userid: string }
  'user-unlock': { userid: string }
  'vm-create': { system?: "linux" | "windows" | "other" | undefined; node: string; from?: "iso" | "url" | "nothing" | undefined; source?: string | undefined; url?: string | undefined; checksum?: string | undefined; iso?: string | undefined; drivers?: string | undefined; name: string; newid?: number | undefined; cores?: number | undefined; memory?: number | undefined; storage: string; gib: number; bridge: string; firmware?: "bios" | "uefi" | "secure-boot" | undefined; agent?: boolean | undefined; kvm?: boolean | undefined; start?: boolean | undefined }
  'zfs-clear-errors': { node: string; pool: string }
  'zfs-disk-replace': { node: string; pool: string; old: string; serial: string }
  'zfs-pool-import': { node: string; pool: string; force?: boolean | undefined }
  'zfs-scrub': { node: string; pool: string }
}
