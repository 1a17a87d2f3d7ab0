export const backup = {
  'check.backup': 'Last visible backup: {{day}} on {{storage}}',
  'check.no-backup': 'No visible backup',
  'backup.title': 'Back up {{name}}',
  'backup.step': 'Create backup',
  'backup.not-there': 'No new backup on {{storage}}',
  'backup.no-storage': 'Storage {{storage}} not found or no permission',
  'backup.no-content': 'Storage {{storage}} is not enabled for backups',
  'backup.inactive': 'Storage {{storage}} is not active on this node',
  'backup.tight': 'Storage {{storage}} has only {{free}} GiB free. The last backup took {{last}} GiB',
  'backup.full': 'Storage {{storage}} has only {{free}} GiB free',
  'backup.storage': 'Storage {{storage}} is active and enabled for backups',
  'backup.refused':
    'PVE cannot back up this container: {{storages}} does not allow containers. Enable “Container” for this storage first.',
  'backup.room_one': '{{storage}} has {{count}} backup of this guest and keeps {{most}}. None is deleted.',
  'backup.room': '{{storage}} has {{count}} backups of this guest and keeps {{most}}. None is deleted.',
  'backup.none-deleted_one': '{{storage}} keeps {{most}} backup of each guest. None is deleted.',
  'backup.none-deleted': '{{storage}} keeps {{most}} backups of each guest. None is deleted.',
  'backup.deletes_one': '{{storage}} keeps {{most}} per guest. PVE deletes the backup of {{days}}.',
  'backup.deletes_other': '{{storage}} keeps {{most}} per guest. PVE deletes {{count}} backups: {{days}}',
  'backup.limit-reached':
    '{{storage}} keeps no more backups of this guest. Start again to see which one would be deleted.',
  'backup.waits': 'A backup by {{user}} is running on this node. PVE runs one at a time, so this one is queued.',
  'backup.no-stop-ha': 'PVE refuses stop mode for HA guests, because HA would start them again',
  'backup.costs': 'The guest and its node are slower during the backup',
  'backup.same-storage':
    'Disks of this guest are on {{storage}} too: if that storage fails, the backup is lost with them',
  'check.backup-old': 'The last visible backup is old: {{day}} on {{storage}}',
  'check.backup-damaged': 'No good backup: the one of {{day}} on {{storage}} failed verification',
  'backup.left-out': 'Not in the backup: {{disks}}',
  'backup.left-out-bind': 'Not in the backup, because they are directories of the node (bind mounts): {{disks}}',
  'backup.suspends':
    'This container cannot have snapshots. PVE pauses it briefly instead, and needs space for an uncompressed copy.',
} as const
