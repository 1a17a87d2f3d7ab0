/** Guides for power, locks, storages and backups. */
export const guidesGuest = {
  'ask-why-stuck.title': 'Diagnose the guest',
  'ask-why-stuck.steps':
    'Open the guest and use Diagnose: it checks quorum, HA, tasks, lock, guest agent and storage.\nIn the shell of {{node}}, list the running tasks:\n$ pvesh get /nodes/{{node}}/tasks --source active\nOnly if no task is running for the guest, also not on other nodes (migrate, clone):\n$ {{tool}} unlock {{guest}}\nNever delete a lock file in /var/lock.',
  'shut-down-otherwise.title': 'Shut down inside the guest, or force stop',
  'shut-down-otherwise.steps':
    'Sign in to the guest and shut it down there, so that no data is lost.\nIf this is not possible, stop it. Unsaved data in the guest is lost. On {{node}}:\n$ {{tool}} stop {{guest}} --overrule-shutdown 1\nTo prevent this, install the guest agent.',
  'resume-after-io-error.title': 'Free up space, then resume',
  'resume-after-io-error.steps':
    'Check which storage of {{node}} is full or unavailable:\n$ pvesm status\nRemove old backups, snapshots and images there.\nThen resume the guest, do not reset it:\n$ qm resume {{guest}}',
  'restart-broken-guest.title': 'Stop and start the guest',
  'restart-broken-guest.steps':
    'Check the console first and take a screenshot.\nUnsaved data in the guest is lost. On {{node}}:\n$ qm stop {{guest}}\n$ qm start {{guest}}\nIf the problem recurs, check the journal and the memory of the node.',
  'resume-or-stop.title': 'Resume or stop the guest',
  'resume-or-stop.steps':
    'If a backup or migration is running on {{node}}, wait for it.\nIf the guest was not paused intentionally:\n$ qm resume {{guest}}\nIf this fails, stop the guest and start it again:\n$ qm stop {{guest}}',
  'end-shut-guest.title': 'Stop the QEMU process',
  'end-shut-guest.steps': 'The guest has already shut down, so no data is lost. On {{node}}:\n$ qm stop {{guest}}',
  'check-start.title': 'Find out why the guest is stopped',
  'check-start.steps_container':
    'Start the container on {{node}} with a detailed log:\n$ pct start {{guest}} --debug\nCommon causes: a missing directory of a bind mount, a missing device or bridge, a wrong lxc.* line, a full storage.\nIf the container stopped later, check its logs and the memory of the node:\n$ journalctl -b -g oom-kill',
  'check-start.steps':
    'Check the log of the last start task.\nStart the guest on {{node}} and check the output:\n$ {{tool}} start {{guest}}\nCommon causes: full storage, missing ISO image or bridge, not enough memory, no quorum.\nIf the guest stopped later, check its logs and the memory of the node:\n$ journalctl -b -g oom-kill',
  'restart-service.title': 'Find the cause',
  'restart-service.steps':
    'Diagnose the guest. A reboot only helps if its service has stopped.\nTo look yourself, open the console of the guest:\n$ systemctl --failed\n$ journalctl -b -p err\nIf the page has moved, edit the link on the page of the guest.',
  'restart-service.title_rule': 'Open the port',
  'restart-service.steps_rule':
    'Open the firewall of the guest, which marks what blocks the port.\nCorrect that, or allow the port for Steward and for the users of the service.',
  'restart-service.title_firewall': 'Open the port',
  'restart-service.steps_firewall':
    'Open the firewall of the guest, which marks what blocks the port.\nCorrect that, or allow the port for Steward and for the users of the service.',
  'fix-firewall-rule.title': 'Correct the rule',
  'fix-firewall-rule.steps':
    'Open the firewall, which marks the skipped entries.\nAdd the missing name again, or edit or remove the entry.',
  'enable-firewall.title': 'Enable the firewall',
  'enable-firewall.steps':
    'Enable the switch that is off. The plan shows who would be cut off.\nIf the rules are no longer needed, disable or remove them.',
  'allow-page-checks.title': 'Let Steward check the web page',
  'allow-page-checks.steps':
    'Check that the link is correct, that its name resolves on Steward’s machine, and that no firewall blocks Steward',
  'allow-page-checks.steps_approval': 'As an administrator, open the guest and choose “Approve checks” beside its link',
  'check-tile-page.title': 'Restart the service',
  'check-tile-page.steps':
    'Restart the service behind this address.\nIf the page has moved, change its address in the settings of the household board.',
  'check-tile-report.title': 'Check the service',
  'check-tile-report.steps': 'Try the service yourself, and diagnose its guest.\nIf it works, mark the report as seen.',
  'free-container-disk.title': 'Free up space or increase the disk size',
  'free-container-disk.steps':
    'Find the largest directories:\n$ pct exec {{guest}} -- du -xh -d 2 /\nDelete files that are not needed, or increase the disk size:\n$ pct resize {{guest}} rootfs +4G',
  'give-container-more.title': 'Increase memory',
  'give-container-more.steps':
    'Check the usage in the container:\n$ pct exec {{guest}} -- ps aux --sort=-rss\nIncrease the memory (in MiB) if needed:\n$ pct set {{guest}} --memory 4096',
  'free-guest-disk.title': 'Free up space or resize the disk',
  'free-guest-disk.steps':
    'In the guest, find what takes the space:\n$ df -h\n$ du -xh / | sort -h | tail -n 20\nIf nothing can be deleted, select Enlarge disk. A larger disk alone is not enough: the partition and the file system must follow, and the plan has these steps.',
  'remove-half-made.title': 'Remove and recreate the guest',
  'remove-half-made.steps':
    'Check the task log for the cause.\nMake sure that the guest contains no needed data. These commands delete its disks:\n$ {{tool}} unlock {{guest}}\n$ {{tool}} destroy {{guest}}\nThen create the guest again.',
  'resume-hibernated-guest.title': 'Resume the guest',
  'resume-hibernated-guest.steps':
    'Start restores the saved memory:\n$ qm start {{guest}}\nIf the guest should stay hibernated, ignore this problem.',
  'unmount-mounted.title': 'Unmount the container',
  'unmount-mounted.steps': 'Make sure that the mounted directory is not in use. On {{node}}:\n$ pct unmount {{guest}}',
  'free-storage.title': 'Free up space on the storage',
  'free-storage.steps':
    'The storage’s summary shows what takes the space, and what each deletion would free and lose. To list the content by hand:\n$ pvesm list {{storage}}\nStart with unused ISO images and old backups. Unused disks, import files and backups of removed guests may be only copies.\nAfterwards, resume the VMs that were paused. Do not reset them, or their pending writes are lost.',
  'enable-storage.title': 'Enable the storage or move the disks',
  'enable-storage.steps':
    'If the storage was disabled by mistake:\n$ pvesm set {{storage}} --disable 0\nOtherwise move the disks to another storage while the guests are running.',
  'leave-storage.title': 'Remove the drive, or add the storage again',
  'leave-storage.steps':
    'If only an ISO image is missing, empty the CD drive.\nIf the disk is needed, add the storage again under its old name: Datacenter → Storage → Add.\nOtherwise remove the disk in the hardware of the guest.',
  'unshare-storage.title': 'Disable the shared option',
  'unshare-storage.steps':
    'If the storage is not the same disk for all nodes (as with iSCSI or Fibre Channel):\n$ pvesm set {{storage}} --shared 0',
  'fix-storage-nodes.title': 'Update the node restriction',
  'fix-storage-nodes.steps': 'In Datacenter, Storage, edit {{storage}} and remove the missing node.',
  'protect-former-backups.title': 'Protect the backups of the removed guest',
  'protect-former-backups.steps':
    'Protect the backups if you may need them. PVE never prunes a protected backup.\nOtherwise delete them under Backups, Removed guests.',
  'check-old-backup.title': 'Find out why there is no newer backup',
  'check-old-backup.steps':
    'Back up {{name}} now. If that fails, the log of the task names the cause.\nCheck the schedule and the storage of the job:\n$ pvesh get /cluster/backup/{{job}}\nIf the node is off at that time, enable Repeat missed in the job.',
  'fix-backup-job.title': 'Fix the backup job',
  'fix-backup-job.steps':
    'Check the backup job:\n$ pvesh get /cluster/backup/{{job}}\nIn Datacenter, Backup, enable the job and set a schedule and an available storage. Run it once and check the result.\nRemove the job if it is not needed.',
  'limit-backups.title': 'Set backup retention',
  'limit-backups.steps':
    'For example, keep 7 daily, 4 weekly and 3 monthly backups on the storage:\n$ pvesm set {{storage}} --prune-backups keep-daily=7,keep-weekly=4,keep-monthly=3\nThe next backup of each guest prunes older ones. Protected backups are kept.',
  'make-backup-job.title': 'Create a backup job',
  'make-backup-job.steps':
    'On the Backups page, create a job for all guests: nightly, snapshot mode, on a storage with separate disks.\nList guests without a backup job:\n$ pvesh get /cluster/backup-info/not-backed-up\nCheck one backup with “Test restore”.',
  'run-missed-backup.title': 'Run the job and check the scheduler',
  'run-missed-backup.steps':
    'On the Backups page, select “Run now” for the job.\nCommon causes: the node was off or had no quorum at that time, or a user stopped the task.\nCheck the scheduler in the shell of the node:\n$ systemctl status pvescheduler\nIf the node is often off at that time, let the job catch up:\n$ pvesh set /cluster/backup/{{job}} --repeat-missed 1',
  'check-backup.title': 'Check the backup log',
  'check-backup.steps':
    'Open the task: its log shows the guest and the cause.\nCommon causes: full backup storage, locked guest, unavailable storage.\nFix the cause and run the job again.',
  'find-backup-key.title': 'Give the storage its former key',
  'find-backup-key.steps':
    'Find the key file whose fingerprint begins with {{fingerprint}}.\nIf the storage has a key now, keep a copy, because newer backups need it:\n$ cat /etc/pve/priv/storage/{{storage}}.enc\nEdit the storage and choose the former key. To use both keys, add the same datastore as a second storage instead.\nIf the former key is lost, back up all guests now.',
  'save-backup-key.title': 'Save the encryption key',
  'save-backup-key.steps':
    'If you have no copy yet, print the key in the shell of a node:\n$ cat /etc/pve/priv/storage/{{storage}}.enc\nKeep the whole line away from the nodes and their guests, such as in a password manager or on paper.\nThen select “Key is saved”. A new key is reported again.',
  'replace-broken-backup.title': 'Create new backups and check the backup server',
  'replace-broken-backup.steps':
    'Back up the affected guests now. PVE sends missing data again.\nIn the shell of the backup server, check the disks and look for I/O errors:\n$ zpool status -v\n$ journalctl -k -p err\nIn Proxmox Backup Server, verify the datastore again and remove the backups that still fail.',
  'review-guest-update.title': 'Review the update',
  'review-guest-update.steps':
    'Open R-{{run}}. It shows what stopped working, the packages and the log, and offers the way back if there is one.\nTo update everything but one package, hold it in the guest. With apt:\n$ apt-mark hold PACKAGE\nThen check the guest for updates again. The problem ends once the guest works. A rollback is shown until the next update, or for three days if newer versions are waiting.',
  'update-guest.title': 'Update the guest',
  'update-guest.steps':
    'Update {{name}} on its Updates tab. Steward takes a snapshot or backup first, and checks the guest afterwards.\nTo keep it up to date, add it to an update schedule.',
  'repair-application.title': 'Repair the application',
  'repair-application.steps':
    'Open the application on the guest’s page for the state of its services and their last log lines.\nFor the whole log, run this in the project’s directory:\n$ docker compose logs\nIf the guest has a daily check, Steward reads it again every few minutes until the application works.',
  'choose-automatic-rollback.title': 'Choose for each guest',
  'choose-automatic-rollback.steps':
    'A rollback loses what a guest has written since its snapshot, such as mail or orders.\nFor a guest that keeps no such data, open its Updates tab and turn on “Roll back automatically”.',
  'remove-update-backup.title': 'Delete or keep the backup',
  'remove-update-backup.steps':
    'Open the guest’s Backups tab, and find the backup with the note “Steward, before update”.\nRemove its protection and delete it, or press Keep.',
  'attach-share-again.title': 'Attach the share again',
  'attach-share-again.steps':
    'Choose the same share. The plan adds a check that runs before each start, and nothing is rebooted.',
  'restore-attachment.title': 'Bring it back',
  'restore-attachment.steps':
    'Switch the NAS on, mount the disk or plug the device in again.\nThen reboot the guest if it is a container, which keeps what it had at its start.',
} as const
