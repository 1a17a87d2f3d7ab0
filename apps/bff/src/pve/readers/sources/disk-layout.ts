import { readPath } from '@steward/pve-client'
import { readDiskSources } from '@steward/runbooks'
import { diskLayoutOf, type DiskLayout } from '@steward/verdicts/disks'
import { readDiskReport } from '../../../rebuild/installations/disk-reports.ts'
import type { PollTarget, RoundContext } from '../scheduler/round.ts'
import { readableNodes } from './pvestatd.ts'

/** A node is due when its settings were saved, and when it has other local storages or pool members. */
export function diskLayoutTargets(context: RoundContext): PollTarget[] {
  const { clusterState, gathered, installations } = context
  const local = Map.groupBy(clusterState.storages.values(), ({ node, shared }) => (shared ? null : node))
  return readableNodes(context).map((node) => {
    const storages = (local.get(node) ?? []).map(({ storage }) => storage).toSorted()
    const members = gathered.inputs.nodeZfs.read.get(node)?.value.flatMap(({ devices = [] }) => devices) ?? []
    return {
      id: node,
      due: [
        installations?.of(node)?.savedAt,
        ...storages,
        ...members.map(({ name, state }) => `${name} ${state}`),
      ].join(),
    }
  })
}

export async function readDiskLayout(node: string, { api, signal, installations }: RoundContext): Promise<DiskLayout> {
  const report = await readDiskReport(installations, node)
  return diskLayoutOf(
    await readDiskSources({ get: (path, ...[args]) => readPath(api, path, args, { signal }) }, node, report),
  )
}
