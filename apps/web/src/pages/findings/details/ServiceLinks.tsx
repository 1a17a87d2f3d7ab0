import type { FindingRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { GuestWebLink } from '../../../addresses/index.ts'
import { useClusterId, useGuests } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'

/** The two ways to look at a service that is down before rebooting its guest. */
export function ServiceLinks({ row }: { row: FindingRow }) {
  const t = useT()
  const cluster = useClusterId()
  const guest = useGuests().rows.find(({ id }) => id === row.subject.id)
  if (!guest) return null
  return (
    <p className="flex flex-wrap items-center gap-x-4 pt-1 text-sm">
      <GuestWebLink guest={guest} variant="accent" />
      <Link {...paths.console(cluster, guest.id)} className="tap link-action">
        {t('actions:console')}
      </Link>
    </p>
  )
}
