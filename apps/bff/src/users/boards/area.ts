import type { Runs } from '../../changes/runs/area.ts'
import { readRenumbered } from '../../changes/runs/renumbered.ts'
import type { Config } from '../../config.ts'
import type { BoardStore } from '../../data/store/tables/boards.ts'
import type { SettingsNotes } from '../../data/store/tables/settings-notes.ts'
import type { Registry } from '../../pve/clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { BoardTokens } from './access.ts'
import { createBackupWatch } from './backups.ts'
import type { Devices } from './devices.ts'
import { createEmbeds } from './embeds.ts'
import { createPresses } from './presses.ts'
import type { Seen } from './seen.ts'
import { createBoards } from './service.ts'
import { createUrlChecks } from './url-checks.ts'

type Deps = {
  clock: Clock
  log: Log
  config: Config
  /** Identifies this build to tablets that stay open during an upgrade. */
  build: string
  store: BoardStore
  note: SettingsNotes
  registry: Registry
  runs: Runs
  devices: Devices
  tokens: BoardTokens
}

/** Creates the services for household boards: their content, and the actions on their tiles. */
export function createHousehold(deps: Deps) {
  const { clock, log, config, build, store, note, registry, runs, devices, tokens } = deps
  const seen = (id: string): Seen | null => {
    const cluster = registry.find(id)
    const poller = cluster?.sharedPoller()
    if (!cluster || !poller) return null
    const isSuspect = (vmid: string) => cluster.identities.isSuspect(poller, vmid)
    return { ...poller.picture(), readAt: poller.readAt(), isSuspect }
  }
  const embeds = createEmbeds({ clock, note, store })
  const boards = createBoards({
    clock,
    note,
    build,
    seen,
    store,
    devices,
    embeds,
    tokens,
    guestSince: (cluster, vmid) => registry.find(cluster)?.identities.originOf(vmid).since ?? 0,
    urls: createUrlChecks({ clock, proxy: config.playedOutside }),
    backups: createBackupWatch({
      clock,
      log,
      seen,
      reader: (id) => registry.find(id)?.reader() ?? null,
      renumbered: (id) => readRenumbered(runs.store, id),
    }),
    presses: createPresses({
      clock,
      log,
      seen,
      runs: runs.store,
      tokens,
      service: runs.service,
      live: (id) => runs.executor.live(id),
    }),
    isStopping: (cluster, node) => runs.executor.stoppingNodes(cluster).value.some((one) => one.node === node),
    async downtimeOf({ cluster, kind, id }) {
      const run = await runs.store.busy(cluster, [{ kind, id }])
      return run === null ? null : ((await runs.store.find(cluster, run))?.plan.impact.downtime ?? null)
    },
  })
  return { boards, embeds }
}
