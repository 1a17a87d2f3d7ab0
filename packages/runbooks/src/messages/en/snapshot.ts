export const snapshot = {
  'snapshot.title-take': 'Take snapshot {{snapshot}} of {{name}}',
  'snapshot.title-delete': 'Remove snapshot {{snapshot}} of {{name}}',
  'snapshot.title-rollback': 'Roll back {{name}} to snapshot {{snapshot}}',
  'snapshot.not-able':
    'PVE cannot take snapshots of this guest: a disk is raw on a file storage, or its storage has no snapshots. Move the disk to a storage with snapshots, or back up the guest instead.',
  'snapshot.not-able-disks':
    'PVE cannot take snapshots of {{disks}}: raw on a file storage, or on a storage without snapshots. Move it to a storage with snapshots, or back up the guest instead.',
  'snapshot.name-taken': 'Snapshot {{snapshot}} already exists',
  'snapshot.no-memory-lxc': 'Container snapshots cannot include memory',
  'snapshot.memory-off': 'The VM is stopped, there is no memory to include',
  'snapshot.memory-devices': 'This snapshot cannot include memory: PVE cannot save the state of {{devices}}',
  'snapshot.memory-costs': 'The VM runs on while its memory is saved, and pauses briefly at the end',
  'snapshot.step-take': 'Take snapshot',
  'snapshot.step-delete': 'Remove snapshot',
  'snapshot.step-rollback': 'Roll back to the snapshot',
  'snapshot.template': 'PVE cannot take snapshots of templates',
  'snapshot.too-late': 'Not taken: the moment that it belongs to has passed',
  'snapshot.not-there': 'Snapshot not found in PVE',
  'snapshot.other': 'Another snapshot {{snapshot}} was taken in the meantime and is kept',
  'snapshot.still-there': 'The snapshot still exists',
  'snapshot.undo-take': 'Removes the snapshot',
  'snapshot.undo-delete': 'A removed snapshot cannot be restored',
  'snapshot.undo-rollback': 'Data written since the snapshot is lost',
  'snapshot.there': 'Snapshot {{snapshot}} exists',
  'snapshot.missing': 'Snapshot {{snapshot}} not found',
  'snapshot.force': 'Force: removed from the configuration even if the disk snapshot cannot be deleted',
  'snapshot.delete-costs': 'Merging the disks can take long and slow down the guest',
  'snapshot.not-newest':
    'Snapshot {{snapshot}} is newer. Storage {{storages}} can only roll back to the newest one: remove newer snapshots first.',
  'snapshot.rollback-costs': 'All data written since the snapshot is lost',
  'snapshot.once-rollback': 'PVE does not show whether the rollback was done. Another one could discard newer data.',
  'snapshot.rollback-unfinished': 'Not at that snapshot according to PVE',
  'snapshot.not-able-bind':
    'PVE cannot take snapshots of a container with a bind mount ({{disks}}), on any storage. Back up the guest instead.',
  'snapshot.not-able-host':
    'PVE cannot take snapshots of a VM with a disk of the node ({{disks}}). Back up the guest instead.',
  'snapshot.ha-memory':
    'HA may shut the VM down right after the rollback and start it again. The saved memory is then not used.',
  'snapshot.ha-not-yet': 'HA state is still {{state}}',
  'snapshot.newer-on-storage':
    'The storage has a newer snapshot that PVE does not list, probably of another tool. Remove it on the node, then retry.',
  'snapshot.needed-by-replication': 'Replication still needs this snapshot. Retry after the next replication.',
  'snapshot.step-replicate': 'Replicate to {{target}}',
  'snapshot.not-replicated': 'Not replicated to {{target}} yet. Until then, this snapshot cannot be removed.',
  'snapshot.replicates-later': 'The copy on {{targets}} keeps the discarded data until the next replication',
} as const
