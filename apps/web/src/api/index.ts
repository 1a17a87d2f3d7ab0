export { api, ApiError, bringBoardKey, loadReasonsWith, onSignedOut, send, sendFile, toApiError } from './client.ts'
export { serverNow, useAsTimeGoes, useNow } from './clock.ts'
export { lastReadOf } from './last-read.ts'
export { useHasReconnected, useLiveStream, useStreamState } from './live.ts'
export { useOwnAddress } from './own-address.ts'
export { fullAddress, isThisMachine, ownPath, currentAppPath } from './own-path.ts'
export { followPage } from './page-cache.ts'
export { pve, retriesIfPaused } from './pve.ts'
export { invalidate, lastKnown, q, queryClient } from './query.ts'
export { readSession } from './read-session.ts'
export { noteInput, notePageChange } from './reload-after-update.ts'
export { signInHere, useSignInRequest } from './sign-in-here.ts'
export { useSignInElsewhere } from './sign-in-elsewhere.ts'
export {
  leave,
  refreshSession,
  resumeAfterSignIn,
  useAdministers,
  useHasOwnGuests,
  useIsTerminal,
  useMayOpen,
  useSession,
} from './use-session.ts'
export { useSubmit } from './use-submit.ts'
