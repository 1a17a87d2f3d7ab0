import type { RunbookId } from '@steward/contracts'

/** Changes that free space, and so need no warning about a full storage. */
export const spaceFreeingRunbooks: readonly RunbookId[] = [
  'free-space',
  'backup-delete',
  'backup-prune',
  'storage-file-delete',
  'guest-delete',
  'guest-disk-delete',
  'guest-disk-move',
  'guest-snapshot-delete',
  'guest-update-clean-up',
]
