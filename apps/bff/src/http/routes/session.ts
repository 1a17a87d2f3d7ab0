import { openIdReturnPath, type SessionState, type SignInReply } from '@steward/contracts'
import type { Config } from '../../config.ts'
import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { Demo } from '../../demo/demo.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { EventStreamHub } from '../../clusters/live/hub.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { createSignInRateLimiter } from '../../users/sessions/address-limit.ts'
import type { LiveSession } from '../../users/sessions/live-session.ts'
import type { SessionOpener } from './open-session.ts'
import { openIdSignInTtlMs, type OpenIdService } from '../../users/sessions/openid.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import type { SetupGate, ReadOnlyAccessCode } from '../../users/sessions/setup-gate.ts'
import type { SignInOutcome, SignInService } from '../../users/sessions/sign-in.ts'
import { version } from '../../version.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { BaseUrlOf } from '../plugins/base-path.ts'
import type { Cookies } from '../plugins/cookies.ts'
import type { RequestAuth } from './auth.ts'
import { readOpenIdAnswer } from './openid.ts'
import type { HandlerContext, Handlers } from './register-handlers.ts'
import type { Revocation } from '../../users/access/revocation.ts'

type Deps = {
  config: Pick<Config, 'setupNode'>
  clock: Clock
  openSession: SessionOpener
  registry: ClusterRegistry
  sessions: Sessions
  revocation: Revocation
  signIn: SignInService
  openId: OpenIdService
  addressOf: BaseUrlOf
  setupGate: SetupGate
  accessCode: ReadOnlyAccessCode
  cookies: Cookies
  requestAuth: RequestAuth
  demo: Demo | null
  hub: EventStreamHub
  ownData: Pick<OwnDataServices, 'notices'>
}
type Names =
  | 'readSession'
  | 'listRealms'
  | 'signIn'
  | 'answerSecondFactor'
  | 'startOpenId'
  | 'finishOpenId'
  | 'useTerminalCode'
  | 'signOut'
  | 'signOutEverywhere'
  | 'listSessions'
  | 'endSession'
  | 'unlockSetup'

/** A session's public ID: a prefix of its hash, which cannot be used to sign in. */
const shortId = ({ idHash }: LiveSession) => idHash.slice(0, 16)

export function sessionHandlers(deps: Deps): Pick<Handlers, Names> {
  const { registry, sessions, cookies, requestAuth, setupGate, openSession: open } = deps
  const limited = createSignInRateLimiter(deps.clock)

  const conclude = async (outcome: SignInOutcome, context: HandlerContext): Promise<SignInReply> =>
    outcome.kind === 'ticket' ? { kind: 'signed-in', session: await open(outcome.holder, context) } : outcome

  return {
    readSession(_args, { request }): SessionState {
      const session = requestAuth.session(request)
      const isOpen = setupGate.isOpenFor(cookies.setup(request))
      return {
        now: unixSeconds(deps.clock),
        version,
        setup: setupGate.needed() ? (isOpen ? 'open' : 'needed') : 'done',
        ...(isOpen && deps.config.setupNode && { setupNode: deps.config.setupNode }),
        session: session ? requestAuth.facts(session) : null,
        clusters: registry.choices(),
        demo: deps.demo?.info() ?? null,
        otherSessions: session ? sessions.others(session).length : 0,
        replaced: session === null && sessions.wasReplaced(cookies.session(request)),
        ...(session && { ownData: deps.ownData.notices() }),
      }
    },
    listRealms: ({ params }) => deps.signIn.realms(registry.get(params.cluster)),
    signIn: async ({ body }, context) =>
      conclude(
        await limited(context.request.ip, async () =>
          deps.signIn.start(registry.get(body.cluster), body, context.request.ip),
        ),
        context,
      ),
    answerSecondFactor: async ({ body }, context) =>
      conclude(
        await limited(context.request.ip, () =>
          deps.signIn.answer(body.challenge, body.method, body.response, context.request.ip),
        ),
        context,
      ),
    async useTerminalCode({ body }, context) {
      if (setupGate.needed()) throw new AppError('setup-required', 'Steward is not set up yet.')
      deps.accessCode.use(body.code)
      return { kind: 'signed-in', session: await open(null, context) }
    },
    async startOpenId({ body: { cluster, realm, from = null } }, { request, reply }) {
      const redirectUrl = `${deps.addressOf(request)}${openIdReturnPath}`
      const { id, url } = await deps.openId.begin(registry.get(cluster), { realm, redirectUrl, from })
      cookies.setOpenId(reply, id, openIdSignInTtlMs / 1000)
      return { url }
    },
    async finishOpenId({ body }, context) {
      const id = cookies.openId(context.request)
      cookies.clearOpenId(context.reply)
      const { holder, from } = await limited(context.request.ip, async () =>
        deps.openId.finish(id, readOpenIdAnswer(body.answer)),
      )
      return { session: await open(holder, context), cluster: holder.cluster, from }
    },
    async signOut(_args, { request, reply }) {
      const session = requestAuth.session(request)
      if (session) await sessions.end(session)
      cookies.clearSession(reply)
      return { ok: true }
    },
    async signOutEverywhere(_args, { request, reply }) {
      const session = requestAuth.require(request)
      for (const holder of session.holders.values()) await deps.revocation.endAccess(holder, 'signed-out')
      await sessions.end(session)
      cookies.clearSession(reply)
      return { ok: true }
    },
    listSessions(_args, { request }) {
      const session = requestAuth.require(request)
      return [session, ...sessions.others(session)].map((other) => ({
        id: shortId(other),
        current: other === session,
        ...other.place,
        createdAt: Math.floor(other.createdAtMs / 1000),
        lastSeenAt: Math.floor(other.lastSeenAtMs / 1000),
        run: other.run,
      }))
    },
    async endSession({ body }, { request }) {
      const ended = sessions.others(requestAuth.require(request)).find((session) => shortId(session) === body.id)
      if (ended) await sessions.end(ended)
      return { ok: true }
    },
    unlockSetup({ body }, { reply }) {
      cookies.setSetup(reply, setupGate.unlock(body.code))
      return { ok: true }
    },
  }
}
