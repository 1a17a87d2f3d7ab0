import { z } from 'zod'
import { MissingKey, OwnDataNotices } from './own-data.ts'

export const Session = z
  .object({
    user: z.string().describe('Full PVE user id, e.g. "lena@pve".'),
    mode: z
      .enum(['signed-in', 'known', 'terminal'])
      .describe(
        '`signed-in`: the session has a PVE ticket. `known`: its ticket has expired. `terminal`: it was opened ' +
          'with a code from the terminal.',
      ),
    readOnly: z.boolean().describe('Read-only sessions see the last known data and cannot change anything.'),
    clusters: z.array(z.string()).describe('Clusters for which this session holds a ticket.'),
    admin: z
      .boolean()
      .describe('True if the user may add clusters and read the audit log (Sys.Modify on `/` of the first cluster).'),
    administers: z
      .array(z.string())
      .describe('Clusters whose settings the user may change (Sys.Modify on `/` of each).'),
    ownGuests: z
      .array(z.string())
      .describe('Clusters in which the user may use guests, but not see the cluster itself (no Sys.Audit anywhere).'),
    consoles: z.array(z.string()).describe('Clusters with a guest whose console the user may open.'),
    shells: z.array(z.string()).describe('Clusters with a node whose shell the user may open.'),
    privateHosts: z
      .array(z.string())
      .exactOptional()
      .describe('Private addresses from which files may be downloaded (`STEWARD_PRIVATE_HOSTS`).'),
    expiresAt: z.number(),
    idleExpiresAt: z.number(),
  })
  .describe('The signed-in user and their permissions.')
export type Session = z.infer<typeof Session>

export const OwnSession = z
  .object({
    id: z.string().describe('Identifies the session, but does not give access to it.'),
    current: z.boolean(),
    device: z
      .string()
      .nullable()
      .describe('The browser and operating system, from the user agent; null if not recognized.'),
    address: z.string().nullable(),
    createdAt: z.number(),
    lastSeenAt: z.number(),
    run: z.int().nullable().describe('The ID of the scheduled run for which this sign-in is kept; null for a browser.'),
  })
  .describe('One device on which this account is signed in.')
export type OwnSession = z.infer<typeof OwnSession>

export const SetupNode = z.object({ address: z.string(), fingerprint: z.string() })
export type SetupNode = z.infer<typeof SetupNode>

export const ReadingMode = z
  .enum(['sign-in', 'token'])
  .describe("How Steward reads a cluster. `sign-in`: with each user's own ticket, while they are signed in.")
export type ReadingMode = z.infer<typeof ReadingMode>

export const RecentConnectionChange = z.object({
  what: z.enum(['added', 'moved', 'certificate']),
  at: z.number(),
  by: z.string(),
  address: z.string(),
})
export type RecentConnectionChange = z.infer<typeof RecentConnectionChange>

export const ClusterChoice = z
  .object({
    id: z.string(),
    name: z.string(),
    reachable: z.boolean(),
    reading: ReadingMode.nullable(),
    isReinstalled: z
      .literal(true)
      .exactOptional()
      .describe('A single node with a new installation of PVE, which has to be connected again.'),
    news: RecentConnectionChange.nullable().describe(
      'Set if the cluster was recently added or pointed at another address, which users should know before they ' +
        'enter a password.',
    ),
  })
  .describe('What the sign-in page may show about a cluster before anyone has signed in.')
export type ClusterChoice = z.infer<typeof ClusterChoice>

export const DemoInfo = z.object({
  scenario: z.string(),
  scenarios: z.array(z.string()),
  hasTroubles: z.boolean().describe('Whether faults can be injected in this scenario.'),
  accounts: z.array(
    z.object({
      username: z.string(),
      password: z.string(),
      note: z.string(),
      totpSecret: z.string().exactOptional(),
      recoveryCodes: z.array(z.string()).exactOptional(),
    }),
  ),
})
export type DemoInfo = z.infer<typeof DemoInfo>

export const SessionState = z.object({
  now: z.number(),
  version: z.string(),
  setup: z
    .enum(['needed', 'open', 'done'])
    .describe('The state of the initial setup, which must be done before anyone can sign in.'),
  setupNode: SetupNode.exactOptional().describe(
    'The node that the installer specified; sent only while `setup` is `open`.',
  ),
  session: Session.nullable(),
  clusters: z.array(ClusterChoice),
  demo: DemoInfo.nullable(),
  otherSessions: z.int().describe('Number of other sessions of this user, for "sign out everywhere".'),
  replaced: z
    .boolean()
    .describe("This browser's session was ended because its user signed in on too many other devices."),
  ownData: OwnDataNotices.exactOptional().describe('Present only with a session.'),
  missingKey: MissingKey.exactOptional().describe(
    'Present only while Steward cannot decrypt its secrets. No other route works then, except `replaceKey`.',
  ),
})
export type SessionState = z.infer<typeof SessionState>

export const Realm = z.object({
  realm: z.string(),
  type: z.string().describe('"pam", "pve", "ldap", "ad", "openid" …'),
  comment: z.string().nullable(),
  isDefault: z.boolean(),
  usable: z
    .boolean()
    .describe(
      'Whether users can sign in to this realm: with a password or, for the type "openid", on the provider\'s ' +
        'page (`startOpenId`).',
    ),
})
export type Realm = z.infer<typeof Realm>

export const SecondFactorMethod = z.enum(['totp', 'recovery', 'yubico'])
export type SecondFactorMethod = z.infer<typeof SecondFactorMethod>

export const SignInReply = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('signed-in'), session: Session }),
  z.object({
    kind: z.literal('second-factor'),
    challenge: z.string(),
    methods: z.array(SecondFactorMethod),
    unsupported: z.array(z.string()),
  }),
])
export type SignInReply = z.infer<typeof SignInReply>

export const OpenIdReply = z
  .object({ session: Session, cluster: z.string(), from: z.string().nullable() })
  .describe('The result of an OpenID sign-in. `from`: the page that the user originally requested.')
export type OpenIdReply = z.infer<typeof OpenIdReply>

export const OkReply = z
  .object({ ok: z.literal(true) })
  .describe('The request succeeded, and there is nothing more to report.')
export type OkReply = z.infer<typeof OkReply>
