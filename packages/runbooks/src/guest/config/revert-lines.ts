import {
  isDiskKey,
  checkGuestRevert,
  parseBootOrder,
  parseDisk,
  printBootOrder,
  withOption,
  type ConfigValues,
  type RevertObstacle,
} from '@steward/pve-format'
import type { SettingLines } from '../../shared/revert-input.ts'

export type RevertedLines = {
  /** The lines as they are sent to PVE. */
  lines: SettingLines
  left: Record<string, RevertObstacle>
  /** The boot order, if it needs a call of its own. */
  order: string | null
}

/**
 * The lines that revert a guest's settings. `now`: the configuration for the next start. `missing`: keys whose former
 * volume is no longer on its storage.
 */
export function revertedLines(former: SettingLines, now: ConfigValues, missing: readonly string[] = []): RevertedLines {
  const requested = Object.entries(former).filter(([key]) => !missing.includes(key))
  const { possible, left } = checkGuestRevert(Object.fromEntries(requested), now)
  for (const key of missing) left.set(key, 'volume')
  const sent = Object.fromEntries(
    Object.entries(possible).map(([key, line]) => [
      key,
      line !== null && isDiskKey(key) ? diskLine(key, line, now[key]) : line,
    ]),
  )
  const order = orderAfterCd(sent, now)
  const { boot: _, ...others } = sent
  return { lines: order === null ? sent : others, left: Object.fromEntries(left), order }
}

function diskLine(key: string, line: string, present: string | undefined): string {
  const { volume, role, storage } = parseDisk(key, line)
  const now = present === undefined ? null : parseDisk(key, present)
  // The size only records how large the volume is.
  if (now?.volume === volume) return withOption(line, 'size', now.options['size'] ?? null)
  // PVE has deleted the former cloud-init drive, and generates a new one.
  return role === 'cloudinit' ? `${storage}:cloudinit` : withOption(line, 'size', null)
}

/** PVE appends a CD drive to the boot order whenever it is written (qemu-server: src/PVE/API2/Qemu.pm). */
function orderAfterCd(sent: SettingLines, now: ConfigValues): string | null {
  const after: SettingLines = { ...now, ...sent }
  const order = parseBootOrder(after['boot'] ?? undefined)
  const present = parseBootOrder(now['boot']) ?? []
  const isAppended = Object.entries(sent).some(
    ([key, line]) => line !== null && isDiskKey(key) && parseDisk(key, line).role === 'cdrom' && !present.includes(key),
  )
  return order === null || !isAppended ? null : printBootOrder(order.filter((device) => after[device]))
}
