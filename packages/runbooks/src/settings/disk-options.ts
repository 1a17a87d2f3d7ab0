import { isOff, isOn, parseProperty } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, warn } from '../define-runbook.ts'
import { choice, disk as diskField, guest as guestField, text, toggle, type About } from '../form/fields.ts'
import { chosen } from '../form/suggest.ts'
import { configBook, configPermissions, readChange, unreadConfig, type ConfigReadings } from '../guest/config/config.ts'
import { changeStep, noChange, withRoot } from '../guest/config/config-change.ts'
import { isCdrom } from '../guest/config/drive-line.ts'
import { unprotected } from '../guest/shared/checks.ts'
import { present, titleParams } from '../guest/shared/read-guest.ts'
import { say } from '../say.ts'
import { withDefaults } from '../stored-readings.ts'
import { absolutePath } from './folder.ts'
import { changeOf, isContainer, isVm, onOrAbsent, withProperties, type NewLines } from './lines.ts'

const optionIn = (about: About, name: string) =>
  parseProperty(about.config?.[chosen(about, 'disk')] ?? '').options[name]
const onBus = (buses: RegExp) => (about: About) => buses.test(chosen(about, 'disk'))

const Input = z.object({
  vmid: guestField({ fits: ({ template }) => !template }),
  disk: diskField({ refused: (disk) => (disk === 'rootfs' ? say('setting.not-for-root') : null) }),
  path: text({
    max: 400,
    form: absolutePath,
    rule: say('setting.path-rule'),
    label: 'setting.folder-inside',
    shown: isContainer,
    suggest: (about) => optionIn(about, 'mp') ?? null,
  }).optional(),
  backup: toggle({
    label: 'hardware.backup',
    suggest: (about) => (isVm(about) ? !isOff(optionIn(about, 'backup')) : isOn(optionIn(about, 'backup'))),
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
    suggest: (about) => isOn(optionIn(about, 'ssd')),
  }).optional(),
  iothread: toggle({
    label: 'setting.iothread',
    shown: onBus(/^(scsi|virtio)/),
    suggest: (about) => isOn(optionIn(about, 'iothread')),
  }).optional(),
  readOnly: toggle({
    label: 'setting.read-only',
    shown: onBus(/^(scsi|virtio|mp)/),
    suggest: (about) => isOn(optionIn(about, 'ro')),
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
})
type Wanted = z.infer<typeof Input>
type Readings = ConfigReadings & { isProtected: boolean }
const book = configBook<Wanted>()

/** Changes the options of a disk or mount point. Its volume stays the same. */
export const guestDiskOptions = defineRunbook<Wanted, Readings>({
  ...book,
  id: 'guest-disk-options',
  permissions: [{ privilege: 'VM.Config.Disk' }, configPermissions],
  input: Input,
  form: { title: 'setting.disk-form' },
  async read(input, pve) {
    let isProtected = false
    const readings = await readChange(
      input.vmid,
      (_, { kind }, __, next) => {
        const line = next[input.disk]
        isProtected = kind === 'lxc' && isOn(next['protection'])
        if (line === undefined || isCdrom(line)) return noChange
        return changeOf({ [input.disk]: withProperties(line, partsOf(input, line, kind === 'qemu')) })
      },
      pve,
    )
    return { ...readings, isProtected }
  },
  stored: withDefaults(2, unreadConfig),
  title: ({ vmid, disk }, { guest }) => say('config.title-keys', { ...titleParams(vmid, guest), keys: disk }),
  checks(input, readings) {
    const { disk, backup, cache } = input
    if (readings.guest && !(disk in readings.wanted)) return [block('disk', say('config.not-of-it', { keys: disk }))]
    return [
      ...book.checks(input, readings),
      ...unprotected(readings.isProtected),
      ...(backup === false ? [warn('backup', say('setting.not-backed-up', { disk }))] : []),
      ...(cache === 'unsafe' ? [warn('cache', say('setting.cache-unsafe'))] : []),
    ]
  },
  steps({ disk }, readings) {
    const step = changeStep(present(readings), readings)
    // Only root@pam may write a line with a path of the node.
    return [readings.wanted[disk]?.startsWith('/') ? withRoot(step) : step]
  },
})

/** An option that already has the requested meaning keeps its spelling. */
function partsOf(input: Wanted, line: string, isOfVm: boolean): NewLines {
  const { options } = parseProperty(line)
  const flag = (name: string, wanted: boolean | undefined, on = '1') => ({
    [name]: wanted === isOn(options[name]) ? undefined : onOrAbsent(wanted, on),
  })
  if (!isOfVm) return { mp: input.path, ...flag('backup', input.backup), ...flag('ro', input.readOnly) }
  const { backup, cache } = input
  return {
    // By default, backups include a VM's disks but not a container's mount points.
    backup: backup === undefined || backup !== isOff(options['backup']) ? undefined : backup ? null : '0',
    ...flag('discard', input.discard, 'on'),
    ...flag('ssd', input.ssd),
    ...flag('iothread', input.iothread),
    ...flag('ro', input.readOnly),
    cache: cache === (options['cache'] ?? 'none') ? undefined : cache === 'none' ? null : cache,
  }
}
