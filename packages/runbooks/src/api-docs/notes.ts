import type { RunbookId } from '@steward/contracts'
import { desiredGuestNotes } from './desired-guest-notes.ts'

/** Descriptions by the path of a field, with the API's names. They are added to what the field's form says. */
export type FieldNotes = Readonly<Record<string, string | { text: string; unit: string }>>

/** By name, at any depth, for fields that have no other description. */
export const commonFieldNotes: FieldNotes = {
  vmid: 'The VMID of the guest',
  vmids: 'The VMIDs of the guests',
  node: 'The name of the node',
  nodes: 'The names of the nodes',
  storage: 'The ID of the storage',
  volid: 'The volume ID, such as `nas:backup/vzdump-qemu-101-2026_01_31-02_30_00.vma.zst`',
  upid: 'The ID of the task, from `listTasks`',
  reboot: 'Reboots the guest afterwards, so that pending changes apply. Default: false',
  notes: 'The new notes, which replace the current ones',
  before: 'The notes as they were last read. The plan is blocked if they have changed since',
  replaced: 'The values that the keys of `lines` are expected to have now, so that the plan can report later changes',
  targets: 'The node to which each guest migrates, by VMID. Default: chosen by the plan',
  'keep-last': 'How many of the newest backups to keep',
  'keep-hourly': 'For how many hours to keep one backup each',
  'keep-daily': 'For how many days to keep one backup each',
  'keep-weekly': 'For how many weeks to keep one backup each',
  'keep-monthly': 'For how many months to keep one backup each',
  'keep-yearly': 'For how many years to keep one backup each',
}

const job = { id: 'The ID of the backup job, from `readBackupHistory`' }
const replication = { id: 'As PVE names it, such as `101-0`' }
const savePoint = { name: 'The `name` of the save point, from `listSavePoints`' }
const unusedDisk = { disk: 'Its key in the configuration, such as `unused0`' }
const updateTarget = { name: 'The name of the Compose project', label: 'The `label` of the update' }
const selectionNotes = {
  vmids: 'The guests whose packages are updated. May be empty if there are `applications`',
  applications: 'The Compose projects to update, each with its guest. Default: none',
  'applications.name': updateTarget.name,
}
const startedBy = { by: 'What has started the run. Steward sets it; leave it out' }
const storageContent = { content: 'PVE’s content types, such as `images`, `rootdir`, `backup`, `iso` and `vztmpl`' }
const formerLines = 'The former values by key, as `readVersions` lists them. `null` removes a setting'

/** What no form says: the purpose of a runbook, which replaces the title of its form, and notes on its fields. */
export const inputNotes: Partial<Record<RunbookId, readonly [summary: string, fields?: FieldNotes]>> = {
  'access-put-back': [
    'Give users, groups and tokens their former roles on a path',
    { path: 'The path of the permissions, such as `/vms/101`', lines: formerLines },
  ],
  'backup-delete': ['Delete one backup'],
  'backup-job-add-guest': ['Add a guest to a backup job', job],
  'backup-job-create': [
    'Create a backup job',
    { time: 'As `HH:MM`', retention: 'Default: `storage` on a Backup Server, otherwise `own`' },
  ],
  'backup-job-edit': [
    'Edit a backup job. What is left out stays as it is, but the `keep-…` rules are replaced as a whole',
    {
      ...job,
      comment: 'The comment of the job',
      schedule: 'A calendar event of PVE, such as `02:30` or `sat 22:00`',
      mode: 'Whether a running guest keeps running (`snapshot`), is suspended, or is stopped for its backup',
      vmids: 'Back up exactly these guests. Send at most one of `vmids`, `allExcept` and `pool`',
      allExcept: 'Back up all guests except those with these VMIDs',
      pool: 'Back up its guests',
      bwlimit: { text: 'The bandwidth limit, in KiB/s. `null` follows the node’s default', unit: 'KiB/s' },
      fleecingStorage:
        'Turns on fleecing with this storage, so that a VM’s writes do not wait for the backup. `null` follows the node’s default',
      retention:
        '`storage`: follow the rules of the storage. `own`: follow the `keep-…` rules, or keep all backups if there are none. A rule implies `own`',
    },
  ],
  'backup-job-pause': ['Disable or enable a backup job', { ...job, paused: '`false` enables the job again' }],
  'backup-job-remove': ['Remove a backup job. Its backups stay', job],
  'backup-job-run': ['Run a backup job now', job],
  'backup-note': ['Replace the notes of a backup'],
  'backup-protect': ['Protect a backup from being pruned or deleted', { protected: '`false` ends the protection' }],
  'backup-protect-former': ['Protect the backups of a removed guest whose VMID another guest has now'],
  'backup-prune': [
    'Delete the backups on a storage that the `keep-…` rules do not keep',
    {
      node: 'It must have access to the storage',
      which: 'Default: `some` with `vmids`, otherwise `all`',
      vmids: 'Default: all guests',
    },
  ],
  'backup-restore': [
    'Restore a backup as a new guest, even if the original no longer exists',
    { from: 'It must have access to the backup', unique: 'Default: true if the original guest still exists' },
  ],
  'backup-tmpdir': [
    'Give the backups of a node a local temporary directory',
    { vmid: 'The container whose backup has failed' },
  ],
  'certificate-renew': [
    'Renew the certificate of a node',
    { file: '`pve-ssl.pem`: the one from the cluster’s own authority. `pveproxy-ssl.pem`: a custom or ACME one' },
  ],
  'cluster-expected': [
    'Give quorum to the remaining nodes by lowering the expected votes. All missing nodes must be off',
  ],
  'cluster-update': [
    'Update the packages of nodes, one node after another',
    { nodes: 'The nodes to update. Default: all' },
  ],
  'cluster-wake': ['Start several nodes with Wake-on-LAN'],
  'container-fsck': [
    'Check and repair the file systems of a container',
    { start: 'Starts it afterwards. Default: only if it was running' },
  ],
  'corosync-edit': [
    'Change the links and votes in corosync.conf',
    {
      members: 'All members of the cluster',
      'members.name': 'The name of the node',
      'members.votes': 'Its number of votes',
      'members.links': 'Its addresses, by link number from 0 to 7',
    },
  ],
  'corosync-repair': ['Copy the cluster’s corosync.conf to a node whose corosync does not start'],
  'disk-import': [
    'Import a disk image, an appliance or another guest’s disk into a new or an existing VM',
    {
      source: 'Required for a download',
      file: 'Required unless Steward can download the `system`',
      unpackOn: 'The storage on which an appliance is unpacked. Default: chosen by free space',
    },
  ],
  'free-space': [
    'Free up space on a storage or a root disk',
    {
      storage: 'The ID of the storage. Default: the root disk of the node',
      proposals: 'The IDs of the proposals to carry out, from `readSpace`',
    },
  ],
  'guest-agent': ['Set up the guest agent of a VM, which restarts it if necessary'],
  'guest-boot-order': [
    'Put the system disk first in the boot order',
    { disk: 'The disk to boot from, such as `scsi0`. `null`: the one that most likely holds the system' },
  ],
  'guest-cd': [
    'Insert an ISO image into a VM, or eject it',
    {
      source: 'It only lists the images in the form; leave it out',
      drive: 'The key of the CD drive, such as `ide2`. Default: chosen by the plan',
    },
  ],
  'guest-clear-lock': ['Remove a guest’s lock, if the task that set it has ended'],
  'guest-clone': [
    'Make one clone with a given VMID. Prefer `guest-clones`, which chooses VMIDs and checks more',
    {
      vmid: 'The VMID of the source',
      newid: 'The VMID of the clone. `readFreeVmid` finds one',
      name: 'The name of the clone',
      copy: '`linked`: shares the disks of its source, which must be a template. `full`: has its own. Default: `full` with `storage` or `format`, otherwise `linked`',
      storage: 'The storage for the disks of a full clone. Default: those of the source',
      format: 'The disk format of a full clone. Default: chosen by PVE',
      target: 'The node of the clone. Default: that of the source',
      pool: 'The resource pool of the clone. Default: none',
      lines: 'Settings that differ from the source, in PVE’s format, such as `{"cores": "4"}`',
      detachAgentFile:
        'With `start` and `wait`: removes `cicustom` once the agent that it installs answers. Default: false',
      moveDrive: 'Moves the cloud-init drive of the clone off IDE',
      'moveDrive.from': 'Its current key, such as `ide2`',
      'moveDrive.to': 'Its new key, such as `scsi1`',
      password: 'For the cloud-init user. Default: that of the source',
      gib: { text: 'The size of the boot disk, in GiB. Default: that of the source', unit: 'GiB' },
      start: 'Starts the clone',
      wait: 'With `start`: waits until the guest agent reports an address',
      keepHostKeys:
        'A container keeps the SSH host keys of its source. Default: false, which needs `start` and a manual step',
      recheck: 'Also checks that the VMID and the IP addresses are free',
    },
  ],
  'guest-clones': [
    'Make one or several clones of a template or guest, each with its own name, VMID and address. ' +
      'A template from a cloud image needs `keys` or `password`, unless it has its own; the plan says so. ' +
      'The “current value” of a field is that of the source',
    {
      nodes: 'With `spread`: the node of each clone. Default: chosen by the plan',
      storage: 'Choosing one makes full clones',
      keys: 'For containers, the run waits for one manual step on each node',
      spread: 'Default: false',
      auto6: 'Default: false',
      ip6: 'For IPv6, such as `fd00::10/64`',
    },
  ],
  'container-clone-keys': [
    'Add SSH keys for root to new container clones, and replace their host keys. A part of `guest-clones`',
  ],
  'guests-ssh-key': ['Add SSH keys inside running guests. Containers need one manual step for each node'],
  'guest-cloudinit': ['Regenerate the cloud-init drive of a VM'],
  'guest-cloudinit-move': ['Move the cloud-init drive of a VM or template off IDE'],
  'guest-cloudinit-settings': ['Change the cloud-init settings of a VM', { nic: 'Default: `net0`' }],
  'guest-config': [
    'Change the settings of a guest. What is left out stays as it is',
    {
      set: 'Further settings by key, in PVE’s format',
      remove: 'The keys of settings to remove',
      drives: 'Changes to single options of disks',
      'drives.drive': 'The key of the disk, such as `scsi0`',
      'drives.option': 'The option, such as `discard`',
      'drives.value': 'Its new value. `null` removes it',
      eject: 'The keys of CD drives to empty, such as `ide2`',
    },
  ],
  'guest-attach': ['Give a guest a share, a directory or a device, and test it from inside', {}],
  'guest-attachment-test': ['Test a share, directory or device from inside its guest', {}],
  'container-hand-over': ['Let a container’s stopped twin take its place', {}],
  'guest-container-device': [
    'Give a container a device of its node',
    {
      key: 'The key of the one to change, such as `dev0`. Default: a new one',
      type: 'It only suggests `path` in the form',
    },
  ],
  'guest-delete': [
    'Remove a guest with its disks',
    {
      halfMade: 'Only removes the guest if its creation was interrupted',
      stop: 'Stops a running guest first',
      replacedBy: 'Only removes the guest if this one exists and has taken its place',
    },
  ],
  'guest-device-remove': [
    'Remove a USB, PCI or container device from a guest',
    { key: 'Its key in the configuration, such as `usb0`' },
  ],
  'guest-discard': ['Remove a guest that a dead or removed node has left', { by: 'The online node that removes it' }],
  'guest-discard-hibernation': ['Discard the saved memory of a hibernated VM'],
  'guest-disk-attach': ['Attach an unused disk of a VM again', unusedDisk],
  'guest-disk-delete': ['Delete an unused disk of a guest, with its data', unusedDisk],
  'guest-disk-options': ['Change the options of a disk or mount point. What is left out stays as it is'],
  'guest-disk-move': ['Move a disk to another storage', { keepSource: 'Default: true if the source is on ZFS' }],
  'guest-end-task': ['End a running task that locks a guest'],
  'guest-fix': [
    'Fix a problem in the configuration of a guest',
    { rule: 'The `rule` of the problem, from `listFindings`' },
  ],
  'guest-folder': [
    'Mount a directory of the node in a container',
    { key: 'The key of the one to change, such as `mp0`. Default: a new one' },
  ],
  'guest-grow-filesystem': [
    'Enlarge a guest’s disk, and then the file system on it',
    {
      mount: 'The mount point inside the guest. Default: chosen by the plan',
      gib: { text: 'The new total size of the disk, in GiB. Default: chosen by the plan', unit: 'GiB' },
    },
  ],
  'guest-like-template': ['Copy the hardware settings of its template to a clone that does not boot'],
  'guest-network': ['Add a network card to a guest, or change one'],
  'guest-notes': ['Replace the notes of a guest'],
  'guest-own-address': [
    'Give a guest its own addresses where it shares them with another',
    {
      other: 'The VMID of the guest that keeps its addresses',
      address: 'The shared IP address. Without it, only MAC addresses are changed',
    },
  ],
  'guest-power': [
    'Start, stop, reboot or pause a guest',
    {
      action:
        '`shutdown` and `reboot` ask the guest’s system; `stop` and `reset` do not. `pause` keeps a VM in memory, and `hibernate` saves it to disk',
      awaitPage: 'A start or reboot only succeeds once the guest’s confirmed web page answers. Default: false',
    },
  ],
  'firewall-put-back': ['Put back an earlier version of a firewall', { lines: formerLines }],
  'guest-put-back': ['Give a guest its former settings', { lines: formerLines }],
  'guest-repair-boot': [
    'Stop a VM that has not booted, make exactly one of these changes, and start it. What is left out stays as it is',
    {
      bootDisk: 'The disk to put first in the boot order, such as `scsi0`',
      memory: { text: 'The new memory', unit: 'MiB' },
      attachDisk: 'The unused disk to attach and boot from',
      sataDisk: 'The disk to attach as SATA instead',
      disableSecureBoot: 'Replaces the EFI disk by one without keys. The old one becomes an unused disk',
    },
  ],
  'guest-repair-network': [
    'Change single options of a network card. A VM reboots for a model or an address. What is left out stays as it is',
    {
      nic: 'The key of the card, such as `net0`',
      connect: 'Connects a disconnected card',
      replug: 'Attaches the card of a running guest to its bridge again. Send no other change with it',
      removeRateLimit: 'Removes the rate limit',
      bridge: 'The name of the bridge',
      vlan: 'The VLAN tag. `null` removes it',
      model: 'The model of a VM’s card',
      ip: 'The IPv4 address with its prefix length, or how it is obtained. For a VM, a setting of cloud-init',
      gw: 'The IPv4 gateway. `null` removes it',
      ip6: 'The IPv6 address with its prefix length, or how it is obtained',
      gw6: 'The IPv6 gateway. `null` removes it',
    },
  ],
  'guest-repair-start': [
    'Remove what keeps a guest from starting, and start it. Take the input from a problem’s `repairs`',
    {
      changes: 'Changes to the configuration',
      'changes.key': 'The key of the setting',
      'changes.from': 'The value that it is expected to have now; `null` if it is not set',
      'changes.to': 'Its new value. `null` removes it',
      prepare: 'A repair that is no plain change of a setting',
      'prepare.action': 'The kind of repair',
      'prepare.target': 'The ID of a storage, or a key of the guest’s configuration',
      'prepare.line': 'The value of the `lxc.*` line, whose key may occur several times',
      debug: 'Puts LXC’s debug output into the log of the start task',
    },
  ],
  'guest-rescue': [
    'Force a guest to stop, and end a shutdown that hangs',
    { after: 'Whether it then stays off or is started again' },
  ],
  'guest-restore': [
    'Restore a backup of an existing guest',
    {
      archive: 'The `volid` of the backup, from `listBackups`',
      from: 'A node with access to the backup',
      over: '`true` replaces the guest, whose current data is lost. `false` creates a new guest beside it',
    },
  ],
  'guest-rollback': [
    'Roll a guest back to a snapshot. All later changes are lost',
    { start: 'Starts it afterwards. A snapshot with RAM always resumes' },
  ],
  'guest-secure-boot-certificates': ['Enroll the current Secure Boot certificates in a VM'],
  'guest-snapshot': [
    'Take a snapshot of a guest',
    {
      within: { text: 'Takes no snapshot unless it can begin within this many seconds. Default: no limit', unit: 's' },
    },
  ],
  'guest-snapshot-delete': [
    'Delete a snapshot',
    { force: 'Removes it from the configuration even if its disk snapshots cannot be deleted' },
  ],
  'guest-snapshot-keep': ['Keep a snapshot of an update, a schedule or a save point from expiring'],
  'guest-snapshot-rotate': [
    'Take the next snapshot of a series, and delete those that exceed either limit. At least one limit is required',
    {
      series: 'Identifies the snapshots that belong together',
      label: 'Makes the name of the new snapshot unique, such as `20261227-2300`',
      'keep-last': 'How many of the newest snapshots to keep',
      keepDays: { text: 'The age at which a snapshot is deleted, in days', unit: 'd' },
    },
  ],
  'guest-start-elsewhere': ['Move a guest from a node that is off to another one', { start: 'Starts it there' }],
  'application-update': [
    'Give a Docker Compose project its newer images, check it, and roll its guest back if it no longer works',
    {
      ...startedBy,
      name: updateTarget.name,
      onFailure:
        'What happens if the update breaks it. Default: its setting, or else `roll-back` if the snapshot holds all of its data and no other’s',
    },
  ],
  'application-rollback': [
    'Roll a guest back to the snapshot from before the update of an application',
    { ...updateTarget, imagesOnly: 'Only runs the old images again, with the data as it is' },
  ],
  'application-recheck': ['Check an application again whose update has not passed its check', updateTarget],
  'application-restart': [
    'Restart one service of an application, and check that it keeps running',
    { name: updateTarget.name, service: 'The name of the service in the Compose project' },
  ],
  'application-keep': ['Accept an update of an application that has not passed its check', updateTarget],
  'guest-update': ['Update the packages in a guest, and roll it back if it no longer works', startedBy],
  'guest-update-check': ['Check guests for newer packages and images, without installing any', startedBy],
  'guest-update-clean-up': [
    'Remove the snapshot or backup that an update of a guest has made',
    { label: 'The time in the name of the snapshot, as `YYYYMMDD-HHMMSS`' },
  ],
  'guest-wanted': ['Give one guest the described settings. What is left out stays as it is', desiredGuestNotes('')],
  'guest-web-page': ['Set the link to a guest’s web page', { url: 'The address of the page. `null` removes the link' }],
  'guests-update': ['Update the packages in several guests, and applications', { ...startedBy, ...selectionNotes }],
  'guests-wanted': [
    'Give guests the described settings. The input is the YAML document of guests, as JSON. What is left out stays as it is',
    { guests: 'The settings of each guest, by VMID', ...desiredGuestNotes('guests.') },
  ],
  'ha-clear-error': ['Clear the HA error state of a guest', { wanted: 'The HA state to request afterwards' }],
  'journal-access': ['Let Steward’s own API token read the journals of the nodes'],
  many: [
    'Run several changes as one batch. Those that are blocked are named in warnings and left out',
    {
      runs: 'The child runs',
      'runs.runbook': 'The ID of a runbook that has no child runs of its own',
      'runs.input': 'The input of that runbook',
      'runs.stage': 'The run starts once all runs with a lower stage have ended',
      perNode: 'How many child runs may work on one node at a time',
    },
  ],
  'network-apply': ['Apply the pending network changes of a node'],
  'network-discard': ['Discard the pending network changes of a node'],
  'network-interface-up': ['Bring up a network interface', { name: 'The name of the interface' }],
  'network-offloading-off': [
    'Turn off segmentation offloading for a network card',
    { card: 'The name of the card, such as `eno1`' },
  ],
  'network-put-back': [
    'Give a node’s interfaces their former settings, pending until `network-apply`',
    { lines: formerLines },
  ],
  'network-remove': ['Remove a network interface, pending until `network-apply`'],
  'network-rescan': ['Make PVE list a network card that was plugged in while the node ran'],
  'node-empty': ['Move all guests off a node'],
  'node-end-task': ['End a task that belongs to no single guest, such as a backup job'],
  'node-folder-remove': ['Remove the files that a removed node has left in /etc/pve/nodes'],
  'node-maintenance': ['Begin or end the HA maintenance mode of a node', { on: '`false` ends it' }],
  'node-notes': ['Replace the notes of a node'],
  'node-power': [
    'Reboot or shut down a node',
    { command: 'What the node does', empty: 'The node has been emptied: a guest that has arrived since stops the run' },
  ],
  'node-refill': [
    'Move guests back to a node that was emptied',
    { vmids: 'The VMIDs of the guests to migrate', ha: 'Also ends the HA maintenance mode' },
  ],
  'node-remove': ['Permanently remove a node that is off from the cluster'],
  'node-retire': ['Move all guests off a node and shut it down, before `node-remove`'],
  'node-start-delay': [
    'Make a node wait longer for its storages at boot',
    { vmids: 'The guests to start now, in this order' },
  ],
  'node-start-elsewhere': [
    'Start the guests of a node that is off on other nodes',
    { guests: 'The guests, each with its new node', 'guests.target': 'The node on which it starts' },
  ],
  'node-start-service': ['Start a service of a node', { service: 'The name of the service' }],
  'node-wake': ['Start a node with Wake-on-LAN'],
  'nodes-and-guests-update': [
    'Update nodes one after another, and then the packages in guests, and applications',
    selectionNotes,
  ],
  'packages-refresh': ['Refresh the package lists of all nodes'],
  'pve-notifications': ['Send PVE’s notifications to Steward', { key: 'Steward sets it; leave it out' }],
  'qdevice-remove': ['Remove the QDevice'],
  'replication-remove': ['Remove a replication job', { ...replication, keep: 'Leaves the replica on the target' }],
  'replication-run': ['Run a replication job now', replication],
  'restore-test': [
    'Restore a backup as an isolated copy, start it and remove it',
    {
      volume: 'The `volid` of the backup. Default: the newest',
      storage: 'The storage for the copy. Default: one with enough space',
    },
  ],
  'save-point': [
    'Take snapshots of several guests at the same moment',
    { name: 'The name of the snapshots. Default: chosen by the plan' },
  ],
  'save-point-remove': [
    'Remove the snapshots of a save point',
    { ...savePoint, evenIfKept: 'Also removes snapshots that were kept from expiring' },
  ],
  'save-point-return': ['Roll guests back to a save point. All later changes are lost', savePoint],
  'settings-put-back': [
    'Give a storage, an HA resource, a job or another object its former settings',
    { kind: 'The kind of object', id: 'Its ID, as in `listVersions`', lines: formerLines },
  ],
  'storage-add': [
    'Add an NFS, SMB, Backup Server or directory storage',
    {
      ...storageContent,
      username: 'Required for `pbs`. Default: guest access',
      password: 'Required for `pbs`. Default: none',
      mountPoint: 'Default: `path`',
      port: 'Default: 8007',
    },
  ],
  'storage-content': ['Allow another content type on a storage'],
  'storage-download': ['Download a file to a storage', { name: 'Default: from the URL' }],
  'storage-edit': ['Edit a storage. What is left out stays as it is', storageContent],
  'storage-file-delete': [
    'Delete an unused image, ISO, container template or orphaned disk',
    { volid: 'The volume ID, such as `local:iso/debian.iso`' },
  ],
  'storage-mount': ['Mount the disk of a directory storage'],
  'storage-remove': ['Remove a storage from the configuration. Its data stays'],
  'template-create': [
    'Create a template from a cloud image',
    {
      url: 'Required when `image` is `url`',
      file: 'Required when `image` is `file`',
      mirrorUrl: 'Required when `mirror` is `other`',
      user: 'Default: the image’s own',
    },
  ],
  'template-test': ['Test a template with a temporary clone'],
  'thin-pool-repair': ['Rebuild the metadata of an LVM thin pool', { pool: 'The pool as `VG/LV`, such as `pve/data`' }],
  'vm-create': ['Create a VM that is installed from an ISO image', { source: 'Required when `from` is `url`' }],
}
