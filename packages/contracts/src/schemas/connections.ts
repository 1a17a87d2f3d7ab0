import { z } from 'zod'
import type { Connection, MakeReaderReply, PermissionCheck, PlannedCall, ProbeReply } from '../index.ts'
import { cluster, nothing, password, realmName, reply, userName, type Routes } from './fields.ts'

const fingerprint = z.string().regex(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/)
const credentials = z.object({ username: userName, realm: realmName, password, otp: z.string().max(64).optional() })

const proof = z.union([
  z.strictObject({ password, otp: z.string().max(64).optional() }),
  z.strictObject({ code: z.string().min(1).max(64) }),
])

/** First start, and the connections to clusters. */
export const connections = {
  unlockSetup: { body: z.object({ code: z.string().min(1).max(64) }), response: nothing },
  probeAddress: {
    /** `joins`: the node will join the cluster, so it may already be connected. */
    body: z.object({ address: z.string().min(1).max(255), joins: z.boolean().optional() }),
    response: reply<ProbeReply>(),
  },
  createConnection: {
    body: z.object({
      host: z.string().min(1).max(253),
      port: z.number().int().min(1).max(65535),
      trust: z.union([z.literal('system'), fingerprint]),
      name: z.string().max(64).optional(),
    }),
    response: reply<Connection>(),
  },
  listConnections: { response: reply<Connection[]>() },
  updateConnection: {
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
    response: reply<Connection>(),
  },
  repinEndpoint: {
    params: cluster,
    body: z.object({
      host: z.string().min(1).max(253),
      port: z.number().int().min(1).max(65535),
      fingerprint,
      proof: proof.optional(),
    }),
    response: reply<Connection>(),
  },
  readWithSignIn: { params: cluster, response: reply<Connection>() },
  planReader: { params: cluster, response: reply<PlannedCall[]>() },
  makeReader: {
    params: cluster,
    /** `signIn`: also signs this browser in with the account, so that its password is asked only once. */
    body: credentials.extend({ signIn: z.boolean().optional() }),
    response: reply<MakeReaderReply>(),
  },
  pasteToken: {
    params: cluster,
    body: z.object({ token: z.string().min(1).max(512) }),
    response: reply<PermissionCheck>(),
  },
  planRemoval: { params: cluster, response: reply<PlannedCall[]>() },
  removeConnection: {
    params: cluster,
    body: z.object({ removeReader: z.boolean() }),
    response: reply<{ ok: boolean; results: MakeReaderReply['results'] }>(),
  },
} as const satisfies Routes
