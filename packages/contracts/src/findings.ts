/** The areas that rules belong to, in display order. */
export const findingAreas = [
  'quorum',
  'node',
  'guest',
  'power',
  'lock',
  'cloud-init',
  'storage',
  'backup',
  'ha',
  'replication',
  'certificate',
  'time',
  'repository',
  'version',
  'network',
  'access',
  'task',
  'steward',
] as const
export type FindingArea = (typeof findingAreas)[number]
