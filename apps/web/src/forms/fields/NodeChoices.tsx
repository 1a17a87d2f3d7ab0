import type { GuestRow } from '@steward/contracts'
import { isLocalOnly, type DownloadableTemplate } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { ChoiceField, type ChoiceProps } from './ChoiceField.tsx'
import { diskOptions } from './choices.ts'
import { useNetwork } from './NetworkFields.tsx'
import { useDevices } from './use-devices.ts'

/** A node that did not respond in time is asked again. */
const refetchInterval = ({ state }: { state: { status: string } }) => (state.status === 'error' ? 5_000 : false)
const unreadOf = ({ status, fetchStatus }: { status: string; fetchStatus: string }): ChoiceProps['unread'] =>
  status === 'error' ? 'failedTitle' : status === 'pending' && fetchStatus !== 'idle' ? 'asking' : undefined

/** The bridges and VNets of the chosen node. */
export function BridgeField({ node, ...rest }: Omit<ChoiceProps, 'options'> & { node: string | null }) {
  const cluster = useClusterId()
  const query = useQuery({
    ...pveQuery(cluster, 'nodeNetwork', { node: node ?? '' }, { type: 'any_bridge' }),
    enabled: node !== null,
    refetchInterval,
  })
  const bridges = (query.data?.data ?? []).toSorted(
    (a, b) =>
      Number(a.type === 'vnet') - Number(b.type === 'vnet') || a.iface.localeCompare(b.iface, 'en', { numeric: true }),
  )
  return (
    <ChoiceField
      {...rest}
      unread={unreadOf(query)}
      options={bridges.map(({ iface, type }) => ({ value: iface, label: type === 'vnet' ? `${iface} · VNet` : iface }))}
    />
  )
}

/** Interfaces that can carry a VLAN. */
export function InterfaceField({ node, ...rest }: Omit<ChoiceProps, 'options'> & { node: string | null }) {
  const query = useNetwork(node)
  const fitting = (query.data?.data ?? []).filter(({ type }) => type === 'eth' || type === 'bond' || type === 'bridge')
  return (
    <ChoiceField
      {...rest}
      unread={unreadOf(query)}
      options={fitting.map(({ iface }) => ({ value: iface, label: sanitizeInlineName(iface, 40) }))}
    />
  )
}

/**
 * Chooses a device to pass through. Resource mappings come first, because they need only a permission, not root@pam.
 */
export function DeviceField({ node, ...rest }: Omit<ChoiceProps, 'options'> & { node: string | null }) {
  const t = useT()
  const { devices, isPending } = useDevices(node)
  const options = devices.map(({ id, kind, name, nodes }) => ({
    value: id,
    label: `${kind.toUpperCase()} · ${sanitizeInlineName(name, 70)}${nodes ? ` · ${t('run:mapping')}` : ''}`,
  }))
  return <ChoiceField {...rest} unread={isPending ? 'asking' : undefined} options={options} />
}

/** Chooses a downloadable container template: plain systems first, then third-party appliances. */
export function ListedTemplateField({ node, ...rest }: Omit<ChoiceProps, 'options'> & { node: string | null }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery({
    ...pveQuery(cluster, 'nodeTemplates', { node: node ?? '' }),
    enabled: node !== null,
  })
  const isSystem = ({ section }: DownloadableTemplate) => section === 'system'
  const rows = (query.data?.data ?? []).toSorted(
    (a, b) => Number(isSystem(b)) - Number(isSystem(a)) || a.template.localeCompare(b.template),
  )
  const options = rows.map(({ template, headline = '' }) => ({
    value: template,
    label: `${sanitizeInlineName(template.replace(/(_amd64)?\.tar\.\w+$/, ''), 60)} · ${sanitizeInlineName(headline, 60)}`,
  }))
  return (
    <>
      <ChoiceField {...rest} unread={unreadOf(query)} options={options} />
      {query.data && rows.length === 0 && <p className="text-xs text-ink-3">{t('run:noTemplates')}</p>}
    </>
  )
}

/**
 * Chooses one of a node's addresses. The one with a gateway comes first, because other nodes can most likely reach it.
 */
export function OwnAddressField({ node, ...rest }: Omit<ChoiceProps, 'options'> & { node: string | null }) {
  const cluster = useClusterId()
  const query = useQuery({
    ...pveQuery(cluster, 'nodeNetwork', { node: node ?? '' }),
    enabled: node !== null,
    refetchInterval,
  })
  const rows = (query.data?.data ?? []).toSorted((a, b) => Number('gateway' in b) - Number('gateway' in a))
  const options = rows.flatMap(({ iface, cidr, cidr6 }) =>
    [cidr, cidr6].flatMap((text) => {
      const value = text?.split('/')[0]
      return value === undefined || isLocalOnly(value) ? [] : [{ value, label: `${value} · ${iface}` }]
    }),
  )
  return <ChoiceField {...rest} unread={unreadOf(query)} options={options} />
}

/** Chooses a disk of a guest other than the form's own. */
export function DiskField({ owner, ...rest }: Omit<ChoiceProps, 'options'> & { owner: GuestRow | null }) {
  const cluster = useClusterId()
  const { node = '', kind = 'qemu', vmid = 0 } = owner ?? {}
  const query = useQuery({
    ...pveQuery(cluster, 'guestConfig', { node, kind, vmid }),
    enabled: owner !== null,
    refetchInterval,
  })
  return (
    <ChoiceField {...rest} unread={unreadOf(query)} options={owner && query.data ? diskOptions(query.data.data) : []} />
  )
}
