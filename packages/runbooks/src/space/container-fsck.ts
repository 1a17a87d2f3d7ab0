import { parseDisks } from '@steward/pve-format'
import * as z from 'zod'
import { onNodes } from '../channel/manual-step.ts'
import { provenByReceipt, receiptPermission } from '../channel/receipt.ts'
import { block, defineRunbook, listChecks } from '../define-runbook.ts'
import { guestMovedReason, powerStep } from '../guest/power/step.ts'
import { editableGuestChecks, notTemplateChecks } from '../shared/guest/checks.ts'
import { guestTitleParams, readGuest, requireGuest, Vmid, type GuestReadings } from '../shared/guest/read-guest.ts'
import type { GuestNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { receiptCommand } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'

/** Without `start`, the container is started only if it was running. */
const Input = z.object({ vmid: Vmid, start: z.boolean().optional() })
type Input = z.infer<typeof Input>
type Readings = GuestReadings & { disks: readonly { key: string; volume: string }[] }

const wasRunning = ({ guest }: Readings): boolean => guest?.status === 'running'
const starts = ({ start }: Input, readings: Readings): boolean => start ?? wasRunning(readings)

/** Checks and repairs a container's file systems. A repair can discard damaged files, so only the user sends it. */
export const containerFsck = defineRunbook<Input, Readings>({
  id: 'container-fsck',
  input: Input,
  async read({ vmid }, pve) {
    const readings = await readGuest(vmid, pve)
    const all = readings.guest?.kind === 'lxc' ? parseDisks((await pve.guest.config(readings.guest)).values) : []
    // Subvolumes and bind mounts have no file system of their own.
    const own = all.filter(({ role, storage, volume }) => role !== 'unused' && storage && /[:/]vm-\d+-/.test(volume))
    return { ...readings, disks: own.map(({ key, volume }) => ({ key, volume })) }
  },
  title: ({ vmid }, { guest }) => say('fsck.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(
      editableGuestChecks(readings),
      notTemplateChecks(readings),
      readings.guest && readings.disks.length === 0 && block('disks', say('fsck.no-disks')),
    ),
  steps(input, readings) {
    const guest = requireGuest(readings)
    return [
      ...(wasRunning(readings) ? [powerStep('shutdown', guest)] : []),
      ...readings.disks.map((disk) => checkStep(guest, disk)),
      ...(starts(input, readings) ? [powerStep('start', guest, { config: 'present' })] : []),
    ]
  },
  impact: (input, readings) => ({
    downtime: !wasRunning(readings) ? 'none' : starts(input, readings) ? 'restart' : 'off',
    data: 'none',
    says: say('fsck.risk'),
  }),
  // A container whose file system has failed may be unable to shut down.
  alternatives: ({ vmid }, readings) =>
    wasRunning(readings)
      ? [
          {
            title: say('power.title-stop', guestTitleParams(vmid, readings.guest)),
            runbook: 'guest-power',
            input: { vmid, action: 'stop' },
          },
        ]
      : [],
  permissions: [
    { privilege: 'VM.PowerMgmt', on: ({ vmid }) => `/vms/${vmid}` },
    { privilege: 'Sys.Syslog' },
    (_, { guest }) => (guest ? [receiptPermission(guest.node)] : []),
  ],
})

function checkStep(guest: GuestNow, { key, volume }: Readings['disks'][number]): Step {
  const receipt = `fsck-${guest.vmid}-${key}`
  const check = `pct fsck ${guest.vmid} --device ${key} --force 1`
  return {
    id: `check-${key}`,
    title: say('fsck.step', { disk: key }),
    act: {
      kind: 'person',
      touches: [touched.guest(guest), { ...touched.node(guest.node, 'storage'), isDependency: true }],
      noEffects: 'the container is off, and keeps its disks',
      says: say('fsck.says', { volume }),
      risk: say('fsck.risk'),
      // pct also fails if fsck has repaired everything. Then the second pass succeeds.
      commands: [onNodes([guest.node], [`${check} || ${check}`, receiptCommand(receipt)])],
    },
    guard: (pve) => guestMovedReason(pve, guest),
    ...provenByReceipt(guest.node, receipt),
    undo: { notPossible: say('fsck.undo') },
  }
}
