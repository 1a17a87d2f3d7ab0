import { savedDiskReport, type DiskReport } from '@steward/verdicts/disks'
import type { NodeInstallation } from '../../data/store/tables/saved-settings.ts'
import type { Installations } from './installations.ts'

/** An installation's entry is replaced with every save, which also drops its report from here. */
const reports = new WeakMap<NodeInstallation, DiskReport>()

/** What the saved settings of a node's present installation say about its disks. */
export async function readDiskReport(
  installations: Installations | undefined,
  node: string,
): Promise<DiskReport | null> {
  const known = installations?.of(node)
  if (!known || known.sightedAt !== null) return null
  const saved = reports.has(known) ? null : await installations?.copies.newest(node, { installation: known.id })
  if (saved) reports.set(known, savedDiskReport(saved))
  return reports.get(known) ?? null
}
