import { exportAnonymizedWorld } from '../../clusters/world-file/write-world.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { AppError } from '../../runtime/app-error.ts'
import { actorOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; clock: Clock }

export const worldFileHandlers = ({ requestAuth, clock }: Deps): Pick<Handlers, 'readWorld'> => ({
  async readWorld({ params }, { request }) {
    // A read-only session may not see configurations.
    const { view, poller } = (await actorOf(requestAuth, request, params.cluster)).clusterView
    if (!view.access.seesAll)
      throw new AppError('pve-refused', 'This needs PVEAuditor on / of the cluster.', {
        reason: { key: 'auditor-needed' },
      })
    if (poller.readAt() === null)
      throw new AppError('pve-away', 'This cluster has not been read yet.', { reason: { key: 'not-read-yet' } })
    return exportAnonymizedWorld(poller, unixSeconds(clock)).file
  },
})
