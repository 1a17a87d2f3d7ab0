import { isPveTrue, sortedNumberedKeys, parseWithDefaultKey, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, guest as guestField, number, text, toggle } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { say } from '../say.ts'
import { containerChange, containerChecks } from './container.ts'
import { formatPropertyLine, onOrAbsent, numberAsOption, withProperties } from '../guest/config/lines.ts'

const usualPaths: Readonly<Record<string, string>> = {
  gpu: '/dev/dri/renderD128',
  usb: '/dev/ttyUSB0',
  tun: '/dev/net/tun',
  other: '/dev/',
}
const parseDevice = (line: string) => parseWithDefaultKey(line, 'path')
function deviceIn(about: FormContext) {
  const line = about.config?.[fieldValueOf(about, 'key')]
  return line === undefined ? null : parseDevice(line)
}
const everyone = '0666'

const Input = z.object({
  vmid: guestField({ fits: ({ kind, template }) => kind === 'lxc' && !template, needsConfig: true }),
  /** The device to change; without it, one is added. */
  key: text({ pattern: /^dev\d{1,3}$/, label: 'field.device', given: true, advanced: true }).optional(),
  /** The device type only serves to suggest the path. */
  type: choice(
    [
      { value: 'gpu', label: 'setting.device-gpu', help: 'setting.device-gpu-why' },
      { value: 'usb', label: 'setting.device-usb', help: 'setting.device-usb-why' },
      { value: 'tun', label: 'setting.device-tun' },
      { value: 'other', label: 'setting.device-other' },
    ],
    { label: 'field.device', shown: (about) => deviceIn(about) === null },
  ).optional(),
  path: text({
    max: 400,
    pattern: /^\/dev(?!.*\/\.\.?(\/|$))(\/[^\s/,;=\p{Cc}]+)+$/u,
    rule: say('setting.device-rule'),
    label: 'setting.device-path',
    suggest: (about) => deviceIn(about)?.value ?? usualPaths[fieldValueOf(about, 'type')] ?? null,
  }),
  forAll: toggle({
    label: 'setting.device-all',
    suggest: (about) => (deviceIn(about)?.options['mode'] ?? (deviceIn(about) ? '' : everyone)) === everyone,
  }).default(false),
  group: number({
    min: 0,
    max: 65_535,
    label: 'setting.device-group',
    help: 'setting.device-group-why',
    clears: true,
    suggest: (about) => deviceIn(about)?.options['gid'] ?? '',
  })
    .nullable()
    .optional(),
  readOnly: toggle({
    label: 'setting.read-only',
    advanced: true,
    suggest: (about) => isPveTrue(deviceIn(about)?.options['deny-write']),
  }).default(false),
})
type Input = z.infer<typeof Input>

/** Gives a container a device of its node, such as a GPU or a USB stick. The node can still use it. */
export const guestContainerDevice = defineConfigRunbook({
  id: 'guest-container-device',
  privilege: 'VM.Config',
  input: Input,
  form: { title: 'setting.device-form' },
  async change(input, config, pve) {
    const { next, taken } = config
    const key = input.key ?? freeKey(taken)
    const others = sortedNumberedKeys(next, /^dev\d+$/).filter((other) => other !== key)
    const usedBy = others.find((other) => parseDevice(next[other] ?? '').value === input.path) ?? null
    const change = await containerChange(config, { [key]: lineFor(input, next[key] ?? '') }, pve)
    return { ...change, readings: { ...change.readings, key, usedBy } }
  },
  title: ({ path, key }) =>
    key === undefined ? say('device.title', { device: path }) : say('config.title-keys', { keys: key }),
  needsRoot: () => true,
  checks(input, readings) {
    const { guest, usedBy, key, before } = readings
    return listChecks(
      containerChecks(readings),
      input.key !== undefined && before[key] === null && block('key', say('config.not-of-it', { keys: key })),
      usedBy !== null && block('path', say('setting.path-used', { key: usedBy, path: input.path })),
      input.path.startsWith('/dev/bus/usb/') && warn('bus', say('setting.device-renumbered')),
      guest?.ha.managed && warn('ha', say('setting.device-ha')),
    )
  },
})

function freeKey(taken: ConfigValues): string {
  let at = 0
  while (`dev${at}` in taken) at += 1
  return `dev${at}`
}

function lineFor({ path, group, forAll, readOnly }: Input, before: string): string {
  const { options } = parseDevice(before)
  return withProperties(formatPropertyLine(path, options), {
    gid: numberAsOption(group ?? null),
    // A mode that the field cannot show is kept.
    mode: forAll ? everyone : options['mode'] === everyone ? null : undefined,
    'deny-write': onOrAbsent(readOnly),
  })
}
