import { textPropertiesOf, type ChangeTopic } from '@steward/contracts'
import { findRunbook, mayHaveChanged, outdatedBy, type Act, type RunRecord } from '@steward/runbooks'
import { readingDefinitions, type ReadingName } from '../../../pve/readers/reading-definitions.ts'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import type { RefreshRequest } from '../../../pve/readers/scheduler/round-schedule.ts'

function outdatedByAct(act: Act): RefreshRequest[] {
  if (act.kind === 'pve' && act.at && !('node' in act.at)) return []
  const { readings, values } = outdatedBy(act)
  const { node, target, vmid, storage } = values
  function targetsOf(round: ReadingName): (string | undefined)[] {
    // A shared storage is listed under its name, and any other with its node.
    if (round === 'newestBackups') return [storage, `${node}/${storage}`]
    const { per } = readingDefinitions[round]
    // A migration also takes the guest's disks and replication jobs to its target.
    if (per === 'node') return [node, target]
    return [per === 'cluster' ? clusterWideKey : vmid]
  }
  return readings.flatMap((round) =>
    targetsOf(round).flatMap((id) => (id === undefined ? [] : [{ round, target: id, withinMs: 0 }])),
  )
}

/**
 * The polled data that these runs have made outdated. Unless it is read again, a repaired problem would stay for hours.
 */
export function readingsOutdatedBy(runs: readonly Pick<RunRecord, 'steps'>[]): RefreshRequest[] {
  const sent = runs.flatMap(({ steps }) => steps).flatMap((step) => (mayHaveChanged(step) && step.intent?.act) || [])
  const outdated = sent.flatMap(outdatedByAct)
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
  const { node, vmid } = textPropertiesOf(input)
  const rounds = findRunbook(runbook)?.changes?.flatMap((topic) => roundsByTopic[topic] ?? []) ?? []
  return rounds.map((round) => ({
    round,
    target: round === 'storageConfig' ? clusterWideKey : (node ?? String(vmid)),
    withinMs: 0,
  }))
}
