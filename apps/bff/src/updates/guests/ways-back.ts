import { propertiesOf, textPropertiesOf, traitsOf } from '@steward/contracts'
import { mayHaveInstalled, snapshotNameOf, type NextRun, type RunRecord, type UpdateReport } from '@steward/runbooks'
import type { Viewer } from '../../users/access/actor.ts'
import type { UpdateRecords } from './records.ts'

/** Going back a second time would lose all that the guest has written since the first. */
export function mayGoBack(report: UpdateReport, vmid: number, { clusterView }: Viewer): boolean {
  const { rollback, application, wasReverted, wentBackAt, backup, label, verdictTimes } = report
  if ((rollback === 'done' && !application?.isImagesOnly) || wasReverted || wentBackAt !== undefined) return false
  const snapshots = clusterView.poller.gathered().inputs.snapshots.read.get(String(vmid))
  // A list from before the update's check may be older than its snapshot.
  if (backup || !snapshots || snapshots.readAt <= (verdictTimes?.check ?? Infinity)) return true
  return snapshots.value.some(({ name }) => name === snapshotNameOf(label))
}

const goesBack = ({ runbook, input }: NextRun): boolean =>
  traitsOf(runbook).guestData === 'reverted' && propertiesOf(input)['imagesOnly'] !== true

/** Whether what an update has offered at its end no longer fits the guest. */
export function isOfferOutdated(
  offer: NextRun,
  { run, viewer, records }: { run: RunRecord; viewer: Viewer; records: UpdateRecords },
): boolean {
  const { vmid, label } = textPropertiesOf(run.input)
  const report = records
    .reports(viewer.cluster, Number(vmid))
    .find((stored) => stored.run === run.id || stored.report.label === label)?.report
  if (!report || !mayHaveInstalled(report)) return false
  if (goesBack(offer)) return !mayGoBack(report, Number(vmid), viewer)
  // Nothing is left to decide about an update that is gone.
  return report.wasReverted === true || (report.wentBackAt !== undefined && report.rollback === 'done')
}
