import type { GuestRow } from '@steward/contracts'
import { useMemo } from 'react'
import { type Network, readNetworks } from '../../../guest-config/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { type Column, DataTable, Quote, Section } from '../../../ui/index.ts'
import { Addresses } from './Addresses.tsx'
import { auditRight, PvePart } from '../../../facts/index.ts'
import { AddButton, CardActs } from './HardwareActs.tsx'
import { actsColumn, rawColumn } from './hardware-columns.tsx'
import { useGuestConfig } from './use-guest.ts'

export function NetworksSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const config = useGuestConfig(guest)
  const columns = useMemo(() => toColumns(t, guest), [t, guest])
  return (
    <Section label={t('guest:networks')}>
      <PvePart query={config} right={auditRight(guest.id)}>
        {(data) => {
          const networks = readNetworks(data, guest.kind)
          if (networks.length === 0) return <p className="text-sm text-ink-2">{t('guest:noNetworks')}</p>
          return <DataTable label={t('guest:networks')} columns={columns} rows={networks} keyOf={({ slot }) => slot} />
        }}
      </PvePart>
      <AddButton guest={guest} what="nic-add" />
      <Addresses guest={guest} />
    </Section>
  )
}

function toColumns(t: T, guest: GuestRow): Column<Network>[] {
  return [
    {
      id: 'slot',
      head: t('guest:networks'),
      width: '7rem',
      cell: ({ slot, name }) => (name === null ? slot : <Quote text={`${slot} · ${name}`} max={40} />),
    },
    {
      id: 'bridge',
      head: t('guest:bridge'),
      onPhone: 'beside',
      width: '8rem',
      cell: ({ bridge }) => <Quote text={bridge ?? t('guest:noBridge')} max={40} />,
    },
    {
      id: 'mac',
      head: t('guest:mac'),
      onPhone: 'never',
      width: '11rem',
      cell: ({ mac }) => (mac === null ? <span className="text-ink-3">–</span> : <Quote text={mac} max={20} mono />),
    },
    {
      id: 'options',
      head: t('guest:netOptions'),
      onPhone: 'below',
      cell: (network) => <Quote text={sayOptions(network, t)} max={300} />,
    },
    rawColumn,
    actsColumn((card) => <CardActs guest={guest} card={card} />),
  ]
}

function sayOptions(network: Network, t: T): string {
  const { model, vlan, firewall, linkDown, rate, mtu, addresses } = network
  const parts = [
    model,
    vlan === null ? null : t('guest:vlan', { tag: vlan }),
    firewall ? t('guest:firewall') : null,
    linkDown ? t('guest:linkDown') : null,
    rate === null ? null : t('guest:rate', { rate }),
    mtu === null ? null : mtu === '1' ? t('guest:mtuOfBridge') : t('guest:mtu', { mtu }),
    ...addresses,
  ]
  return parts.filter((part) => part !== null).join(t('comma'))
}
