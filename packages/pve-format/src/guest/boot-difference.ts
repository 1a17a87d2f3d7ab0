import { parseProperty } from '../property.ts'
import { baseTemplateVmid } from '../volume.ts'
import type { ConfigValues } from './config.ts'
import { parseDisks } from './disks.ts'
import { isSettingEnabled } from './guest-settings.ts'

/** The settings that decide whether a system finds its disk, most common cause first, with PVE's defaults. */
const decisive = [
  ['bios', 'seabios'],
  ['machine', 'pc'],
  ['scsihw', 'lsi'],
] as const

export type BootDifference = { option: string; own: string; wanted: string }

/** The first setting that prevents a clone from booting like its source; null if they are the same. */
export function findBootDifference(own: ConfigValues, source: ConfigValues): BootDifference | null {
  const differing = decisive.find(
    ([option, otherwise]) => kindOf(own, option, otherwise) !== kindOf(source, option, otherwise),
  )
  if (!differing) return null
  const [option, otherwise] = differing
  return { option, own: own[option] ?? otherwise, wanted: source[option] ?? otherwise }
}

/** "pc-q35-9.2+pve1" and "q35" are the same machine type; all VirtIO controllers have the same driver. */
function kindOf(config: ConfigValues, option: string, otherwise: string): string {
  const text = config[option] ?? otherwise
  if (option === 'machine') return (parseProperty(text).first ?? text).includes('q35') ? 'q35' : 'pc'
  return text.startsWith('virtio-scsi') ? 'virtio-scsi' : text
}

const ctimeOf = ({ meta = '' }: ConfigValues) => parseProperty(meta).options['ctime']

/**
 * The template of a clone. Only some linked clones name it in their volumes, but every clone keeps the second in which
 * the template was created. The rest of `meta` is the clone's own since PVE 9.3.
 */
export function findTemplateOf<Guest extends { vmid: number; values: ConfigValues }>(
  clone: ConfigValues,
  guests: readonly Guest[],
): Guest | undefined {
  const templates = guests.filter(({ values }) => isSettingEnabled(values, 'template'))
  const bases = new Set(parseDisks(clone).map(({ volume }) => baseTemplateVmid(volume)))
  const related = templates.filter(({ values }) => ctimeOf(clone) !== undefined && ctimeOf(values) === ctimeOf(clone))
  return templates.find(({ vmid }) => bases.has(vmid)) ?? (related.length === 1 ? related[0] : undefined)
}
