import type { Said } from './replies/runs.ts'

/**
 * All errors of Steward's API. The HTTP status, the web texts (`errors:<code>`) and the documentation are derived from
 * this list. `retry` says whether the same request may succeed later.
 */
export const errorCodes = {
  internal: { status: 500, retry: false },
  /** The disk with Steward's own data. */
  'disk-full': { status: 507, retry: true },
  'data-unwritable': { status: 500, retry: false },
  'data-damaged': { status: 500, retry: false },
  'key-missing': { status: 503, retry: true },
  'bad-input': { status: 400, retry: false },
  'not-found': { status: 404, retry: false },
  'signed-out': { status: 401, retry: false },
  'read-only': { status: 403, retry: false },
  forbidden: { status: 403, retry: false },
  'origin-refused': { status: 403, retry: false },
  'too-many-requests': { status: 429, retry: true },
  'too-many-sessions': { status: 429, retry: true },
  'setup-required': { status: 409, retry: false },
  'setup-done': { status: 409, retry: false },
  'setup-code-wrong': { status: 401, retry: false },
  'terminal-code-wrong': { status: 401, retry: false },
  'sign-in-refused': { status: 401, retry: false },
  'second-factor-refused': { status: 401, retry: false },
  'second-factor-unsupported': { status: 401, retry: false },
  'second-factor-expired': { status: 401, retry: false },
  'realm-unsupported': { status: 400, retry: false },
  'openid-expired': { status: 401, retry: false },
  'openid-denied': { status: 401, retry: false },
  'openid-refused': { status: 401, retry: false },
  'openid-away': { status: 502, retry: true },
  'openid-node-away': { status: 502, retry: false },
  'address-invalid': { status: 400, retry: false },
  'address-refused': { status: 400, retry: false },
  'not-proxmox': { status: 502, retry: false },
  'certificate-changed': { status: 502, retry: false },
  /** The same body may be sent again with `proof`. */
  'proof-needed': { status: 403, retry: false },
  'cluster-known': { status: 409, retry: false },
  'cluster-unknown': { status: 404, retry: false },
  'token-refused': { status: 400, retry: false },
  'token-malformed': { status: 400, retry: false },
  'limit-reached': { status: 409, retry: false },
  'demo-keeps-cluster': { status: 409, retry: false },
  'scenario-unknown': { status: 404, retry: false },
  'pve-away': { status: 502, retry: true },
  'pve-timeout': { status: 504, retry: true },
  'pve-node-away': { status: 502, retry: true },
  'pve-refused': { status: 403, retry: false },
  'pve-failed': { status: 502, retry: false },
  'pve-bad-input': { status: 400, retry: false },
  'pve-no-quorum': { status: 409, retry: true },
  'pve-too-old': { status: 501, retry: false },
  'pve-garbled': { status: 502, retry: true },
  'run-unknown': { status: 404, retry: false },
  'run-blocked': { status: 409, retry: false },
  'run-busy': { status: 409, retry: true },
  'run-plan-changed': { status: 409, retry: false },
  'run-not-confirmed': { status: 400, retry: false },
  'run-decision-late': { status: 409, retry: false },
  'draft-changed': { status: 409, retry: false },
  'board-changed': { status: 409, retry: false },
  'channel-unknown': { status: 404, retry: false },
  'channel-unconfirmed': { status: 409, retry: false },
  'channel-away': { status: 502, retry: true },
  'host-key-changed': { status: 409, retry: false },
  frozen: { status: 409, retry: false },
  'pve-resting': { status: 503, retry: true },
} as const satisfies Record<string, { status: number; retry: boolean }>

export type ErrorCode = keyof typeof errorCodes

/** The body of every reply with status >= 400. */
/** Causes that the code of an error does not name. The web app has a text for each. */
export type RefusalKey =
  | 'cluster-name-taken'
  | 'draft-too-large'
  | 'end-in-past'
  | 'field-choice'
  | 'field-missing'
  | 'field-port'
  | 'field-url'
  | 'key-unwritable'
  | 'limit-clusters'
  | 'limit-guests'
  | 'limit-heap'
  | 'nested-run'
  | 'no-address'
  | 'openid-answer'
  | 'out-of-range'
  | 'password-expired'
  | 'schedule-impossible'
  | 'schedule-manual'
  | 'schedule-override'
  | 'schedule-too-far'
  | 'schedule-window'
  | 'too-deep'
  | 'too-large'
  | 'too-many-boards'
  | 'too-many-embeds'
  | 'too-many-targets'
  | 'unknown-name'
  | 'upload-repeated'
  | 'upload-size'

export type ErrorBody = {
  code: ErrorCode
  /** In English, for logs and scripts. The web app shows `code` in the user's language. */
  message: string
  requestId: string
  /** The cause, to be shown in the user's language instead of `code`. */
  reason?: { key: RefusalKey; params?: Record<string, string | number> }
  fields?: Record<string, string>
  /** The same for form fields, to be shown in the user's language. */
  says?: Record<string, Said>
  /** PVE's own message: monospaced, untranslated, untrusted input. */
  pve?: { status: number | null; path: string; message: string }
  /** With `pve-resting`: the node for `askNodeAgain`. */
  node?: string
}
