import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, noImpact, inform, ok, warn } from '../../define-runbook.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, GuestLocation, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import type { Step } from '../../step.ts'
import { guestExistsCheck, unlockedChecks } from '../../shared/guest/checks.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { suggestReboot } from './config.ts'
import { isCloudInitDrive } from '../../shared/guest/drive-line.ts'

const Input = z.object({ vmid: Vmid })
type Readings = GuestReadings & { drive: string | null; waiting: readonly string[] }

/** Regenerates the cloud-init drive, which PVE otherwise only does at the next start. The guest reads it at boot. */
export const guestCloudInit = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-cloudinit',
  input: Input,
  async read({ vmid }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (guest?.kind !== 'qemu') return { ...readings, drive: null, waiting: [] }
    const { values } = await pve.guest.config(guest)
    const drive = Object.entries(values).find(
      ([key, line]) => /^(ide|sata|scsi)\d+$/.test(key) && isCloudInitDrive(line),
    )
    return { ...readings, drive: drive?.[0] ?? null, waiting: await readWaiting(guest, pve) }
  },
  title: ({ vmid }, { guest }) => say('cloudinit.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(guestExistsCheck(readings), readings.guest && checksFor(readings, readings.guest)),
  steps: (_, readings) => [regenerateCloudInitStep(requireGuest(readings))],
  impact: () => ({ ...noImpact, says: say('cloudinit.costs') }),
  permissions: [{ privilege: 'VM.Config.Cloudinit', on: guestAclPath }],
  next: ({ vmid }, { guest }) => suggestReboot(vmid, guest),
})

function checksFor(readings: Readings, guest: GuestNow): RunCheck[] {
  if (guest.kind !== 'qemu') return [block('kind', say('power.not-for-containers'))]
  const { drive, waiting } = readings
  if (drive === null) return [block('drive', say('cloudinit.no-drive'))]
  return [
    quorateCheck(readings),
    ...unlockedChecks(readings),
    waiting.length === 0
      ? ok('waiting', say('cloudinit.none-waits', { drive }))
      : inform('waiting', say('cloudinit.waits', { drive, keys: waiting.join(', ') })),
    warn('instance', say('cloudinit.new-instance')),
  ]
}

export const regenerateCloudInitStep = (guest: GuestNow): Step => ({
  id: 'write',
  title: say('cloudinit.step'),
  act: pveAct('PUT /nodes/{node}/qemu/{vmid}/cloudinit', {
    path: { node: guest.node, vmid: guest.vmid },
    shell: ['qm', 'cloudinit', 'update', String(guest.vmid)],
  }),
  retry: retryAfterCleanUp(guest),
  async verify(pve) {
    const waiting = await readWaiting(guest, pve)
    return waiting.length === 0 ? null : say('cloudinit.still-waits', { keys: waiting.join(', ') })
  },
  undo: { notPossible: say('cloudinit.undo') },
})

/** The options that are not yet written to the guest's drive. */
const readWaiting = async ({ node, vmid }: GuestLocation, pve: PveReader): Promise<string[]> =>
  (await pve.get('/nodes/{node}/qemu/{vmid}/cloudinit', { node, vmid })).flatMap((row) =>
    row.delete || (row.pending !== undefined && row.pending !== row.value) ? [row.key] : [],
  )
