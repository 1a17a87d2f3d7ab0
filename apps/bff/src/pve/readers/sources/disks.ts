import { PveError } from '@steward/pve-client'
import { diskMaySpinDown, type NodeDisk } from '@steward/pve-format'
import { daySec } from '../../../runtime/clock.ts'
import type { ReadingValues } from '../reading-definitions.ts'
import { toPollTargets, type RoundContext, type PollTarget } from '../scheduler/round.ts'
import { readableNodes } from './pvestatd.ts'

type Smart = {
  text?: string | undefined
  attributes?:
    | readonly {
        id?: string | undefined
        name?: string | undefined
        raw?: string | undefined
        value?: number | undefined
      }[]
    | undefined
}

/**
 * PVE can only ask all disks of a node at once, which wakes those that sleep. So a node with hard disks is asked once a
 * day, and no node is asked while the rules about failure and wear are off.
 */
export function smartPollTargets(context: RoundContext): PollTarget[] {
  const { gathered, nowSec, isRuleOff } = context
  if (isRuleOff?.('disk-health-failed') && isRuleOff('disk-worn')) return []
  return toPollTargets(
    readableNodes(context).filter((node) => {
      const last = gathered.inputs.nodeDisks.read.get(node)
      return !last?.value.some(diskMaySpinDown) || nowSec() - last.readAt >= daySec
    }),
  )
}

/**
 * A node's disks with their temperatures. The list has already woken the disks, so asking for the temperature wakes no
 * more.
 */
export async function readDisks(
  node: string,
  { api, signal }: Pick<RoundContext, 'api' | 'signal'>,
): Promise<ReadingValues['nodeDisks']> {
  const disks = (await api.call('nodeDisks', { node }, { signal })).data
  const measured: ReadingValues['nodeDisks'][number][] = []
  for (const disk of disks) {
    // Disks behind a controller or in a VM have no SMART values, which PVE reports as an error.
    const smart = hasSmart(disk)
      ? await api.call('nodeDiskSmart', { node, disk: disk.devpath }, { signal }).catch((error: unknown) => {
          if (error instanceof PveError) return null
          throw error
        })
      : null
    const wearout = smart && isWearoutUnreliable(disk, smart.data) ? 'N/A' : disk.wearout
    measured.push({
      ...disk,
      wearout,
      celsius: smart && smartTemperatureOf(smart.data),
      ...(smart && smartCountersOf(smart.data)),
    })
  }
  return measured
}

/**
 * PVE takes `Media_Wearout_Indicator` for the remaining life. As attribute 230 it counts up from 0 on some SSDs and down
 * on others, so a low value may be a new disk.
 */
export const isWearoutUnreliable = ({ wearout }: Pick<NodeDisk, 'wearout'>, { attributes = [] }: Smart): boolean =>
  attributes.some(({ id, value }) => id?.trim() === '230' && value === Number(wearout))

/** Fills a list that was read without SMART values with those that the rules have. */
export const withKnownSmart = (listed: readonly NodeDisk[], known: readonly NodeDisk[]): NodeDisk[] =>
  listed.map((disk) => {
    const last = known.find(({ devpath, serial }) => devpath === disk.devpath && serial === disk.serial)
    return last ? { ...disk, health: last.health, wearout: last.wearout } : disk
  })

const hasSmart = ({ health }: NodeDisk) => health !== undefined && health !== 'UNKNOWN'

/** ATA disks have attributes 194 or 190, "34 (Min/Max 19/52)"; NVMe and SAS disks a line of text. */
export function smartTemperatureOf({ attributes = [], text = '' }: Smart): number | null {
  const raw = ['194', '190'].flatMap(
    (attributeId) => attributes.find(({ id }) => id?.trim() === attributeId)?.raw ?? [],
  )[0]
  const found =
    raw === undefined ? /^(?:Current Drive )?Temperature:\s+(\d+) C/m.exec(text)?.[1] : /^\d+/.exec(raw)?.[0]
  const celsius = Number(found ?? 0)
  return celsius > 0 && celsius < 150 ? celsius : null
}

/** A pending sector is usually counted as uncorrectable too, and becomes a reallocated one when it is written. */
export function smartCountersOf({
  attributes = [],
  text = '',
}: Smart): Record<'badSectors' | 'powerOnHours', number | null> {
  // Vendors reuse the IDs: on some SSDs, 197 counts harmless ECC events and 198 the data that was read.
  const raw = (wanted: string, meaning: RegExp) =>
    leadingCount(attributes.find(({ id, name = '' }) => id?.trim() === wanted && meaning.test(name))?.raw)
  const counts = [raw('5', /realloc|retired/i), raw('197', /pending_sector/i), raw('198', /uncorrect/i)]
  const [reallocated, pending, uncorrectable] = counts
  return {
    badSectors: counts.some((count) => count !== null)
      ? (reallocated ?? 0) + Math.max(pending ?? 0, uncorrectable ?? 0)
      : leadingCount(/^(?:Media and Data Integrity Errors|Elements in grown defect list): *(.*)/m.exec(text)?.[1]),
    powerOnHours:
      raw('9', /hours/i) ??
      leadingCount(/^(?:Power On Hours:|Accumulated power on time, hours:minutes) *(.*)/m.exec(text)?.[1]),
  }
}

function leadingCount(text = ''): number | null {
  const digits = /^\d[\d,.]{0,18}/.exec(text)?.[0]
  return digits === undefined ? null : Number(digits.replaceAll(/\D/g, ''))
}
