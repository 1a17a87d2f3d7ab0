import type { RunCheck } from '@steward/contracts'
import { acceptsGuests } from '@steward/verdicts'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { guest as guestField, node as nodeField } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import {
  commentField,
  defaultSchedule,
  findJob,
  jobTitleParams,
  rateField,
  readCluster,
  replicationPermissions,
  scheduleField,
  type ClusterReadings,
} from './job.ts'
import { replicationTargets } from './targets.ts'
import { classifyVolumes, type ReplicationVolumes } from './volumes.ts'

/** A user who sees no storages may still replicate, so then only the plan decides. */
const isTarget = (node: string, ...[guest, about]: Parameters<typeof replicationTargets>): boolean =>
  about.storages.length === 0 ? node !== guest.node : replicationTargets(guest, about).includes(node)

const Input = z.object({
  vmid: guestField({
    fits: (guest, about) => about.storages.length === 0 || replicationTargets(guest, about).length > 0,
  }),
  target: nodeField({
    label: 'replication.target',
    fits: ({ name }, about) => !about.guest || isTarget(name, about.guest, about),
    suggest: ({ guest, ...about }) =>
      guest && (about.nodes.find((node) => acceptsGuests(node) && isTarget(node.name, guest, about))?.name ?? null),
  }),
  schedule: scheduleField({}).default(defaultSchedule),
  rate: rateField({ advanced: true }).optional(),
  comment: commentField({ advanced: true }).optional(),
})
type Input = z.infer<typeof Input>

type Readings = ClusterReadings & {
  /** An unused job ID. */
  id: string
  isTargetKnown: boolean
  /** The job that already replicates the guest to this target. */
  existing: string | null
  /** null while the guest's node is offline. */
  volumes: ReplicationVolumes | null
  /** Storages of the copied volumes that the target lacks. */
  missing: readonly string[]
}

/** Creates a job with which PVE copies a guest's ZFS volumes to another node. */
export const replicationCreate = defineRunbook<Input, Readings>({
  id: 'replication-create',
  input: Input,
  form: { title: 'replication.create-form' },
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  async read({ vmid, target }, pve) {
    const cluster = await readCluster(vmid, pve)
    const jobs = (await pve.storage.replicationJobs()).filter((job) => job.vmid === vmid)
    let number = 0
    while (jobs.some(({ id }) => id === `${vmid}-${number}`)) number += 1
    const isReadable = cluster.guest !== null && !cluster.offline.includes(cluster.guest.node)
    const volumes = isReadable ? await readVolumes(vmid, pve) : null
    const disabled = new Set(
      (await pve.storage.configs()).flatMap((config) => (config.settings['disable'] === '1' ? config.id : [])),
    )
    return {
      ...cluster,
      id: `${vmid}-${number}`,
      isTargetKnown: (await pve.cluster.nodes()).some(({ name }) => name === target),
      existing: jobs.find((job) => job.target === target)?.id ?? null,
      volumes,
      missing: volumes?.storages.filter((id) => disabled.has(id) || pve.storage.kind(target, id) !== 'zfspool') ?? [],
    }
  },
  title: ({ vmid, target }, readings) =>
    say('replication.create', { ...jobTitleParams(`${vmid}-0`, readings), target }),
  checks: checksOf,
  steps({ target, schedule, rate, comment }, { id }) {
    const exists = async (pve: PveReader) => (await findJob(pve, id))?.target === target
    return [
      {
        id: 'create',
        title: say('replication.create-step', { id }),
        act: pveshAct(
          'POST /cluster/replication',
          {},
          {
            node: null,
            parameters: {
              id,
              type: 'local',
              target,
              schedule,
              ...(rate !== undefined && { rate: String(rate) }),
              ...(comment !== undefined && { comment }),
            },
          },
        ),
        isAlreadyDone: exists,
        verify: async (pve) => ((await exists(pve)) ? null : say('replication.missing', { id })),
        atomic: true,
        // By then the replica may be all that is left of the guest.
        undo: { notPossible: say('replication.create-undo') },
      },
    ]
  },
  impact: ({ target }) => ({ downtime: 'none', data: 'none', says: say('replication.create-impact', { target }) }),
  permissions: replicationPermissions,
})

async function readVolumes(vmid: number, pve: PveReader): Promise<ReplicationVolumes | null> {
  const guest = await pve.guest.find(vmid)
  if (!guest) return null
  const [{ values }, storages] = await Promise.all([pve.guest.config(guest), pve.storage.on(guest.node)])
  return classifyVolumes(values, (id) => ({
    kind: pve.storage.kind(guest.node, id),
    shared: storages.find(({ storage }) => storage === id)?.shared ?? false,
  }))
}

function checksOf({ target }: Input, readings: Readings): RunCheck[] {
  const { guest, volumes, existing, missing, offline } = readings
  if (!guest) return [block('exists', say('check.guest-missing'))]
  if (!readings.isTargetKnown) return [block('target', say('storage-config.nodes-unknown', { nodes: target }))]
  if (target === guest.node) return [block('target', say('replication.same-node', { name: guest.name, target }))]
  if (!volumes) return [block('source', say('replication.offline', { node: guest.node }))]
  const { copied, skipped, unsupported } = volumes
  return listChecks(
    quorateCheck(readings),
    existing !== null && block('job', say('replication.exists', { id: existing, target })),
    unsupported.length > 0
      ? block('volumes', say('replication.unsupported', { keys: unsupported.join(', ') }))
      : copied.length === 0
        ? block('volumes', say('replication.no-volumes', { name: guest.name }))
        : ok('volumes', say('replication.copied', { keys: copied.join(', ') })),
    skipped.length > 0 && warn('skipped', say('replication.skipped', { keys: skipped.join(', ') })),
    missing.length > 0 && block('storage', say('replication.no-storage', { target, storages: missing.join(', ') })),
    offline.includes(target) && warn('offline', say('replication.offline', { node: target })),
  )
}
