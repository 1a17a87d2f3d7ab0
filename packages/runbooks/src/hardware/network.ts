import { isPveTrue, parseProperty, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, noImpact } from '../define-runbook.ts'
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
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { freeNetworkSlot, isWindows } from '../guest/config/slots.ts'
import { say } from '../say.ts'
import { numberAsOption, withProperties } from '../guest/config/lines.ts'
import { cardAddressOptions, cardAddressShape, formCardSettings, hasRequiredAddresses } from './card-addresses.ts'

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
      suggest: (about) => formCardSettings(about)?.options['tag'] ?? '',
    }).optional(),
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
        suggest: ({ config }) => (isWindows(config?.['ostype'] ?? '') ? 'e1000' : 'virtio'),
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

/** Adds a network card, or changes the bridge, VLAN or state of an existing one, whose MAC address is kept. */
export const guestNetwork = defineConfigRunbook({
  id: 'guest-network',
  privilege: 'VM.Config.Network',
  input: Input,
  form: { title: 'hardware.network' },
  change(input, { kind, next, taken }) {
    const key = input.nic ?? freeNetworkSlot(taken) ?? null
    return { set: key === null ? {} : { [key]: lineFor(input, key, next, kind) }, readings: { key } }
  },
  title: ({ nic }) => (nic === undefined ? say('hardware.network-add-title') : say('hardware.network-title', { nic })),
  checks: ({ nic }, { key, before }) =>
    listChecks(
      key === null && block('slot', say('hardware.no-card')),
      nic !== undefined && before[nic] === null && block('nic', say('hardware.nic-missing', { nic })),
    ),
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
    tag: vlan === undefined ? null : String(vlan),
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
