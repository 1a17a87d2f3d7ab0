/** Guides for nodes, quorum, disks, HA, replication, access and tasks. See guides.ts for the format of their lines. */
export const guidesCluster = {
  'heal-split.title': 'Reconnect the split cluster',
  'heal-split.steps':
    'Check the network between the two sides: switch, cable, VLAN, firewall.\nCheck the links and members on one node of each side:\n$ corosync-cfgtool -s\n$ pvecm status\nThe cluster rejoins within about 10 seconds after the network is fixed.\nDo not lower the expected votes or move configuration files while both sides are running: both would write to the same disks.',
  'bring-node-back.title': 'Bring the node back online',
  'bring-node-back.steps':
    'Check power, network card LEDs and screen of the node.\nIf the node is running, check its cluster services:\n$ systemctl status corosync pve-cluster\nIf the node is off for good, remove it from the cluster. Do not start its guests elsewhere while it may still be running.\nIf it is running but unreachable, reset it as a last resort: unsaved data in guests is lost.',
  'bring-node-back.title_back': 'Wait for the guests',
  'bring-node-back.steps_back':
    'PVE starts them one after another once {{node}} has quorum. Its tasks show the progress.',
  'add-qdevice.title': 'Add a QDevice',
  'add-qdevice.steps':
    'A QDevice is a small service on a host outside the cluster, such as a NAS or Raspberry Pi.\nOn that host (Debian):\n$ apt install corosync-qnetd\nOn every node of the cluster, while all nodes are online:\n$ apt install corosync-qdevice\nThen on one node as root: pvecm qdevice setup, followed by the address of that host (TCP port 5403 must be open).\nCheck that the QDevice is connected:\n$ pvecm status\nDo not add a QDevice with an odd number of nodes.',
  'repair-qdevice.title': 'Reconnect the QDevice',
  'repair-qdevice.steps':
    'Check that the QDevice host is running and its TCP port 5403 is reachable.\nOn that host:\n$ systemctl status corosync-qnetd\nOn each node:\n$ systemctl restart corosync-qdevice\n$ pvecm status\nDo not reboot nodes until the QDevice is connected: the next failure can break quorum.',
  'remove-qdevice.title': 'Remove the QDevice',
  'remove-qdevice.steps':
    'With an odd number of nodes, the QDevice reduces fault tolerance.\nOn one node, while all nodes are online:\n$ pvecm qdevice remove\n$ pvecm status\nAlso remove the QDevice before you add or remove nodes. Add it again if the number of nodes is even.',
  'even-out-votes.title': 'Set one vote per node',
  'even-out-votes.steps':
    'Check first why the votes were changed.\nAll nodes must be online. Edit a copy of the file: set quorum_votes to 1 for each node and increase config_version by one.\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.bak\nThen activate the copy:\n$ mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf\n$ pvecm status',
  'raise-expected-votes.title': 'Restore the expected votes',
  'raise-expected-votes.steps':
    "Start the offline nodes: the expected votes are then restored automatically.\nCheck the current votes:\n$ pvecm status\nIf the number stays low, check for two_node in the configuration and remove it:\n$ grep -nE 'two_node|expected_votes' /etc/pve/corosync.conf\nIf the offline nodes are off for good, remove them from the cluster.",
  'refresh-status.title': 'Check the current cluster status',
  'refresh-status.steps':
    'PVE refreshes its cluster status only when members change. No repair is needed.\nShow the current status on a node:\n$ pvecm status\n$ ha-manager status',
  'correct-corosync-address.title': 'Correct the address',
  'correct-corosync-address.steps':
    'Show the addresses of {{node}} in its shell:\n$ ip -brief address\nOn the Quorum page, choose Edit links and votes, and enter the right one. This also works without quorum.',
  'wait-for-corosync.title': 'Wait for the change',
  'wait-for-corosync.steps':
    'If the change stops, or a restart takes more than 2 minutes, the remaining problems are reported.',
  'wait-for-power.title': 'Restore the power, or save your work',
  'wait-for-power.steps':
    'Check the fuse and the plug of the UPS.\nIf the nodes were shut down and the UPS has stayed on, power them on by hand.',
  'check-ups.title': 'Check the UPS and its NUT server',
  'check-ups.steps':
    'Open Cluster, Power for the state of the UPS and the time of a shutdown.\nOn the NUT server, “upsc -l” lists the devices.\nShorter shutdown timeouts of the guests, or fewer steps in their start order, shorten the shutdown.',
  'wait-for-node.title': 'Wait for the node',
  'wait-for-node.steps': 'If {{node}} is still missing after 10 minutes, it is reported as offline.',
  'add-corosync-link.title': 'Add a second corosync link',
  'add-corosync-link.steps':
    'Connect the nodes by a second network with its own card and switch, not shared with storage traffic.\nCheck the current links:\n$ corosync-cfgtool -s\nEdit a copy of /etc/pve/corosync.conf: add ring1_addr for every node and a second interface block, and increase config_version by one.\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new\n$ mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf\nIf the nodes have only one network card, ignore this problem.',
  'add-addresses.title': 'Add node addresses in Steward',
  'add-addresses.steps':
    'Add the missing node addresses to this cluster in Settings, Clusters. For steward diagnose, add one --url for each node.\nPVE reports addresses only for nodes that were online since its start. They appear automatically after that.',
  'wait-for-join.title': 'Wait until the cluster has changed',
  'wait-for-join.steps':
    'Wait until the task has ended, usually within one minute.\nThe certificate of the new node changes. Compare its fingerprint before you confirm it.\nThen check the members:\n$ pvecm status',
  'find-dead-storage.title': 'Check the storage',
  'find-dead-storage.steps':
    'On {{node}}, the log names the storage and the reason:\n$ journalctl -u pvestatd -n 30\nFor a local storage, check its disk or pool. For a network storage, check its server and the mounts:\n$ mount -t nfs,nfs4,cifs\nFix the storage: the node status updates again within seconds.\nIf the storage is gone for good, disable it in Datacenter, Storage. If you did that, or if no mount hangs, restart pvestatd:\n$ systemctl restart pvestatd',
  'find-dead-storage.title_stopped': 'Start pvestatd',
  'find-dead-storage.steps_stopped':
    'On {{node}}:\n$ systemctl start pvestatd\nIf it stops again, check its log:\n$ journalctl -u pvestatd -n 30',
  'clean-ghost-node.title': 'Clean up the removed node',
  'clean-ghost-node.steps':
    'Make sure that {{node}} is off for good or was reinstalled: it must never start with its old configuration.\nList its remaining configurations:\n$ ls -R /etc/pve/nodes/{{node}}\nTo keep a guest with disks on shared storage, move its .conf file to the directory of an online node.\nThen delete the rest (this deletes guest configurations, not disks):\n$ rm -r /etc/pve/nodes/{{node}}',
  'switch-off-removed-node.title': 'Shut down the removed node',
  'switch-off-removed-node.steps':
    'On {{node}}:\n$ poweroff\nBefore you use it again, disconnect it from the network and reinstall PVE.\nThen it can join the cluster again.',
  'end-maintenance.title': 'End maintenance mode',
  'end-maintenance.steps':
    'After the maintenance, on any node:\n$ ha-manager crm-command node-maintenance disable {{node}}\nHA migrates its guests back automatically.\n$ ha-manager status',
  'relieve-node.title': 'Reduce the load of the node',
  'relieve-node.steps':
    'Sort the guests on {{node}} by memory usage.\nIn the shell of the node:\n$ top -b -n 1 -o %MEM -w 120 | head -n 25\nReduce the memory of a guest, or enable ballooning with a minimum. In a cluster, you can also migrate it.\nWith ZFS, check the size of the ARC, which shrinks when memory is needed:\n$ arc_summary -s arc',
  'relieve-cpu.title': 'Find what uses the CPU',
  'relieve-cpu.steps':
    'Sort the guests on {{node}} by CPU usage.\nIn the shell of the node:\n$ top -b -n 1 -o %CPU -w 120 | head -n 25\nA backup or a ZFS scrub ends by itself. If a guest is the cause, look for the busy process inside it, or give it fewer cores or a CPU limit.',
  'relieve-disks.title': 'Find the cause of the IO delay',
  'relieve-disks.steps':
    'The summary of {{node}} lists its tasks and the guests with the most disk I/O.\nPress Diagnose on a slow guest. If a backup or another VM is the cause, you can limit its bandwidth there.\nOtherwise look for a scrub or bad SMART values under Disks, or move busy disks to faster storage.\nPVE does not measure containers on ZFS. This shows the load of each pool:\n$ zpool iostat -v 5 2',
  'free-root.title': 'Free up space on the root filesystem',
  'free-root.steps':
    'The node’s summary proposes what to delete. To search by hand on {{node}}:\n$ du -xh --max-depth=3 / | sort -h | tail -n 20\nCommon causes are backups and ISO images on storage local, old kernels, the package cache and the journal:\n$ apt-get clean\n$ journalctl --vacuum-size=200M\nIf du finds much less than is used, files were written while a storage was not mounted, and the mount now hides them. The summary has a command for these.',
  'repair-service.title': 'Start the service',
  'repair-service.steps':
    'On {{node}}, check why the service stopped:\n$ systemctl status {{service}}\n$ journalctl -u {{service}} -n 50\npve-cluster only starts if the node can resolve its own name, usually through /etc/hosts.\nThen start the service:\n$ systemctl restart {{service}}\nRestart corosync on one node at a time only. With HA, a node without corosync is fenced after about one minute.',
  'find-reboot-cause.title': 'Find the cause of the reboot',
  'find-reboot-cause.steps':
    'On {{node}}, check the end of the log before the reboot:\n$ journalctl -b -1 -n 100\n$ last -x -n 10 reboot shutdown\nA log that ends abruptly points to a power failure, hardware fault or crash. Lines with watchdog mean that the node lost quorum while HA was active.\nAfter a power failure, check the file systems and guests.',
  'update-nodes.title': 'Update all nodes to the same version',
  'update-nodes.steps':
    'Update one node at a time. Migrate or shut down its guests first:\n$ apt update\n$ apt dist-upgrade\nReboot if there is a new kernel, wait until the node is online, then continue with the next one.\nUse dist-upgrade, never upgrade: PVE needs to replace packages.',
  'reboot-into-kernel.title': 'Reboot to use the new kernel',
  'reboot-into-kernel.steps':
    'On {{node}}, check the installed kernels and whether one is pinned:\n$ proxmox-boot-tool kernel list\nIf a kernel is pinned intentionally, keep it. Otherwise migrate or shut down the guests, then reboot:\n$ reboot',
  'upgrade-release.title': 'Upgrade to a supported release',
  'upgrade-release.steps':
    'Back up all guests first and check the backups.\nUpgrade one major release at a time, node by node. Run the read-only check of PVE first, for example from 8 to 9:\n$ pve8to9 --full\nFix the reported problems, then follow the PVE upgrade guide for that release.\nGuests can migrate from old to new nodes, but not back.',
  'plan-migration.title': 'Migrate guests between CPU vendors',
  'plan-migration.steps':
    'Shut down a guest before you migrate it to a node with a CPU of another vendor.\nFor live migration, keep guests on nodes of one vendor, for example with HA rules.\nSet a generic CPU type such as x86-64-v2-AES for these guests, not host.',
  'set-clock.title': 'Set the clock',
  'set-clock.steps':
    'On the host with the wrong clock:\n$ timedatectl\n$ chronyc tracking\n$ chronyc sources\nIf no source is reachable, allow outgoing UDP port 123 or add your router to /etc/chrony/chrony.conf. Then:\n$ systemctl restart chrony\n$ chronyc makestep\nIf the clock is wrong after every start, replace the mainboard battery.',
  'set-timezone.title': 'Set the same time zone on all nodes',
  'set-timezone.steps':
    'In PVE: node, System, Time. Or in the shell of the node:\n$ timedatectl\nSet the zone with timedatectl set-timezone, then restart the scheduler:\n$ systemctl restart pvescheduler',
  'correct-hosts-file.title': 'Correct /etc/hosts',
  'correct-hosts-file.steps':
    'In the shell of {{node}}, list its addresses:\n$ ip -brief address\nWrite the right one before the node name in /etc/hosts. Then restart the cluster file system:\n$ systemctl restart pve-cluster',
  'fix-address.title': 'Set a static IP address',
  'fix-address.steps':
    "Use the current address of the node and exclude it from the DHCP range of the router.\nIn PVE: node {{node}}, System, Network: edit the bridge and set IPv4/CIDR and gateway.\nThe node name must resolve to this address on the node itself:\n$ grep -v '^#' /etc/hosts\nDo not change the address of a cluster member: corosync.conf would have to be changed too.",
  'apply-network.title': 'Apply or revert network changes',
  'apply-network.steps':
    'In PVE: node {{node}}, System, Network. The pending changes are shown at the bottom.\nUse Apply Configuration only if you can access the console: a mistake can disconnect the node. Otherwise use Revert.\nIn the shell:\n$ diff /etc/network/interfaces /etc/network/interfaces.new',
  'check-cable.title': 'Check the cable',
  'check-cable.steps':
    'Check the cable of {{port}} at both ends, and that the switch is on.\nOn {{node}}, a port with a link shows LOWER_UP:\n$ ip -br link\nIf the port is no longer needed, remove it from its bridge or bond.',
  'repair-ports.title': 'Set the correct network device',
  'repair-ports.steps':
    'On {{node}}, list the network devices:\n$ ip -br link\nIf a device was renamed, enter its new name in System, Network, then apply the configuration.\nIf the device is defective or its USB plug is loose, fix that first.\nOn PVE 9, pin the device names:\n$ pve-network-interface-pinning generate',
  'replace-wireless.title': 'Replace the Wi-Fi port',
  'replace-wireless.steps':
    'Bridges require a wired network device: guests behind Wi-Fi get no replies.\nWithout a cable, use a bridge without ports, with its own subnet and masquerading on {{node}} (routed setup).\nOr pass the Wi-Fi card through to one guest.\nRemove the Wi-Fi port from the bridge in System, Network.',
  'one-gateway.title': 'Keep one default gateway',
  'one-gateway.steps':
    'On {{node}}, check which gateway is used:\n$ ip route show default\nIn System, Network, keep the gateway only on the interface to your router. Use routes for other subnets.',
  'replace-disk.title': 'Replace disk',
  'replace-disk.steps':
    'Back up the data on the disk first.\nOn {{node}}, find the disk by its serial number:\n$ lsblk -o NAME,SIZE,MODEL,SERIAL\nFor a ZFS pool, plug in a new disk and choose Replace disk in the node’s Disks tab. For a single disk, move the guest disks to another storage first.\nCheck the serial number before you remove the disk.',
  'repair-zfs-errors.title': 'Check the ZFS pool',
  'repair-zfs-errors.steps':
    'On {{node}}, list the affected disks and files:\n$ zpool status -v {{pool}}\nRestore damaged files or guests from a backup.\nCheck the cables and the SMART values of the disks, then check all data:\n$ zpool scrub {{pool}}\nWhen the scrub has ended without errors, reset the counters:\n$ zpool clear {{pool}}\nIf the errors return, replace the disk.',
  'import-zfs.title': 'Import the ZFS pool',
  'import-zfs.steps':
    'On {{node}}, list the pools that ZFS can find:\n$ zpool import\nIf {{pool}} or some of its disks are missing there, check cables and power. Otherwise import it:\n$ zpool import {{pool}}\nIf ZFS answers that another system used it last, add -f only when that system is off: two systems that import a pool at once destroy it.\nIf the pool belongs to other nodes, restrict its storages to them.',
  'repair-zfs.title': 'Repair ZFS pool',
  'repair-zfs.steps':
    'On {{node}}, check which disk is affected:\n$ zpool status -v\nCheck the cables first, then run zpool clear and check again.\nIf the disk is defective, plug in one of at least the same size, and choose Replace disk in the node’s Disks tab.\nUntil then, avoid reboots and keep current backups.',
  'free-zfs.title': 'Free up space in the ZFS pool',
  'free-zfs.steps':
    'On {{node}}, check whether data, snapshots or reservations take the space:\n$ zfs list -o space -r {{pool}}\n$ zfs list -t snapshot -o name,used,creation -S used\nDelete old snapshots and unused disks on the storage’s summary, or move large disks elsewhere. Deleted files free nothing while a snapshot holds them.\nSnapshots that PVE does not list belong to another tool: lower its retention.',
  'free-thin-pool.title': 'Free up space in the thin pool',
  'free-thin-pool.steps':
    'On {{node}}, check the free space of the volume group:\n$ vgs\nIf it has some, give half of it to the pool. Guests can keep running:\n$ lvextend -l +50%FREE {{pool}}\nOtherwise delete old snapshots and unused disks, then trim: fstrim -av inside VMs whose disks have Discard, and pct fstrim on the node for each container.\nIf the pool was 100 % full, resume the paused VMs. Containers were not paused and may be damaged: shut each one down and check it with pct fsck.',
  'grow-thin-metadata.title': 'Enlarge the thin pool’s metadata',
  'grow-thin-metadata.steps':
    'On {{node}}, check the free space of the volume group:\n$ vgs\nEnlarge the metadata while guests keep running. LVM needs twice this size, for its spare copy:\n$ lvextend --poolmetadatasize +256M {{pool}}\nWithout free space, delete old snapshots.\nAt 100 % the pool becomes read-only. If LVM then refuses to enlarge it, stop its guests and repair the pool first.',
  'renew-certificate.title': 'Renew certificate',
  'renew-certificate.steps':
    'For certificates of PVE, on {{node}}:\n$ pvecm updatecerts --force\n$ systemctl restart pveproxy pvedaemon\nFor ACME certificates:\n$ pvenode acme cert renew\nFor a custom certificate (pveproxy-ssl.pem), upload the new one in System, Certificates.\nThen confirm the changed certificate in Steward.',
  'set-repositories.title': 'Set the correct repositories',
  'set-repositories.steps':
    'In PVE: node {{node}}, Updates, Repositories. Problems are shown for each entry.\nWithout a subscription, disable the enterprise repositories (also for Ceph) and add No-Subscription.\nAll entries must use the same release: trixie for PVE 9, bookworm for PVE 8.\nThen refresh the package lists:\n$ apt update',
  'check-subscription.title': 'Check subscription',
  'check-subscription.steps':
    'On {{node}}, update the subscription status. After a hardware change, the key may have to be reissued in the Proxmox shop:\n$ pvesubscription update --force\n$ pvesubscription get\nWithout a subscription, use the No-Subscription repository.',
  'clear-ha-error.title': 'Clear HA error',
  'clear-ha-error.steps':
    'Check the last failed task of the guest. Common causes are a missing disk or a locked guest.\nSet the HA request state to disabled:\n$ ha-manager set {{sid}} --state disabled\nFix the cause, then set it to started:\n$ ha-manager set {{sid}} --state started\n$ ha-manager status',
  'unstick-ha.title': 'Check the HA state',
  'unstick-ha.steps':
    '$ ha-manager status\nAn old timestamp means that the node is offline or its HA service is stopped. In state fence, HA waits about two minutes until the node is off.\nOn {{node}}:\n$ systemctl status pve-ha-lrm pve-ha-crm\n$ journalctl -u pve-ha-lrm -n 50\nDo not start the guest manually on another node: it could run twice.',
  'restart-lrm.title': 'Restart the HA services',
  'restart-lrm.steps':
    'Check which node is not updating:\n$ ha-manager status\nOn this node (without a master, on every node in turn):\n$ systemctl restart pve-ha-crm pve-ha-lrm\n$ journalctl -u pve-ha-lrm -n 30\nIf another program uses the watchdog, stop that program first.',
  'arm-ha.title': 'Arm HA',
  'arm-ha.steps':
    'After the maintenance, on any node:\n$ pvesh create /cluster/ha/status/arm-ha\n$ ha-manager status\nHA manages its guests again within one minute.',
  'share-ha-disks.title': 'Make HA guest disks available on other nodes',
  'share-ha-disks.steps':
    'Move the disks to shared storage, set up ZFS replication, or remove the guest from HA.\nWith replication, data written since the last run is lost after a failure.\nList the HA resources:\n$ ha-manager config',
  'repair-replication.title': 'Fix replication',
  'repair-replication.steps':
    'On {{node}}, check the replication jobs and their last error:\n$ pvesr status\nWithout a common snapshot, remove the copy on the target storage: the next run then starts from scratch. If the target is unreachable, check the SSH connection of root, then run:\n$ pvecm updatecerts\nIf the target is full, free up space there.',
  'remove-replication.title': 'Remove replication job',
  'remove-replication.steps':
    'The target no longer exists, so only the job is removed:\n$ pvesr delete {{job}} --force\nThen create a new job for an existing node.',
  'grant-reading.title': 'Grant permissions to Steward',
  'grant-reading.steps':
    'In PVE: Datacenter, Permissions. Add the role PVEAuditor for Steward’s user on path / with Propagate.\nFor an API token with privilege separation, also add an API token permission.\nCheck the permissions:\n$ pveum acl list',
  'extend-token.title': 'Extend the token',
  'extend-token.steps':
    'Open Cluster, Users, and set a later expiry date for the token.\nIf the datacenter’s token policy forbids that, remove the token, and set up again what has used it.',
  'clean-users.title': 'Disable or remove the user',
  'clean-users.steps': 'Open Cluster, Users. Disable or remove the user, or set a new expiry date.\n$ pveum user list',
  'check-task.title': 'Check the task log',
  'check-task.steps':
    'Open the task and check the last lines of its log.\nIf the log is still growing, let the task finish. If not, check what it waits for, such as a storage, a lock or a guest.\nDo not stop a migration, disk move or restore while it is running. Most other tasks can be stopped safely.',
  'bring-interface-up.title': 'Activate the interface',
  'bring-interface-up.steps':
    'On {{node}}, check why the interface is down:\n$ ip -br link\n$ journalctl -b -u networking\nThen activate it:\n$ ifup {{iface}}\nIf it is not needed, disable Autostart in System, Network.',
  'separate-corosync-links.title': 'Use another network card for the second link',
  'separate-corosync-links.steps':
    'Set up an address for the second link on another network card, ideally on another switch.\nCheck the links on a node:\n$ corosync-cfgtool -s\nChange ring1_addr in a copy of /etc/pve/corosync.conf, and increase config_version by one:\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new\n$ mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf\nIf the nodes have only one network card, ignore this problem.',
  'read-journal.title': 'Read the node’s journal',
  'read-journal.steps':
    'Open the tab Log of {{node}}, and read the lines around the message.\nThe node’s shell lists all warnings:\n$ journalctl -b -p warning',
  'scrub-zfs.title': 'Scrub the ZFS pool',
  'scrub-zfs.steps':
    'On {{node}}, start a scrub. Guests keep running.\n$ zpool scrub {{pool}}\nIf the node is often off at night, change the time in /etc/cron.d/zfsutils-linux.',
  'make-bootable.title': 'Make the second disk bootable',
  'make-bootable.steps':
    'On {{node}}, list the partitions that can boot:\n$ proxmox-boot-tool status\nIf the other disk has an EFI partition, choose Make bootable in the Disks tab.\nIf ZFS fills the whole disk, replace it with an empty one there, which gets boot partitions.',
  'back-up-elsewhere.title': 'Back up to another disk',
  'back-up-elsewhere.steps':
    'Add a storage on a NAS or a Backup Server, or use a second disk of {{node}} as a directory.\nChoose that storage in the backup job.\nRun the job once.',
} as const
