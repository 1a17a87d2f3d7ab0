/** Guides for guests and cloud-init. See guides.ts for the format of their lines. */
export const guidesSettings = {
  'install-guest-agent.title': 'Enable guest agent',
  'install-guest-agent.steps':
    'Install the agent in the guest. Debian and Ubuntu:\n$ apt install qemu-guest-agent\n$ systemctl status qemu-guest-agent\nOn Windows, run the VirtIO driver installer, which includes the agent.\nOn the node, enable the option:\n$ qm set {{guest}} --agent enabled=1\nA reboot is not enough: shut down the guest, then start it:\n$ qm start {{guest}}\n$ qm agent {{guest}} ping',
  'restart-qemu.title': 'Start the VM with the new QEMU',
  'restart-qemu.steps':
    'Reboot the VM through PVE, a reboot inside it is not enough:\n$ qm reboot {{guest}}\nIn a cluster, a migration to an updated node does the same without downtime.',
  'check-boot.title': 'Check whether the VM has booted',
  'check-boot.steps':
    'Open the console of the VM and read its last messages.\nIf it has booted, start the service qemu-guest-agent inside the VM.',
  'apply-pending-changes.title': 'Apply pending changes',
  'apply-pending-changes.steps':
    'Show the pending changes on the node. For a VM:\n$ qm pending {{guest}}\nFor a container:\n$ pct pending {{guest}}\nReboot the guest through PVE, a reboot inside the guest is not enough:\n$ qm reboot {{guest}}\nFor a container:\n$ pct reboot {{guest}}\nTo discard a change, select it in Options or Hardware and choose Revert.',
  'choose-cpu-type.title': 'Change CPU type',
  'choose-cpu-type.steps':
    'x86-64-v2-AES works on all CPUs of the last ten years and allows live migration. Newer CPUs also support v3.\n$ qm set {{guest}} --cpu x86-64-v2-AES\nUse host only if the guest needs all CPU features, for example for nested virtualisation, and is not live-migrated between different CPUs.\nReboot the guest through PVE to apply:\n$ qm reboot {{guest}}\nWindows may need to be activated again.',
  'size-guest.title': 'Change CPU cores and memory',
  'size-guest.steps':
    'Compare the guest with its node. For a VM:\n$ qm config {{guest}}\n$ lscpu\n$ free -h\nUse one socket and fewer cores than the node has threads:\n$ qm set {{guest}} --sockets 1 --cores 4\nLeave enough memory for the node. The minimum memory (balloon) must not exceed the memory. For example:\n$ qm set {{guest}} --memory 4096 --balloon 2048\nFor a container:\n$ pct set {{guest}} --memory 2048 --swap 512\nVMs apply the change at their next shutdown and start.',
  'adjust-disk-options.title': 'Change disk options',
  'adjust-disk-options.steps':
    'Back up the guest first. Check its disks and SCSI controller:\n$ qm config {{guest}}\nIn Hardware, edit the disk: set Cache to “Default (No cache)” and enable Discard. For SSDs, also enable SSD emulation.\nChange the SCSI controller. Windows needs the VirtIO SCSI driver first, otherwise it cannot boot:\n$ qm set {{guest}} --scsihw virtio-scsi-single\nFor a disk on IDE, shut down the guest, detach the disk, attach it as SCSI and update the boot order.\nStart the guest, then free deleted space in it:\n$ fstrim -av',
  'sort-out-disks.title': 'Attach, back up or remove the disk',
  'sort-out-disks.steps':
    'Check the disks. For a VM:\n$ qm config {{guest}}\nFor a container:\n$ pct config {{guest}}\nFor an unused disk, attach it in Hardware to check its content, or remove it there. Removing it deletes its data permanently.\nFor a disk without backup, edit it and enable Backup. For a container, edit the mount point.\nIf the setting is intended, ignore this problem.',
  'add-firmware-disks.title': 'Add EFI disk or TPM',
  'add-firmware-disks.steps':
    'Shut down the guest. In Hardware, choose Add, then EFI Disk or TPM State, on the storage of its disks.\nEnable Pre-Enroll keys only for systems installed with Secure Boot, such as Windows 11.\nIf the guest does not boot, add its boot entry in the firmware menu (Esc): Boot Maintenance Manager, Boot From File.\nDo not switch between SeaBIOS and OVMF after installation: the system would not boot.',
  'make-like-template.title': 'Use the hardware of the template',
  'make-like-template.steps':
    'If the clone boots, keep it as it is and ignore this problem.\nOtherwise shut it down and compare it with its template:\n$ qm config {{guest}}\nSet one option as in the template, then start the clone. If it still does not boot, set that option back and try the next one: BIOS, machine type, SCSI controller.\nA clone with OVMF also needs an EFI disk. Turn off Secure Boot in the firmware menu (Esc) if the image is not signed.',
  'eject-iso.title': 'Eject the ISO image',
  'eject-iso.steps':
    'Check which drive contains the ISO image:\n$ qm config {{guest}}\nIn Hardware, edit the drive and choose “Do not use any media”. For ide2:\n$ qm set {{guest}} --ide2 none,media=cdrom\nOr keep ISO images on a shared storage.',
  'fix-boot-order.title': 'Fix the boot order',
  'fix-boot-order.steps':
    'Check the disks and the boot order:\n$ qm config {{guest}}\nSet the system disk first. For scsi0:\n$ qm set {{guest}} --boot order=scsi0\nThe change takes effect at the next start.\nIf a clone does not boot but its template does, compare BIOS, EFI disk and machine type.',
  'detach-linked-clone.title': 'Convert to an independent disk',
  'detach-linked-clone.steps':
    'Check which disk is linked (its volume name contains base):\n$ qm config {{guest}}\nMove this disk to another storage, ideally a shared one: Hardware, Disk Action, Move Storage. The copy is independent.\nOr create a full clone of the guest and use that.\nThis requires free space for the full disk size.',
  'fix-guest-network.title': 'Fix the network device',
  'fix-guest-network.steps':
    'List the bridges of the node:\n$ ip -br link show type bridge\nIn Hardware, add or edit the network device of the guest and select one of them.\nTo create a missing bridge on the node: System, Network, Create, Linux Bridge, then Apply Configuration.\nFor VLAN tags, enable VLAN aware on the bridge.',
  'give-own-mac.title': 'Set a new MAC address',
  'give-own-mac.steps':
    'Check which of the two guests is the copy. Remove it if it is not needed.\nIn Hardware, edit the network device of the copy and clear the MAC address: PVE generates a new one.\nShut down the copy and start it again.\nWhen you restore a copy next time, enable Unique.',
  'map-devices.title': 'Use a resource mapping',
  'map-devices.steps':
    'If each node has such a device, add it for all nodes in Datacenter, Resource Mappings.\nThen replace the raw device with the mapped one in Hardware.\nIf only this node has the device, ignore this problem and keep the guest out of HA.\nSome USB devices are also available as network devices.',
  'start-with-node.title': 'Enable start at boot',
  'start-with-node.steps':
    'For a VM:\n$ qm set {{guest}} --onboot 1\nFor a container:\n$ pct set {{guest}} --onboot 1\nIf other guests depend on it, set a start/shutdown order.\nTo keep the guest stopped after a reboot, set the option explicitly:\n$ qm set {{guest}} --onboot 0',
  'rename-guest.title': 'Rename guest',
  'rename-guest.steps':
    'Use a name without dots, and set the rest as DNS domain in Cloud-Init.\nChange the name in Options. In Cloud-Init, set DNS domain, then choose Regenerate Image.\nThe change takes effect at the next start. cloud-init then creates new SSH host keys.\nOr keep the name: the hostname ends at the first dot.',
  'tidy-snapshots.title': 'Remove old snapshots',
  'tidy-snapshots.steps':
    'List the snapshots of a VM or a container:\n$ qm listsnapshot {{guest}}\n$ pct listsnapshot {{guest}}\nCreate a current backup first.\nRemove the snapshots one by one in Snapshots. The current state is not changed.\nLarge snapshots take minutes: do not stop the task.',
  'make-container-unprivileged.title': 'Convert to an unprivileged container',
  'make-container-unprivileged.steps':
    'The conversion requires a backup and a restore. Back up the stopped container:\n$ vzdump {{guest}} --mode stop\nRestore it with a new ID and Unprivileged container enabled. Test it before you remove the old one.\nBind-mounted directories of the node need new owners (100000 and up).\nIf the container must mount NFS or needs special devices, use a VM instead.',
  'add-serial-console.title': 'Add serial port',
  'add-serial-console.steps':
    'On the node:\n$ qm set {{guest}} --serial0 socket\nTo use it as the display:\n$ qm set {{guest}} --vga serial0\nFor a guest with a desktop, keep the standard display:\n$ qm set {{guest}} --vga std\nThe change takes effect at the next start. Open the serial console with xterm.js or with:\n$ qm terminal {{guest}}',
  'grow-cloud-disk.title': 'Resize disk',
  'grow-cloud-disk.steps':
    'Check which disk is used:\n$ qm config {{guest}}\nDisks cannot be shrunk. To add 20 GiB to scsi0:\n$ qm disk resize {{guest}} scsi0 +20G\nReboot the guest: cloud images extend the partition and file system at boot.\nCheck the result in the guest:\n$ df -h /',
  'move-cloud-init-drive.title': 'Move the cloud-init drive to SCSI',
  'move-cloud-init-drive.steps':
    'Check the cloud-init drive:\n$ qm config {{guest}}\nShut down the guest. In Hardware, remove the cloud-init drive on IDE and add one on SCSI, for example scsi1. It contains no guest data.\nStart the guest: PVE generates the drive at every start.\nIf the drive was removed intentionally after the first boot, ignore this problem.',
  'install-agent-in-clones.title': 'Install the guest agent in new clones',
  'install-agent-in-clones.steps':
    'If the image already has the agent, enable the option:\n$ qm set {{guest}} --agent 1\nOtherwise let cloud-init install it: in the cloud-init settings of the template, edit Custom data.\nExisting clones stay as they are.',
  'enroll-certificates.title': 'Enroll the certificates of 2023',
  'enroll-certificates.steps':
    'Update the node to at least PVE 9.1.7, or 8.4.18 on PVE 8.\nIf the VM uses BitLocker, suspend it on each drive, or it asks for its recovery key.\nIn PVE, select the VM’s EFI disk under Hardware, and enroll the certificates under Disk Action.\nShut down the VM, and start it again.',
  'delay-guest-starts.title': 'Let the node wait for its storage',
  'delay-guest-starts.steps':
    'In PVE, under System, Options of {{node}}, set the start delay to the time that the NAS needs to boot.\nIf the NAS is itself a guest, give it the first start order and a delay instead.\nStart the guests.',
  'renew-machine-id.title': 'Give the guest its own address',
  'renew-machine-id.steps':
    'In the consoles of both guests, compare the machine ID:\n$ cat /etc/machine-id\nIf it is the same, renew it inside guest {{guest}}, not on the node, and reboot the guest:\n$ rm -f /var/lib/dbus/machine-id && truncate -s 0 /etc/machine-id\nThen replace their template: Convert a VM removes the machine ID.\nIf the IDs differ, change the static address, or take it out of the DHCP range.',
  'set-cloud-init-login.title': 'Set an SSH key or password',
  'set-cloud-init-login.steps':
    'In Cloud-Init of the guest, set a user and an SSH key. In most images, a password works in the console only.\nChoose Regenerate Image, then reboot the guest through PVE:\n$ qm reboot {{guest}}\nIf the image has its own user and password, ignore this problem.',
  'fix-cloud-init-network.title': 'Fix the cloud-init network settings',
  'fix-cloud-init-network.steps':
    'Show the generated network configuration:\n$ qm cloudinit dump {{guest}} network\nIn Cloud-Init, edit the interface: use DHCP without a gateway, or a static address with subnet mask (usually /24) and a gateway in the same subnet. Configure every network device.\nSeparate DNS servers with spaces.\nFor a duplicate address, set another one outside the DHCP range.\nChoose Regenerate Image, then reboot the guest through PVE:\n$ qm reboot {{guest}}',
  'share-snippets.title': 'Move snippets to a shared storage',
  'share-snippets.steps':
    'Check which files are used:\n$ qm config {{guest}}\nEnable Snippets on a shared storage, copy the files to its snippets directory, and update cicustom.\nOr copy the files to every node after each change.',
  'choose-cloud-init-upgrades.title': 'Set the package upgrade option',
  'choose-cloud-init-upgrades.steps':
    'For a fast first boot and identical clones, disable the upgrade, ideally in the template:\n$ qm set {{guest}} --ciupgrade 0\nThen install updates regularly in the guest.\nTo keep the upgrade, set the option explicitly:\n$ qm set {{guest}} --ciupgrade 1',
  'remove-unfinished-snapshot.title': 'Remove incomplete snapshot',
  'remove-unfinished-snapshot.steps':
    'Make sure that no task is running for the guest. If it is still locked, on {{node}}:\n$ {{tool}} unlock {{guest}}\nRemove the incomplete snapshot by its name:\n$ {{tool}} listsnapshot {{guest}}\n$ {{tool}} delsnapshot {{guest}} NAME --force',
  'install-full-kernel.title': 'Install the full kernel',
  'install-full-kernel.steps':
    'In the guest, on Debian:\n$ apt install linux-image-amd64\nOn Ubuntu:\n$ apt install linux-image-generic\nOn Alpine:\n$ apk add linux-lts\nReboot the guest and check the running kernel, then remove the cloud kernel:\n$ uname -r',
  'regenerate-cloud-init.title': 'Regenerate image and reboot',
  'regenerate-cloud-init.steps':
    'Show the pending changes on the node:\n$ qm cloudinit pending {{guest}}\nA reboot through PVE regenerates the image, a reboot inside the guest does not:\n$ qm reboot {{guest}}\nTo regenerate the image now and reboot later:\n$ qm cloudinit update {{guest}}',
  'start-ceph-monitors.title': 'Start Ceph’s monitors',
  'start-ceph-monitors.steps':
    'On each node with a monitor, check whether it runs:\n$ systemctl status "ceph-mon@$(hostname -s)"\nStart one that does not:\n$ systemctl start "ceph-mon@$(hostname -s)"\nIf all run, check the network between them, and the free space on their root disks.',
  'check-ceph.title': 'Check Ceph',
  'check-ceph.steps':
    'Show the reported problems:\n$ ceph health detail\n$ ceph osd tree\nStart OSDs that are down first. Never remove an OSD during recovery.',
  'fix-notification-target.title': 'Check the notification target',
  'fix-notification-target.steps':
    'Open Settings, Notifications and the target. Send test shows the answer of the service.\nIf the service is down, start it. Steward retries every 10 minutes and reports when notifications work again.\nIf the token is rejected, enter a new one.\nIf the target is no longer needed, disable it.',
  'allow-browser-again.title': 'Allow notifications in the browser again',
  'allow-browser-again.steps':
    'On the device, open Steward, then Settings, Notifications and {{target}}.\nPress “Allow in this browser” and save.\nIf the device is no longer used, remove the target.',
  'finish-steward-update.title': 'Finish the update of Steward',
  'finish-steward-update.steps':
    'Sign in as root@pam, and choose Finish the update.\nRead what is missing, and start the change.',
  'finish-ssh-access.title': 'Change SSH access on the remaining nodes',
  'finish-ssh-access.steps':
    'Sign in as root@pam, and open SSH access.\nRun the command that is typed into the terminal.',
  'update-steward.title': 'Update Steward',
  'update-steward.steps':
    'Open About Steward. It links to the release and what has changed.\nDownload a backup of Steward there.\nInstall the new version the way Steward was installed. The data is kept.',
  'fix-schedule.title': 'Check the schedule',
  'fix-schedule.steps':
    'Open Schedules. The last result names the cause, and the guests that were left out.\nFix that cause.\nResume the schedule if it is paused, or run it now to catch up.',
  'remove-test-copy.title': 'Remove the copy',
  'remove-test-copy.steps':
    'Open Restore tests on the Backups page. If the token is missing, create it again: a waiting test then finishes and cleans up.\nOtherwise remove the copy there. The original is not affected.',
  'replace-untestable-backup.title': 'Make a new backup and test it',
  'replace-untestable-backup.steps':
    'Back up the guest now.\nTest the restore of the new backup. If that fails too, check the disks of the backup storage.',
  'continue-planned-change.title': 'Continue the planned change',
  'continue-planned-change.steps':
    'Open Changes and R-{{id}}. The headline says why the change has stopped.\nConfirm the start time, start it now, or abort it.',
  'restore-other-backup.title': 'Restore another backup',
  'restore-other-backup.steps':
    'Restore the newest other backup of {{name}}.\nIf there is none, open R-{{run}}: its task log says why {{archive}} could not be restored.\nDo not delete any backup of {{name}} before it is back.',
  'restore-removed-guest.title': 'Restore the guest from its backup',
  'restore-removed-guest.steps':
    'Do not delete the backup {{archive}}.\nIf {{node}} is in the cluster, restore it here and choose a storage that accepts the disks.\nIf {{node}} has not joined, open R-{{run}} and choose Undo.',
  'pair-device-again.title': 'Pair the device again',
  'pair-device-again.steps':
    'Open Settings, Household boards and remove {{device}}.\nOpen /board on the device and pair it with the code that it shows.\nIf the device is not in the house, do not pair it again, and change the PIN of the board.',
  'free-steward-disk.title': 'Free space on Steward’s disk',
  'free-steward-disk.steps':
    'Enlarge the disk that holds {{path}}, or delete files there that are not needed.\nOld copies named steward.db.before-… can be deleted. Keep steward.db, steward.db-wal and steward.key.\nSteward continues without a restart.',
  'relieve-steward.title': 'Add memory, or move a cluster',
  'relieve-steward.steps':
    'If the heap is too small, give Steward’s machine or container twice that size as memory, or raise STEWARD_HEAP_MIB. Then restart Steward.\nIf there are too many guests or clusters, connect one cluster to another Steward and disconnect it here.',
  'fix-steward-backup.title': 'Check the backup directory',
  'fix-steward-backup.steps':
    'Open Settings, Backup of Steward to see the directory and the error.\nMake sure that the directory is mounted, writable and has free space.\nPress Retry.',
  'replace-lost-disks.title': 'Replace the lost disks',
  'replace-lost-disks.steps':
    'If you have a backup of {{name}}, add its storage and plan the rebuild again.\nOtherwise detach the lost disks and add new ones, or remove the guest.',
  'rebuild-node.title': 'Rebuild the node',
  'rebuild-node.steps':
    'Compare the new certificate on the node itself. If it was not reinstalled, another host has its address.\nOpen the rebuild and review its plan.\nIf the node is meant to start empty, ignore this problem.',
  'save-node-settings.title': 'Remove the cause, then save again',
  'save-node-settings.steps': 'Open the System tab of the node to see the error.\nRemove its cause.\nPress Save now.',
  'review-steward-rollback.title': 'Review settings and scheduled changes',
  'review-steward-rollback.steps':
    'Open Settings, Backup of Steward to see which devices have to be paired again.\nCheck scheduled and unfinished changes, which may have been carried out already.\nRepeat the settings that were made since, then dismiss the notice.',
  'read-pve-message.title': 'Check what PVE reported',
  'read-pve-message.steps':
    'Check the tasks and the journal of {{node}}:\n$ journalctl -p warning --since yesterday\nPVE does not report when the problem is resolved. It is listed for a day, or until you snooze it.',
  'end-frozen-guest.title': 'Stop the guest',
  'end-frozen-guest.steps':
    'Stop kills the QEMU process after a wait, which can take about 90 seconds:\n$ qm stop {{guest}}\nIf the problem recurs, check the memory and the journal of {{node}}.',
  'copy-steward-backup.title': 'Keep a backup of Steward on another host',
  'copy-steward-backup.steps':
    'Open the recovery plan of the node, and download a backup.\nTo keep it current, follow the steps there that send the nightly backups to a share.\nKeep the password outside Steward.',
} as const
