import type { FindingArea } from '@steward/contracts'
import type { TouchedObject } from '../../reader/safety.ts'
import type { Effect, EffectGuest } from '../../effect.ts'

/** A call or shell command. Values that only an earlier step will find are empty. */
export type Write = {
  node: string
  /** The guest that the write names; null if it names none, or its VMID is not known yet. */
  guest: EffectGuest | null
  /** The values in its path and its parameters, or a command's arguments. */
  values: Readonly<Record<string, string | undefined>>
}

export type Touches = (write: Write) => TouchedObject[]
export type Effects = (write: Write) => Effect[]

/** Data that the server polls rarely. It checks these names against its own at compile time. */
export type PolledReading =
  | 'backupJobs'
  | 'ceph'
  | 'cloudInit'
  | 'clusterOptions'
  | 'firewall'
  | 'goneStorages'
  | 'guestConfigs'
  | 'guestFirewalls'
  | 'haResources'
  | 'newestBackups'
  | 'nodeCertificates'
  | 'nodeFirewalls'
  | 'nodeDns'
  | 'nodeHosts'
  | 'nodeLayout'
  | 'nodeNetwork'
  | 'nodePackages'
  | 'nodeReplication'
  | 'nodeRepositories'
  | 'nodeServices'
  | 'nodeStatus'
  | 'nodeThinPools'
  | 'nodeTime'
  | 'nodeZfs'
  | 'notBackedUp'
  | 'snapshots'
  | 'storageConfig'
  | 'users'

type Declared = { touches: readonly Touches[] } & ({ effects: readonly Effects[] } | { noEffects: string })

/** What a write changes or relies on, its effects or the reason why it has none, and what must be read again after it. */
export type Entry = Declared & { outdated: readonly PolledReading[] }

const declare = (declared: Declared) => ({
  /** Completes the entry. If a reading is missing here, a problem that the write has repaired stays open for hours. */
  outdates: (...outdated: PolledReading[]): Entry => ({ ...declared, outdated }),
})

export const withEffects = (effects: readonly Effects[], ...touches: Touches[]) => declare({ effects, touches })
export const withoutEffects = (reason: string, ...touches: Touches[]) => declare({ noEffects: reason, touches })

export const changesNode: Touches = ({ node }) => [{ kind: 'node', id: node }]
export const needsNode: Touches = ({ node }) => [{ kind: 'node', id: node, isDependency: true }]
/** For a write that relies on only some areas of its node. */
export const needsNodeAreas =
  (...areas: FindingArea[]): Touches =>
  (write) =>
    needsNode(write).map((node) => ({ ...node, areas }))
export const changesGuest: Touches = ({ guest }) => (guest ? [{ kind: 'guest', id: String(guest.vmid) }] : [])

/** The guest, with the node and the storages without which it cannot run. */
export const usesGuest: Touches = (write) => [
  ...changesGuest(write).map((guest) => ({ ...guest, withStorages: true as const })),
  ...needsNode(write),
]

export const needsTarget: Touches = ({ values: { target } }) =>
  target ? [{ kind: 'node', id: target, isDependency: true }] : []
export const changesStorage: Touches = ({ node, values: { storage } }) =>
  storage ? [{ kind: 'storage', id: storage, ...(node && { node }) }] : []
export const needsStorage: Touches = (write) =>
  changesStorage(write).map((storage) => ({ ...storage, isDependency: true }))
export const changesJob: Touches = ({ values: { id } }) => (id ? [{ kind: 'job', id }] : [])
export const changesCluster: Touches = () => [{ kind: 'cluster', id: '' }]
export const needsCluster: Touches = () => [{ kind: 'cluster', id: '', isDependency: true }]
export const needsHa: Touches = () => [{ kind: 'cluster', id: 'ha', isDependency: true }]

export const risksVote: Effects = ({ node }) => [{ kind: 'risks-vote', node }]
