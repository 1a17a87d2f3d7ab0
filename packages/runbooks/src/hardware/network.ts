import { isPveTrue, parseProperty, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, noImpact, warn } from '../define-runbook.ts'
import {
  bridge as bridgeField,
  choice,
  guest as guestField,
  nic as nicField,
  number,
  text,
  toggle,
} from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { configReadingDefaults, type ConfigReadings } from '../guest/config/config.ts'
import { changesNothing } from '../guest/config/config-change.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { freeNetworkSlot, isWindows } from '../guest/config/slots.ts'
import { say } from '../say.ts'
import { numberAsOption, withProperties } from '../guest/config/lines.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { cardAddressOptions, cardAddressShape, formCardSettings, hasRequiredAddresses } from './card-addresses.ts'
import { cardDependentChecks, readCardDependents, type CardDependents } from './network-dependents.ts'
import { reachabilityRollback, withReachabilityCheck } from './reachability-steps.ts'

/** Windows has no VirtIO driver of its own. */
export const defaultCardModel = ({ ostype = '' }: ConfigValues): 'e1000' | 'virtio' =>
  isWindows(ostype) ? 'e1000' : 'virtio'

const Input = z
  .object({
    vmid: guestField({ fits: ({ template }) => !template }),
    nic: nicField({ none: 'hardware.new-nic' }).optional(),
    bridge: bridgeField({
      node: ({ guest }) => guest?.node ?? null,
      suggest: (about) => formCardSettings(about)?.bridge ?? null,
    }),
    vlan: number({
      min: 1,
      max: 4094,
      label: 'hardware.vlan',
      help: 'hardware.vlan-why',
      clears: true,
      suggest: (about) => formCardSettings(about)?.options['tag'] ?? '',
    })
      .nullable()
      .optional(),
    model: choice(
      [
        { value: 'virtio', label: 'hardware.model-virtio' },
        { value: 'e1000', label: 'hardware.model-e1000', help: 'hardware.model-e1000-why' },
        { value: 'rtl8139', label: 'hardware.model-rtl8139' },
      ],
      {
        label: 'hardware.model',
        advanced: true,
        shown: (about) => about.guest?.kind !== 'lxc' && formCardSettings(about) === null,
        suggest: ({ config }) => defaultCardModel(config ?? {}),
      },
    ).default('virtio'),
    firewall: toggle({
      label: 'hardware.firewall',
      help: 'hardware.firewall-why',
      // A card without this option has no firewall; a new card gets one.
      suggest: (about) => {
        const card = formCardSettings(about)
        return card === null || isPveTrue(card.options['firewall'])
      },
    }).optional(),
    connected: toggle({
      label: 'hardware.connected',
      shown: (about) => formCardSettings(about) !== null,
      suggest: (about) => !isPveTrue(formCardSettings(about)?.options['link_down']),
    }).optional(),
    ...cardAddressShape,
    undoIfUnreachable: toggle({
      label: 'reach.option',
      help: 'reach.option-why',
      shown: (about) =>
        about.guest?.state === 'running' && formCardSettings(about) !== null && about.typed['connected'] !== false,
      suggest: () => true,
    }).optional(),
    /** The rate limit; null for none. */
    rate: text({
      pattern: /^\d{1,6}(\.\d{1,3})?$/,
      rule: say('setting.rate-rule'),
      label: 'setting.rate',
      help: 'setting.rate-why',
      advanced: true,
      clears: true,
      suggest: (about) => formCardSettings(about)?.options['rate'] ?? '',
    })
      .nullable()
      .optional(),
    /** null: PVE's default. For a VM, 1 means the MTU of the bridge. */
    mtu: number({
      min: 1,
      max: 65_520,
      label: 'setting.mtu',
      help: 'setting.mtu-why',
      // PVE saves a smaller MTU, but does not start the VM (qemu-server: src/PVE/QemuServer.pm, print_netdevice_full).
      refused: (mtu, { guest }) =>
        mtu !== '' && Number(mtu) < 576 && !(mtu === '1' && guest?.kind === 'qemu')
          ? say('rule.number', { min: 576, max: 65_520 })
          : null,
      advanced: true,
      clears: true,
      suggest: (about) => formCardSettings(about)?.options['mtu'] ?? '',
    })
      .nullable()
      .optional(),
  })
  .refine(hasRequiredAddresses, refinementError(say('rule.cidr')))
type Input = z.infer<typeof Input>

type Own = { key: string | null; dependents: CardDependents | null }
type Readings = ConfigReadings & Own

/** The card whose change is to be undone if the guest becomes unreachable. One that is disconnected is so on purpose. */
function cardToCheck({ nic, undoIfUnreachable }: Input, readings: Readings): string | null {
  if (!undoIfUnreachable || nic === undefined || readings.guest?.status !== 'running') return null
  const isDisconnected = isPveTrue(parseProperty(readings.wanted[nic] ?? '').options['link_down'])
  return isDisconnected || changesNothing(readings) ? null : nic
}

/** Adds a network card, or changes the bridge, VLAN or state of an existing one, whose MAC address is kept. */
export const guestNetwork = defineConfigRunbook<Input, Own>({
  id: 'guest-network',
  privilege: 'VM.Config.Network',
  input: Input,
  form: { title: 'hardware.network' },
  stored: upgradeWithDefaults<Readings>(3, { ...configReadingDefaults, dependents: null }),
  changes: ['addresses'],
  async change(input, config, pve) {
    const key = input.nic ?? freeNetworkSlot(config.taken) ?? null
    if (key === null) return { readings: { key, dependents: null } }
    const line = lineFor(input, key, config.next, config.kind)
    return { set: { [key]: line }, readings: { key, dependents: await readCardDependents(config, { key, line }, pve) } }
  },
  title: ({ nic }) => (nic === undefined ? say('hardware.network-add-title') : say('hardware.network-title', { nic })),
  checks: ({ nic, undoIfUnreachable }, { key, before, dependents, self }) =>
    listChecks(
      key === null && block('slot', say('hardware.no-card')),
      nic !== undefined && before[nic] === null && block('nic', say('hardware.nic-missing', { nic })),
      dependents && cardDependentChecks(dependents),
      undoIfUnreachable && self && warn('own-card', say('reach.self')),
    ),
  steps(input, readings, change, known) {
    const nic = cardToCheck(input, readings)
    return nic === null ? [change] : withReachabilityCheck(change, requireGuest(readings), nic, known)
  },
  automaticRollback: (input, readings) =>
    cardToCheck(input, readings) && !readings.self ? reachabilityRollback : null,
})

function lineFor(
  { bridge, vlan, model, firewall, connected, rate, mtu, ...addresses }: Input,
  key: string,
  config: ConfigValues,
  kind: 'qemu' | 'lxc',
): string {
  const fresh = kind === 'qemu' ? model : `name=eth${key.slice(3)},type=veth,ip=dhcp`
  const before = config[key]
  const options = {
    bridge,
    tag: numberAsOption(vlan ?? null),
    // Settings that are left out do not change.
    ...((firewall !== undefined || before === undefined) && { firewall: firewall === false ? null : '1' }),
    ...(connected !== undefined && { link_down: connected ? null : '1' }),
    rate,
    mtu: numberAsOption(mtu),
  }
  const line = before ?? fresh
  return withProperties(line, {
    ...options,
    ...(kind === 'lxc' && cardAddressOptions(addresses, parseProperty(line).options)),
  })
}

export const guestNetworkRemove = defineConfigRunbook({
  id: 'guest-network-remove',
  privilege: 'VM.Config.Network',
  input: z.object({ vmid: guestField({ fits: ({ template }) => !template }), nic: nicField() }),
  form: { title: 'hardware.network-remove' },
  change: ({ nic }) => ({ remove: [nic] }),
  title: ({ nic }) => say('hardware.network-remove-title', { nic }),
  impact: () => ({ ...noImpact, says: say('hardware.network-gone') }),
})
