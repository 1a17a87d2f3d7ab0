import type { MissingKey, OwnDataNotices } from './own-data.ts'

/** The user of the session, and their permissions. */
export type Session = {
  /** Full PVE user id, e.g. "lena@pve". */
  user: string
  /**
   * Signed in with a PVE ticket; or a known session whose ticket has expired; or opened with a code from the terminal.
   */
  mode: 'signed-in' | 'known' | 'terminal'
  /** Read-only sessions see the last known data and cannot change anything. */
  readOnly: boolean
  /** Clusters for which this session holds a ticket. */
  clusters: string[]
  /** True if the user may add clusters and read the audit log (Sys.Modify on `/` of the first cluster). */
  admin: boolean
  /** Clusters whose settings the user may change (Sys.Modify on `/` of each). */
  administers: string[]
  /** Clusters in which the user may use guests, but not see the cluster itself (no Sys.Audit anywhere). */
  ownGuests: string[]
  /** Clusters with a guest whose console the user may open. */
  consoles: string[]
  /** Clusters with a node whose shell the user may open. */
  shells: string[]
  /** Private addresses from which files may be downloaded (`STEWARD_PRIVATE_HOSTS`). */
  privateHosts?: string[]
  expiresAt: number
  idleExpiresAt: number
}

/** One device on which this account is signed in. */
export type OwnSession = {
  /** Identifies the session, but does not give access to it. */
  id: string
  current: boolean
  /** Browser and system from the browser's own description; null if it is not recognized. */
  device: string | null
  address: string | null
  createdAt: number
  lastSeenAt: number
  /** Not a browser: the sign-in is kept for this scheduled run. */
  run: number | null
}

export type SetupNode = { address: string; fingerprint: string }

export type SessionState = {
  now: number
  version: string
  /** Set-up that is required before anybody can sign in. */
  setup: 'needed' | 'open' | 'done'
  /** The node that the installer has named; sent only while `setup` is `open`. */
  setupNode?: SetupNode
  session: Session | null
  clusters: ClusterChoice[]
  demo: DemoInfo | null
  /** Number of other sessions of this user, for "sign out everywhere". */
  otherSessions: number
  /** This browser's session was ended because its user signed in too often on other devices. */
  replaced: boolean
  /** Only with a session. */
  ownData?: OwnDataNotices
  /** Only while Steward cannot decrypt its secrets. No other route works then, except `replaceKey`. */
  missingKey?: MissingKey
}

/** The data of a cluster that the sign-in page may show before a sign-in. */
export type ClusterChoice = {
  id: string
  name: string
  reachable: boolean
  reading: ReadingMode | null
  /** Recently added, or redirected to another address by a person: users should know when they sign in. */
  news: ConnectionNews | null
}

export type ConnectionNews = { what: 'added' | 'moved' | 'certificate'; at: number; by: string; address: string }

export const demoTroubles = ['fill-storage', 'hang-shutdown', 'unplug-node'] as const
export type DemoTrouble = (typeof demoTroubles)[number]

export type DemoInfo = {
  scenario: string
  scenarios: string[]
  /** Something can be broken in this scenario. */
  hasTroubles: boolean
  accounts: { username: string; password: string; note: string; totpSecret?: string; recoveryCodes?: string[] }[]
}

/** How Steward reads a cluster. `sign-in`: with each person's own ticket while they are signed in. */
export type ReadingMode = 'sign-in' | 'token'

export type Realm = {
  realm: string
  /** "pam", "pve", "ldap", "ad", "openid" … */
  type: string
  comment: string | null
  isDefault: boolean
  /** Accepts a password. For the type "openid": on its provider's page instead (`startOpenId`). */
  usable: boolean
}

export type SecondFactorMethod = 'totp' | 'recovery' | 'yubico'

export type SignInReply =
  | { kind: 'signed-in'; session: Session }
  | { kind: 'second-factor'; challenge: string; methods: SecondFactorMethod[]; unsupported: string[] }

/** The answer of an OpenID provider, with its own parameter names. */
export type OpenIdAnswer = {
  code?: string | undefined
  state?: string | undefined
  error?: string | undefined
  description?: string | undefined
}
/** `from`: the page that was requested before. */
export type OpenIdReply = { session: Session; cluster: string; from: string | null }
