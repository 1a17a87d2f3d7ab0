/** Creating a cluster and changing its members. */
export const cluster = {
  'cluster.create-form': 'Create cluster',
  'cluster.create-title': 'Create cluster {{name}}',
  'cluster.name': 'Cluster name',
  'cluster.name-why': 'Cannot be changed later. Up to 15 characters.',
  'cluster.name-rule': 'Up to 15 letters, digits and hyphens, with a letter or digit at both ends',
  'cluster.link0': 'Address for link 0',
  'cluster.link0-why': 'Corosync talks to the other nodes over this address. It must not change later.',
  'cluster.link1': 'Address for link 1',
  'cluster.link1-why': 'Takes over when the network of link 0 fails. Use an address in another network.',
  'cluster.link-none': 'No second link',
  'cluster.link-twice': 'Both links have the same address',
  'cluster.link-missing': '{{node}} has no address {{address}} for link {{number}}',
  'cluster.link-changes':
    'Link {{number}}: {{address}} on {{on}} is assigned by DHCP. If it changes, {{node}} drops out of the cluster: set a static address first.',
  'cluster.link-fits': 'Link {{number}} of {{node}}: {{address}} on {{on}}',
  'cluster.one-link':
    'Only one corosync link: if its network fails, the cluster loses quorum. Add a second link if the node has another network.',
  'cluster.same-network': 'Both links are in the same network and fail together',
  'cluster.no-node': 'No node found',
  'cluster.alone': '{{node}} is a standalone node',
  'cluster.member': '{{node}} is already a member of cluster {{cluster}}',
  'cluster.create-step': 'Create the cluster and wait until it has quorum',
  'cluster.create-costs': 'Guests keep running. The API of the node may not respond for about 10 seconds.',
  'cluster.create-undo':
    'PVE has no call that dissolves a cluster. A cluster of one node works like a standalone node.',
  'cluster.not-made': 'Cluster {{name}} does not exist yet',
  'cluster.no-quorum-yet': 'Cluster {{name}} has no quorum yet',
  'join.form': 'Join node to cluster',
  'join.title': 'Join {{node}} to cluster {{cluster}}',
  'join.step-node': 'Joining node',
  'join.step-cluster': 'Cluster',
  'join.address': 'Address of the joining node',
  'join.address-why': 'IP address, host name or URL of its web interface',
  'join.address-rule': 'Enter an IP address or host name',
  'join.port': 'Port of its web interface',
  'join.fingerprint': 'Certificate of the joining node',
  'join.password': 'Password of root@pam on the joining node',
  'join.password-why': 'Used for this change only',
  'join.cluster-password': 'Password of root@pam in the cluster',
  'join.cluster-password-why': 'On the node that Steward is connected to. The joining node signs in there.',
  'join.away': 'Could not read {{address}}: {{words}}',
  'join.no-cluster': 'Create a cluster first: this is a standalone node',
  'join.no-quorum': 'Cluster {{cluster}} lacks a majority of its votes: no node can join',
  'join.cluster_one': 'Cluster {{cluster}} has quorum, {{count}} member',
  'join.cluster_other': 'Cluster {{cluster}} has quorum, {{count}} members',
  'join.password-fits': '{{node}} accepts the password of root@pam',
  'join.password-unread': 'Could not check the password of root@pam on {{node}}: Steward is connected to another node',
  'join.password-refused': 'Could not sign in to {{node}} as root@pam: {{words}}',
  'join.silent': 'Offline members keep the old corosync.conf. Repair it on them when they are back: {{names}}',
  'join.qdevice':
    'The cluster has a QDevice ({{host}}). Remove it before the number of nodes changes, and set it up again afterwards if the number is even.',
  'join.former': '{{node}} still has its old cluster configuration. Reinstall PVE first.',
  'join.name-taken': 'The cluster already has a node {{member}}. Reinstall {{node}} under another name.',
  'join.name-left':
    'A removed node {{node}} left guest configurations that would appear on the new node: {{names}}. Clean them up first.',
  'join.name-alike': '{{node}} and {{member}} are easily confused in commands',
  'join.name-free': 'The name {{node}} is free in the cluster',
  'join.hosts-fits': '/etc/hosts on {{node}} has its own address, {{address}}',
  'join.hosts-unresolved':
    '/etc/hosts on {{node}} has no network address for its name. Add a line with its IP address and its name in PVE under System, Hosts.',
  'join.hosts-missing':
    '/etc/hosts on {{node}} has no network address for its name, so it depends on DNS. Add the line “{{own}} {{node}}” in PVE under System, Hosts.',
  'join.hosts-foreign':
    '/etc/hosts on {{node}} gives its name the address {{address}}, which it does not have. Change it to {{own}} in PVE under System, Hosts.',
  'join.corosync':
    'Corosync is running on {{node}}: it has files of a former cluster. Remove them or reinstall the node.',
  'join.no-guests': '{{node}} has no guests',
  'join.filed':
    '{{node}} still has guest configurations of its former cluster, and PVE refuses to join it: {{vmids}}. Reinstall PVE first.',
  'join.guests_one':
    '{{node}} has {{count}} guest: {{names}}. PVE only accepts a node without guests: let Steward bring it along, or move it first.',
  'join.guests_other':
    '{{node}} has {{count}} guests: {{names}}. PVE only accepts a node without guests: let Steward bring them along, or move them first.',
  'join.clock': 'The clock of {{node}} differs by {{seconds}} s. Set up time synchronisation (chrony) first.',
  'join.clock-fits': 'The clock of {{node}} is in sync',
  'join.storages':
    'The storage configuration of the cluster replaces that of {{node}}. The data is kept. Add these storages again afterwards: {{names}}',
  'join.restricted': 'The cluster allows these storages on other nodes only. Allow {{node}} afterwards: {{names}}',
  'join.lost-users': 'Users of {{node}} are lost, add them to the cluster if needed: {{names}}',
  'join.lost-groups': 'Groups of {{node}} are lost, add them to the cluster if needed: {{names}}',
  'join.lost-roles': 'Roles of {{node}} are lost, add them to the cluster if needed: {{names}}',
  'join.lost-permissions': 'Permissions of {{node}} are lost, add them to the cluster if needed: {{names}}',
  'join.lost-pools': 'Pools of {{node}} are lost, add them to the cluster if needed: {{names}}',
  'join.lost-jobs': 'Backup jobs of {{node}} are lost, add them to the cluster if needed: {{names}}',
  'join.version-unread': 'Could not compare the PVE version of {{node}}',
  'join.version-same': '{{node}} runs the same version as {{peer}}: {{version}}',
  'join.version-differs':
    '{{node}} runs PVE {{version}}, {{peer}} runs {{member}}. Upgrade both to the same version soon: guests may not migrate to an older one.',
  'join.version-major':
    '{{node}} runs PVE {{version}}, {{peer}} runs {{member}}. Upgrade to the same major version first.',
  'join.reach': '{{from}} reaches {{to}}',
  'join.reach-not': '{{from}} cannot connect to port 8006 of {{to}}',
  'join.reach-unknown': 'Could not check whether {{from}} reaches {{to}}',
  'join.link-missing':
    'The cluster uses link {{number}} ({{member}}), but {{node}} has no address in that network. Add one first.',
  'join.link-taken': 'Link {{number}}: {{member}} already uses {{address}}',
  'join.step': 'Join {{node}} and wait until {{cluster}} counts its vote',
  'join.seen-step_one': 'Check that the other member sees the node and has quorum',
  'join.seen-step_other': 'Check that the {{count}} other members see the node and have quorum',
  'join.seen-step-both': 'Check that both other members see the node and have quorum',
  'join.refused': 'PVE did not accept {{node}}. Its reasons are in the task log.',
  'join.undo': 'To take {{node}} out again, remove it from the cluster and reinstall it',
  'join.not-member': '{{node}} is not a member yet',
  'join.no-certificate': '{{node}} has no certificate of the cluster yet',
  'join.not-online': '{{node}} is a member but not online yet',
  'join.no-quorum-yet': 'The cluster has no quorum yet',
  'join.not-seen': '{{member}} does not see {{node}} yet',
  'join.costs':
    'Storages, users, API tokens, firewall rules and jobs of the cluster replace those of {{node}}. A joining node does not respond for about 30 seconds.',
  'join.costs-first':
    'Storages, users, API tokens, firewall rules and jobs of the cluster replace those of {{node}}. A joining node does not respond for about 30 seconds, and the cluster has no quorum for about 10 seconds.',
  'join.first': 'Join a node',
  'join.next': 'Join another node',
  'join.others': 'Other nodes to join',
  'join.others-why': 'They join one after the other, with the same password of root@pam.',
  'join.bring': 'Bring its guests along: back up, remove, restore after joining',
  'join.brings_one':
    '{{count}} guest is removed and restored after joining: {{names}}. If Steward restarts meanwhile, it stays down until root@pam signs in again.',
  'join.brings_other':
    '{{count}} guests are removed and restored after joining: {{names}}. If Steward restarts meanwhile, they stay down until root@pam signs in again.',
  'bring.storage': 'Backups go to {{storage}}, which {{node}} keeps in the cluster',
  'bring.no-storage':
    'No storage for backups has the same settings on {{node}} and in the cluster. Add one, such as an NFS share, to both.',
  'bring.unsaved': '{{name}}: a backup would not contain {{disks}}. Include these disks or remove them first.',
  'bring.missing':
    '{{name}}: the cluster has no storage {{storages}} for its disks. Move the disks or add the storage.',
  'bring.refused-qemu':
    '{{name}}: the cluster does not allow VM disks on {{storages}}. Enable “Disk image” for this storage in the cluster first.',
  'bring.refused-lxc':
    '{{name}}: the cluster does not allow containers on {{storages}}. Enable “Container” for this storage in the cluster first.',
  'bring.room_sized': '{{storage}} has {{free}} free. Without compression the backups would need up to {{needed}}.',
  'bring.room': '{{storage}} has {{free}} GiB free. Without compression the backups would need up to {{needed}} GiB.',
  'bring.unreadable': 'The backup on {{storage}} cannot be read or is not of {{name}}. {{name}} was not removed.',
  'bring.newer': '{{name}} was started or changed after its backup and was not removed. Start a new change.',
  'bring.not-back': '{{name}} was not restored. Restore it from its backup on {{storage}}.',
  'bring.not-back-refused':
    '{{name}} was not restored: the cluster does not allow its disks on {{storages}}. Enable the content type for this storage, then retry.',
  'bring.snapshots_one': '{{name}}: {{count}} snapshot is lost, because backups do not include snapshots',
  'bring.snapshots_other': '{{name}}: {{count}} snapshots are lost, because backups do not include snapshots',
  'bring.folders': '{{name}}: {{paths}} is not in the backup and stays on {{node}}',
  'bring.no-pool':
    '{{name}} will be in no pool: the cluster has no pool {{pool}}. Add it there first to keep the permissions.',
  'bring.same-pool':
    '{{name}} will be in pool {{pool}} of the cluster. Users with access to this pool can also use {{name}}.',
  'bring.pool-gone': 'The cluster no longer has pool {{pool}}. {{name}} was not removed.',
  'bring.vmid':
    '{{name}} gets VMID {{vmid}}: the cluster already uses its number. Its backups keep the old one, so back it up again afterwards.',
  'bring.no-backup':
    '{{name}} cannot be backed up: PVE has to start it for the backup and cannot. Check these settings: {{parts}}',
  'bring.protected': '{{name}} is protected from removal. Turn off its protection first.',
  'bring.locked': '{{name}} is locked ({{lock}}). Wait for the task or unlock it first.',
  'bring.joined': '{{node}} has joined meanwhile',
  'bring.backup': 'Back up {{name}} to {{storage}}',
  'bring.remove': 'Remove {{name}} from the joining node',
  'bring.restore': 'Restore {{name}} from its backup',
  'qdevice.setup-form': 'Set up QDevice',
  'qdevice.setup-title': 'Set up QDevice on {{address}}',
  'qdevice.address': 'Address of the external host',
  'qdevice.address-why':
    'An always-on Debian host outside this cluster, such as a NAS or Raspberry Pi. It gives one more vote.',
  'qdevice.there': 'The cluster has a QDevice on {{host}}',
  'qdevice.none': 'The cluster has no QDevice',
  'qdevice.odd_one': 'A cluster of {{count}} node needs no QDevice',
  'qdevice.odd_other': '{{count}} nodes cannot split into equal halves. A QDevice would reduce fault tolerance.',
  'qdevice.inside': '{{address}} is a node of this cluster. The vote must come from another host.',
  'qdevice.no-quorum': 'Cluster {{cluster}} has no quorum',
  'qdevice.all-online': 'All nodes are online',
  'qdevice.offline': 'All nodes must be online. Offline: {{names}}',
  'qdevice.setup-costs': 'Guests keep running. The nodes need TCP port 5403 of the external host from now on.',
  'qdevice.declares':
    'Run the commands of step 1 first. This confirms that corosync-qdevice is installed on {{names}} and that root can sign in to the external host by SSH key.',
  'qdevice.prepare': 'Prepare {{address}} and the nodes',
  'qdevice.prepare-why':
    'Install the services and allow the nodes to sign in, in this order. Continues when corosync-qnetd runs on {{address}}.',
  'qdevice.unreached': '{{node}} cannot connect to {{address}} by SSH',
  'qdevice.no-service': 'corosync-qnetd is not running on {{address}}',
  'qdevice.setup-step': 'Set up the QDevice and wait until it votes on every node',
  'qdevice.setup-undo': 'The QDevice can be removed again on the quorum page',
  'qdevice.not-connected': 'QDevice on {{node}}: {{state}}',
  'qdevice.remove-title': 'Remove QDevice',
  'qdevice.remove-step': 'Remove the QDevice and check every node',
  'qdevice.remove-costs': 'Until it is set up again, the failure of half of the nodes breaks quorum.',
  'qdevice.remove-undo': 'The QDevice can be set up again on the quorum page',
  'qdevice.still-there': 'The QDevice is still configured',
  'join.no-majority': 'The cluster would have no quorum after the join. First start or remove {{names}}.',
  'join.second-factor':
    'root@pam has a second factor on {{node}}, so you run one command on the joining node and enter the code there',
  'join.own-second-factor':
    'root@pam has a second factor on {{address}}. Add this node under Settings, sign in to it as root@pam, and choose it as the joining node.',
  'join.by-hand':
    'Run this as root on {{node}}, by SSH or at its console. It asks for the cluster’s root password and a code. With only a security key, add --use_ssh.',
} as const
