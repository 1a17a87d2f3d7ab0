export {
  api,
  ApiError,
  buildPath,
  setEmbedKey,
  setReasonStringsLoader,
  onSignedOut,
  sendApiRequest,
  sendFile,
  toApiError,
} from './client.ts'
export { serverNow, useTimeDerivedValue, useNow } from './clock.ts'
export { lastReadOf } from './last-read.ts'
export { useHasReconnected, useLiveStream, useStreamState } from './live.ts'
export { usePublicUrl } from './public-url.ts'
export { absoluteUrlOf, isLoopbackOrigin, basePath, currentAppPath } from './base-path.ts'
export { onBackForwardCache } from './back-forward-cache.ts'
export { pveQuery, retriesIfPaused } from './pve.ts'
export { invalidate, loadOfflineCache, apiQuery, queryClient } from './query.ts'
export { readSession } from './read-session.ts'
export { markUnsavedInput, handlePageChange } from './reload-after-update.ts'
export { openSignInDialog, useSignInRequest } from './sign-in-dialog.ts'
export { useCrossTabSignIn } from './cross-tab-sign-in.ts'
export {
  signOutAndClear,
  refreshSession,
  resumeAfterSignIn,
  useIsClusterAdmin,
  useSeesOnlyOwnGuests,
  useIsTerminalCodeSession,
  useMayOpenConsole,
  useSession,
} from './use-session.ts'
export { useSubmit } from './use-submit.ts'
export { usePageRunbook } from './use-page-runbook.ts'
