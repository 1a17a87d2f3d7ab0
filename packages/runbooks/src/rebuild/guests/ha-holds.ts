import { propertiesOf, type RunCheck, type TranslatableMessage } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import { inform, warn } from '../../define-runbook.ts'
import { withEntry, type HaCluster } from '../../ha/cluster.ts'
import { settle, type Move } from '../../ha/placement.ts'
import { readHaForPlan } from '../../ha/read.ts'
import type { PveReader } from '../../pve-reader.ts'
import { withEdits } from '../../resource/entries.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Step } from '../../step.ts'
import type { Context, Part } from '../context.ts'
import { listStep, type ListChange } from '../settings/lists.ts'
import { needsOf, type Needs, type Surroundings } from './needs.ts'
import { whyNeedsUnmet } from './start-steps.ts'
import { dataVolumesOf } from './volumes.ts'
import { whyFull } from './room.ts'

/**
 * HA moves a guest to the node that its rule prefers as soon as that node has joined, whatever it still lacks. So
 * failback is turned off meanwhile: for the resource, or on PVE 8 for its group.
 */
export type HaHold = Pick<Needs, 'sources' | 'storages'> & {
  /** The guests that HA moves to the node after the release. */
  vmids: number[]
  hold: ListChange | null
  /** null while the node lacks something that these guests need. */
  release: ListChange | null
}

type Holder = { list: 'ha' | 'ha-group'; id: string; settings: StoredSettings }

/** In the entry's comment, so that a later plan can tell this hold from the owner's own setting. */
const markerOf = (node: string): string => `steward-rebuilding-${node}`
const isHeld = ({ settings }: Holder, node: string): boolean =>
  (settings['comment'] ?? '').split(' ').includes(markerOf(node))

const held = ({ list, settings }: Holder, node: string): StoredSettings => ({
  ...settings,
  ...(list === 'ha' ? { failback: '0' } : { nofailback: '1' }),
  comment: [settings['comment'], markerOf(node)].filter(Boolean).join(' '),
})

function released({ list, settings }: Holder, node: string): StoredSettings {
  const words = (settings['comment'] ?? '').split(' ').filter((word) => word !== markerOf(node))
  return withEdits(settings, {
    ...(list === 'ha' ? { failback: '1' } : { nofailback: '0' }),
    comment: words.join(' ') || null,
  })
}

const holdersIn = ({ groups, resources }: HaCluster): Holder[] =>
  Object.entries(groups ?? resources).map(([id, settings]) => ({ list: groups ? 'ha-group' : 'ha', id, settings }))

/** What HA does once the node is there and nothing is held. */
function movesTo(node: string, ha: HaCluster): Move[] {
  let after = { ...ha, nodes: ha.nodes.map((other) => (other.name === node ? { ...other, online: true } : other)) }
  for (const holder of holdersIn(ha).filter((entry) => isHeld(entry, node)))
    after = {
      ...withEntry(after, ha.groups ? 'groups' : 'resources', { id: holder.id, to: released(holder, node) }),
      nodes: after.nodes,
    }
  return settle(after).moves.filter(({ targets }) => targets.includes(node))
}

async function readNeeds(context: Context, moves: readonly Move[], around: Surroundings): Promise<Needs> {
  const { guests } = await context.pve.safety.failover()
  const all = moves.map(({ guest }): Needs => {
    const values = guests.find(({ vmid }) => vmid === guest.vmid)?.config
    if (!values) return { sources: [], storages: [], obstacles: [say('rebuild.waits-config')] }
    const needs = needsOf(context, values, around)
    const storages = dataVolumesOf(values).flatMap(({ storage }) => storage ?? [])
    const absent = storages.filter((id) => !around.storages.some((own) => own.id === id && own.isUsable))
    return {
      sources: needs.sources,
      storages: [...needs.storages, ...storages],
      obstacles: [...absent.map((storage) => say('rebuild.no-target', { storage })), ...needs.obstacles],
    }
  })
  return {
    sources: all.flatMap(({ sources }) => sources),
    storages: [...new Set(all.flatMap(({ storages }) => storages))],
    obstacles: all.flatMap(({ obstacles }) => obstacles),
  }
}

function moveBackCheck(node: string, { guest: { sid, kind, name, node: from } }: Move): RunCheck {
  const says = say(`rebuild.move-back-${kind}`, { name, from, node })
  return (kind === 'lxc' ? warn : inform)(`move-back-${sid}`, says)
}

/** The balancer moves guests to the emptiest node, and does not look at `failback`. */
async function rebalancesByLoad(pve: PveReader): Promise<boolean> {
  const { crs } = propertiesOf(await pve.get('/cluster/options'))
  return /ha-auto-rebalance\W+1/.test(JSON.stringify(crs ?? ''))
}

export async function readHaHolds(context: Context, around: Surroundings): Promise<Part<HaHold[]>> {
  const { node, pve, isMember, isJoining } = context
  if (!isMember || (await pve.get('/cluster/ha/resources')).length === 0) return { plan: [] }
  const ha = await readHaForPlan(pve)
  const moves = movesTo(node, ha)
  const plan: HaHold[] = []
  const checks: RunCheck[] = []
  const todo: TranslatableMessage[] = []
  for (const holder of holdersIn(ha)) {
    const { list, id, settings } = holder
    const own = moves.filter(({ guest: { sid } }) => id === (ha.groups ? ha.resources[sid]?.['group'] : sid))
    const wasHeld = isHeld(holder, node)
    if (!wasHeld && !(isJoining && own.length > 0)) continue
    const meanwhile = wasHeld ? settings : held(holder, node)
    const { sources, storages, obstacles } = await readNeeds(context, own, around)
    const isReady = obstacles.length === 0
    plan.push({
      vmids: isReady ? own.map(({ guest }) => guest.vmid) : [],
      sources,
      storages,
      hold: wasHeld ? null : { list, id, from: settings, to: meanwhile },
      release: isReady ? { list, id, from: meanwhile, to: released(holder, node) } : null,
    })
    if (isReady) checks.push(...own.map((move) => moveBackCheck(node, move)))
    else
      todo.push(
        say('rebuild.todo-move-back', { names: listNames(own.map(({ guest }) => guest.name)), node }),
        ...obstacles,
      )
  }
  if (isJoining && (await rebalancesByLoad(pve))) checks.push(warn('rebalance', say('rebuild.rebalance', { node })))
  return { plan, checks, todo }
}

export const holdHaSteps = (holds: readonly HaHold[]): Step[] =>
  holds.flatMap(({ hold }) => (hold ? listStep(hold, 'rebuild.step-ha-hold') : []))

export const releaseHaSteps = (node: string, holds: readonly HaHold[]): Step[] =>
  holds.flatMap(({ release, ...needs }) => {
    if (!release) return []
    const step = listStep(release, 'rebuild.step-ha-release')
    const guard: Step['guard'] = async (pve) =>
      (await whyNeedsUnmet(pve, node, needs)) ??
      (await whyFull(pve, node, needs.storages)) ??
      (await step.guard?.(pve)) ??
      null
    return { ...step, branch: `ha ${release.id}`, guard }
  })
