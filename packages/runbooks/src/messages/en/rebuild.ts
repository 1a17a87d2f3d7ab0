export const rebuild = {
  'rebuild.title': 'Rebuild {{node}}',
  'done.rebuild.title': '{{node}} is rebuilt',
  'rebuild.impact':
    'No disk is formatted, and no existing volume or guest is overwritten. A restored guest lacks the changes since its backup.',
  'rebuild.impact-again':
    'No disk is formatted, and only the guests that a failed restore has left are overwritten. A restored guest lacks the changes since its backup.',
  'rebuild.declare': 'The former installation of {{node}} is not running, and the data on its boot disk is lost',
  'rebuild.no-undo': 'Removing the guests again would delete their surviving disks',
  'rebuild.needs-root': 'Sign in as root@pam: PVE lets no other user restore all settings of a guest',
  'rebuild.not-saved': 'Steward has no saved settings from a former installation of {{node}}',
  'rebuild.other-name': 'The new installation is named {{name}}. Install PVE with the host name {{node}}.',
  'rebuild.was-member':
    '{{node}} was a member of {{cluster}}, where its guests may be running. Connect Steward to another member, and rebuild the node from there.',
  'rebuild.needs-join':
    '{{node}} has to join the cluster again. Confirm its new certificate, and enter the root passwords.',
  'rebuild.has-guests':
    'Joining would discard the guests of the new installation: {{names}}. Back them up, and remove them from {{node}} first.',
  'rebuild.other-address':
    'The cluster knows {{node}} by {{address}}, which the new installation lacks. Give the node this address, or remove it from the cluster first.',
  'rebuild.replica':
    '{{name}} has a replica on {{target}} that may be newer than its backups. Start the guest there first, choose a backup, or leave it out.',
  'rebuild.release':
    'The new installation has PVE {{version}}, and the former one had {{former}}. Some settings may be refused.',
  'rebuild.unread': 'The saved settings lack: {{names}}',
  'rebuild.no-report':
    'The node’s mounts, disks and MAC addresses were never saved, because its report timed out. Mount its data disks yourself and refresh, and check the ports of its network.',
  'rebuild.old-report':
    'The node’s mounts, disks and MAC addresses are older than its other settings, because its last report timed out. Mount newer disks yourself and refresh.',
  'rebuild.earlier-report':
    'The report of {{node}} timed out, so its mounts and disks are as an earlier plan has seen them. Steward asks again ten minutes after the timeout.',
  'rebuild.lost': 'No disk and no good backup is known for {{names}}',
  'rebuild.no-archive': '{{volid}} is missing, damaged, or the backup of another guest',
  'rebuild.no-target': 'The storage {{storage}} will not be available on this node',
  'rebuild.old-root':
    'The installer has found an earlier installation and renamed it to {{name}}. Disks there may be newer than the backups. Steward leaves them alone.',
  'rebuild.storage-missing':
    'The data of {{storage}} was not found. Connect or mount its disks and refresh, or mark it as lost.',
  'rebuild.storage-locked': '{{storage}} is left out until you enter its credentials',
  'rebuild.network-pending': 'The node has pending network changes, which are applied too',
  'rebuild.cards': 'Network cards have new names: {{names}}',
  'rebuild.firewall-hint': 'To go on, leave the firewall disabled, and enable it once its rules allow this connection',
  'rebuild.firewall-cards':
    'Firewall rules of the cluster refer to {{names}}, a name that the node no longer uses. They apply as soon as it has joined.',
  'rebuild.step-mark': 'Mark the network change as unconfirmed in the node’s notes',
  'rebuild.step-timer': 'Start the rollback timer on {{node}}',
  'rebuild.timer-says':
    'Steward then applies the former network settings. Unless you confirm them here within {{seconds}} s, the node returns to the present ones. Do not reboot it meanwhile.',
  'rebuild.step-ha-disable': 'Clear the HA error of {{id}}',
  'rebuild.ha-error': 'HA still reports an error for {{id}}',
  'rebuild.step-ha-pause': 'Let HA ignore {{id}}',
  'rebuild.step-ha-resume': 'Return {{id}} to HA',
  'rebuild.step-ha-hold': 'Keep HA from moving {{id}} back yet',
  'rebuild.step-ha-release': 'Let HA move {{id}} back',
  'rebuild.move-back-lxc':
    '{{name}} stays on {{from}} during the rebuild. At the end, HA follows its rule and moves it to {{node}}, which restarts it.',
  'rebuild.move-back-qemu':
    '{{name}} stays on {{from}} during the rebuild. At the end, HA follows its rule and migrates it to {{node}}.',
  'rebuild.todo-move-back':
    'HA does not move {{names}} back, because {{node}} is not ready for them. Repair the following, then plan the rest again.',
  'rebuild.rebalance':
    'HA balances the load by itself, and may move guests to {{node}} before it is ready. Turn that off in the datacenter’s options until the rebuild has ended.',
  'rebuild.little-room':
    'The files in the backup take {{size}}, and {{storage}} has {{free}} free. Free up space and retry. If the files take less room there, plan the rest again with this guest alone.',
  'rebuild.no-room':
    'The restore needs at least {{size}} on {{storage}}, which has {{free}} free. Free up space and retry, or plan the rest again with another storage.',
  'rebuild.beside-backups':
    'The disks of {{names}} go to the storage that holds their backups, so one failure would lose both. Choose another storage under Options.',
  'rebuild.other-namespace':
    '{{storage}} now reads {{now}} on the Backup Server, but the backups were made to {{former}}. Add the storage again with its former datastore and namespace.',
  'rebuild.step-pause': 'Disable the job {{id}}',
  'rebuild.step-hold': 'Keep {{name}} from starting at boot',
  'rebuild.step-zone': 'Restore the time zone',
  'rebuild.step-node': 'Restore the node’s notes and options',
  'rebuild.step-datacenter': 'Restore the datacenter’s options',
  'rebuild.step-mapping': 'Add the resource mapping {{id}}',
  'rebuild.step-mount': 'Mount {{names}}',
  'rebuild.mount-says':
    'The command attaches the surviving data, now and at each boot, and formats nothing. PVE has no API call for this.',
  'rebuild.shared-pools':
    'Another system may have the disks of {{names}} too, so the import is not forced. If ZFS refuses, make sure that no other system uses the pool, and import it by hand with zpool import -f.',
  'rebuild.import-risk': 'Importing a ZFS pool that another host is using damages it',
  'rebuild.import-risk-log':
    'Importing a ZFS pool that another host is using damages it. A pool whose log was on the boot disk loses its last seconds of writes.',
  'rebuild.step-pools': 'Check the import of {{names}}',
  'rebuild.not-mounted': 'Not mounted: {{names}}',
  'rebuild.step-storage-edit': 'Restore the options of {{storage}}',
  'rebuild.step-configs': 'Prepare the configuration of {{names}}',
  'rebuild.configs-write':
    'The command writes the saved configurations with their snapshots, and replaces no file. PVE has no API call for this.',
  'rebuild.configs-aside':
    'The command moves the configurations of guests that have lost disks to /var/backups, so that the restores overwrite nothing',
  'rebuild.configs-ids': 'The command lets root map the user and group IDs that these containers use',
  'rebuild.configs-risk': 'If a configuration has a hook, that runs as root when its guest starts',
  'rebuild.guest-changed': '{{name}} is not as the plan has found it. Plan the rest again.',
  'rebuild.step-check': 'Check the disks of {{name}}',
  'rebuild.no-volume': 'The disk {{volume}} of {{name}} was not found',
  'rebuild.step-choose': 'Find the backup of {{name}}',
  'rebuild.backup-gone':
    '{{volid}} is missing or unreadable. Plan the rest again to choose another backup of {{name}}.',
  'rebuild.step-search': 'Search for disks and backups of {{name}}',
  'rebuild.step-restore': 'Restore {{name}}',
  'rebuild.step-attach': 'Attach the surviving data of {{name}}',
  'rebuild.step-eject': 'Eject the missing ISO image of {{name}}',
  'rebuild.step-role': 'Add the role {{id}}',
  'rebuild.step-group': 'Add the group {{id}}',
  'rebuild.step-user': 'Add the user {{id}}',
  'rebuild.step-pool': 'Add the pool {{id}}',
  'rebuild.step-permission': 'Add the permission {{id}}',
  'rebuild.step-job': 'Add the backup job {{id}}, disabled',
  'rebuild.step-rules': 'Compare the firewall of {{name}}',
  'rebuild.other-rules':
    'The firewall of {{name}} differs from the saved settings. Compare it under Versions before you start the guest.',
  'rebuild.step-firewall': 'Check that the firewall of {{node}} is running',
  'rebuild.no-firewall': 'The firewall of {{node}} is not running, so no guest was started',
  'rebuild.step-onboot': 'Let {{name}} start at boot',
  'rebuild.step-delay': 'Give {{name}} its startup delay of {{seconds}} s',
  'rebuild.key-missing': '{{storage}} does not have its former encryption key {{key}}',
  'rebuild.key-wrong': 'The entered key {{given}} is not used: {{storage}} had the key {{key}}',
  'rebuild.step-key': 'Give {{storage}} its former encryption key',
  'rebuild.waits-key': '{{volid}} needs the encryption key {{key}}',
  'rebuild.waits-listing': 'The backups on {{storage}} could not be listed',
  'rebuild.unopened': '{{volid}} could not be opened: {{words}}',
  'rebuild.unopened-once': '{{volid}} could not be opened at the first attempt',
  'rebuild.note-again': 'The last restore may be incomplete, and is overwritten',
  'rebuild.waits-unproven': 'The last restore may be incomplete, and cannot be repeated yet',
  'rebuild.step-restore-again': 'Restore {{name}} again',
  'rebuild.waits-backup': 'The newest backup is on {{storage}}, which is not available',
  'rebuild.waits-target': 'No storage of the node can hold its disks',
  'rebuild.waits-config': 'The configuration is not known',
  'rebuild.waits-lock': 'A restore is running or was interrupted. Wait for it, or remove what it has left.',
  'rebuild.waits-volumes': 'Not found: {{names}}',
  'rebuild.note-elsewhere': 'Was moved to {{node}}, as {{vmid}}',
  'rebuild.note-mixed': 'Newer than the backup, and attached again: {{names}}',
  'rebuild.note-moved': 'New storage for its disks: {{storage}}',
  'rebuild.note-snapshots': 'A backup has no snapshots',
  'rebuild.note-image': 'The ISO image {{file}} is gone',
  'rebuild.note-vmid': 'Another guest has its former VMID {{vmid}}, under which its backups stay',
  'rebuild.note-vmid-disks':
    'Another guest has its former VMID {{vmid}}, and PVE counts these disks as that guest’s. Move them before you remove or migrate guest {{vmid}}.',
  'rebuild.note-volumes': 'Further disks have its VMID. Check them before you remove them: {{names}}',
  'rebuild.note-backup-found': 'A backup was found after all: {{volid}}. Plan the rest again to restore it.',
  'rebuild.hold-disks': 'Lost, and in no backup: {{names}}',
  'rebuild.hold-detached': 'Surviving disks are not attached: {{names}}',
  'rebuild.hold-steward': 'The former Steward is in this guest, and would run its schedules too',
  'rebuild.hold-copy': 'Guest {{vmid}} on {{node}} may be a copy, and only one of them may run',
  'rebuild.hold-directory-lost': 'The directory {{path}} was on a lost disk, and backups do not include it',
  'rebuild.hold-directory-missing': 'The directory {{path}} is not available. Connect or mount its disk or share.',
  'rebuild.hold-device': '{{path}} may be another disk now. Use its name in /dev/disk/by-id.',
  'rebuild.hold-cloudinit':
    'The cloud-init drive was on {{storage}}, which is missing. Add that storage, or create the drive on another.',
  'rebuild.hold-secrets':
    'PVE had hidden these secrets, and no copy has them: {{names}}. Set them again, then start the guest.',
  'rebuild.note-secrets':
    'PVE had hidden these secrets, so they come from the newest backup: {{names}}. Without them, the guest stays off.',
  'rebuild.hold-snippet': 'The snippet {{file}} is gone',
  'rebuild.hold-bridge': 'The node lacks the bridge {{bridge}}',
  'rebuild.hold-firewall': 'The guest would run without its former firewall',
  'rebuild.todo-network':
    'Set up the rest of the network on the node’s Network tab. The recovery plan has the former settings.',
  'rebuild.todo-cards': 'Choose other ports for the network cards that were not found: {{names}}',
  'rebuild.todo-address':
    'The node keeps its new address {{address}}. Update the NFS exports and firewall rules that name {{former}}.',
  'rebuild.todo-storage': 'Make the storage {{storage}} available on {{node}}, then plan the rest again',
  'rebuild.todo-passwords': 'Set new passwords and second factors for {{names}}',
  'rebuild.todo-pam': 'Create the Linux accounts of {{names}} on the node',
  'rebuild.todo-tokens': 'Create these API tokens again, and pass on their new secrets: {{names}}',
  'rebuild.todo-realms': 'Add the realms {{names}} in PVE, then plan the rest again for their users',
  'rebuild.todo-jobs': 'These backup jobs lack their storage or their guests, and are not restored: {{names}}',
  'rebuild.todo-firewall-rules':
    'The firewall has other settings than the saved ones, which stay. Compare them under Versions.',
  'rebuild.todo-firewall-names':
    'Some firewall rules name an SDN network, alias, IP set or group that is missing. Create it, then plan the rest again.',
  'rebuild.todo-firewall': 'Enable the datacenter’s firewall, then plan the rest again',
  'rebuild.todo-dns': 'Check the DNS servers. The former ones were {{names}}.',
  'rebuild.todo-acme': 'Register the ACME account in PVE, and order the certificate',
  'rebuild.todo-ha': 'Let HA manage these guests again once they work: {{names}}',
  'rebuild.todo-qdevice': 'Install corosync-qdevice on the node, and set up the QDevice again',
  'rebuild.todo-ceph': 'Install Ceph on the node, and bring back its monitors and OSDs',
  'rebuild.todo-unsaved':
    'Add what Steward does not restore, if you had it: root’s second factor, SSH keys, a subscription key, PVE’s notification targets, packages and scripts',
  'rebuild.todo-unsaved-member':
    'Add what Steward does not restore, if you had it: a subscription key, packages and scripts',
  'jobs-resume.title': 'Resume the jobs',
  'done.jobs-resume.title': 'The jobs are enabled',
  'jobs-resume.step': 'Enable the job {{id}}',
  'jobs-resume.none': 'These jobs are enabled already, or have been removed',
  'jobs-resume.impact': 'Check the guests first: new backups prune older ones, and replication overwrites replicas',
  'rebuild.note-listed': 'PVE still has its configuration. Remove the guest, or give it a new disk.',
  'rebuild.notes-edited':
    'The notes of {{node}} were edited, so its network was not confirmed and may be rolled back. Plan the rest again.',
  'rebuild.network-returned': 'Not confirmed: {{node}} has returned to its previous network settings',
  'rebuild.space':
    'The restored disks can take {{size}} on {{storage}}, which has {{free}} free. If their data does not fit, its other guests stop too. Leave guests out, or restore them to another storage.',
  'rebuild.old': 'The saved settings are {{count}} days old. Later changes, guests and snapshots are not in them.',
  'rebuild.note-copies': 'The restore also leaves older copies of these disks, which you can remove',
  'rebuild.note-hibernated': 'Was hibernated, and boots without its saved memory',
  'rebuild.step-protect': 'Protect {{name}} again',
  'rebuild.step-others': 'Search for guests that the saved settings lack',
  'rebuild.others': 'These VMIDs have disks or newer backups, but no guest: {{names}}',
  'rebuild.no-group': 'The volume group {{name}} was not found, and adding its storage would format the LUN',
  'rebuild.todo-boot-storage':
    'The storage {{storage}} was on the boot disk, and is not restored. Create its dataset or pool again if you need it.',
  'rebuild.todo-option': 'Set {{key}} of the storage {{storage}} again, which is not saved',
  'rebuild.todo-pools': 'Create these pools again, under names that begin with a letter: {{names}}',
  'rebuild.old_one': 'The saved settings are {{count}} day old. Later changes, guests and snapshots are not in them.',
} as const
