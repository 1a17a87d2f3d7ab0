/**
 * Strings for quorum problems. Each rule has four: its title, a sentence for home users, details for administrators,
 * and the consequences of waiting.
 */
export const quorum = {
  'quorum-lost.title': 'No quorum',
  'quorum-lost.says_one': 'No quorum: {{present}} of {{expected, plural}} vote',
  'quorum-lost.says': 'No quorum: {{present}} of {{expected}} votes',
  'quorum-lost.says_ha': 'No quorum: HA resets {{nodes}} within a minute',
  'quorum-lost.detail_one': '{{needed, plural}} vote is needed. Until it is present, the configuration is read-only.',
  'quorum-lost.detail': '{{needed}} votes are needed. Until they are present, the configuration is read-only.',
  'quorum-lost.cost':
    'Guests keep running, but nothing can be started, changed or backed up. Nodes with HA guests reset themselves after a minute (fencing).',
  'corosync-address-foreign.title': 'Wrong address in corosync.conf',
  'corosync-address-foreign.says': 'corosync.conf has a wrong address for {{node}}',
  'corosync-address-foreign.detail': 'The address {{address}} in corosync.conf is on no interface of {{node}}',
  'corosync-address-foreign.cost': 'The node cannot connect to the cluster',
  'quorum-split.title': 'Cluster is split',
  'quorum-split.says': 'Cluster is split, no quorum on {{outside}}',
  'quorum-split.detail': 'The side with quorum is {{inside}}',
  'quorum-split.cost':
    'Nothing can be started or changed without quorum. HA resources are restarted on the other side.',
  'votes-fragile.title': 'One more failure breaks quorum',
  'votes-fragile.says': 'One more failure breaks quorum',
  'votes-fragile.detail_one':
    '{{present}} of {{expected, plural}} vote present, {{needed}} needed. Offline: {{absent}}',
  'votes-fragile.detail': '{{present}} of {{expected}} votes present, {{needed}} needed. Offline: {{absent}}',
  'votes-fragile.says_whole': 'If one node fails, quorum is lost',
  'votes-fragile.detail_whole_one': '{{present}} of {{expected, plural}} vote present, {{needed}} needed',
  'votes-fragile.detail_whole': '{{present}} of {{expected}} votes present, {{needed}} needed',
  'votes-fragile.cost': 'After another node failure or reboot, nothing can be started or changed',
  'two-nodes-without-qdevice.title': 'Two-node cluster without QDevice',
  'two-nodes-without-qdevice.says': 'Two-node cluster without QDevice',
  'two-nodes-without-qdevice.detail': '{{first}} and {{second}} have one vote each, and both are needed for quorum',
  'two-nodes-without-qdevice.cost': 'If one node is offline, nothing can be started or changed on the other',
  'even-votes-without-qdevice.title': 'Even number of votes without QDevice',
  'even-votes-without-qdevice.says': 'Even number of votes ({{votes}}) without QDevice',
  'even-votes-without-qdevice.detail_one':
    '{{nodes}} nodes with {{votes}} votes. After a split into equal halves, {{half, plural}} vote per side is no majority.',
  'even-votes-without-qdevice.detail':
    '{{nodes}} nodes with {{votes}} votes. After a split into equal halves, {{half}} votes per side are no majority.',
  'even-votes-without-qdevice.cost': 'The cluster tolerates one failure less than with a QDevice',
  'votes-uneven.title': 'Different numbers of votes',
  'votes-uneven.says': 'Nodes have different numbers of votes',
  'votes-uneven.detail': 'Votes: {{votes}}. The default is one vote per node.',
  'votes-uneven.cost': 'The failure of a node with more votes can break quorum',
  'expected-votes-lowered.title': 'Expected votes lowered',
  'expected-votes-lowered.says': 'Expected votes lowered to {{present}}',
  'expected-votes-lowered.detail':
    'Expected votes are {{present}} instead of {{expected}}. Likely cause: pvecm expected or two_node in corosync.conf.',
  'expected-votes-lowered.cost': 'If the offline nodes are still running, shared disks can be damaged',
  'quorum-status-stale.title': 'Outdated quorum state in PVE',
  'quorum-status-stale.says': 'PVE shows an outdated quorum state',
  'quorum-status-stale.detail':
    'The nodes themselves report quorum. PVE refreshes its cluster status only when members change.',
  'quorum-status-stale.detail_split':
    'The nodes themselves report a split. PVE refreshes its cluster status only when members change.',
  'quorum-status-stale.detail_lost':
    'The nodes themselves report no quorum. PVE refreshes its cluster status only when members change.',
  'quorum-status-stale.cost': 'The web interface of PVE can show the wrong state. Guests are not affected.',
  'qdevice-disconnected.title': 'QDevice not connected',
  'qdevice-disconnected.says': 'QDevice {{host}} not connected',
  'qdevice-disconnected.detail': 'Corosync reports the state “{{state}}”',
  'qdevice-disconnected.cost': 'The next node failure can break quorum',
  'qdevice-with-odd-nodes.title': 'QDevice with an odd number of nodes',
  'qdevice-with-odd-nodes.says': 'QDevice with an odd number of nodes ({{nodes}})',
  'qdevice-with-odd-nodes.detail':
    '{{nodes}} nodes and a QDevice with {{votes}} votes. The QDevice does not improve fault tolerance.',
  'qdevice-with-odd-nodes.cost': 'If the QDevice fails, hardly any node can fail',
  'cluster-link-single.title': 'Single corosync link',
  'cluster-link-single.says': 'Single corosync link on {{nodes}}',
  'cluster-link-single.detail': '{{count}} nodes with a single corosync link: {{nodes}}',
  'cluster-link-single.detail_one': '{{count}} node with a single corosync link: {{nodes}}',
  'cluster-link-single.cost':
    'A network failure breaks quorum. Nodes with HA guests reset themselves after a minute (fencing).',
  'cluster-views-unasked.title': 'Node address unknown',
  'cluster-views-unasked.says': 'Address of {{nodes}} unknown',
  'cluster-views-unasked.detail':
    'Address unknown for {{count}} nodes: {{nodes}}. Their cluster status cannot be checked.',
  'cluster-views-unasked.detail_one':
    'Address unknown for {{count}} node: {{nodes}}. Its cluster status cannot be checked.',
  'cluster-views-unasked.cost': 'A split cluster can be detected late',
  'cluster-join-running.title': 'Cluster is changing',
  'cluster-join-running.says': 'Cluster is changing: {{type}} on {{node}}',
  'cluster-join-running.detail': 'Task {{type}} is running on {{node}}. Quorum and sign-in can be interrupted briefly.',
  'cluster-join-running.cost': 'Wait until the task has ended before you make changes',
  'cluster-links-share-card.title': 'Corosync links share a network card',
  'cluster-links-share-card.says': '{{node}}: corosync links share {{card}}',
  'cluster-links-share-card.detail': 'Addresses {{addresses}} of {{node}} are all on {{card}}',
  'cluster-links-share-card.cost': 'If this network card fails, all links fail',
} as const
