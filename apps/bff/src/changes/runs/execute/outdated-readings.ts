import type { ChangeTopic } from '@steward/contracts'
import { findRunbook, mayHaveChanged, type Act, type PveAct, type RunRecord } from '@steward/runbooks'
import { readingDefinitions, type ReadingName } from '../../../pve/readers/reading-definitions.ts'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import type { RefreshRequest } from '../../../pve/readers/scheduler/round-schedule.ts'

/** The rarely polled data that a write changes, by the call's path or the shell command's name. */
const changes: readonly (readonly [RegExp, readonly ReadingName[]])[] = [
  [/^\/nodes\/[^/]+\/network|^interfaces-/, ['nodeNetwork']],
  [/^\/nodes\/[^/]+\/apt|^packages-|^apt-sources-/, ['nodeRepositories', 'nodePackages']],
  [/^\/nodes\/[^/]+\/status$/, ['nodeStatus', 'nodeServices', 'nodePackages', 'nodeNetwork']],
  [/^\/nodes\/[^/]+\/services|^service-/, ['nodeServices']],
  [/^\/nodes\/[^/]+\/hosts$/, ['nodeHosts']],
  [/^\/nodes\/[^/]+\/(?:time$|services\/(?:chrony|systemd-timesyncd))/, ['nodeTime']],
  [/^\/cluster\/options/, ['clusterOptions']],
  [/^\/cluster\/backup/, ['backupJobs', 'notBackedUp']],
  [/^\/cluster\/ha/, ['haResources']],
  [/^\/storage/, ['storageConfig', 'goneStorages']],
  [/^\/access\/users/, ['users']],
  [/^\/nodes\/[^/]+\/(?:qemu|lxc)(?:\/\d+(?:\/clone)?)?$/, ['notBackedUp', 'haResources']],
  [/\/(?:config|resize|move_disk|move_volume|rollback|migrate)$/, ['guestConfigs']],
  [/\/(?:config|cloudinit)$/, ['cloudInit']],
  [/^\/cluster\/firewall\//, ['firewall']],
  [/^\/nodes\/[^/]+\/firewall\//, ['nodeFirewalls']],
  [/\/(?:qemu|lxc)\/\d+\/firewall\//, ['guestFirewalls']],
  [/\/snapshot/, ['snapshots']],
  // A restore over a guest replaces its configuration and deletes its snapshots.
  [/^\/nodes\/[^/]+\/(?:qemu|lxc)$/, ['guestConfigs', 'snapshots', 'cloudInit']],
  [/\/migrate$|^\/nodes\/[^/]+\/replication/, ['nodeReplication']],
]

/** Whether the call deletes or moves volumes, which is how users make room in a full pool. */
function freesSpace({ method, path, parameters }: PveAct): boolean {
  if (typeof path !== 'string') return false
  if (method === 'DELETE') return /^\/nodes\/[^/]+\/(?:qemu|lxc|storage)\//.test(path)
  const deleted = parameters['delete']
  if (path.endsWith('/config')) return typeof deleted === 'string' && /\bunused\d/.test(deleted)
  if (/\/(?:qemu|lxc)$/.test(path)) return Boolean(parameters['force'])
  return /\/(?:move_disk|move_volume|rollback|migrate)$/.test(path)
}

const nameIn = (value: unknown) => (typeof value === 'string' || typeof value === 'number' ? [String(value)] : [])

/** A shared storage is listed under its name, and any other with its node. */
function outdatedBackupLists(act: Act): RefreshRequest[] {
  if (act.kind !== 'pve' || typeof act.path !== 'string') return []
  const [, node, storage] = /^\/nodes\/([^/]+)\/storage\/([^/]+)\/content\/.*backup/.exec(act.path) ?? []
  return storage === undefined
    ? []
    : [storage, `${node}/${storage}`].map((target) => ({ round: 'newestBackups', target, withinMs: 0 }))
}

function outdatedByAct(act: Act): RefreshRequest[] {
  if (act.kind === 'person' || (act.kind === 'pve' && act.at && !('node' in act.at))) return []
  const what = act.kind === 'shell' ? act.command.name : act.path
  if (typeof what !== 'string') return []
  const parameters = act.kind === 'pve' ? act.parameters : {}
  const targets = {
    cluster: [clusterWideKey],
    // A migration also takes the guest's disks and replication jobs to its target.
    node: [...nameIn(act.node), ...(what.endsWith('/migrate') ? nameIn(parameters['target']) : [])],
    guest: nameIn(/\/(?:qemu|lxc)\/(\d+)/.exec(what)?.[1] ?? parameters['vmid']),
  }
  const pools: ReadingName[] = act.kind === 'pve' && freesSpace(act) ? ['nodeThinPools', 'nodeZfs'] : []
  return [...changes.flatMap(([pattern, names]) => (pattern.test(what) ? names : [])), ...pools].flatMap((round) => {
    const { per } = readingDefinitions[round]
    return targets[per === 'cluster' || per === 'node' ? per : 'guest'].map((target) => ({
      round,
      target,
      withinMs: 0,
    }))
  })
}

/**
 * The polled data that these runs have made outdated. Unless it is read again, a repaired problem would stay for hours.
 */
export function readingsOutdatedBy(runs: readonly Pick<RunRecord, 'steps'>[]): RefreshRequest[] {
  const sent = runs.flatMap(({ steps }) => steps).flatMap((step) => (mayHaveChanged(step) && step.intent?.act) || [])
  const outdated = [...sent.flatMap(outdatedByAct), ...sent.flatMap(outdatedBackupLists)]
  return [...new Map(outdated.map((entry) => [`${entry.round} ${entry.target}`, entry])).values()]
}

const roundsByTopic: Partial<Record<ChangeTopic, readonly (ReadingName | 'addresses')[]>> = {
  addresses: ['addresses'],
  agent: ['agents'],
  certificates: ['nodeCertificates'],
  'disk-pools': ['nodeThinPools', 'nodeZfs'],
  disks: ['storageConfig', 'nodeLayout'],
  journal: ['nodeJournals'],
  network: ['nodeNetwork'],
}

/** What a runbook declares. Its acts do not show what it changes by hand or inside a guest. */
export function readingsRepairedBy({ runbook, input }: Pick<RunRecord, 'runbook' | 'input'>): RefreshRequest[] {
  const { node, vmid }: { node?: string; vmid?: number } = Object(input)
  const rounds = findRunbook(runbook)?.changes?.flatMap((topic) => roundsByTopic[topic] ?? []) ?? []
  return rounds.map((round) => ({
    round,
    target: round === 'storageConfig' ? clusterWideKey : (node ?? String(vmid)),
    withinMs: 0,
  }))
}
