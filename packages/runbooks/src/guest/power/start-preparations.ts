import { type ConfigValues, isHostPath, parseDisks } from '@steward/pve-format'
import * as z from 'zod'
import { onNodes } from '../../channel/manual-step.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { readEntry } from '../../resource/entries.ts'
import { entryStep } from '../../resource/entry-step.ts'
import { say } from '../../say.ts'
import { shellLine } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { storageResource } from '../../storage/config/resource.ts'
import { touched } from '../../touched.ts'
import { allowIdRangesCommand, asOptionalMount, replaceLineCommand } from './lxc-line-commands.ts'

/** `target` is a storage, or a key of the guest's configuration. Paths are read from PVE, and never taken from a log. */
export const Preparation = z.object({
  action: z.enum([
    'enable-storage',
    'create-directory',
    'make-executable',
    'allow-id-ranges',
    'make-mount-optional',
    'disable-lxc-line',
  ]),
  target: z.string().regex(/^[A-Za-z][\w.-]{0,99}$/),
  /** The value of the `lxc.*` line, whose key may occur several times. */
  line: z
    .string()
    .regex(/^[ -~]{0,1000}$/)
    .optional(),
})
type Input = z.infer<typeof Preparation>

/** `value`: the storage, path, volume or `lxc.*` values. `keys`: the settings that only work after the preparation. */
export type Prepared = { action: Input['action']; value: string; keys: readonly string[] }

/** Null if the guest has nothing that the preparation applies to. */
export async function readPreparation(
  { action, target, line }: Input,
  { guest, config }: { guest: GuestNow; config: ConfigValues },
  pve: PveReader,
): Promise<Prepared | null> {
  const disks = parseDisks(config)
  if (action === 'enable-storage') {
    const keys = disks.flatMap(({ key, storage }) => (storage === target ? [key] : []))
    return (await readEntry(storageResource, target, pve)) ? { action, value: target, keys } : null
  }
  if (action !== 'create-directory' && action !== 'make-executable') {
    const values = await pve.guest.lxcValues(guest, target)
    if (action === 'allow-id-ranges')
      return target === 'lxc.idmap' && allowIdRangesCommand(values)
        ? { action, value: values.join('\n'), keys: [] }
        : null
    // Without its ID mapping, a container's files would have other owners.
    const applies = action === 'make-mount-optional' ? target === 'lxc.mount.entry' : target !== 'lxc.idmap'
    return applies && line !== undefined && values.includes(line) ? { action, value: line, keys: [target] } : null
  }
  const mount = disks.find((disk) => disk.key === target && disk.role === 'mount' && isHostPath(disk))
  const value = action === 'create-directory' ? mount?.volume : config['hookscript']
  return value === undefined || value.startsWith('/dev/') ? null : { action, value, keys: [target] }
}

/** PVE's API does not show files of the node, so the manual command also starts the guest, which proves its effect. */
export function withPreparation(start: Step, prepared: Prepared | null, guest: GuestNow): Step[] {
  const { node, kind, vmid } = guest
  if (prepared === null) return [start]
  const { action, value } = prepared
  if (action === 'enable-storage') return [enableStep(value), start]
  const commands = [onNodes([node], [commandOf(prepared, vmid), `${kind === 'qemu' ? 'qm' : 'pct'} start ${vmid}`])]
  const says = say(`repair-start.${action}`, { path: value, key: prepared.keys[0] ?? '' })
  return [
    {
      ...start,
      act: {
        kind: 'person',
        touches: [touched.guest(guest), { ...touched.node(node), isDependency: true }],
        effects: [{ kind: 'starts-guest', node, guest }],
        says,
        commands,
        risk: say(`repair-start.${action}-risk`),
      },
    },
  ]
}

function commandOf({ action, value, keys: [key = ''] }: Prepared, vmid: number): string {
  if (action === 'create-directory') return shellLine(['mkdir', '-p', value])
  if (action === 'make-executable') return `chmod +x "$(${shellLine(['pvesm', 'path', value])})"`
  if (action === 'allow-id-ranges') return allowIdRangesCommand(value.split('\n')) ?? ''
  const replacement = action === 'make-mount-optional' ? `${key}: ${asOptionalMount(value)}` : `#${key}: ${value}`
  return replaceLineCommand(`/etc/pve/lxc/${vmid}.conf`, key, value, replacement)
}

const enableStep = (storage: string): Step =>
  entryStep(
    storageResource,
    { id: storage, from: { disable: '1' }, to: {} },
    { title: say('repair-start.enable-storage', { storage }) },
  )
