import { createBoardServices } from './boards/services.ts'
import { createUploadService } from './changes/uploads/uploads.ts'
import { createBackupDownloads } from './data/store/backup/backup-downloads.ts'
import { draftStore } from './data/store/tables/drafts.ts'
import { choiceStore } from './data/store/tables/remembered-choices.ts'
import { createDemo, type Demo } from './demo/demo.ts'
import { followRuns } from './follow-runs.ts'
import { cookies } from './http/plugins/cookies.ts'
import { createRequestAuth } from './http/routes/auth.ts'
import { connectFromEnvironment } from './clusters/connections/environment-connection.ts'
import { createVersionQueries } from './history/versions/queries.ts'
import { createAccessServices } from './users/access/services.ts'
import { createBoardTokens } from './boards/tokens.ts'
import { createScriptTokens } from './users/sessions/script-tokens.ts'
import { createSignInService } from './users/sessions/sign-in.ts'
import { wireRegistry, wireConnections } from './wiring/clusters.ts'
import { wireCore } from './wiring/core.ts'
import type { AppDeps, Later } from './wiring/deps.ts'
import { wireRecorders } from './wiring/recorders.ts'
import { wireRuns } from './wiring/runs.ts'
import { wireSetup } from './wiring/setup.ts'

/** Creates the server's services, each after those that it needs. */
export async function createServices(deps: AppDeps) {
  const { config, clock, log, database, certificate } = deps
  let hasRegistry = false
  const later: Later = {
    runs: () => runs,
    registry: () => registry,
    clusters: () => (hasRegistry ? registry.all() : []),
    boardTokens: () => boardTokens,
    accessChanges: () => accessServices.accessChanges,
    demo: () => demo,
  }
  const core = await wireCore(deps, later)
  const { audit, backupHistory, channel, onClusterRemoved, sessions, storedBoards } = core
  const runs = await wireRuns(core, later)
  const setup = await wireSetup(core, runs, later)
  const { pages, registry, versionKeeper } = await wireRegistry({ ...core, ...setup }, runs, later)
  hasRegistry = true
  if (config.pve && !config.demoControlUrl) await connectFromEnvironment(registry, config.pve, clock)
  const boardTokens = await createBoardTokens({ clock, registry, onClusterRemoved, store: storedBoards })
  const recorders = wireRecorders(core, runs, later)
  const drafts = draftStore(database)
  onClusterRemoved((cluster) => drafts.forget(cluster))
  const choices = choiceStore(database)
  onClusterRemoved((cluster) => choices.forget(cluster))
  const signIn = createSignInService({ clock, registry, sessions, log })
  const scripts = createScriptTokens(clock)
  const accessServices = createAccessServices({ ...core, registry, signIn, scripts, onEnded: runs.onAccessEnded })
  const demo: Demo | null =
    config.demoControlUrl === null
      ? null
      : createDemo(config.demoControlUrl, {
          registry,
          sessions,
          clock,
          database,
          runs,
          channel,
          settingsSaver: recorders.settingsSaver,
          forgetPast: async (id) => {
            await Promise.all([runs.forget(id), backupHistory.forget(id)])
          },
          saveVersions: () => versionKeeper.round(),
        })
  await demo?.start()
  const { accessCode, connections, setupGate } = wireConnections(core, runs, registry)
  const jar = cookies(certificate !== null || config.trustedProxy.length > 0)
  const { privateHosts } = config
  followRuns({ log, runs, registry, connections, channel, versionKeeper })
  return {
    ...core,
    ...createBoardServices({ ...core, store: storedBoards, registry, runs, tokens: boardTokens, pages }),
    ...accessServices,
    ...recorders,
    ...setup,
    accessCode,
    backups: createBackupDownloads(config, database),
    choices,
    connections,
    cookies: jar,
    demo,
    drafts,
    pages,
    registry,
    requestAuth: createRequestAuth({ registry, sessions, cookies: jar, setupGate, scripts, privateHosts }),
    runs,
    setupGate,
    signIn,
    uploads: createUploadService({ clock, audit }),
    versionKeeper,
    versionReads: createVersionQueries({ clock, store: core.versions, keeper: versionKeeper }),
  }
}

export type Services = Awaited<ReturnType<typeof createServices>>
