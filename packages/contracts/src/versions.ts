import { resourceKinds } from './resource-kinds.ts'

export const versionKinds = ['guest', 'network', 'packages', ...resourceKinds, 'acl', 'options', 'corosync'] as const
export type VersionKind = (typeof versionKinds)[number]

const accessKinds = ['user', 'api-token', 'group', 'role', 'permission', 'acl'] as const

/** The kinds of settings that the history page filters together. */
export const versionGroups = {
  guests: ['guest'],
  nodes: ['network', 'packages'],
  storages: ['storage'],
  cluster: [
    ...resourceKinds.filter((kind) => kind !== 'storage' && !accessKinds.some((other) => other === kind)),
    'options',
    'corosync',
  ],
  permissions: accessKinds,
} as const satisfies Record<string, readonly VersionKind[]>
export type VersionGroup = keyof typeof versionGroups
export const versionGroupNames = [
  'guests',
  'nodes',
  'storages',
  'cluster',
  'permissions',
] as const satisfies VersionGroup[]
