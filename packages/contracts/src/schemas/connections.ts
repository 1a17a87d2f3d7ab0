import { z } from 'zod'
import { cluster, emptyResponse, password, realmName, userName, type Routes } from './fields.ts'

export const fingerprint = z.string().regex(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/)
const credentials = z.object({ username: userName, realm: realmName, password, otp: z.string().max(64).optional() })

const proof = z.union([
  z.strictObject({ password, otp: z.string().max(64).optional() }),
  z.strictObject({ code: z.string().min(1).max(64) }),
])

/** Initial setup, and the connections to clusters. */
export const connections = {
  unlockSetup: {
    summary: 'Unlock the initial setup with the code from Steward’s log',
    access: 'public',
    body: z.object({ code: z.string().min(1).max(64) }),
    response: emptyResponse,
  },
  setUpFromBackup: {
    summary:
      'During the initial setup, restore a backup and restart; its URL-encoded password goes into the header x-steward-password',
    access: 'admin',
    rawBody: 'application/octet-stream',
    response: () => z.object({ code: z.string().describe('For `useTerminalCode`, once Steward has restarted.') }),
  },
  probeAddress: {
    summary: 'Fetch the certificate of a PVE node before connecting to it',
    access: 'admin',
    body: z.object({
      address: z.string().min(1).max(255),
      joins: z.boolean().optional().describe('The node is about to join a cluster, so it may already be connected.'),
    }),
    response: (r) => r.ProbeReply,
  },
  createConnection: {
    summary: 'Add a cluster',
    access: 'admin',
    body: z.object({
      host: z.string().min(1).max(253),
      port: z.number().int().min(1).max(65535),
      trust: z.union([z.literal('system'), fingerprint]),
      name: z.string().max(64).optional(),
    }),
    response: (r) => r.Connection,
  },
  listConnections: {
    summary: 'List the connections to clusters',
    access: 'admin',
    response: (r) => z.array(r.Connection),
  },
  updateConnection: {
    summary: 'Rename a cluster or change its addresses',
    access: 'admin',
    params: cluster,
    body: z.object({
      name: z.string().min(1).max(64).optional(),
      endpoints: z
        .array(
          z.object({
            node: z.string().max(63).nullable(),
            host: z.string().min(1).max(253),
            port: z.number().int().min(1).max(65535),
          }),
        )
        .max(64)
        .optional(),
      proof: proof.optional(),
    }),
    response: (r) => r.Connection,
  },
  repinEndpoint: {
    summary: 'Trust the new certificate of a node',
    access: 'admin',
    params: cluster,
    body: z.object({
      host: z.string().min(1).max(253),
      port: z.number().int().min(1).max(65535),
      fingerprint,
      proof: proof.optional(),
    }),
    response: (r) => r.Connection,
  },
  readWithSignIn: {
    summary: 'Read a cluster with each user’s own ticket instead of an API token',
    access: 'admin',
    params: cluster,
    response: (r) => r.Connection,
  },
  planReader: {
    summary: 'List the PVE calls that would create Steward’s API token',
    access: 'admin',
    params: cluster,
    response: (r) => z.array(r.PlannedCall),
  },
  makeReader: {
    summary: 'Create Steward’s API token in PVE',
    access: 'admin',
    params: cluster,
    body: credentials.extend({
      signIn: z
        .boolean()
        .optional()
        .describe('Also signs this browser in with the account, so that the password is needed only once.'),
    }),
    response: (r) => r.CreateReadTokenReply,
  },
  pasteToken: {
    summary: 'Give Steward an existing API token to read with',
    access: 'admin',
    params: cluster,
    body: z.object({ token: z.string().min(1).max(512) }),
    response: (r) => r.PermissionCheck,
  },
  planRemoval: {
    summary: 'List the PVE calls that would remove Steward’s API tokens',
    access: 'admin',
    params: cluster,
    query: z.object({ removeReader: z.enum(['true', 'false']).optional().describe('Also the reading token.') }),
    response: (r) => z.array(r.PlannedCall),
  },
  removeConnection: {
    summary: 'Disconnect a cluster',
    access: 'admin',
    params: cluster,
    body: z.object({
      removeReader: z.boolean(),
      leavesTokens: z
        .boolean()
        .exactOptional()
        .describe('Sends no call to PVE, as for a cluster that no longer exists.'),
    }),
    response: (r) => z.object({ ok: z.boolean(), results: z.array(r.CallResult) }),
  },
} as const satisfies Routes
