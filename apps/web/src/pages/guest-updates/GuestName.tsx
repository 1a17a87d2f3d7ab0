import { Link } from '@tanstack/react-router'
import { paths } from '../../routes/index.ts'
import { UntrustedText } from '../../ui/index.ts'
import type { GuestLine } from './groups.ts'

export function GuestName({ line: { guest }, cluster }: { line: Pick<GuestLine, 'guest'>; cluster: string }) {
  return (
    <>
      <Link {...paths.guest(cluster, guest.id, 'updates')}>
        <UntrustedText text={guest.name ?? guest.id} max={63} />
      </Link>{' '}
      <span className="text-xs font-normal text-ink-3">{guest.name !== null && guest.id}</span>
    </>
  )
}
