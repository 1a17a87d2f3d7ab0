import { isDataDisk, parseDisks } from '@steward/pve-format'
import { callTargetOf, type Act } from '../acts.ts'
import type { PveReader, TouchedObject } from '../pve-reader.ts'
import type { Step } from '../step.ts'
import { consequencesOf } from './calls/lookup.ts'
import { toPlannedEffect, type Effect } from '../effect.ts'

/** Whether a runbook's effect is the same as that of a call, with more detail. */
function refines(detail: Effect, derived: Effect): boolean {
  if (detail.kind === 'takes-space' && derived.kind === 'takes-space')
    return derived.storage === '' || derived.storage === detail.storage
  const { id } = toPlannedEffect(derived)
  return detail.kind === derived.kind && (id === null || id === toPlannedEffect(detail).id)
}

const without = (details: readonly Effect[], derived: readonly Effect[]): Effect[] =>
  derived.filter((effect) => !details.some((detail) => refines(detail, effect)))

const lacksStorage = (effect: Effect): boolean => effect.kind === 'takes-space' && effect.storage === ''

/** The effects of an act for which its runbook gives no details, as far as the call alone shows them. */
export const otherEffectsOf = (act: Act | null, details: readonly Effect[]): Effect[] =>
  without(details, consequencesOf(act).effects).filter((effect) => !lacksStorage(effect))

const isHaRequest = (effect: Effect): boolean => effect.kind === 'starts-guest' && effect.isHaRequest === true

/** A call for an HA resource names no node, and leaves a running guest alone unless it has to clear an error. */
async function readHaEffects(act: Act | null, vmid: number, pve: PveReader): Promise<Effect[]> {
  const offline = (await pve.cluster.nodes()).filter(({ isMember }) => !isMember)
  const filed = offline.length === 0 ? null : await pve.guest.configured(vmid)
  const guest = offline.some(({ name }) => name === filed?.node) ? null : await pve.guest.find(vmid)
  return guest?.status === 'running' && guest.ha.state !== 'error' ? [] : consequencesOf(act, guest).effects
}

/** The same, with the state and the storages of the guest, which the safety checks need. */
export async function readOtherEffects(act: Act | null, details: readonly Effect[], own: PveReader): Promise<Effect[]> {
  const named = consequencesOf(act)
  const needsGuest = without(details, named.effects).some((effect) => 'guest' in effect || lacksStorage(effect))
  if (!named.guest || !needsGuest) return otherEffectsOf(act, details)
  const target = callTargetOf(act)
  const pve = target && 'cluster' in target ? await own.at(target) : own
  if (named.effects.some(isHaRequest)) return readHaEffects(act, named.guest.vmid, pve)
  const found = await pve.guest.find(named.guest.vmid)
  // An earlier step may still have to create the guest, or to bring it to this node.
  const guest = found?.node === named.guest.node ? found : null
  const effects = without(details, consequencesOf(act, guest).effects)
  const config = guest && effects.some(lacksStorage) ? await pve.safety.config(guest) : null
  const storages = parseDisks(config ?? {}).flatMap((disk) => (isDataDisk(disk) ? (disk.storage ?? []) : []))
  return effects.flatMap((effect): Effect[] => {
    if (effect.kind === 'stops-guest' && effect.after === 'restarts' && guest?.status === 'stopped') return []
    return effect.kind === 'takes-space' && lacksStorage(effect)
      ? storages.map((storage) => ({ ...effect, storage }))
      : [effect]
  })
}

/** Gives each step all effects of its act. `ofRun` are the details that belong to no single step. */
export async function withAllEffects(
  steps: readonly Step[],
  ofRun: readonly Effect[],
  pve: PveReader,
): Promise<Step[]> {
  const completed: Step[] = []
  for (const step of steps) {
    const { act, effects = [] } = step
    completed.push({ ...step, effects: [...effects, ...(await readOtherEffects(act, [...effects, ...ofRun], pve))] })
  }
  return completed
}

/** The objects of the run's own cluster that these steps change or rely on. */
export const touchedBy = (steps: readonly Step[]): TouchedObject[] =>
  steps.flatMap(({ act }) => {
    const target = callTargetOf(act)
    // A node that joins has its own guests and storages.
    return consequencesOf(act).touches.filter(({ kind }) => !target || 'node' in target || kind === 'cluster')
  })
