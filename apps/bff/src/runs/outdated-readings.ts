import { mayHaveChanged, type Act, type RunRecord } from '@steward/runbooks'
import { whole } from '../readers/fact-store.ts'
import { facts, type FactName } from '../readers/facts.ts'
import type { OutOfTurn } from '../readers/round-schedule.ts'

/** By the path of a call or the name of a shell command: the rarely read facts that it changes. */
const changes: readonly (readonly [RegExp, readonly FactName[]])[] = [
  [/^\/nodes\/[^/]+\/network|^interfaces-/, ['nodeNetwork']],
  [/^\/nodes\/[^/]+\/apt|^packages-|^sources-/, ['nodeRepositories', 'nodePackages']],
  [/^\/nodes\/[^/]+\/status$/, ['nodeStatus', 'nodeServices', 'nodePackages', 'nodeNetwork']],
  [/^\/nodes\/[^/]+\/services|^service-/, ['nodeServices']],
  [/^\/cluster\/backup/, ['backupJobs', 'notBackedUp']],
  [/^\/cluster\/ha/, ['haResources']],
  [/^\/storage/, ['storageConfig', 'goneStorages']],
  [/^\/access\/users/, ['users']],
  [/^\/nodes\/[^/]+\/(?:qemu|lxc)(?:\/\d+(?:\/clone)?)?$/, ['notBackedUp', 'haResources']],
  [/\/(?:config|resize|move_disk|move_volume|rollback|migrate)$/, ['guestConfigs']],
  [/\/(?:config|cloudinit)$/, ['cloudInit']],
  [/\/snapshot/, ['snapshots']],
]

function outdatedByAct(act: Act): OutOfTurn[] {
  if (act.kind === 'person' || (act.kind === 'pve' && act.at && !('node' in act.at))) return []
  const what = act.kind === 'shell' ? act.command.name : act.path
  if (typeof what !== 'string') return []
  const vmid = /\/(?:qemu|lxc)\/(\d+)/.exec(what)?.[1]
  return changes
    .flatMap(([pattern, names]) => (pattern.test(what) ? names : []))
    .flatMap((round) => {
      const { per } = facts[round]
      const target = per === 'cluster' ? whole : per === 'node' ? act.node : vmid
      return target === null || target === undefined ? [] : [{ round, target, withinMs: 0 }]
    })
}

/** The readings that no longer show the state after these runs. Without this, a repaired problem would stay for hours. */
export function outdatedBy(runs: readonly Pick<RunRecord, 'steps'>[]): OutOfTurn[] {
  const sent = runs.flatMap(({ steps }) => steps).flatMap((step) => (mayHaveChanged(step) && step.intent?.act) || [])
  return [...new Map(sent.flatMap(outdatedByAct).map((one) => [`${one.round} ${one.target}`, one])).values()]
}
