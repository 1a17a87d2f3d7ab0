import { isPveFalse, parseDisks, parseNetworks, parseProperty, type ConfigValues } from '@steward/pve-format'
import { diskAccessOn } from '@steward/verdicts'
import type { FailoverGuest, FailoverNode } from '../reader/failover.ts'
import { say } from '../say.ts'
import { networkCardProblems } from '../shared/guest/network-devices.ts'
import { nodeBoundDevicesIn } from '../shared/guest/node-bound-devices.ts'
import type { Obstacle } from './cluster.ts'

export type Replica = { guest: number; target: string; state: 'current' | 'stale' | 'unconfirmed' }
export type SharedObjects = {
  replicas: readonly Replica[]
  /** The nodes of each mapping that the user may see, by `KIND/ID`. */
  mappings: ReadonlyMap<string, readonly string[]>
  /** The nodes of each VNet that the user may see; empty for all. */
  vnets: ReadonlyMap<string, readonly string[]>
}

const unchecked = (item: string, node: string): Obstacle => ({
  level: 'unknown',
  says: say('failover.unchecked', { item, node }),
})

/** Why a guest might not start on another node. HA itself checks none of this. */
export function obstaclesOn(node: FailoverNode, guest: FailoverGuest, shared: SharedObjects): Obstacle[] {
  const { config, kind } = guest
  if (!config) return [{ level: 'unknown', says: say('failover.no-config') }]
  const replica = shared.replicas.find((job) => job.guest === guest.vmid && job.target === node.name)
  const cpus = kind === 'qemu' ? Number(config['cores'] ?? 1) * Number(config['sockets'] ?? 1) : 0
  const tooFewCpus: Obstacle = { level: 'fails', says: say('failover.cpus', { node: node.name, cpus }) }
  return [
    ...diskObstacles(node, config, replica),
    ...snippetObstacles(node, config),
    ...networkObstacles(node, guest, shared),
    ...mappingsIn(config).flatMap(({ kind: of, id }): Obstacle[] => {
      const nodes = shared.mappings.get(`${of}/${id}`)
      if (!nodes) return [unchecked(id, node.name)]
      return nodes.includes(node.name)
        ? []
        : [{ level: 'fails', says: say('failover.no-mapping', { id, node: node.name }) }]
    }),
    ...nodeBoundDevicesIn(config).map((item): Obstacle => ({
      level: 'doubt',
      says: say('failover.node-bound', { item, node: guest.node }),
    })),
    ...(cpus > (node.cpus ?? Infinity) ? [tooFewCpus] : []),
  ]
}

const localFile = (volume: string): Obstacle => ({ level: 'doubt', says: say('failover.local-file', { volume }) })

function diskObstacles({ name: node, storages }: FailoverNode, config: ConfigValues, replica?: Replica): Obstacle[] {
  return parseDisks(config).flatMap(({ role, storage, volume, options }): Obstacle[] => {
    if (storage === null || role === 'unused') return []
    if (!storages) return [unchecked(storage, node)]
    const isCopied =
      !isPveFalse(options['replicate']) && storages.some((row) => row.storage === storage && row.kind === 'zfspool')
    const access = diskAccessOn({ storages, hasReplica: isCopied && replica !== undefined }, storage)
    if (access === 'no-storage') return [{ level: 'fails', says: say('failover.no-storage', { storage, node }) }]
    // PVE creates a missing cloud-init drive again.
    if (access === 'shared' || role === 'cloudinit') return []
    if (role === 'cdrom') return [localFile(volume)]
    if (access === 'replica' && replica)
      return [
        {
          level: replica.state === 'current' ? 'note' : 'doubt',
          says: say(`failover.replica-${replica.state}`, { node }),
        },
      ]
    return [
      {
        level: 'fails',
        says: isCopied ? say('failover.no-replica', { node }) : say('failover.local-disk', { storage }),
      },
    ]
  })
}

const snippetObstacles = ({ storages }: FailoverNode, { hookscript, cicustom = '' }: ConfigValues): Obstacle[] =>
  [hookscript, ...Object.values(parseProperty(cicustom).options)].flatMap((volume) =>
    !volume || storages?.some(({ storage, shared }) => shared && volume.startsWith(`${storage}:`))
      ? []
      : localFile(volume),
  )

function networkObstacles(
  { name: node, interfaces }: FailoverNode,
  { kind, config }: FailoverGuest,
  { vnets }: SharedObjects,
): Obstacle[] {
  const problems = interfaces ? networkCardProblems(config ?? {}, { kind, node }, interfaces) : []
  if (problems.length > 0) return problems.map(({ says }) => ({ level: 'fails', says }))
  return parseNetworks(config ?? {}).flatMap(({ bridge }): Obstacle[] => {
    if (!bridge || interfaces?.some(({ name }) => name === bridge)) return []
    const nodes = vnets.get(bridge)
    if (!nodes) return [unchecked(bridge, node)]
    return nodes.length === 0 || nodes.includes(node)
      ? []
      : [{ level: 'fails', says: say('failover.no-vnet', { bridge, node }) }]
  })
}

export function mappingsIn(config: ConfigValues): { kind: 'pci' | 'usb' | 'dir'; id: string }[] {
  return Object.entries(config).flatMap(([key, line]) => {
    if (!/^(hostpci|usb|virtiofs)\d+$/.test(key)) return []
    const { first, options } = parseProperty(line)
    const kind = key.startsWith('usb') ? 'usb' : key.startsWith('hostpci') ? 'pci' : 'dir'
    const id = kind === 'dir' ? (options['dirid'] ?? first) : options['mapping']
    return id ? [{ kind, id } as const] : []
  })
}
