import { isOn, parseProperty, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook } from '../define-runbook.ts'
import {
  bridge as bridgeField,
  choice,
  guest as guestField,
  nic as nicField,
  number,
  text,
  toggle,
} from '../form/fields.ts'
import { wrong } from '../form/form.ts'
import { configBook, configPermissions, readChange, unreadConfig, type ConfigReadings } from '../guest/config/config.ts'
import { noChange } from '../guest/config/config-change.ts'
import { freeCard, isWindows } from '../guest/config/slots.ts'
import { titleParams } from '../guest/shared/read-guest.ts'
import { say } from '../say.ts'
import { textOf, withProperties } from '../settings/lines.ts'
import { withDefaults } from '../stored-readings.ts'
import { addressParts, addressShape, cardIn, hasItsAddresses } from './card-addresses.ts'

const Input = z
  .object({
    vmid: guestField({ fits: ({ template }) => !template }),
    nic: nicField({ none: 'hardware.new-nic' }).optional(),
    bridge: bridgeField({
      node: ({ guest }) => guest?.node ?? null,
      suggest: (about) => cardIn(about)?.bridge ?? null,
    }),
    vlan: number({
      min: 1,
      max: 4094,
      label: 'hardware.vlan',
      help: 'hardware.vlan-why',
      suggest: (about) => cardIn(about)?.options['tag'] ?? '',
    }).optional(),
    model: choice(
      [
        { value: 'virtio', label: 'hardware.model-virtio' },
        { value: 'e1000', label: 'hardware.model-e1000', help: 'hardware.model-e1000-why' },
        { value: 'rtl8139', label: 'hardware.model-rtl8139' },
      ],
      {
        label: 'hardware.model',
        rare: true,
        shown: (about) => about.guest?.kind !== 'lxc' && cardIn(about) === null,
        suggest: ({ config }) => (isWindows(config?.['ostype'] ?? '') ? 'e1000' : 'virtio'),
      },
    ).default('virtio'),
    firewall: toggle({
      label: 'hardware.firewall',
      help: 'hardware.firewall-why',
      // A card without this option has no firewall; a new card gets one.
      suggest: (about) => {
        const card = cardIn(about)
        return card === null || isOn(card.options['firewall'])
      },
    }).optional(),
    connected: toggle({
      label: 'hardware.connected',
      shown: (about) => cardIn(about) !== null,
      suggest: (about) => !isOn(cardIn(about)?.options['link_down']),
    }).optional(),
    ...addressShape,
    /** The rate limit; null for none. */
    rate: text({
      form: /^\d{1,6}(\.\d{1,3})?$/,
      rule: say('setting.rate-rule'),
      label: 'setting.rate',
      help: 'setting.rate-why',
      rare: true,
      clears: true,
      suggest: (about) => cardIn(about)?.options['rate'] ?? '',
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
      rare: true,
      clears: true,
      suggest: (about) => cardIn(about)?.options['mtu'] ?? '',
    })
      .nullable()
      .optional(),
  })
  .refine(hasItsAddresses, wrong(say('rule.cidr')))
type Wanted = z.infer<typeof Input>
type Readings = ConfigReadings & { key: string | null }
const book = configBook<Wanted>()

/** Adds a network card, or changes the bridge, VLAN or state of an existing one, whose MAC address is kept. */
export const guestNetwork = defineRunbook<Wanted, Readings>({
  ...book,
  id: 'guest-network',
  permissions: [{ privilege: 'VM.Config.Network' }, configPermissions],
  input: Input,
  form: { title: 'hardware.network' },
  async read(input, pve) {
    let key: string | null = null
    const readings = await readChange(
      input.vmid,
      (_, guest, taken, next) => {
        key = input.nic ?? freeCard(taken) ?? null
        return key === null ? noChange : { ...noChange, set: { [key]: lineFor(input, key, next, guest.kind) } }
      },
      pve,
    )
    return { ...readings, key }
  },
  stored: withDefaults(2, unreadConfig),
  title: ({ vmid, nic }, { guest }) =>
    nic === undefined
      ? say('hardware.network-add-title', titleParams(vmid, guest))
      : say('hardware.network-title', { ...titleParams(vmid, guest), nic }),
  checks: (input, readings) => [
    ...book.checks(input, readings),
    ...(readings.guest && readings.key === null ? [block('slot', say('hardware.no-card'))] : []),
    ...(input.nic !== undefined && readings.guest && readings.before[input.nic] === null
      ? [block('nic', say('hardware.nic-missing', { nic: input.nic }))]
      : []),
  ],
})

function lineFor(
  { bridge, vlan, model, firewall, connected, rate, mtu, ...addresses }: Wanted,
  key: string,
  config: ConfigValues,
  kind: 'qemu' | 'lxc',
): string {
  const fresh = kind === 'qemu' ? model : `name=eth${key.slice(3)},type=veth,ip=dhcp`
  const before = config[key]
  const options = {
    bridge,
    tag: vlan === undefined ? null : String(vlan),
    // Settings that are left out do not change.
    ...((firewall !== undefined || before === undefined) && { firewall: firewall === false ? null : '1' }),
    ...(connected !== undefined && { link_down: connected ? null : '1' }),
    rate,
    mtu: textOf(mtu),
  }
  const line = before ?? fresh
  return withProperties(line, {
    ...options,
    ...(kind === 'lxc' && addressParts(addresses, parseProperty(line).options)),
  })
}

const RemoveInput = z.object({ vmid: guestField({ fits: ({ template }) => !template }), nic: nicField() })
type Removing = z.infer<typeof RemoveInput>
const removeBook = configBook<Removing>()

export const guestNetworkRemove = defineRunbook<Removing, ConfigReadings>({
  ...removeBook,
  id: 'guest-network-remove',
  permissions: [{ privilege: 'VM.Config.Network' }, configPermissions],
  input: RemoveInput,
  form: { title: 'hardware.network-remove' },
  read: ({ vmid, nic }, pve) => readChange(vmid, () => ({ ...noChange, remove: [nic] }), pve),
  stored: withDefaults(2, unreadConfig),
  title: ({ vmid, nic }, { guest }) => say('hardware.network-remove-title', { ...titleParams(vmid, guest), nic }),
  impact: () => ({ downtime: 'none', data: 'none', says: say('hardware.network-gone') }),
})
