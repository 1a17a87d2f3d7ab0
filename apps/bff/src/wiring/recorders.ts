import { parseTemperatures } from '@steward/runbooks'
import type { Runs } from './run-services.ts'
import { createBackupRecorder } from '../backups/history/recorder.ts'
import { readRenumberedGuests } from '../data/store/renumbered-guests.ts'
import { createHistoryRecorder } from '../history/states/recorder.ts'
import { createSettingsSaver } from '../rebuild/saved-settings/saver.ts'
import type { Core } from './core.ts'
import type { Later } from './deps.ts'

/** The services that record the past of the clusters: their settings, backups and history. */
export function wireRecorders(core: Core, runs: Runs, later: Later) {
  const { backupHistory, channel, clock, history, log, onClusterRemoved } = core
  const { clusters } = later
  return {
    settingsSaver: createSettingsSaver({
      clock,
      log,
      clusters,
      nodeFiles: async (cluster, node) =>
        (await channel.provenNodes(cluster)).has(node)
          ? ((await channel.ask(cluster, node, { name: 'node-files' }))?.output ?? '')
          : null,
    }),
    backupRecorder: createBackupRecorder({
      clock,
      log,
      store: backupHistory,
      clusters,
      onClusterRemoved,
      renumbered: (cluster) => readRenumberedGuests(runs.store, cluster),
      // The demo's past should be there in the visitor's first minute, and a simulator needs no protection from load.
      isUnpaced: () => later.demo()?.hasPast() ?? false,
    }),
    recorder: createHistoryRecorder({
      clock,
      log,
      store: history,
      clusters,
      onClusterRemoved,
      temperatures: async (cluster, node) =>
        parseTemperatures((await channel.ask(cluster, node, { name: 'temperatures' }))?.output ?? ''),
    }),
  }
}
