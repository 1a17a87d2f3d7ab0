import type { GuestRow } from '@steward/contracts'
import { lazy } from 'react'
import { useGuestApplications } from '../../cluster/index.ts'

const ApplicationsSection = lazy(async () => ({
  default: (await import('./ApplicationsSection.tsx')).ApplicationsSection,
}))

export const LazyApplicationsSwitch = lazy(async () => ({
  default: (await import('./ApplicationsSwitch.tsx')).ApplicationsSwitch,
}))

/** Few guests have applications, so only they load the table's code. It suspends meanwhile. */
export function LazyApplicationsSection({ guest }: { guest: GuestRow }) {
  const { status, rows } = useGuestApplications(guest)
  if (!status?.isEnabled && rows.length === 0) return null
  return <ApplicationsSection guest={guest} status={status} rows={rows} />
}
