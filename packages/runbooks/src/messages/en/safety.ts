/** Safety checks of effects, and open problems in plans. */
export const safety = {
  'safety.problem': 'Open problem: {{rule}}',
  'safety.new-problem': 'Afterwards: {{rule}}',
  'safety.problem-hidden':
    'An open problem that you have no permission to see affects this change. Ask an administrator.',
  'safety.unchecked': 'Could not be checked: {{rule}}',
  'safety.nearly-full': 'Storage {{storage}} has only {{free}} % free',
  'safety.fills-up': 'With this disk, storage {{storage}} can be {{filled}} % full',
  'safety.space-unchecked': 'Could not check the free space on storage {{storage}}',
  'safety.storage-error': 'Storage {{storage}} is unavailable on {{node}}: {{error}}',
  'safety.pool-full':
    'The thin pool of storage {{storage}} has only {{free}} % free, and its guests cannot write when it is full. At least {{least}} % are needed.',
  'safety.metadata-low': 'The thin pool of storage {{storage}} has only {{free}} % of its metadata free',
  'safety.metadata-full':
    'The thin pool of storage {{storage}} has only {{free}} % of its metadata free, and becomes read-only when that is full. At least {{least}} % are needed.',
  'safety.reserved': 'Disks on {{storage}} are not thin provisioned: snapshots take {{size}} at once, of {{free}} free',
  'safety.reserved-too-much':
    'Disks on {{storage}} are not thin provisioned: snapshots need {{size}} at once, but only {{free}} is free',
  'safety.qcow2-pauses':
    'The VM pauses while QEMU makes or removes a snapshot in a qcow2 file ({{disks}}): for seconds, or for minutes with a large disk on NFS',
  'safety.machine-too-old':
    'A storage with snapshots as a volume chain needs machine version 10.0 or newer, and this VM has {{version}}. Raise the version in PVE.',
  'safety.fuse': 'FUSE is enabled. A FUSE mount can hang the container when it is frozen for the snapshot.',
  'safety.zfs-destroys_one':
    'A ZFS snapshot of another tool is deleted with {{volid}}: {{oldest}}. So is any that the tool takes until then.',
  'safety.zfs-destroys_other':
    '{{count}} ZFS snapshots of another tool are deleted with {{volid}}, from {{oldest}} to {{newest}}. So is any that the tool takes until then.',
  'safety.zfs-may-destroy':
    'ZFS snapshots of other tools on {{storages}} could not be listed. If these disks have any, they are deleted too.',
  'safety.zfs-held':
    'ZFS snapshot {{snapshot}} has a hold, so it cannot be deleted. A replication tool may still need it; otherwise release it with “zfs release”.',
  'safety.growth-too-much':
    'This disk is not thin provisioned: it needs {{size}} more at once, but {{storage}} has only {{free}} free',
  'safety.zfs-may-cost': 'If other tools have taken ZFS snapshots of a moved disk, they are deleted with its source',
  'safety.zfs-costs': 'Files that exist only in the deleted ZFS snapshots are lost',
  'safety.zfs-unlisted':
    'PVE does not list ZFS snapshots of other tools on {{storages}}. If there is a newer one, PVE refuses the rollback.',
  'safety.zfs-other-tools':
    'PVE does not list ZFS snapshots of other tools on {{storages}}, and a newer one prevents the rollback. Before anything is removed, you rule them out with a command on the node.',
  'safety.zfs-uncheckable':
    'ZFS snapshots of other tools on {{storages}} cannot be listed, and a newer one prevents the rollback. Check for them yourself, then remove the later save points.',
  'safety.unfinished': 'This backup is still being written, or was never completed. Wait for it, or choose another.',
  'safety.other-key': 'This backup needs the encryption key {{key}}. Give {{storage}} that key first.',
  'safety.damaged': 'This backup failed verification or a restore test. The restore may fail, or restore damaged data.',
  'safety.damaged-replaces':
    'This backup failed verification or a restore test. PVE deletes the current disks before it reads the backup, so both could be lost. Restore it as a new guest instead.',
  'safety.boot-applies-network':
    'The next boot of {{node}} will apply the pending network changes to {{names}}, without a rollback. Apply or discard them first.',
  'safety.boot-loses-address':
    'The next boot of {{node}} will apply pending network changes that remove an address that corosync uses. Discard them first.',
  'safety.boot-hosts-foreign':
    'The address of {{node}} in its /etc/hosts, {{address}}, is on none of its interfaces. After the next boot, the other nodes call it there, and migrations to it fail.',
  'safety.boot-hosts':
    '/etc/hosts on {{node}} has no network address for the node’s name. Unless DNS resolves it, pve-cluster and the guests do not start at the next boot.',
  'safety.boot-unknown': 'The pending network changes or /etc/hosts of {{node}} could not be checked',
  'safety.others-stopping':
    'A shutdown has begun on {{nodes}}. Without the vote of {{node}} as well, the cluster loses quorum.',
  'safety.vote-at-risk': 'This change can disconnect {{node}}, and without its vote the cluster loses quorum',
  'safety.votes-unknown':
    'No node has reported the votes. If quorum depends on {{node}}, HA may reset {{nodes}}. Wait until the cluster answers, or disarm HA first.',
  'safety.batch-loses-quorum': '{{nodes}} can be down at the same time, and the cluster then loses quorum',
  'safety.ha-unknown':
    'HA could not be checked. Nodes with HA guests reset themselves about 60 s after quorum is lost.',
  'safety.ha-resets_one':
    'HA resets {{nodes}} about 60 s after quorum is lost, with all its guests: {{names}}. Bring back the missing vote, add a QDevice, or disarm HA first.',
  'safety.ha-resets_other':
    'HA resets {{nodes}} about 60 s after quorum is lost, with all their guests: {{names}}. Bring back the missing vote, add a QDevice, or disarm HA first.',
  'safety.ha-resets-empty':
    'HA resets {{nodes}} about 60 s after quorum is lost, with any guest that is migrated there. Bring back the missing vote, add a QDevice, or disarm HA first.',
  'safety.ha-hangs':
    'HA is disarmed and still counts guests on {{node}} as running, so the node would hang while it goes down. Arm HA, then migrate or shut down these guests.',
  'safety.ha-kills':
    'HA is disarmed and frozen, so it cannot shut down or migrate {{names}} before the node goes down. Arm HA first.',
  'safety.ha-reset-costs': 'A reset of {{nodes}} is the same as a power failure',
  'safety.ceph-unknown': 'Could not check whether Ceph keeps working without {{node}}',
  'safety.ceph-safe': 'Ceph allows each OSD and monitor of {{node}} to stop. Writes can pause for some seconds.',
  'safety.ceph-degraded':
    'Ceph allows each OSD and monitor of {{node}} to stop, but some data already has too few copies',
  'safety.ceph-errors': 'Repair Ceph before {{node}} stops. Ceph reports: {{words}}',
  'safety.ceph-unsafe': 'Without {{node}}, Ceph would stop the disks of guests. Ceph reports: {{words}}',
  'safety.major-upgrade':
    'This would upgrade {{node}} from PVE {{from}} to PVE {{to}}. Follow the upgrade guide of Proxmox in the node’s shell, starting with its checklist.',
  'ceph.unavailable': 'Some of Ceph’s data is not available, and disks on it hang',
  'ceph.others-stopping': 'A shutdown has begun on {{names}}. Without {{node}} too, Ceph may stop the disks of guests.',
  'ceph.no-manager':
    'No Ceph manager is running, so Ceph cannot tell whether disks stay available without {{node}}. Start or create one in PVE, under Ceph › Monitor.',
  'ceph.copies-on-one-node':
    'Disks may hang while {{node}} is down, because these Ceph pools can keep several copies on one node: {{names}}. Ask Ceph about all its OSDs together.',
  'ceph.noout': 'Set the Ceph flag noout, so that no data is moved during the reboot',
  'ceph.noout-end': 'Clear the Ceph flag noout',
  'ceph.noout-not-set': 'The Ceph flag noout is not set',
  'ceph.noout-still-set': 'The Ceph flag noout is still set. Clear it with: ceph osd unset noout',
  'ceph.recovery': 'Wait until Ceph has recovered',
  'ceph.unread': 'The state of Ceph could not be read',
  'ceph.osds-down': 'OSDs of {{node}} are still down',
  'ceph.degraded': 'Ceph is still recovering',
  'ceph.noout-by-hand':
    'Steward cannot set the Ceph flag noout here: that needs Sys.Modify on / and the address of another Ceph node. Set it yourself, and clear it afterwards.',
  'safety.zfs-newer_one':
    '{{disk}} has a newer ZFS snapshot of another tool ({{snapshot}}), which prevents the rollback',
  'safety.zfs-newer_other':
    '{{disk}} has {{count}} newer ZFS snapshots of another tool, up to {{snapshot}}, which prevent the rollback',
  'safety.rollback-others': 'Disk {{volid}} is now used by {{guests}}. The rollback would discard its newer data too.',
  'safety.network-fault': 'Network afterwards: {{title}}. {{detail}}',
  'safety.hidden-dependents': 'Another guest depends on {{name}}',
  'safety.takes-dns_one': 'Without {{name}}, {{count}} guest loses DNS: {{names}}',
  'safety.takes-dns': 'Without {{name}}, {{count}} guests lose DNS: {{names}}',
  'safety.takes-gateway_one': 'Without {{name}}, {{count}} guest loses its gateway: {{names}}',
  'safety.takes-gateway': 'Without {{name}}, {{count}} guests lose their gateway: {{names}}',
  'safety.takes-nas_one': 'Without {{name}}, {{count}} guest loses its share: {{names}}',
  'safety.takes-nas': 'Without {{name}}, {{count}} guests lose their shares: {{names}}',
  'safety.may-take-dns_one': 'Without {{name}}, {{count}} guest may lose DNS: {{names}}',
  'safety.may-take-dns': 'Without {{name}}, {{count}} guests may lose DNS: {{names}}',
  'safety.may-take-gateway_one': 'Without {{name}}, {{count}} guest may lose its gateway: {{names}}',
  'safety.may-take-gateway': 'Without {{name}}, {{count}} guests may lose their gateway: {{names}}',
  'safety.may-take-nas_one': 'Without {{name}}, {{count}} guest may lose its share: {{names}}',
  'safety.may-take-nas': 'Without {{name}}, {{count}} guests may lose their shares: {{names}}',
  'safety.address-reused': '{{name}} ({{vmid}}) also has the address {{address}}. Change one of them before both run.',
} as const
