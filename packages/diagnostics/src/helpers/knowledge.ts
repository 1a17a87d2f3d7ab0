import type { Knowledge, KnownStorage } from '@steward/causes'
import type { StorageRow } from '@steward/contracts'
import { storageVerdict } from '@steward/verdicts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import {
  type GuestConfig,
  isMissingInput,
  type MissingInput,
  type RuleInput,
  type RuleInputs,
  type StartFacts,
  type StorageConfig,
} from '../engine/rule-input.ts'

/** The `wants` of a rule that explains failures. */
export const knowledgeInputs = [
  'failedTasks',
  'guestConfigs',
  'nodeNetwork',
  'nodeStatus',
  'quorum',
  'storageConfig',
  'storages',
  'vnets',
] as const
export type KnowledgeInputs = Pick<RuleInputs, (typeof knowledgeInputs)[number]>
export type FailurePlace = {
  node: string
  vmid?: number | undefined
  storage?: string | undefined
  /** Unix seconds; left out for a failure that still lasts. */
  failedAt?: number | undefined
}

const ifRead = <Input extends object>(input: Input | MissingInput): Input | undefined =>
  isMissingInput(input) ? undefined : input

/** What the catalogue of causes may use besides a log. */
export function knowledgeOf(inputs: KnowledgeInputs, { failedAt = Infinity, ...place }: FailurePlace): Knowledge {
  const { node, vmid } = place
  const config = ifRead(inputs.guestConfigs)?.read.get(String(vmid))
  const { readAt, ...facts }: StartFacts = ifRead(inputs.failedTasks)?.value.starts.get(String(vmid)) ?? {}
  const times = [
    ['guest', config?.readAt],
    ['storages', ifRead(inputs.storageConfig)?.readAt],
    ['bridges', ifRead(inputs.nodeNetwork)?.read.get(node)?.readAt],
  ] as const
  const status = ifRead(inputs.nodeStatus)?.read.get(node)?.value
  const { total, used } = status?.memory ?? {}
  const quorum = ifRead(inputs.quorum)?.value.state
  return {
    ...place,
    // They may be left from an earlier failure, when other paths were missing.
    ...((readAt ?? Infinity) >= failedAt ? facts : { gpuDevices: facts.gpuDevices }),
    outdated: times.flatMap(([part, at = 0]) => (at < failedAt ? [part] : [])),
    guest: config && { kind: 'rootfs' in config.value.values ? 'lxc' : 'qemu', config: atNextStart(config.value) },
    storages: storagesOn(node, inputs),
    bridges: bridgesOn(node, inputs),
    isQuorate: quorum === 'quorate' || quorum === 'lost' ? quorum === 'quorate' : undefined,
    freeMemoryBytes: total === undefined || used === undefined ? undefined : total - used,
    totalMemoryBytes: total,
    cpus: status?.cpuinfo?.cpus,
  }
}

const atNextStart = memoizeByObject(({ values, pending }: GuestConfig) => {
  const lines = new Map(Object.entries(values))
  for (const row of pending) {
    if (row.delete) lines.delete(row.key)
    else if (row.pending !== undefined) lines.set(row.key, String(row.pending))
  }
  return Object.fromEntries(lines)
})

/** PVE lists pending changes as if they were in use. */
function bridgesOn(node: string, { nodeNetwork, vnets }: KnowledgeInputs): string[] | undefined {
  const network = ifRead(nodeNetwork)?.read.get(node)?.value
  if (!network || network.changes) return undefined
  return [
    ...network.interfaces.flatMap(({ iface, type, active }) => (/bridge/i.test(type) && active ? [iface] : [])),
    ...(ifRead(vnets)?.value.map(({ vnet }) => vnet) ?? []),
  ]
}

const byId = memoizeByObject(({ value }: RuleInput['storages']) => new Map(value.map((row) => [row.id, row])))

function storagesOn(node: string, { storages, storageConfig }: KnowledgeInputs): KnownStorage[] | undefined {
  if (isMissingInput(storages) || isMissingInput(storageConfig)) return undefined
  return storageConfig.value
    .filter(({ nodes }) => nodes?.split(',').includes(node) ?? true)
    .map((config) => describeStorage(config, byId(storages).get(`${node}/${config.storage}`)))
}

function describeStorage(config: StorageConfig, row: StorageRow | undefined): KnownStorage {
  const { storage, type, disable, path, pool, vgname, thinpool } = config
  const isMeasured = row !== undefined && ['usable', 'full'].includes(storageVerdict(row).state)
  const used = isMeasured ? row.used : null
  const size = used !== null && row ? (row.free === null ? row.max : used + row.free) : null
  return {
    storage,
    type,
    state: disable ? 'disabled' : isMeasured ? 'available' : row?.fault ? 'unavailable' : 'unknown',
    usedPercent: used !== null && size ? Math.round((used / size) * 100) : null,
    location: path ?? pool ?? (thinpool === undefined ? vgname : `${vgname}/${thinpool}`) ?? null,
  }
}
