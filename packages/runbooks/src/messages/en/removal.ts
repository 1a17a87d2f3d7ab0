export const removal = {
  'delete.title': 'Remove {{name}}',
  'delete.left-over': 'Remove the remains of {{name}}, then retry',
  'delete.older-volume':
    '{{volid}} existed before the restore, and would be deleted too. Restore over this guest instead.',
  'delete.not-replaced': 'Guest {{vmid}} is needed again: it is back in use, or its copy {{other}} is gone',
  'delete.whole': '{{name}} is a complete guest and is not removed here',
  'delete.step': 'Remove guest and its disks',
  'delete.lost-quorum':
    '{{node}} lost quorum during the removal. The disks may be gone already, while the configuration remains. Retry when quorum is back.',
  'delete.no-quorum':
    'Quorum could not be confirmed. Without quorum PVE destroys the disks but leaves the configuration.',
  'delete.off': 'Guest is stopped',
  'delete.runs': 'Guest is running. Shut it down first.',
  'delete.protected': 'Protection is enabled. Disable it first to remove or replace the guest.',
  'delete.task': 'Task {{type}} of {{user}} is running',
  'delete.half-made': 'Creation was interrupted. The stale lock ({{lock}}) is removed first.',
  'delete.shared': 'Shared with {{names}}',
  'delete.on-board': 'The board {{name}} has a tile for this guest',
  'delete.in-schedule': 'The schedule “{{action}}: {{name}}” lists this guest',
  'delete.ha': 'Managed by HA. The guest is also removed from HA, backup jobs and replication.',
  'delete.template':
    'This is a template. On LVM-thin, its linked clones keep working without it. On other storages, PVE refuses to remove it while they exist.',
  'delete.guests-unread':
    'Another guest’s configuration could not be read. If that guest uses one of these disks, it loses data too',
  'delete.disk-used': 'Disk {{volid}} is used by {{guests}} as well. PVE would delete it',
  'delete.needed_one':
    'Linked clone {{names}} needs the disk of this template. Remove it, or move its disk to another storage.',
  'delete.needed_other':
    '{{count}} linked clones need the disk of this template: {{names}}. Remove them, or move their disks to another storage.',
  'delete.changed': 'The guest was started, migrated, replaced or given other disks since the plan was made',
  'delete.still-there': 'The guest still exists',
  'delete.undo': 'A removed guest can only be restored from a backup',
  'delete.costs': 'The guest and all its disks are destroyed, and removed from backup jobs, replication and HA',
  'delete.stops': 'The guest is running, and is stopped first without a shutdown',
} as const
