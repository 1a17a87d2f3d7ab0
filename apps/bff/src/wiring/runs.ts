import { createRuns, type Runs } from './run-services.ts'
import { trustCommand } from '../http/certificate/trust-command.ts'
import type { Core } from './core.ts'
import type { Later } from './deps.ts'

export function wireRuns(core: Core, { registry, boardTokens, accessChanges }: Later): Promise<Runs> {
  const { certificate, config, notifications, ownData } = core
  return createRuns({
    ...core,
    isDemo: config.demoControlUrl !== null,
    outside: core.webClient,
    keyOf: (cluster) => notifications.pveMessages.keyOf(cluster),
    trustFor(url) {
      const root = certificate?.isFor(URL.parse(url)?.hostname ?? '') ? certificate.root() : null
      return root && trustCommand(root)
    },
    registry,
    boardTokens,
    accessChanges,
    wasSent: notifications.notifier.wasSent,
    checkRollback: () => ownData.checkRollback(),
  })
}
