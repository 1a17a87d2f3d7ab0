import { z } from 'zod'
import { cluster, clusterId, emptyResponse, password, realmName, userName, type Routes } from './fields.ts'

/** Signing in, and the sessions of a user. */
export const session = {
  readSession: {
    summary: 'Read the current session, the setup state and the clusters to sign in to',
    access: 'public',
    response: (r) => r.SessionState,
  },
  listRealms: {
    summary: 'List the realms that users can sign in to',
    access: 'public',
    params: cluster,
    response: (r) => z.array(r.Realm),
  },
  signIn: {
    summary: 'Sign in with a PVE user name and password',
    access: 'public',
    body: z.object({ cluster: clusterId, username: userName, realm: realmName, password }),
    response: (r) => r.SignInReply,
  },
  answerSecondFactor: {
    summary: 'Complete a sign-in with a second factor',
    access: 'public',
    body: z.object({
      challenge: z.string().max(128),
      method: z.enum(['totp', 'recovery', 'yubico']),
      response: z.string().min(1).max(128),
    }),
    response: (r) => r.SignInReply,
  },
  startOpenId: {
    summary: 'Start an OpenID sign-in and get the provider’s URL',
    access: 'public',
    body: z.object({ cluster: clusterId, realm: realmName, from: z.string().max(2000).optional() }),
    response: () => z.object({ url: z.string() }),
  },
  finishOpenId: {
    summary: 'Complete an OpenID sign-in',
    access: 'public',
    body: z.object({ answer: z.string().min(1).max(8000) }),
    response: (r) => r.OpenIdReply,
  },
  useTerminalCode: {
    summary: 'Open a read-only session with a code from the terminal',
    access: 'public',
    body: z.object({ code: z.string().min(1).max(64) }),
    response: (r) => r.SignInReply,
  },
  signOut: {
    summary: 'End the current session, if there is one',
    access: 'public',
    response: emptyResponse,
  },
  signOutEverywhere: {
    summary: 'End all of the user’s sessions',
    access: 'session',
    response: emptyResponse,
  },
  listSessions: {
    summary: 'List the user’s sessions',
    access: 'session',
    response: (r) => z.array(r.OwnSession),
  },
  endSession: {
    summary: 'End another of the user’s sessions',
    access: 'session',
    body: z.object({ id: z.string().regex(/^[0-9a-f]{16}$/) }),
    response: emptyResponse,
  },
} as const satisfies Routes
