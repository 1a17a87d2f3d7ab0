import { keptDescription } from '@steward/contracts'
import * as z from 'zod'
import { pveshAct } from '../../acts.ts'
import { defineRunbook, noImpact } from '../../define-runbook.ts'
import { guestAclPath } from '../../permissions.ts'
import type { PveReader, SnapshotNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { guestExistsCheck, unlockedChecks } from '../../shared/guest/checks.ts'
import { guestTitleParams, requireGuest, Vmid } from '../../shared/guest/read-guest.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import { readSnapshots, snapshotExistsCheck, SnapshotName, type SnapshotReadings } from './snapshot.ts'

const Input = z.object({ vmid: Vmid, name: SnapshotName })

/** Keeps a snapshot of an update, a schedule or a save point from expiring. */
export const guestSnapshotKeep = defineRunbook<z.infer<typeof Input>, SnapshotReadings>({
  id: 'guest-snapshot-keep',
  traits: { cancelsCleanUp: true, batchTitle: ({ length: count }) => say('many.title-keep', { count }) },
  changes: ['save-points'],
  input: Input,
  read: ({ vmid }, pve) => readSnapshots(vmid, pve),
  title: ({ vmid, name }, { guest }) =>
    say('snapshot.title-keep', { ...guestTitleParams(vmid, guest), snapshot: name }),
  checks: ({ name }, readings) => [
    guestExistsCheck(readings),
    quorateCheck(readings),
    ...unlockedChecks(readings),
    snapshotExistsCheck(readings, name),
  ],
  steps({ name }, readings) {
    const guest = requireGuest(readings)
    const { node, kind, vmid } = guest
    const findIn = (snapshots: readonly SnapshotNow[]) => snapshots.find((snapshot) => snapshot.name === name)
    const from = findIn(readings.snapshots)?.description?.trim() ?? ''
    const description = keptDescription({ name, description: from }) ?? from
    async function isKept(pve: PveReader) {
      const snapshot = findIn(await pve.guest.snapshots(guest))
      return snapshot !== undefined && keptDescription(snapshot) === null
    }
    return [
      {
        id: 'keep',
        title: say('snapshot.step-keep'),
        act: pveshAct('PUT /nodes/{node}/{kind}/{vmid}/snapshot/{snapname}/config', {
          path: { node, kind, vmid, snapname: name },
          parameters: { description },
        }),
        change: [{ what: 'description', from, to: description }],
        isAlreadyDone: isKept,
        async guard(pve) {
          const now = findIn(await pve.guest.snapshots(guest))
          return now && (now.description?.trim() ?? '') !== from ? say('put-back.changed', { id: name }) : null
        },
        verify: async (pve) => ((await isKept(pve)) ? null : say('snapshot.not-kept')),
        atomic: true,
        undo: 'nothing-to-undo',
      },
    ]
  },
  impact: () => noImpact,
  permissions: [{ privilege: 'VM.Snapshot', on: guestAclPath }],
})
