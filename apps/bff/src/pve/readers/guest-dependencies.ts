import type { GuestDependencies } from '@steward/cluster-state'
import { nodeSettingsOf } from '@steward/diagnostics'
import { addressedCardsOf, cardDependencies, resourcesOf } from '@steward/verdicts/dependencies'
import { clusterWideKey, type ReadingStore } from './reading-store.ts'

/** The dependencies that a guest's row shows as its obstacle; null until its configuration has been read. */
export function dependenciesOf(
  { id, node }: { id: string; node: string },
  inputs: ReadingStore,
): GuestDependencies | null {
  const config = inputs.guestConfigs.read.get(id)?.value.values
  if (!config) return null
  const namesOf = (...kinds: string[]) =>
    resourcesOf(config).flatMap((item) => (kinds.includes(item.kind) ? item.id : []))
  const storages = namesOf('storage', 'media')
  const gone = inputs.goneStorages.read.get(clusterWideKey)?.value ?? []
  const settings = inputs.storageConfig.read.get(clusterWideKey)?.value ?? []
  const network = nodeSettingsOf(inputs.nodeNetwork.read.get(node)?.value)
  return {
    storages,
    diskStorages: namesOf('storage'),
    knownStorages: storages.filter((name) => gone.includes(name) || settings.some(({ storage }) => storage === name)),
    lacksBridge: addressedCardsOf(config)
      .flatMap((card) => cardDependencies(card, network))
      .some(({ kind, state }) => kind === 'bridge' && state === 'failed'),
  }
}
