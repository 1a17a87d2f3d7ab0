import { resourceKinds } from './generated/resources.ts'

export { resourceCatalog, resourceKinds } from './generated/resources.ts'

/** One of PVE's editable lists. */
export type ResourceKind = (typeof resourceKinds)[number]
export const isResourceKind = (kind: string): kind is ResourceKind => resourceKinds.some((known) => known === kind)

/** What a runbook can declare that it changes, so that pages and the server read it again. */
export const changeTopics = [
  ...resourceKinds,
  'addresses',
  'agent',
  'backups',
  'certificates',
  'disk-pools',
  'disks',
  'journal',
  'network',
  'packages',
  'permissions',
  'save-points',
  'system',
] as const
export type ChangeTopic = (typeof changeTopics)[number]
