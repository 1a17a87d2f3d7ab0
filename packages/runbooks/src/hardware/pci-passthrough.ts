import type { PciRow } from '@steward/pve-format'
import { diskReportOf } from '@steward/verdicts/disks'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { listDisks } from '../shared/node/disk-layout.ts'
import { deviceNames, readPassthroughLosses, type PassthroughLoss } from '../shared/node/passthrough-losses.ts'
import { detachedWith, detachingLines, devicesAt, readPciAddresses } from '../shared/node/pci-devices.ts'

const isDisplay = (row: PciRow): boolean => row.class.startsWith('0x03')
/** The sound and the USB-C port of a graphics card. */
const isPartOfGpu = (row: PciRow): boolean => /^0x(?:0403|0c03|0c80)/.test(row.class)

/** The chosen function, or the whole slot if its functions are one device. A chipset has unrelated ones in one slot. */
export function addressToPass(address: string, all: readonly PciRow[] | null): string {
  const slot = address.replace(/\.\d$/, '')
  const functions = devicesAt([slot], all ?? [])
  const chosen = functions.find(({ id }) => id === address)
  const isOneDevice = chosen && functions.every((row) => row === chosen || (isDisplay(chosen) && isPartOfGpu(row)))
  return isOneDevice ? slot : address
}

async function readFreshReport(node: string, pve: PveReader) {
  const report = await pve.node.report(node, { maxAgeSec: 30 }).catch(nullIfUnreadable)
  return report
    ? diskReportOf(report, (await listDisks(pve, node).catch(nullIfUnreadable)) ?? [])
    : pve.disks.report(node)
}

/** `chosen` is the address that the user has selected; null for a mapping. */
type Addition = { line: string; chosen: string | null; all: readonly PciRow[] | null }

/** Everything that the node and its other guests lose when this VM starts with a new `hostpci` line. */
export async function readLossesOf(
  { line, chosen, all }: Addition,
  { node, vmid }: GuestNow,
  pve: PveReader,
): Promise<PassthroughLoss[]> {
  const addresses = await readPciAddresses(line, node, pve)
  if (!all || !addresses) return [{ id: 'pci-unread', isNeeded: 'maybe', says: say('device.unread', { node }) }]
  const devices = detachedWith(addresses, all)
  const others = devices.filter(({ id }) => (chosen === null ? devices.length > 1 : id !== chosen))
  const losses = await readPassthroughLosses({ node, devices }, () => readFreshReport(node, pve), pve)
  if (others.length > 0)
    losses.unshift({ id: 'group', isNeeded: 'no', says: say('device.group', { names: deviceNames(others) }) })
  if (devices.some(isDisplay)) losses.push({ id: 'loss', isNeeded: 'no', says: say('device.screen', { node }) })
  const users: string[] = []
  for (const guest of await pve.disks.guests(node))
    for (const other of guest.vmid === vmid ? [] : detachingLines(guest.config ?? {}))
      if (devicesAt((await readPciAddresses(other, node, pve)) ?? [], devices).length > 0)
        users.push(guest.isHidden ? '?' : guest.name)
  if (users.length > 0)
    losses.push({
      id: 'pci-guests',
      isNeeded: 'no',
      says: say('device.of-guests', { names: [...new Set(users)].join(', ') }),
    })
  return losses
}
