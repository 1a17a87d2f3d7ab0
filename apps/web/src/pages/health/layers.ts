export const healthLayers = ['compute', 'network', 'storage'] as const
export type HealthLayer = (typeof healthLayers)[number]

const areas: Readonly<Record<string, HealthLayer>> = {
  network: 'network',
  quorum: 'network',
  storage: 'storage',
  backup: 'storage',
  replication: 'storage',
}

/** Each problem belongs to one column. Those about neither network nor storage concern the machines. */
export const healthLayerOf = ({ area }: { area: string }): HealthLayer => areas[area] ?? 'compute'
