import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, ok, warn } from '../../define-runbook.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import type { Step } from '../../step.ts'
import { guestExistsCheck } from '../../shared/guest/checks.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import {
  displayName,
  requireGuest,
  readGuest,
  guestTitleParams,
  Vmid,
  type GuestReadings,
} from '../../shared/guest/read-guest.ts'

const Input = z.object({ vmid: Vmid })
type Readings = GuestReadings & { digest: string; volume: string | null }

/**
 * Discards the saved memory of a hibernated guest: this is the only lock that the API lets users other than root
 * remove.
 */
export const guestDiscardHibernation = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-discard-hibernation',
  input: Input,
  async read({ vmid }, pve) {
    const readings = await readGuest(vmid, pve)
    if (readings.guest?.lock !== 'suspended') return { ...readings, digest: '', volume: null }
    const { digest, values } = await pve.guest.config(readings.guest)
    return { ...readings, digest, volume: values['vmstate'] ?? null }
  },
  title: ({ vmid }, { guest }) => say('hibernation.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(guestExistsCheck(readings), readings.guest && checksFor(readings, readings.guest)),
  steps: (_, readings) => [discardStep(readings, requireGuest(readings))],
  impact: () => ({ downtime: 'none', data: 'lost', says: say('hibernation.costs') }),
  confirm: ({ vmid }, { guest }) => displayName(vmid, guest),
  permissions: [
    ({ vmid }) => [{ path: `/vms/${vmid}`, privilege: 'VM.Config.Disk' }],
    { privilege: 'VM.PowerMgmt', on: guestAclPath },
  ],
  next: ({ vmid }, { guest }) => [
    {
      runbook: 'guest-power',
      input: { vmid, action: 'start' },
      title: say('power.title-start', guestTitleParams(vmid, guest)),
    },
  ],
})

function checksFor(readings: Readings, guest: GuestNow): RunCheck[] {
  if (guest.lock !== 'suspended' || guest.kind !== 'qemu') return [block('lock', say('hibernation.none'))]
  return [
    quorateCheck(readings),
    readings.volume === null
      ? block('state', say('hibernation.no-state'))
      : ok('state', say('hibernation.state', { volume: readings.volume })),
    warn('resume', say('hibernation.resume')),
  ]
}

function discardStep({ digest, volume }: Readings, { node, vmid, kind }: GuestNow): Step {
  const isHibernated = async (pve: PveReader) => (await pve.guest.find(vmid))?.lock === 'suspended'
  return {
    id: 'discard',
    title: say('hibernation.step'),
    act: pveAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
      path: { node, kind, vmid },
      parameters: { delete: 'vmstate', digest },
      shell: ['qm', 'set', String(vmid), '--delete', 'vmstate'],
    }),
    change: [
      { what: 'vmstate', from: volume, to: null },
      { what: 'lock', from: 'suspended', to: null },
    ],
    // If it was started meanwhile, its memory was restored, and there is nothing to discard.
    isAlreadyDone: async (pve) => !(await isHibernated(pve)),
    retry: retryAfterCleanUp({ node, vmid }),
    verify: async (pve) => ((await isHibernated(pve)) ? say('lock.still-there') : null),
    undo: { notPossible: say('hibernation.undo') },
  }
}
