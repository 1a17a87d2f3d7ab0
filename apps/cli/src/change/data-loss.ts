import { type EffectKind, type PlannedAction, type PlannedEffect, type RunPlan, traitsOf } from '@steward/contracts'
import { isDiskKey, parseDisk } from '@steward/pve-format'

// The plan of a batch has the steps and effects of all its child runs, and their worst impact.

const destroying: ReadonlySet<EffectKind> = new Set(['deletes-disks', 'deletes-snapshot', 'rolls-back-snapshot'])

export const destroyingEffects = ({ effects = [] }: RunPlan): PlannedEffect[] =>
  effects.filter(({ kind }) => destroying.has(kind))

/** Lists the harmless impacts, so that one that a later server adds counts as a loss. */
export const mayDestroyData = (plan: RunPlan): boolean =>
  !['none', 'settings'].includes(plan.impact.data) || destroyingEffects(plan).length > 0

const configuredGuest = (act: PlannedAction): string | undefined =>
  act.kind === 'pve' && typeof act.path === 'string' ? /\/(?:qemu|lxc)\/(\d+)\/config$/.exec(act.path)?.[1] : undefined

/** The disks that a plan's calls remove from a configuration, or replace with another volume. */
export function detachedDisks({ steps }: RunPlan): { vmid: string; disk: string }[] {
  return steps.flatMap(({ act, change }) => {
    const vmid = configuredGuest(act)
    if (act.kind !== 'pve' || vmid === undefined) return []
    const { delete: deleted, ...written } = act.parameters
    const removed = typeof deleted === 'string' ? deleted.split(',') : []
    function isDetached(key: string): boolean {
      if (!isDiskKey(key) || key.startsWith('unused')) return false
      const before = change.find(({ what }) => what === key)?.from
      if (before?.includes('media=cdrom')) return false
      const after = written[key]
      if (typeof after !== 'string' || !before) return removed.includes(key)
      return parseDisk(key, before).volume !== parseDisk(key, after).volume
    }
    return [...removed, ...Object.keys(written)].filter(isDetached).map((disk) => ({ vmid, disk }))
  })
}

/** The guests that lose a network card, and its MAC address, only because a document leaves it out. */
export function guestsLosingCards({ runbook, steps }: RunPlan): string[] {
  if (traitsOf(runbook).result !== 'document') return []
  return steps.flatMap(({ act, change }) =>
    change.some(({ what, to }) => /^net\d+$/.test(what) && to === null) ? (configuredGuest(act) ?? []) : [],
  )
}
