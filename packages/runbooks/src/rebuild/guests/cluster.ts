import type { RunCheck, RunRequest } from '@steward/contracts'
import { block } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import type { Context } from '../context.ts'
import { edited, listStep, readList, type ListChange } from '../settings/lists.ts'
import { isReleased, type GuestPlan } from './read.ts'

/** HA would start a guest as soon as its node has joined, before the disks are back. */
export type HaPlan = {
  vmid: number
  name: string
  /** PVE accepts no other request for a resource in the state `error`. */
  disable: ListChange | null
  pause: ListChange | null
  resume: ListChange | null
}

/** `state` changes with the request, before the manager has acted on it. */
const readFailedResources = async (pve: PveReader): Promise<string[]> =>
  (await pve.get('/cluster/ha/status/current')).flatMap(({ sid, crm_state: state }) =>
    sid && state === 'error' ? sid : [],
  )

export async function readHaPlans({ pve, former, isMember }: Context, guests: readonly GuestPlan[]): Promise<HaPlan[]> {
  if (!isMember) return []
  const [present, saved] = [await readList(pve, 'ha'), await readList(former, 'ha')]
  const failed = present.length > 0 ? await readFailedResources(pve) : []
  return guests.flatMap((guest) => {
    const { vmid, name, kind, way, isListed } = guest
    const [entry, before] = [present, saved].map((list) =>
      list.find(({ id }) => id === `${kind === 'qemu' ? 'vm' : 'ct'}:${vmid}`),
    )
    if (!entry || (way === 'elsewhere' && !isListed)) return []
    const isIgnored = entry.settings['state'] === 'ignored'
    const state = (isIgnored ? (before ?? entry) : entry).settings['state'] ?? 'started'
    if (state === 'ignored' || (way === 'present' && !isIgnored)) return []
    const inState = (other: string) => ({ ...entry, settings: { ...entry.settings, state: other } })
    const disable = !isIgnored && failed.includes(entry.id) ? edited('ha', entry, { state: 'disabled' }) : null
    const pause = isIgnored ? null : edited('ha', disable ? inState('disabled') : entry, { state: 'ignored' })
    return {
      vmid,
      name,
      disable,
      pause,
      resume: isReleased(guest) ? edited('ha', inState('ignored'), { state }) : null,
    }
  })
}

function disableStep(change: ListChange): Step {
  const step = listStep(change, 'rebuild.step-ha-disable')
  const { id } = change
  return {
    ...step,
    id: `${step.id}-error`,
    verify: async (pve) => ((await readFailedResources(pve)).includes(id) ? say('rebuild.ha-error', { id }) : null),
    waitSec: 60,
  }
}

export const pauseHaSteps = (node: string, plans: readonly HaPlan[]): Step[] =>
  plans.flatMap(({ vmid, name, disable, pause }): Step[] => {
    if (!pause) return []
    const step = listStep(pause, 'rebuild.step-ha-pause')
    const guard: Step['guard'] = async (pve) =>
      // HA may have recovered the guest since the plan.
      ((await pve.guest.configured(vmid))?.node ?? node) === node
        ? ((await step.guard?.(pve)) ?? null)
        : say('rebuild.guest-changed', { name })
    return [...(disable ? [disableStep(disable)] : []), { ...step, guard }]
  })

export const resumeHaSteps = (plans: readonly HaPlan[]): Step[] =>
  plans.flatMap(({ vmid, resume }) =>
    resume ? { ...listStep(resume, 'rebuild.step-ha-resume'), branch: `guest ${vmid}` } : [],
  )

export type Replica = { vmid: number; name: string; target: string }

/** Replicas that may be newer than what the rebuild has. A guest can only be started from one while its node is off. */
export async function readNewerReplicas(
  { pve, node, isJoining }: Context,
  guests: readonly GuestPlan[],
): Promise<Replica[]> {
  const found: Replica[] = []
  for (const { vmid, name, way, volumes, restore, isListed } of isJoining ? guests : []) {
    if (!isListed || volumes.lost.length === 0 || way === 'elsewhere' || way === 'skipped' || restore?.isChosen)
      continue
    const replica = (await pve.guest.replicas(vmid)).find(
      ({ target, syncedAt }) => target !== node && (syncedAt ?? Infinity) > (restore?.backup.takenAt ?? 0),
    )
    if (replica) found.push({ vmid, name, target: replica.target })
  }
  return found
}

export const replicaCheck = ({ vmid, name, target }: Replica): RunCheck => ({
  ...block(`replica-${vmid}`, say('rebuild.replica', { name, target })),
  instead: { runbook: 'guest-start-elsewhere', input: { vmid, target } } satisfies RunRequest,
})
