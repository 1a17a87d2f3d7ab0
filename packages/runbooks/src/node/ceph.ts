import type { RunCheck, RunLock, TranslatableMessage } from '@steward/contracts'
import { pveAct, type PveAct } from '../acts.ts'
import { warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { nodeFailedReason } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'

/** The state of Ceph before a node reboots. */
export type CephBeforeReboot = {
  osds: readonly number[]
  degraded: number
  /** The other nodes with Ceph. */
  others: readonly string[]
  /** Another node with Ceph, if there is one: it answers while this node is down. */
  via: string
  /** Calls below /cluster fail on a node without Ceph, so they are sent to `via` if Steward may use such a node. */
  isPinned: boolean
  /** The user may set flags, and Steward reaches a node that can. */
  maySetFlags: boolean
  /** Whether the `noout` flag is already set. */
  noout: boolean
}

/** Upgrades the readings of Ceph from version 1, which may lack them altogether. */
export const upgradeCeph = (
  old: WithOptional<CephBeforeReboot, 'others'> | null | undefined,
): CephBeforeReboot | null => (old ? { others: [], ...old } : null)

/** How long to wait for Ceph's recovery, allowing for backfill after a long reboot. */
const recoverySec = 3600

/** Ceph cannot be read until its monitors have given up a manager that was on the node, after about 30 s. */
const managerLostSec = 90

/** Reads the state of Ceph before a reboot; null if the node has no OSD that is up. */
export async function readCephBefore(node: string, pve: PveReader): Promise<CephBeforeReboot | null> {
  const ceph = await pve.safety.ceph(node)
  if (ceph === null || ceph === 'none' || ceph.osds.length === 0) return null
  const { osds, degraded, hosts, noout } = ceph
  const entries = await pve.safety.entryNodes()
  const others = hosts.filter((host) => host !== node)
  const direct = others.find((host) => entries.includes(host))
  const isPinned = entries.some((name) => !hosts.includes(name))
  return {
    osds,
    degraded,
    others,
    via: direct ?? others[0] ?? node,
    isPinned,
    noout,
    maySetFlags: pve.may('/', 'Sys.Modify') && (!isPinned || direct !== undefined),
  }
}

export const cephChecks = (ceph: CephBeforeReboot | null): RunCheck[] =>
  ceph && !ceph.noout && !ceph.maySetFlags
    ? [{ ...warn('noout', say('ceph.noout-by-hand')), command: 'ceph osd set noout' }]
    : []

const setsNoout = (ceph: CephBeforeReboot | null): boolean => ceph !== null && ceph.maySetFlags && !ceph.noout

/**
 * There is one flag for all nodes, so the run that sets it would clear it for any other. Runs that only rely on the
 * administrator's flag share the lock.
 */
export const cephLocks = (ceph: CephBeforeReboot | null): RunLock[] =>
  ceph ? [{ kind: 'cluster', id: 'noout', ...(!setsNoout(ceph) && { shared: true }) }] : []

export const nooutAct = ({ via, isPinned }: Pick<CephBeforeReboot, 'via' | 'isPinned'>, value: boolean): PveAct =>
  pveAct('PUT /cluster/ceph/flags/{flag}', {
    path: { flag: 'noout' },
    parameters: { value },
    shell: ['ceph', 'osd', value ? 'set' : 'unset', 'noout'],
    ...(isPinned && { at: { node: via } }),
  })

/** Whether the `noout` flag is set; null if this node cannot tell. */
export async function readNoout(via: string, pve: PveReader): Promise<boolean | null> {
  const now = await pve.safety.ceph(via)
  return now === null || now === 'none' ? null : now.noout
}

/** The monitors answer, and PVE calls the storage active, well before the OSDs serve any data. */
export async function unavailableDataReason(node: string, pve: PveReader): Promise<TranslatableMessage | null> {
  const status = await pve.get('/nodes/{node}/ceph/status', { node }).catch(nullIfUnreadable)
  // Without a manager, the states are those from before.
  if (!status || status.mgrmap?.available === 0) return say('ceph.unread')
  const states = (status.pgmap?.pgs_by_state ?? []).map(({ state_name: state }) => state.split('+'))
  return states.every((state) => state.includes('active') && !state.includes('stale')) ? null : say('ceph.unavailable')
}

/**
 * The steps around a reboot. Without `noout`, Ceph begins to copy the node's data elsewhere after ten minutes. A flag
 * that was set before is left as it is. `reboots`: false if the reboot turns out to be unnecessary.
 */
export function cephSteps(
  node: string,
  ceph: CephBeforeReboot | null,
  reboots: (pve: PveReader) => Promise<boolean> = async () => true,
): { before: Step[]; after: Step[] } {
  if (!ceph) return { before: [], after: [] }
  const noout = (pve: PveReader) => readNoout(ceph.via, pve)
  const isCleared = async (pve: PveReader) => ((await noout(pve)) === false ? null : say('ceph.noout-still-set'))
  const set: Step = {
    id: 'noout',
    title: say('ceph.noout'),
    act: nooutAct(ceph, true),
    isAlreadyDone: async (pve) => !(await reboots(pve)) || (await noout(pve)) === true,
    // An unread flag may be the administrator's own, which the run must not clear.
    guard: async (pve) => ((await noout(pve)) === null ? say('ceph.unread') : null),
    verify: async (pve) => ((await noout(pve)) === true ? null : say('ceph.noout-not-set')),
    undo: {
      says: say('ceph.noout-end'),
      act: () => nooutAct(ceph, false),
      verify: isCleared,
      waitSec: managerLostSec,
      // A flag that is set cannot hold a later edit. By `verify`, a Ceph that does not answer would look like one.
      overwrites: {
        now: async (pve) => ({ noout: (await noout(pve)) === false ? null : 'set' }),
        wrote: { noout: 'set' },
        back: () => ({}),
      },
      failure: say('ceph.noout-still-set'),
      harmless: true,
    },
  }
  const clear: Step = {
    id: 'noout-end',
    title: say('ceph.noout-end'),
    act: nooutAct(ceph, false),
    reverts: set.id,
    isAlreadyDone: async (pve) => (await noout(pve)) === false,
    verify: isCleared,
    undo: 'nothing-to-undo',
  }
  const recovery = recoveryStep(node, ceph)
  return setsNoout(ceph) ? { before: [set], after: [recovery, clear] } : { before: [], after: [recovery] }
}

/** HEALTH_OK is not required: warnings about slow operations can stay for a day. */
const recoveryStep = (node: string, { osds, degraded, others }: CephBeforeReboot): Step => ({
  id: 'ceph',
  title: say('ceph.recovery'),
  act: null,
  async verify(pve) {
    const now = await pve.safety.ceph(node)
    if (now === null || now === 'none') return say('ceph.unread')
    if (osds.some((id) => !now.osds.includes(id))) return say('ceph.osds-down', { node })
    return now.degraded > degraded ? say('ceph.degraded') : null
  },
  // Ceph cannot recover either while another of its nodes is down.
  abortReason: async (pve) =>
    (await Promise.all([node, ...others].map((other) => nodeFailedReason(pve, other)))).find((says) => says !== null) ??
    null,
  waitSec: recoverySec,
  undo: 'nothing-to-undo',
})
