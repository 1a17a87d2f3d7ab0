import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { UntrustedText } from '../ui/index.ts'
import { useClusterId } from './cluster-context.ts'

const maxShown = 24

/** Guest names as links. A long list is collapsed. */
export function GuestLinks({ guests }: { guests: readonly Pick<GuestRow, 'id' | 'name'>[] }) {
  const t = useT()
  const cluster = useClusterId()
  const [all, setAll] = useState(false)
  const shown = all ? guests : guests.slice(0, maxShown)
  return (
    <span className="flex flex-wrap gap-x-3.5 gap-y-0.5 text-sm font-normal">
      {shown.map(({ id, name }) => (
        <Link key={id} {...paths.guest(cluster, id)} className="link-quiet py-0.5" data-apart>
          <UntrustedText text={name ?? id} max={63} />
        </Link>
      ))}
      {shown.length < guests.length && (
        <button type="button" className="link-action" onClick={() => setAll(true)}>
          {t('andMore', { count: guests.length - shown.length })}
        </button>
      )}
    </span>
  )
}
