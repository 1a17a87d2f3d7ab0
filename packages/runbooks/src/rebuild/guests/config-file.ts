import {
  groupRawLxcSettings,
  guestConfigPath,
  parseGuestConfigFile,
  type ConfigValues,
  type SavedSettings,
  withoutRedacted,
} from '@steward/pve-format'
import { printBytesCommand } from '../../shell-words.ts'

const mainSection = (file: string): string => file.split(/^\[/m)[0] ?? ''

/** Raw `lxc.*` keys may be repeated, and may use `=`. */
export function parseConfig(file: string): ConfigValues {
  const raw = [...mainSection(file).matchAll(/^(lxc\.[\w.-]+) *[:=] *(.*)$/gm)].map((match) => match.slice(1))
  return { ...parseGuestConfigFile(file), ...groupRawLxcSettings(raw) }
}

/**
 * The guest must not start at a reboot before its storages are proven. The task behind a lock is gone, and so may be the
 * memory of a hibernated VM.
 */
function configToWrite(file: string): string {
  const main = mainSection(file)
  return main.replaceAll(/^(?:onboot|lock|vmstate|running[\w-]+):.*\n/gm, '') + file.slice(main.length)
}

/**
 * A configuration may hold passwords, so runs, exports and the audit log only have this reference to it. A shell
 * refuses the unset variable before it creates the file.
 */
export const printSavedConfig = (vmid: number): string => `printf %b "\${SAVED_CONFIG_${vmid}:?}"`

const reference = /printf %b "\$\{SAVED_CONFIG_(\d+):\?\}"/g

/** The VMIDs whose saved configurations a command writes. */
export const savedConfigsIn = (line: string): number[] =>
  Array.from(line.matchAll(reference), ([, vmid]) => Number(vmid))

export const withSavedConfigs = (line: string, { guests, files }: SavedSettings): string =>
  line.replaceAll(reference, (unfilled, vmid: string) => {
    const guest = guests.find((candidate) => candidate.vmid === Number(vmid))
    const file = guest && files[guestConfigPath(guest)]
    return file === undefined ? unfilled : printBytesCommand(configToWrite(withoutRedacted(file)))
  })

/** Root may only map the IDs that /etc/subuid and /etc/subgid give it, by default 100000 to 165535. */
export const idRangesOf = (values: ConfigValues): string[] =>
  [...(values['lxc.idmap'] ?? '').matchAll(/^([ug]) +\d+ +(\d+) +(\d+)/gm)].flatMap(([, kind, start, count]) => {
    const [first, last] = [Number(start), Number(start) + Number(count) - 1]
    return first >= 100_000 && last <= 165_535 ? [] : `--add-sub${kind}ids ${first}-${last}`
  })
