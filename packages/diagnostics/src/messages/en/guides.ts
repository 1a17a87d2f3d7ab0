/**
 * Step-by-step guides. Lines that start with "$ " are commands for a node's shell. They may only contain names whose
 * format PVE restricts (nodes, storages, VMIDs), and never free text from a guest.
 */
export const guides = {
  'restore-quorum.title': 'Restore quorum',
  'restore-quorum.steps':
    'Start the offline nodes or check their network and corosync.\nCheck the cluster status on an online node:\n$ pvecm status\nOnly if the offline nodes are powered off and stay off, lower the expected votes on one side:\n$ pvecm expected 1\nNever do this on both sides of a split cluster: both would write to the same disks.',
  'restore-quorum.steps_apart':
    'The nodes are running. Check the cables, switch and firewall between them.\nCheck corosync’s links on each node:\n$ corosync-cfgtool -s\nDo not lower the expected votes: both sides would write to the same disks.',
} as const
