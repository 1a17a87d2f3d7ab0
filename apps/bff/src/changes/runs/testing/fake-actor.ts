import type { GuestRow } from '@steward/contracts'
import type { PermissionMap } from '../../../pve/permissions/visibility.ts'
import type { Actor } from '../../../users/access/actor.ts'

export type ActorSetUp = {
  kind?: Actor['kind']
  user?: string
  /** A privilege that the actor does not have. */
  lacks?: string
  /** Replaces all of the usual permissions. */
  permissions?: PermissionMap
  guest?: Partial<GuestRow>
  seesGuest?: boolean
  hasReadingToken?: boolean
  /** PVE's replies, by the name of the call. */
  replies?: Record<string, unknown>
}

const privileges =
  'Sys.Audit Sys.Modify Sys.PowerMgmt VM.Audit VM.Backup VM.GuestAgent.Unrestricted VM.PowerMgmt VM.Snapshot'

/** An actor for tests that only plan, without a server: the nodes alder and beech, and VM 101. */
export function fakeActor(setUp: ActorSetUp): Actor {
  const { kind = 'user', user = 'root@pam', lacks, seesGuest = true, hasReadingToken = true } = setUp
  const held = Object.fromEntries(privileges.split(' ').flatMap((name) => (name === lacks ? [] : [[name, 1]])))
  const permissions = setUp.permissions ?? { '/': held, '/vms': held, '/nodes': held }
  const guest = { id: '101', vmid: 101, kind: 'qemu', node: 'alder', tags: [], pool: null, ...setUp.guest }
  const replies: Record<string, unknown> = {
    accessPermissions: permissions,
    acl: [],
    roles: [],
    clusterResources: [],
    pools: [{ poolid: 'family' }],
    qemuFeature: { hasFeature: 1 },
    ...setUp.replies,
  }
  const poller = {
    clusterState: () => ({ guests: new Map([[guest.id, guest]]), storages: new Map(), nodes: new Map() }),
    gathered: () => ({ inputs: { guestConfigs: { read: new Map() } } }),
  }
  const clusterView = {
    poller,
    diagnosis: {},
    view: { rows: () => [], access: { row: { guests: () => (seesGuest ? guest : null) } } },
  }
  const cluster = {
    record: { id: 'home', endpoints: [] },
    api: () => ({ call: async (name: string) => ({ data: replies[name] }) }),
    clusterView: () => clusterView,
    sharedPoller: () => (hasReadingToken ? poller : null),
    members: () => ['alder', 'beech'],
    identities: { originOf: () => ({ since: 0 }), isSuspect: () => false },
    userAccess: new Map([[user, { permissions }]]),
    setUserAccess: async () => {},
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only what planning reads
  return { kind, user, cluster, clusterView } as unknown as Actor
}
