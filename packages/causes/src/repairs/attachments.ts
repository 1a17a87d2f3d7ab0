import type { InputOf, Repair, RunbookId } from '@steward/contracts'
import { isPveTrue, parseWithDefaultKey } from '@steward/pve-format'
import type { Values } from '../context.ts'
import { localizeLabel, type RepairLabel } from '../text.ts'
import { page } from './builders.ts'

/** Repairs for a guest's shares, directories and devices. */

type Request = { [Id in RunbookId]: { runbook: Id; input: InputOf<Id> } }[RunbookId]

const repair = (label: RepairLabel, request: Request, values: Values = {}): Repair[] => [
  { kind: 'plan', label: localizeLabel(label, values), ...request },
]

/** One change for one guest, and a batch for several. */
function forEach(label: 'reboot' | 'use-path', runs: readonly Request[], values: Values = {}): Repair[] {
  const [first, second] = runs
  if (!first || !second) return first ? repair(label, first, values) : []
  return repair(`${label}-many`, { runbook: 'many', input: { runs: [...runs] } }, { ...values, count: runs.length })
}

export const rebootGuests = (vmids: readonly number[]): Repair[] =>
  forEach(
    'reboot',
    vmids.map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'reboot' } })),
  )

export const renameDevices = (
  guests: readonly { vmid: number; key: string; line: string; isRunning: boolean }[],
  path: string,
): Repair[] =>
  forEach(
    'use-path',
    guests.map(({ vmid, key, line, isRunning }) => {
      const { gid, mode, 'deny-write': readOnly } = parseWithDefaultKey(line, 'path').options
      const access = { forAll: mode === '0666', readOnly: isPveTrue(readOnly), ...(gid && { group: Number(gid) }) }
      return { runbook: 'guest-container-device', input: { vmid, key, path, reboot: isRunning, ...access } }
    }),
    { path },
  )

export const attachTo = (label: RepairLabel, input: InputOf<'guest-attach'>, values: Values = {}): Repair[] =>
  repair(label, { runbook: 'guest-attach', input }, values)

/** Opens the wizard. `search` chooses its tab, or the attachment to replace. */
export const openAttachWizard = (label: RepairLabel, vmid: number, search: string): Repair[] => [
  { kind: 'page', label: localizeLabel(label), path: `guests/${vmid}/attach?${search}`, runbook: 'guest-attach' },
]

export const chooseAttachment = (vmid: number, key: string): Repair[] =>
  openAttachWizard('choose-again', vmid, `replace=${key}`)

export const removeAttachment = (vmid: number, key: string): Repair[] =>
  repair(
    'remove-device',
    key.startsWith('mp')
      ? { runbook: 'guest-disk-detach', input: { vmid, disk: key } }
      : { runbook: 'guest-device-remove', input: { vmid, key } },
    { key },
  )

export const enableFeature = (vmid: number, feature: 'nfs' | 'cifs' | 'fuse' | 'keyctl'): Repair[] =>
  repair(
    'enable-feature-and-reboot',
    { runbook: 'guest-features', input: { vmid, [feature]: true, reboot: true } },
    { feature },
  )

export const testAttachment = (input: InputOf<'guest-attachment-test'>, path: string): Repair[] =>
  repair('test-path', { runbook: 'guest-attachment-test', input }, { path })

export const addTunDevice = (vmid: number): Repair[] =>
  repair('add-dev-net-tun-and-reboot', {
    runbook: 'guest-container-device',
    input: { vmid, path: '/dev/net/tun', forAll: true, reboot: true },
  })

/** After a failed start. It comes before the removal, because the owner usually wants the device. */
export const chooseAgain = page('choose-again', 'guests/{{vmid}}/attach?replace={{key}}', 'guest-attach')
