import { resourceKinds } from './resource-kinds.ts'

export const versionKinds = [
  'guest',
  'network',
  'packages',
  ...resourceKinds,
  'acl',
  'options',
  'corosync',
  'firewall',
  'node-firewall',
  'guest-firewall',
] as const
export type VersionKind = (typeof versionKinds)[number]

const accessKinds = ['user', 'api-token', 'group', 'role', 'permission', 'acl'] as const

/** The kinds of settings that the history page filters together. */
export const versionGroups = {
  guests: ['guest', 'guest-firewall'],
  nodes: ['network', 'packages', 'node-firewall'],
  storages: ['storage'],
  cluster: [
    ...resourceKinds.filter((kind) => kind !== 'storage' && !accessKinds.some((other) => other === kind)),
    'options',
    'corosync',
    'firewall',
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

export const isFirewallKind = (kind: string): boolean => /^(node-|guest-)?firewall$/.test(kind)

/** Whether the subject of these versions is a VMID. */
export const isGuestVersionKind = (kind: string): boolean => kind === 'guest' || kind === 'guest-firewall'
