import type { GuestRow, NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { guestCountBucketOf, GuestStateText, useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { UntrustedText, Section, sortRows } from '../../ui/index.ts'

const maxShown = 12
const order = ['trouble', 'unknown', 'busy', 'paused', 'stopped', 'off']

/** The guests that the charts do not explain. */
export function NodeGuests({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const source = useGuests()
  const own = useMemo(() => {
    const here = source.rows.filter((guest) => guest.node === node.name && order.includes(guestCountBucketOf(guest)))
    const byName = sortRows(here, (guest) => guest.name ?? guest.id, false)
    return byName.toSorted((a, b) => order.indexOf(guestCountBucketOf(a)) - order.indexOf(guestCountBucketOf(b)))
  }, [source.rows, node.name])
  if (own.length === 0) return null
  return (
    <Section label={t('node:guestsIdle')}>
      <ul className="grid grid-cols-[repeat(auto-fill,minmax(min(20rem,100%),1fr))] gap-x-8 text-sm">
        {own.slice(0, maxShown).map((guest) => (
          <Line key={guest.id} guest={guest} />
        ))}
        {own.length > maxShown && (
          <li className="flex min-h-row items-center border-b border-line">
            <Link {...paths.guests(cluster)} search={{ node: node.name }} className="link">
              {t('node:guestsMore', { count: own.length - maxShown })}
            </Link>
          </li>
        )}
      </ul>
    </Section>
  )
}

function Line({ guest }: { guest: GuestRow }) {
  const cluster = useClusterId()
  return (
    <li className="grid min-h-row grid-cols-[minmax(0,1fr)_auto_minmax(5.5rem,auto)] items-center gap-3 border-b border-line">
      <Link {...paths.guest(cluster, guest.id)} className="link-quiet font-medium">
        <UntrustedText text={guest.name ?? guest.id} max={48} />
      </Link>
      <span className="text-ink-3">{guest.name !== null && guest.id}</span>
      <GuestStateText guest={guest} />
    </li>
  )
}
