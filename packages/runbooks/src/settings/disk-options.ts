import { isPveFalse, isPveTrue, parseProperty } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, disk as diskField, guest as guestField, text, toggle } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { isCdrom } from '../shared/guest/drive-line.ts'
import { unprotectedChecks } from '../shared/guest/checks.ts'
import { say } from '../say.ts'
import { absolutePathPattern } from './bind-mount.ts'
import { diskLimitOptions, diskLimitShape } from './disk-limits.ts'
import { isContainer, isVm, onOrAbsent, withProperties, type NewLines } from '../guest/config/lines.ts'

const optionIn = (about: FormContext, name: string) =>
  parseProperty(about.config?.[fieldValueOf(about, 'disk')] ?? '').options[name]
const onBus = (buses: RegExp) => (about: FormContext) => buses.test(fieldValueOf(about, 'disk'))

const Input = z.object({
  vmid: guestField({ fits: ({ template }) => !template }),
  disk: diskField({ refused: (disk) => (disk === 'rootfs' ? say('setting.not-for-root') : null) }),
  path: text({
    max: 400,
    pattern: absolutePathPattern,
    rule: say('setting.path-rule'),
    label: 'setting.folder-inside',
    shown: isContainer,
    suggest: (about) => optionIn(about, 'mp') ?? null,
  }).optional(),
  backup: toggle({
    label: 'hardware.backup',
    suggest: (about) => (isVm(about) ? !isPveFalse(optionIn(about, 'backup')) : isPveTrue(optionIn(about, 'backup'))),
  }).optional(),
  discard: toggle({
    label: 'setting.discard',
    help: 'setting.discard-why',
    shown: isVm,
    suggest: (about) => optionIn(about, 'discard') === 'on',
  }).optional(),
  ssd: toggle({
    label: 'setting.ssd',
    shown: onBus(/^(scsi|sata|ide)/),
    suggest: (about) => isPveTrue(optionIn(about, 'ssd')),
  }).optional(),
  iothread: toggle({
    label: 'setting.iothread',
    shown: onBus(/^(scsi|virtio)/),
    suggest: (about) => isPveTrue(optionIn(about, 'iothread')),
  }).optional(),
  readOnly: toggle({
    label: 'setting.read-only',
    shown: onBus(/^(scsi|virtio|mp)/),
    suggest: (about) => isPveTrue(optionIn(about, 'ro')),
  }).optional(),
  cache: choice(
    [
      { value: 'none', label: 'setting.cache-none' },
      { value: 'directsync', label: 'setting.as-is' },
      { value: 'writethrough', label: 'setting.as-is' },
      { value: 'writeback', label: 'setting.as-is' },
      { value: 'unsafe', label: 'setting.as-is', help: 'setting.cache-unsafe' },
    ],
    { label: 'setting.cache', shown: isVm, suggest: (about) => optionIn(about, 'cache') ?? 'none' },
  ).optional(),
  ...diskLimitShape,
})
type Input = z.infer<typeof Input>

/** Changes the options of a disk or mount point. Its volume stays the same. */
export const guestDiskOptions = defineConfigRunbook({
  id: 'guest-disk-options',
  privilege: 'VM.Config.Disk',
  input: Input,
  form: { title: 'setting.disk-form' },
  change(input, { kind, next }) {
    const line = next[input.disk]
    const readings = { isProtected: kind === 'lxc' && isPveTrue(next['protection']) }
    if (line === undefined || isCdrom(line)) return { readings }
    return { set: { [input.disk]: withProperties(line, partsOf(input, line, kind === 'qemu')) }, readings }
  },
  title: ({ disk }) => say('config.title-keys', { keys: disk }),
  checks({ disk, backup, cache }, { wanted, isProtected }) {
    if (!(disk in wanted)) return [block('disk', say('config.not-of-it', { keys: disk }))]
    return listChecks(
      unprotectedChecks(isProtected),
      backup === false && warn('backup', say('setting.not-backed-up', { disk })),
      cache === 'unsafe' && warn('cache', say('setting.cache-unsafe')),
    )
  },
  // Only root@pam may write a line with a path of the node.
  needsRoot: ({ disk }, { wanted }) => wanted[disk]?.startsWith('/') ?? false,
})

/** An option that already has the requested meaning keeps its spelling. */
function partsOf(input: Input, line: string, isOfVm: boolean): NewLines {
  const { options } = parseProperty(line)
  const flag = (name: string, wanted: boolean | undefined, on = '1') => ({
    [name]: wanted === isPveTrue(options[name]) ? undefined : onOrAbsent(wanted, on),
  })
  if (!isOfVm) return { mp: input.path, ...flag('backup', input.backup), ...flag('ro', input.readOnly) }
  const { backup, cache } = input
  return {
    // By default, backups include a VM's disks but not a container's mount points.
    backup: backup === undefined || backup !== isPveFalse(options['backup']) ? undefined : backup ? null : '0',
    ...flag('discard', input.discard, 'on'),
    ...flag('ssd', input.ssd),
    ...flag('iothread', input.iothread),
    ...flag('ro', input.readOnly),
    cache: cache === (options['cache'] ?? 'none') ? undefined : cache === 'none' ? null : cache,
    ...diskLimitOptions(input, options),
  }
}
