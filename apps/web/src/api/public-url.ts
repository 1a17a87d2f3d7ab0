import { useQuery } from '@tanstack/react-query'
import { absoluteUrlOf, isLoopbackOrigin } from './base-path.ts'
import { apiQuery } from './query.ts'
import { useSession } from './use-session.ts'

/** The address at which other devices and programs reach Steward; null if it is unknown. */
export function usePublicUrl(): string | null {
  const isSignedIn = Boolean(useSession()?.session)
  const { data } = useQuery({ ...apiQuery('readOwnAddress'), enabled: isSignedIn })
  return data?.address ?? (isLoopbackOrigin() ? null : absoluteUrlOf(''))
}
