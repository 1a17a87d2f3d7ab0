import type { FastifyRequest } from 'fastify'
import type { Runs } from '../../wiring/run-services.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import { signedInActor, viewerOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import { toAuditCalls } from '../../tokens/own-tokens.ts'

type Names =
  | 'listSchedules'
  | 'planSchedule'
  | 'saveSchedule'
  | 'pauseSchedule'
  | 'removeSchedule'
  | 'listRestoreTests'
  | 'readRestoreTestScreenshot'
  | 'planRestoreTestToken'
  | 'createRestoreTestToken'
  | 'removeRestoreTestToken'
type Deps = { requestAuth: RequestAuth; runs: Runs; auditSettings: SettingsAuditor }

export function scheduleHandlers({ requestAuth, runs, auditSettings }: Deps): Pick<Handlers, Names> {
  const { schedules, restoreTests, testToken } = runs
  const userOf = (request: FastifyRequest, cluster: string) => signedInActor(requestAuth, request, cluster)
  function adminOf(request: FastifyRequest, cluster: string) {
    requestAuth.requireSettings(request, cluster)
    return userOf(request, cluster)
  }

  return {
    listSchedules: async ({ params }, { request }) =>
      schedules.list(await viewerOf(requestAuth, request, params.cluster)),
    planSchedule: ({ params, body }, { request }) => schedules.plan(userOf(request, params.cluster), body),
    saveSchedule: ({ params, body }, { request }) => schedules.save(userOf(request, params.cluster), body),
    pauseSchedule: ({ params, body }, { request }) =>
      schedules.setPaused(userOf(request, params.cluster), Number(params.schedule), body.paused),
    removeSchedule: async ({ params }, { request }) => ({
      tokenLeft: await schedules.remove(userOf(request, params.cluster), Number(params.schedule)),
    }),
    listRestoreTests: async ({ params }, { request }) =>
      restoreTests.list(await viewerOf(requestAuth, request, params.cluster)),
    async readRestoreTestScreenshot({ params }, { request }) {
      const png = await restoreTests.screenshot(
        await viewerOf(requestAuth, request, params.cluster),
        Number(params.test),
      )
      return { png: png.toString('base64') }
    },
    planRestoreTestToken: ({ params }, { request }) => testToken.plan(adminOf(request, params.cluster)),
    async createRestoreTestToken({ params }, { request }) {
      const admin = adminOf(request, params.cluster)
      const reply = await testToken.create(admin)
      await auditSettings('restore-test-token-created', admin, await testToken.idOf(), {
        cluster: params.cluster,
        calls: toAuditCalls(reply.results),
        outcome: reply.ok ? 'done' : 'failed',
      })
      // A test that lost its token can now remove its copy.
      runs.wake()
      admin.cluster.publishChange('runs')
      return reply
    },
    async removeRestoreTestToken({ params }, { request }) {
      const admin = adminOf(request, params.cluster)
      const { running } = await restoreTests.list(admin)
      if (running) throw new AppError('run-busy', `R-${running.run} is using the token. Wait for it, or cancel it.`)
      const { isGone, results } = await testToken.remove(admin)
      await auditSettings('restore-test-token-removed', admin, await testToken.idOf(), {
        cluster: params.cluster,
        calls: toAuditCalls(results),
        outcome: isGone ? 'done' : 'failed',
      })
      if (!isGone) throw new AppError('pve-refused', `The token could not be removed. ${results[0]?.message}`)
      admin.cluster.publishChange('runs')
      return { ok: true }
    },
  }
}
