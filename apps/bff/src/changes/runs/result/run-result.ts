import type { CreatedGuest, RunResult } from '@steward/contracts'
import { outcomeOf, serverTraitsOf, type RunRecord } from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { StoredRun } from '../../../data/store/tables/stored-run.ts'
import { canSeeGuest, canSeeRun, ownerOf, type Viewer } from '../../../users/access/actor.ts'
import { hasFormerGuest, isFormerGuest } from '../former-guests.ts'
import { hasSecrets } from '../secrets.ts'
import type { BatchItem, BatchProgress } from './batch-items.ts'
import { guestsCreatedBy, guestsOfItem, isInProgress } from './created-guests.ts'
import { remainderOf } from './remainder.ts'

type Context = { viewer: Viewer; store: Pick<RunStore, 'continuationOf' | 'heldGuests'>; now: number }

/** PVE's list shows a new guest within ten seconds, and Steward may poll it late. */
const listedWithinSec = 60

/** What a run has achieved and what is left. `batch` is null for a run without child runs. */
export async function readRunResult(run: StoredRun, batch: BatchProgress | null, context: Context): Promise<RunResult> {
  const { record } = run
  const { viewer, store } = context
  const items = batch?.items ?? []
  const unfinished = isInProgress(record) ? [] : items.filter(({ attempt }) => attempt?.record.state !== 'succeeded')
  const isComplete = record.state === 'succeeded' && unfinished.length === 0
  const continuation = isComplete || isInProgress(record) ? null : await store.continuationOf(record)
  const steps = batch ? items.flatMap(({ attempt }) => attempt?.record.steps ?? []) : record.steps
  const attachment = serverTraitsOf(record.runbook).testResult?.(record)
  return {
    ...(attachment && { attachment }),
    outcome: isComplete ? outcomeOf((batch?.origin ?? run).plan.title, steps) : null,
    created: batch
      ? items
          .flatMap((item) => markRemoved(guestsOfItem(item, record), item.attempt?.record ?? record, context))
          .map((guest) => withKeys(guest, items))
      : markRemoved(guestsCreatedBy(run), record, context),
    changed: isInProgress(record)
      ? []
      : guestsOf(batch ? items.flatMap(({ attempt }) => attempt ?? []) : [run], viewer),
    total: items.length,
    unfinished: unfinished.map((item) => toUnfinished(item, record, viewer)),
    remainder: isInProgress(record) || continuation ? null : await remainderFor(record, batch, context),
    continues: record.continues ?? null,
    continuedBy: continuation && canSeeRun(viewer, continuation) ? continuation.record.id : null,
  }
}

function withKeys(guest: CreatedGuest, items: readonly BatchItem[]): CreatedGuest {
  const sshKeys = items
    .flatMap(({ attempt }) => attempt?.record ?? [])
    .flatMap((run) => serverTraitsOf(run.runbook).sshKeysIn?.(run, guest.vmid) ?? [])
  return sshKeys.length > 0 ? { ...guest, sshKeys } : guest
}

/** The VMID of a removed guest may belong to another one by now. */
function guestsOf(runs: readonly StoredRun[], viewer: Viewer): number[] {
  const current = runs.filter(
    ({ record, plan: { subject } }) =>
      subject.kind === 'guest' &&
      canSeeGuest(viewer, subject.id) &&
      (record.guests?.[subject.id]
        ? !isFormerGuest(record, subject.id, viewer)
        : record.id > viewer.clusterView.originOf(subject.id).lastRun),
  )
  return [...new Set(current.map(({ plan }) => Number(plan.subject.id)))]
}

async function remainderFor(
  record: RunRecord,
  batch: BatchProgress | null,
  { viewer, store }: Context,
): Promise<RunResult['remainder']> {
  const { user, clusterView } = viewer
  const { runbook, input, state, parent, planned } = record
  // A schedule stores a time that it has missed as a failed run, which has no plan to repeat.
  const isRepeatable = state === 'failed' && parent === null && planned?.schedule === undefined && !hasSecrets(input)
  const left = batch?.items.flatMap(({ attempt }) =>
    attempt?.record.state === 'succeeded' ? [] : (attempt?.record ?? []),
  )
  if ((left ?? [record]).some((run) => hasFormerGuest(run, viewer))) return null
  if (!batch) return isRepeatable ? { runbook, input } : null
  const held = await store.heldGuests(record.cluster)
  const request = remainderOf(batch, (vmid) => held.has(String(vmid)) || isVmidTaken(vmid, clusterView))
  // Passwords are only kept after a partial failure, and only for their user.
  return hasSecrets(request) && (state !== 'partly' || ownerOf(record) !== user) ? null : request
}

/** A new guest's backups would push out those of a former guest with its VMID. */
function isVmidTaken(vmid: number, { poller }: Viewer['clusterView']): boolean {
  const listings = [...poller.gathered().backups.listings().values()]
  return (
    poller.clusterState().guests.has(String(vmid)) ||
    listings.some((files) => files.some((file) => (file.formerVmid ?? file.vmid) === vmid))
  )
}

function toUnfinished(item: BatchItem, batch: RunRecord, viewer: Viewer): RunResult['unfinished'][number] {
  const { request, attempt, refusal } = item
  const id = attempt?.plan.subject.id ?? request.subject
  const listed = canSeeGuest(viewer, id) ? viewer.clusterView.poller.clusterState().guests.get(id)?.name : null
  return {
    name: guestsOfItem(item, batch)[0]?.name ?? listed ?? id,
    run: attempt?.record.id ?? null,
    state: attempt?.record.state ?? null,
    problem: attempt ? (attempt.record.left ?? attempt.record.problem) : refusal,
  }
}

function markRemoved(guests: CreatedGuest[], record: RunRecord, { viewer, now }: Context): CreatedGuest[] {
  const { endedAt } = record
  const { clusterView } = viewer
  const { guests: listed, nodes } = clusterView.poller.clusterState()
  // Before the first poll, no guest is listed.
  if (endedAt === null || nodes.size === 0) return guests
  return guests.map((guest) => {
    const row = listed.get(String(guest.vmid))
    const isReplaced = record.guests?.[guest.vmid]
      ? isFormerGuest(record, String(guest.vmid), viewer)
      : row?.name && row.name !== guest.name && clusterView.originOf(row.id).since > endedAt
    const isGone = isReplaced || (!row && now - endedAt > listedWithinSec)
    return isGone && guest.state === 'created' ? { ...guest, state: 'removed' } : guest
  })
}
