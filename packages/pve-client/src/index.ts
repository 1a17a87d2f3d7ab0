export { createApi, type CallOptions, type PveApi, type PveReply, type RawCall } from './api.ts'
export type { PveAuth, TicketAuth } from './auth.ts'
export { pveCalls, type CallArgs, type CallName, type CallReply } from '@steward/pve-format/api'
export { isNonPublicAddress, normalizeFingerprint, parseHostAndPort, type PveEndpoint } from './endpoint.ts'
export { PveError, unresolvedNodeName, type PveErrorKind } from './errors.ts'
export { defaultTimeouts, type Timeouts } from './http-request.ts'
export {
  createTransport,
  noEndpoint,
  type EndpointHealth,
  type PveTransport,
  type RequestRecord,
  type TransportOptions,
} from './transport.ts'
export type { TransportReply, TransportRequest } from './transport-request.ts'
export { probeCertificate, type ProbedCertificate } from './certificate.ts'
export {
  answerTfa,
  finishOpenIdSignIn,
  startOpenIdSignIn,
  renewTicket,
  signIn,
  type SignInOptions,
  type TfaMethod,
  type TfaRequired,
  type TicketResult,
} from './sign-in.ts'
export { parseTaskResult, waitForTask, type TaskResult, type WaitOptions } from './tasks.ts'
export { uploadFile, type Upload } from './upload.ts'
export { pveValidationMethods } from './pve-validation-methods.ts'
export { versionDifferences, type VersionDifference } from './versions.ts'
export { sanitizeText } from './sanitize.ts'
export { ConnectFailure, guardedLookup } from './connector.ts'
export { downloadBackupFile } from './download.ts'
export { readPath } from './read-path.ts'
