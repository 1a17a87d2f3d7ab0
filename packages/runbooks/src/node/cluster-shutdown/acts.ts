import { isSettingEnabled } from '@steward/pve-format'
import { pveAct, pveshAct, type PveAct } from '../../acts.ts'
import type { PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { haIdOf } from './observe.ts'
import { defaultTimeoutSec } from './read.ts'
import type { GuestRef } from './readings.ts'

const listOf = (guests: readonly GuestRef[]): string => guests.map(({ vmid }) => vmid).join(',')

/** The tasks of two stages differ only in their logs. */
const logLine = (verb: string, [first]: readonly GuestRef[]): string =>
  `${verb} ${first?.kind === 'qemu' ? 'VM' : 'CT'} ${first?.vmid}`

/** PVE honours each guest's own timeout, and then stops it, as the node's shutdown would. */
export const stopAllAct = (node: string, guests: readonly GuestRef[]): PveAct => ({
  ...pveshAct('POST /nodes/{node}/stopall', {
    path: { node },
    parameters: { vms: listOf(guests), timeout: String(defaultTimeoutSec) },
    task: { types: ['stopall'], id: '', logs: logLine('Stopping', guests) },
  }),
  isDetached: true,
})

/** `force` includes guests without start at boot. */
export const startAllAct = (node: string, guests: readonly GuestRef[]): PveAct =>
  pveshAct('POST /nodes/{node}/startall', {
    path: { node },
    parameters: { vms: listOf(guests), force: '1' },
    task: { types: ['startall'], id: '', logs: logLine('Starting', guests) },
  })

export const haRequestAct = (guest: GuestRef, state: 'started' | 'stopped' | 'ignored'): PveAct =>
  pveAct('PUT /cluster/ha/resources/{sid}', {
    path: { sid: haIdOf(guest) },
    parameters: { state },
    shell: ['ha-manager', 'set', haIdOf(guest), '--state', state],
  })

export const startAtBootAct = ({ node, kind, vmid }: GuestRef, onboot: boolean): PveAct =>
  pveAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
    path: { node, kind, vmid },
    parameters: { onboot },
    shell: [kind === 'qemu' ? 'qm' : 'pct', 'set', String(vmid), '--onboot', onboot ? '1' : '0'],
  })

/** null if the guest's configuration cannot be read. */
export async function startsAtBoot(guest: GuestRef, pve: PveReader): Promise<boolean | null> {
  const config = await pve.guest.config(guest).catch(nullIfUnreadable)
  return config && isSettingEnabled(config.values, 'onboot')
}
