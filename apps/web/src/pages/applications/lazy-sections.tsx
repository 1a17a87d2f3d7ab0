import type { GuestRow } from '@steward/contracts'
import { lazy, Suspense } from 'react'
import { useGuestApplications } from '../../cluster/index.ts'
import { Loading } from '../../ui/index.ts'

const ApplicationsSection = lazy(async () => ({
  default: (await import('./ApplicationsSection.tsx')).ApplicationsSection,
}))

export const LazyApplicationsSwitch = lazy(async () => ({
  default: (await import('./ApplicationsSwitch.tsx')).ApplicationsSwitch,
}))

/** Few guests have applications, so only they load the table's code. */
export function LazyApplicationsSection({ guest }: { guest: GuestRow }) {
  const { status, rows } = useGuestApplications(guest)
  if (!status?.isEnabled && rows.length === 0) return null
  return (
    <Suspense fallback={<Loading rows={rows.length + 1} />}>
      <ApplicationsSection guest={guest} status={status} rows={rows} />
    </Suspense>
  )
}
