import {
  isPveTrue,
  decodeSshKeys,
  parseProperty,
  normalizeAddress,
  withOption,
  type ConfigValues,
} from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, warn } from '../../define-runbook.ts'
import * as field from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import type { GuestNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import {
  addressChecks,
  addressLocks,
  isGatewayOutsideSubnet,
  isOwnGateway,
  readAddressConflicts,
  type AddressReadings,
} from '../clone/addresses.ts'
import { allowsSignIn, withPassword } from '../clone/clone.ts'
import { editableGuestChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { regenerateCloudInitStep } from './cloud-init.ts'
import { suggestReboot } from './config.ts'
import {
  configChangeStep,
  readingsOfChange,
  changesNothing,
  permissionsForChange,
  noChange,
  type ChangeReadings,
} from './config-change.ts'
import { isCloudInitDrive } from '../../shared/guest/drive-line.ts'

const networkIn = ({ ipconfig0 }: ConfigValues) => parseProperty(ipconfig0 ?? '').options
/** The form has one field for both families: IPv4 comes first, and the rest of the line is kept. */
const familyIn = (config: ConfigValues) => {
  const { ip, ip6 } = networkIn(config)
  return normalizeAddress(ip) === null && normalizeAddress(ip6) !== null ? '6' : ''
}
const fixedIn = (config: ConfigValues) => {
  const address = networkIn(config)[`ip${familyIn(config)}`]
  return normalizeAddress(address) === null ? '' : (address ?? '')
}
const gatewayIn = (config: ConfigValues) => networkIn(config)[`gw${familyIn(config)}`] ?? ''

/** An emptied field removes its setting. */
const Input = z
  .object({
    vmid: field.guest({ fits: ({ kind }) => kind === 'qemu' }),
    user: field
      .userName({ current: ({ ciuser }) => ciuser ?? '' })
      .nullable()
      .optional(),
    password: field.secret({ min: 5, help: 'cloudinit.password-why' }).optional(),
    keys: field
      .sshKeys({ current: ({ sshkeys }) => decodeSshKeys(sshkeys) })
      .nullable()
      .optional(),
    /** The network card that `ip` and `gateway` are for; by default the first. */
    nic: field.nic({ given: true, shown: ({ typed }) => Boolean(typed['nic']) }).optional(),
    ip: field
      .address({ prefix: true, label: 'clone.ip', help: 'cloudinit.ip-why', current: fixedIn })
      .nullable()
      .optional(),
    gateway: field.address({ label: 'clone.gateway', current: gatewayIn }).nullable().optional(),
    nameserver: field
      .nameservers({
        label: 'clone.nameserver',
        help: 'clone.nameserver-why',
        current: ({ nameserver }) => nameserver ?? '',
      })
      .nullable()
      .optional(),
    searchdomain: field
      .guestName({ label: 'cloudinit.domain', remark: () => null, current: ({ searchdomain }) => searchdomain ?? '' })
      .nullable()
      .optional(),
    upgrade: field
      .toggle({
        label: 'cloudinit.upgrade',
        help: 'cloudinit.upgrade-why',
        // By default, PVE upgrades packages.
        current: ({ ciupgrade }) => ciupgrade === undefined || isPveTrue(ciupgrade),
      })
      .optional(),
  })
  .refine(
    (input) =>
      Object.entries(input).some(([name, value]) => !['vmid', 'nic', 'reboot'].includes(name) && value !== undefined),
    refinementError(say('config.none')),
  )
type Input = z.infer<typeof Input>
type Readings = GuestReadings &
  ChangeReadings & {
    drive: boolean
    custom: string
    access: boolean
    /** Cloud-init had no account before, so the accounts inside may come from elsewhere. */
    hadNone: boolean | null
    /** Who already uses the new address; null if the address does not change. */
    addresses: AddressReadings | null
    /** What is wrong with the gateway, or null. */
    gateway: 'own' | 'outside' | null
  }

const nothing = {
  digest: '',
  before: {},
  wanted: {},
  impossible: [],
  drive: false,
  custom: '',
  access: true,
  hadNone: null,
  addresses: null,
  gateway: null,
}

/**
 * Changes the cloud-init settings of a guest: accounts and network. PVE writes them to a drive that the guest reads at
 * boot.
 */
export const guestCloudInitSettings = defineRunbook<Input, Readings>({
  id: 'guest-cloudinit-settings',
  input: Input,
  form: { title: 'cloudinit.form' },
  locks: ({ ip }) => addressLocks([ip]),
  async read(wanted, pve) {
    const readings = await readGuest(wanted.vmid, pve)
    const { guest } = readings
    if (!guest) return { ...readings, ...nothing }
    const config = await pve.guest.config(guest)
    const lines = linesOf(wanted, config.values)
    const set = Object.entries(lines).flatMap(([key, line]) => (typeof line === 'string' ? [[key, line] as const] : []))
    const remove = Object.keys(lines).filter((key) => lines[key] === null)
    const after = { ...config.values, ...Object.fromEntries(set) }
    for (const key of remove) delete after[key]
    return {
      ...readings,
      ...readingsOfChange(guest.kind, config, { ...noChange, set: Object.fromEntries(set), remove }),
      drive: Object.values(config.values).some(isCloudInitDrive),
      custom: config.values['cicustom'] ?? '',
      access: wanted.password !== undefined || allowsSignIn(after),
      hadNone: !allowsSignIn(config.values),
      addresses: wanted.ip ? await readAddressConflicts([wanted.ip], pve, guest.vmid) : null,
      gateway: wanted.ip || wanted.gateway ? wrongGateway(ofCard(wanted, after)) : null,
    }
  },
  stored: upgradeWithDefaults(2, { hadNone: null }),
  title: ({ vmid }, { guest }) => say('cloudinit.title-settings', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(
      editableGuestChecks(readings),
      readings.guest && !readings.drive && block('drive', say('cloudinit.no-drive')),
      partsOf(readings.custom) !== '' && warn('custom', say('cloudinit.custom', { parts: partsOf(readings.custom) })),
      readings.addresses && addressChecks(readings.addresses),
      readings.gateway && block('gateway', say(`clone.gateway-${readings.gateway}`)),
      !readings.access && (readings.hadNone ? warn : block)('access', say('clone.no-access')),
      warn('instance', say('cloudinit.new-instance')),
    ),
  steps({ password }, readings) {
    const guest = requireGuest(readings)
    return [
      ...(changesNothing(readings) && !password ? [] : [settingsStep(guest, readings, password)]),
      regenerateCloudInitStep(guest),
    ]
  },
  impact: () => ({ ...noImpact, says: say('cloudinit.costs') }),
  permissions: [
    { privilege: 'VM.Config.Cloudinit', or: 'VM.Config.Network' },
    ({ vmid }, readings) => [
      { path: `/vms/${vmid}`, privilege: 'VM.Config.Cloudinit' },
      ...(readings.guest ? permissionsForChange(readings.guest, readings) : []),
    ],
  ],
  next: ({ vmid }, { guest }) => suggestReboot(vmid, guest),
})

/** The sections in `cicustom` that replace one of PVE's. It generates no vendor data. */
const partsOf = (custom: string) =>
  Object.keys(parseProperty(custom).options)
    .filter((part) => part !== 'vendor')
    .join(', ')

const networkKey = ({ nic = 'net0' }: Input) => nic.replace('net', 'ipconfig')
/** The chosen card's line under the key of the first, which the fields read. */
const ofCard = (wanted: Input, config: ConfigValues): ConfigValues => ({ ipconfig0: config[networkKey(wanted)] ?? '' })

function linesOf(wanted: Input, config: ConfigValues): Record<string, string | null | undefined> {
  const { user, keys, ip, gateway, nameserver, searchdomain, upgrade } = wanted
  return {
    ciuser: user,
    sshkeys: keys && (keys.length === 0 ? null : encodeURIComponent(keys.join('\n'))),
    [networkKey(wanted)]: networkLine({ ip, gateway }, ofCard(wanted, config)),
    nameserver,
    searchdomain,
    ciupgrade: upgrade === undefined ? undefined : upgrade ? '1' : '0',
  }
}

function wrongGateway(config: ConfigValues): Readings['gateway'] {
  const way = { address: fixedIn(config), gateway: gatewayIn(config) }
  return isOwnGateway(way) ? 'own' : isGatewayOutsideSubnet(way) ? 'outside' : null
}

function networkLine({ ip, gateway }: Pick<Input, 'ip' | 'gateway'>, config: ConfigValues): string | undefined {
  if (ip === undefined && gateway === undefined) return undefined
  const address = ip === undefined ? fixedIn(config) : (ip ?? '')
  const before = config['ipconfig0'] ?? ''
  const shown = familyIn(config)
  // Replaces the address that the field has shown, of either family.
  const without = withOption(withOption(before, `gw${shown}`, null), `ip${shown}`, null)
  if (address === '') return withOption(without, 'ip', 'dhcp')
  const family = address.includes(':') ? '6' : ''
  const way = gateway === undefined && family === shown ? gatewayIn(config) || null : (gateway ?? null)
  return withOption(withOption(without, `ip${family}`, address), `gw${family}`, way)
}

function settingsStep(guest: GuestNow, readings: ChangeReadings, password: Input['password']): Step {
  const step = configChangeStep(guest, readings)
  if (!password) return step
  return {
    ...step,
    // It is not possible to read whether the password is the same as before.
    isAlreadyDone: async () => false,
    act: step.act?.kind === 'pve' ? withPassword(step.act, password) : step.act,
    change: [...(step.change ?? []), { what: 'cipassword', from: null, to: '••••••' }],
    async verify(pve, before) {
      if (!('cipassword' in (await pve.guest.config(guest)).values)) return say('config.not-so', { keys: 'cipassword' })
      return step.verify(pve, before)
    },
  }
}
