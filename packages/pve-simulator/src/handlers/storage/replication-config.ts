import { requireListDigest, sha1OfJson } from '../../guests/digest.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { serverError } from '../../protocol/errors.ts'
import type { Guest } from '../../world/guest.ts'
import type { ReplicationJob, World } from '../../world/world.ts'

/** PVE 9 has a privilege for replication; PVE 8 asks for the one that configures storages. */
export function needReplicate(call: ApiCall): void {
  if (call.world.pve === '8.4') call.need('/storage', 'Datastore.Allocate')
  else call.need(`/vms/${call.needed('id').split('-')[0] ?? ''}`, 'VM.Replicate')
}

function needWrite(call: ApiCall): void {
  needReplicate(call)
  if (!call.world.isWritable(call.node)) throw serverError("cfs-lock 'file-replication_cfg' error: no quorum!")
}

export function replaceJob(world: World, id: string, change: (job: ReplicationJob) => ReplicationJob): void {
  world.replications = world.replications.map((job) => (job.id === id ? change(job) : job))
}

export const jobSettings = ({
  id,
  guest,
  source,
  target,
  schedule,
  disable,
  rate,
  comment,
  remove_job,
}: ReplicationJob) => ({
  id,
  guest,
  jobnum: Number(id.split('-')[1]),
  type: 'local',
  source,
  target,
  schedule: schedule ?? '*/15',
  ...(disable && { disable: 1 }),
  ...(rate !== undefined && { rate }),
  ...(comment !== undefined && { comment }),
  ...(remove_job !== undefined && { remove_job }),
})

/** qemu-server: src/PVE/QemuConfig.pm, and pve-container: src/PVE/LXC/Config.pm, get_replicatable_volumes */
function requireReplicableVolumes(world: World, guest: Guest): void {
  let count = 0
  for (const [key, value] of Object.entries(guest.config)) {
    const line = String(value)
    if (!/^((scsi|virtio|sata|ide|efidisk|tpmstate|mp|unused)\d+|rootfs)$/.test(key) || line.includes('replicate=0'))
      continue
    if (line.includes('media=cdrom') && !line.includes('cloudinit')) continue
    const [volume = ''] = line.split(',')
    if (volume.startsWith('/'))
      throw serverError(
        guest.type === 'lxc'
          ? "unable to replicate mountpoint type 'bind'"
          : `unable to replicate local file/device '${volume}'`,
      )
    const storage = world.storage(volume.split(':')[0] ?? '')
    if (storage.shared) continue
    if (storage.type !== 'zfspool') throw serverError(`missing replicate feature on volume '${volume}'`)
    count += 1
  }
  if (count === 0) throw serverError('No replicatable volumes found')
}

const givenSettings = (call: ApiCall): Partial<ReplicationJob> => ({
  ...('schedule' in call.params && { schedule: call.needed('schedule') }),
  ...('comment' in call.params && { comment: call.needed('comment') }),
  ...('rate' in call.params && { rate: Number(call.needed('rate')) }),
  ...('disable' in call.params && { disable: call.flag('disable') }),
})

function create(call: ApiCall): null {
  const { world } = call
  needWrite(call)
  const id = call.needed('id')
  const target = call.needed('target')
  const vmid = Number(id.split('-')[0])
  const guest = world.guests.get(vmid)
  if (!guest) throw serverError(`Guest '${vmid}' does not exist.`)
  if (!world.nodes.has(target)) throw serverError(`Target '${target}' does not exist.`)
  if (target === guest.node) throw serverError('Source and target must not be identical')
  requireReplicableVolumes(world, guest)
  if (world.replications.some((job) => job.id === id)) throw serverError(`replication job '${id}' already exists`)
  if (world.replications.some((job) => job.guest === vmid && job.target === target))
    throw serverError(`replication job for guest '${vmid}' to target 'local/${target}' already exists`)
  world.replications.push({ id, guest: vmid, source: guest.node, target, syncedAt: 0, ...givenSettings(call) })
  runSoon(world, id)
  return null
}

/** PVE's scheduler starts a due job within a minute. Afterwards it counts as running on schedule. */
export function runSoon(world: World, id: string, onSuccess = () => {}): void {
  world.scheduler.after(30, () =>
    replaceJob(world, id, ({ isDue: _due, ...job }) => {
      if (job.fail_count) return { ...job, lastTryAge: 0 }
      if (job.disable || world.nodes.get(job.target)?.power !== 'on') return job
      onSuccess()
      return { ...job, syncedAt: world.seconds() }
    }),
  )
}

const digestOf = ({ world }: ApiCall): string => sha1OfJson(world.replications.map(jobSettings))

function read(call: ApiCall): object {
  const id = call.needed('id')
  const job = call.world.replications.find((replication) => replication.id === id)
  if (!job) throw serverError(`no such replication job '${id}'`)
  call.need(`/vms/${job.guest}`, 'VM.Audit')
  return { ...jobSettings(job), digest: digestOf(call) }
}

function update(call: ApiCall): null {
  needWrite(call)
  const id = call.needed('id')
  if (!call.world.replications.some((job) => job.id === id)) throw serverError(`no such job '${id}'`)
  requireListDigest(call, digestOf(call))
  const removed = call.list('delete')
  if (removed.includes('target')) throw serverError("unable to delete required option 'target'")
  replaceJob(call.world, id, (job) => {
    const next = { ...job, ...givenSettings(call) }
    for (const key of ['schedule', 'comment', 'rate', 'disable'] as const) if (removed.includes(key)) delete next[key]
    return next
  })
  return null
}

/** Without `force`, the job is only marked, and waits for its source node to clean up, which an offline node never does. */
function remove(call: ApiCall): null {
  const { world } = call
  needWrite(call)
  const id = call.needed('id')
  const job = world.replications.find((replication) => replication.id === id)
  if (!job) throw serverError(`no such job '${id}'`)
  const drop = () => {
    world.replications = world.replications.filter((replication) => replication.id !== id)
  }
  replaceJob(world, id, (other) => ({ ...other, remove_job: call.flag('keep') ? 'local' : 'full' }))
  if (call.flag('force')) drop()
  else if (
    world.nodes.get(job.source)?.power === 'on' &&
    world.guests.has(job.guest) &&
    (call.flag('keep') || world.nodes.get(job.target)?.member)
  )
    world.scheduler.after(30, drop)
  return null
}

/** pve-manager: PVE/API2/ReplicationConfig.pm */
export const replicationConfigHandlers: Handlers = {
  'GET /cluster/replication': (call) =>
    call.world.replications.filter(({ guest }) => call.may(`/vms/${guest}`, 'VM.Audit')).map(jobSettings),
  'GET /cluster/replication/{id}': read,
  'POST /cluster/replication': create,
  'PUT /cluster/replication/{id}': update,
  'DELETE /cluster/replication/{id}': remove,
}
