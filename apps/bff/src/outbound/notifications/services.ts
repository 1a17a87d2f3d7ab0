import type { TargetSettings } from '@steward/contracts'
import type { Config } from '../../config.ts'
import type { Database } from '../../data/store/database.ts'
import type { SecretCipher } from '../../data/store/secret-cipher.ts'
import { baseUrlStore } from '../../data/store/tables/base-url.ts'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import { notificationStore } from '../../data/store/tables/notifications.ts'
import { pushKeyStore } from '../../data/store/tables/push-keys.ts'
import { pveMessageStore } from '../../data/store/tables/pve-messages.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { createOwnAddresses } from '../own-address.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import { listEvents } from '../../history/states/events.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { sensorMessagesOf, monitoringCoverageOf, notifiableProblemsOf } from './cluster-inputs.ts'
import { createMessageSender } from './deliver.ts'
import { createNotifier } from './notifier.ts'
import { createPushKeys } from './push.ts'
import { createPveMessages } from './pve-messages.ts'
import { createLinkBaseResolver } from './recipient.ts'
import { createTargetService } from './targets.ts'
import type { OnClusterRemoved } from '../../runtime/cluster-removal.ts'

type Deps = {
  clock: Clock
  onClusterRemoved: OnClusterRemoved
  log: Log
  config: Config
  database: Database
  seal: SecretCipher
  auditSettings: SettingsAuditor
  history: HistoryStore
  /** A function, because the cluster registry is created after this service. */
  registry: () => ClusterRegistry
  restoredAt: () => number | undefined
}

/** Everything that sends notifications, and the messages that PVE sends to Steward. */
export async function createNotificationServices({
  clock,
  log,
  config,
  database,
  seal,
  auditSettings,
  history,
  registry,
  restoredAt,
  onClusterRemoved,
}: Deps) {
  const store = notificationStore(database, seal)
  const pushKeys = createPushKeys(pushKeyStore(database, seal))
  const deliver = createMessageSender({ proxy: config.playedOutside, pushKeys })
  const ownAddresses = await createOwnAddresses({ clock, store: baseUrlStore(database), url: config.url })
  const linkOf = createLinkBaseResolver(ownAddresses)
  const publications = async (choices: TargetSettings) => {
    const sensors = registry()
      .all()
      .map((cluster) => sensorMessagesOf(cluster, choices, { store: history, now: unixSeconds(clock) }))
    return (await Promise.all(sensors)).flat()
  }
  const notifier = await createNotifier({
    linkOf,
    clock,
    log,
    deliver,
    store,
    clusters: () =>
      registry()
        .all()
        .flatMap((cluster) => notifiableProblemsOf(cluster) ?? [])
        .map((cluster) => ({ ...cluster, restoredAt: restoredAt() })),
    isWell: () =>
      registry()
        .all()
        .every((cluster) => cluster.isWell()),
    publications,
    reports: async ({ route: { clusters } }) => {
      const selected = registry()
        .all()
        .filter(({ record }) => clusters.length === 0 || clusters.includes(record.id))
      const reports = selected.map(async (cluster) => {
        const clusterView = cluster.sharedPoller() && cluster.terminalView()
        const { id, name } = cluster.record
        if (!clusterView) return []
        return [{ id, name, changes: await listEvents({ clock, store: history, cluster: id, clusterView }, 31) }]
      })
      return (await Promise.all(reports)).flat()
    },
  })
  const pveMessages = await createPveMessages({
    clock,
    store: pveMessageStore(database, seal),
    sightOf: (cluster) => monitoringCoverageOf(registry().find(cluster)),
  })
  onClusterRemoved(async (cluster) => {
    await store.forget(cluster)
    await pveMessages.forget(cluster)
  })
  const clusterOf = (id: string) => registry().get(id)
  return {
    notifier,
    ownAddresses,
    pushKeys,
    pveMessages,
    targets: createTargetService({ auditSettings, deliver, notifier, publications, linkOf, store, clusterOf }),
  }
}

export type NotificationServices = Awaited<ReturnType<typeof createNotificationServices>>
