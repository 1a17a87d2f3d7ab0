import type { GuestDependencies } from '@steward/cluster-state'
import { dataDisksOf, disksOf, isStandardBridgeName, networkCardsOf } from '@steward/diagnostics'
import { clusterWideKey, type ReadingStore } from './reading-store.ts'

/** What a guest needs from its node; null until its configuration has been read. */
export function dependenciesOf(
  { id, node }: { id: string; node: string },
  inputs: ReadingStore,
): GuestDependencies | null {
  const config = inputs.guestConfigs.read.get(id)?.value
  if (!config) return null
  const storages = disksOf(config).flatMap(({ role, storage }) => (role === 'unused' ? [] : (storage ?? [])))
  const gone = inputs.goneStorages.read.get(clusterWideKey)?.value ?? []
  const settings = inputs.storageConfig.read.get(clusterWideKey)?.value ?? []
  const network = inputs.nodeNetwork.read.get(node)?.value
  // With pending changes, PVE lists the future interfaces instead of those that exist.
  const interfaces = network && !network.changes ? network.interfaces : []
  return {
    storages,
    diskStorages: dataDisksOf(config).flatMap(({ storage }) => storage ?? []),
    knownStorages: storages.filter((name) => gone.includes(name) || settings.some(({ storage }) => storage === name)),
    lacksBridge:
      // PVE hides bridges from an account without permission for them.
      interfaces.some(({ iface }) => isStandardBridgeName(iface)) &&
      networkCardsOf(config).some(
        ({ bridge }) => isStandardBridgeName(bridge) && !interfaces.some(({ iface }) => iface === bridge),
      ),
  }
}
