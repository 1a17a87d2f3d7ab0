import type { GuestService } from '@steward/verdicts/dependencies'
import type { LiveTask } from '../../../pve-reader.ts'
import { now } from '../../../testing/samples.ts'
import type { Situation } from '../../../testing/situation.ts'

export type TestGuest = {
  vmid: number
  node: string
  config?: Record<string, string>
  status?: string
  lock?: string
  isHa?: true
  webPage?: string
  serves?: Partial<Record<GuestService, number[]>>
}

type HaSetting = { state?: 'armed' | 'fixed' | 'freeze' | 'ignore'; policy?: string; crmState?: string }

/** The nodes alder, beech and cedar with these containers, which are named after their VMIDs. */
export function clusterWith(
  guests: readonly TestGuest[],
  { state = 'armed', policy, crmState = 'started' }: HaSetting = {},
): Situation {
  const find = (vmid: number) => guests.find((guest) => guest.vmid === vmid)
  const managed = guests.filter(({ isHa }) => isHa)
  const armed = managed.length > 0 ? 'armed' : 'standby'
  return {
    guest: null,
    ...membersOnline('alder', 'beech', 'cedar'),
    'GET /nodes/{node}/qemu': [],
    'GET /nodes/{node}/lxc': ({ node }) =>
      guests.flatMap((guest) => (guest.node === node ? { name: `ct${guest.vmid}`, status: 'running', ...guest } : [])),
    'GET /nodes/{node}/tasks': [],
    'GET /nodes/{node}/config': {},
    'GET /storage': [{ storage: 'nas', type: 'nfs', shared: 1 }],
    'GET /cluster/options': { mac_prefix: 'BC:24:11', ha: { shutdown_policy: policy } },
    'GET /cluster/ha/status/current': [
      ...(state === 'fixed'
        ? []
        : [{ type: 'fencing', 'armed-state': state === 'armed' ? armed : 'disarmed', resource_mode: state }]),
      ...managed.map(({ vmid }) => ({
        type: 'service',
        sid: `ct:${vmid}`,
        request_state: 'started',
        crm_state: crmState,
      })),
    ],
    'guest.config': ({ vmid }) => ({ digest: '', values: find(vmid)?.config ?? {}, pending: {} }),
    'guestUpdate.workingWebPage': (vmid) => find(vmid)?.webPage ?? null,
    'node.endpoints': ['192.0.2.1'],
    'guest.isInOwnSubnet': true,
    'safety.dependents': (vmid) =>
      (['nas', 'gateway', 'dns'] as const).flatMap((service) => {
        const vmids = find(vmid)?.serves?.[service]
        return vmids ? { service, vmids, name: '', names: [], isCertain: true } : []
      }),
  }
}

export const membersOnline = (...names: string[]): Situation => ({
  'GET /cluster/status': [
    { type: 'cluster', name: 'home', quorate: names.length > 1 ? 1 : 0 },
    ...names.map((name, at) => ({ type: 'node', name, online: 1, local: at === 0 ? 1 : 0 })),
  ],
})

/** Tasks of another user that have just begun, by default for guest 101. */
export const active = (...tasks: Partial<LiveTask>[]): Situation => ({
  'node.activeTasks': tasks.map((task) => ({
    upid: 'UPID:1',
    type: '',
    id: '101',
    user: 'max@pve',
    startedAt: now,
    ...task,
  })),
})
