import type { ByRunbook } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import type { SshAccessService } from './channel/service.ts'
import type { Cluster } from './clusters/cluster.ts'
import type { ConnectionService } from './clusters/connections/service.ts'
import { confirmWebPage } from './health/web-checks/confirm-web-page.ts'
import { readAddedAddress } from './membership/follow-address.ts'
import { forgetRemovedNode, nameNewCluster } from './membership/follow-members.ts'

export type FollowerDeps = { channel: SshAccessService; connections: ConnectionService }
type Follow = (run: RunRecord, cluster: Cluster, deps: FollowerDeps) => Promise<void>

type Follower = {
  /** Whenever the run waits, stops or ends. */
  onSettled?: Follow
  /** When it has ended or needs a decision, before the cluster is read again. */
  onStopped?: Follow
}

/** What Steward itself has to do after runs of single runbooks. */
export const runFollowers: ByRunbook<Follower> = {
  'cluster-create': { onStopped: nameNewCluster },
  'guest-web-page': { onStopped: confirmWebPage },
  'node-address': { onSettled: readAddedAddress },
  'node-remove': { onStopped: forgetRemovedNode },
}
