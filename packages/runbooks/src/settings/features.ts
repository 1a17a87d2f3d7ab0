import { isPveTrue, parseProperty, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { listChecks, warn } from '../define-runbook.ts'
import { guest as guestField, toggle } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { say, type RunMessageKey } from '../say.ts'
import { containerChange, containerChecks, type ContainerReadings } from './container.ts'
import { isAnyGiven, onOrAbsent, withProperties } from '../guest/config/lines.ts'

const featuresIn = ({ features = '' }: ConfigValues) => parseProperty(features).options
const mountsIn = (config: ConfigValues) => (featuresIn(config)['mount'] ?? '').split(/[; ]+/).filter(Boolean)
const feature = (name: string, label: RunMessageKey, help?: RunMessageKey) =>
  toggle({ label, ...(help && { help }), current: (config) => isPveTrue(featuresIn(config)[name]) }).optional()
const mount = (type: string, label: RunMessageKey) =>
  toggle({
    label,
    // The kernel does not let an unprivileged container mount network shares.
    shown: ({ config }) => !isPveTrue(config?.['unprivileged']) || mountsIn(config ?? {}).includes(type),
    current: (config) => mountsIn(config).includes(type),
  }).optional()

const Input = z
  .object({
    vmid: guestField({ fits: ({ kind }) => kind === 'lxc' }),
    nesting: feature('nesting', 'setting.nesting', 'setting.nesting-why'),
    keyctl: feature('keyctl', 'setting.keyctl', 'setting.keyctl-why'),
    fuse: feature('fuse', 'setting.fuse'),
    mknod: feature('mknod', 'setting.mknod'),
    nfs: mount('nfs', 'setting.nfs'),
    cifs: mount('cifs', 'setting.cifs'),
  })
  .refine(
    ({ nesting, keyctl, fuse, mknod, nfs, cifs }) => isAnyGiven(nesting, keyctl, fuse, mknod, nfs, cifs),
    refinementError(say('config.none')),
  )
type Input = z.infer<typeof Input>

/** Only nesting of an unprivileged container needs no root@pam (pve-container: src/PVE/LXC.pm). */
function needsRoot({ before, wanted, isUnprivileged }: ContainerReadings): boolean {
  const [was, is] = [before, wanted].map(({ features }) => withProperties(features ?? '', { nesting: null }))
  return !isUnprivileged || was !== is
}

/** Changes a container's features, which allow more than PVE's default, such as running Docker. */
export const guestFeatures = defineConfigRunbook({
  id: 'guest-features',
  input: Input,
  form: { title: 'setting.features-title' },
  change: (input, config, pve) => containerChange(config, { features: lineFor(input, config.next) }, pve),
  title: () => say('setting.features-title'),
  checks: ({ fuse, nesting }, readings) =>
    listChecks(
      containerChecks(readings),
      fuse && warn('fuse', say('setting.fuse-freezes')),
      nesting && !readings.isUnprivileged && warn('nesting', say('setting.nesting-privileged')),
    ),
  needsRoot: (_, readings) => needsRoot(readings),
  permissions: [
    { privilege: 'VM.Config' },
    ({ vmid }, readings) => (needsRoot(readings) ? [] : [{ path: `/vms/${vmid}`, privilege: 'VM.Allocate' }]),
  ],
})

function lineFor({ nesting, keyctl, fuse, mknod, nfs, cifs }: Input, config: ConfigValues): string | null {
  const types: Readonly<Record<string, boolean | undefined>> = { nfs, cifs }
  const added = Object.keys(types).filter((type) => types[type])
  const mounts = [...new Set([...mountsIn(config), ...added])].filter((type) => types[type] !== false)
  const line = withProperties(config['features'] ?? '', {
    nesting: onOrAbsent(nesting),
    keyctl: onOrAbsent(keyctl),
    fuse: onOrAbsent(fuse),
    mknod: onOrAbsent(mknod),
    mount: isAnyGiven(nfs, cifs) ? mounts.join(';') || null : undefined,
  })
  return line || null
}
