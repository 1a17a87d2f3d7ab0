import type { RunCheck } from '@steward/contracts'
import { parseVmidList } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, warn } from '../define-runbook.ts'
import { Vmid } from '../form/fields.ts'
import type { SettingEdits } from '../resource/entries.ts'
import { defineOperation, type EntryReadings } from '../resource/operations.ts'
import { excludedDiskChecks, excludedDisksIn, type ExcludedDisks } from '../shared/guest/excluded-volumes.ts'
import type { ListedGuest } from '../pve-reader.ts'
import { say } from '../say.ts'
import { JobId, jobName, optionsOf, selectionOf, storedJobReadings } from './job.ts'
import { deletionChecks, previewNextRun, retentionChecks, type GuestRetention } from './preview.ts'
import { jobResource, jobUpdate } from './resource.ts'
import { readSubvolumes, subvolumeChecks, type SubvolumeReadings } from './subvolumes.ts'

const Input = z.object({ id: JobId, vmid: Vmid })
type Input = z.infer<typeof Input>
type Readings = EntryReadings &
  SubvolumeReadings & {
    added: ListedGuest | null
    /** The guest's node may use the job's storage. */
    reachesStorage: boolean
    excluded: ExcludedDisks | null
    retention: readonly GuestRetention[] | null
  }

/** Adds a guest to a job's list, or takes it off the list of exceptions. */
export const backupJobAddGuest = defineOperation(jobResource, 'edit', {
  id: 'backup-job-add-guest',
  input: Input,
  async read({ vmid }, pve, readings): Promise<Readings> {
    const [guests, storages] = await Promise.all([pve.backup.guests(), pve.storage.settings()])
    const options = optionsOf(readings)
    const added = guests.find((guest) => guest.vmid === vmid) ?? null
    const config = pve.safety.knownConfigs().find((candidate) => candidate.vmid === vmid)
    const nodes = storages.find(({ storage }) => storage === options['storage'])?.nodes
    const retention = added && (await previewNextRun(pve, options, [added]))
    return {
      ...readings,
      ...(added && (await readSubvolumes(options, [added], pve))),
      added,
      reachesStorage: !added || !nodes || nodes.includes(added.node),
      excluded: config ? excludedDisksIn(config, config.values) : null,
      retention,
    }
  },
  stored: storedJobReadings,
  title: (input, readings) =>
    say('job.add-title', { job: jobName(input, readings), name: readings.added?.name ?? String(input.vmid) }),
  checks: guestChecks,
  edits: changesOf,
  ...jobUpdate<Input, Readings>(({ retention }) => retention),
})

function changesOf({ vmid }: Input, readings: Readings): SettingEdits {
  const options = optionsOf(readings)
  if (selectionOf(options) !== 'all') return { vmid: [...new Set([...parseVmidList(options['vmid']), vmid])].join() }
  const others = parseVmidList(options['exclude']).filter((other) => other !== vmid)
  return { all: '1', exclude: others.join() || null }
}

function guestChecks({ vmid }: Input, readings: Readings): RunCheck[] {
  const { added, reachesStorage, excluded, retention } = readings
  const options = optionsOf(readings)
  const { pool, node, enabled } = options
  if (!added) return [block('guest', say('job.no-guest', { vmid }))]
  if (pool) return [block('guest', say('job.by-pool', { pool }))]
  if (node && node !== added.node) return [block('guest', say('job.other-node', { node, name: added.name }))]
  return listChecks(
    !reachesStorage &&
      block('storage', say('job.not-everywhere', { storage: options['storage'] ?? '', nodes: added.node })),
    enabled === '0' && warn('paused', say('job.is-paused')),
    excluded && excludedDiskChecks(excluded),
    subvolumeChecks(readings),
    retentionChecks(retention),
    deletionChecks(retention ?? []),
  )
}
