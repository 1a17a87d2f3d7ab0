import type { PveVersion } from '../world/description.ts'
import { brokenEverything } from './broken-everything.ts'
import { withPast } from './builders/home-lab-past.ts'
import { deadStorage } from './dead-storage.ts'
import { firstInstallation } from './first-installation.ts'
import { ghostNode } from './ghost-node.ts'
import { halfRepaired } from './half-repaired.ts'
import { healthy } from './healthy.ts'
import { homeLab } from './home-lab.ts'
import { hungShutdown } from './hung-shutdown.ts'
import { joinable } from './joinable.ts'
import { large } from './large.ts'
import { maintenance } from './maintenance.ts'
import { neglected } from './neglected.ts'
import { poorToken } from './poor-token.ts'
import type { Scenario } from './scenario.ts'
import { singleNode } from './single-node.ts'
import { smallFirm } from './small-firm.ts'
import { split } from './split.ts'
import { staleLocks } from './stale-locks.ts'
import { threeNodesOneDead } from './three-nodes-one-dead.ts'
import { twoNodes } from './two-nodes.ts'
import { twoNodesOneDown } from './two-nodes-one-down.ts'
import { upgraded } from './upgraded.ts'
import { worn } from './worn.ts'
import { zfsAtHome } from './zfs-at-home.ts'

export const scenarios: Readonly<Record<string, Scenario>> = {
  'home-lab': (flags) => (flags.withPast ? withPast(homeLab(flags), Date.now() / 1000) : homeLab(flags)),
  healthy,
  'first-installation': firstInstallation,
  'zfs-at-home': zfsAtHome,
  'two-nodes': twoNodes,
  'small-firm': smallFirm,
  upgraded,
  'broken-everything': brokenEverything,
  neglected,
  worn,
  'single-node': singleNode,
  'two-nodes-one-down': twoNodesOneDown,
  'half-repaired': halfRepaired,
  'three-nodes-one-dead': threeNodesOneDead,
  split,
  maintenance,
  'ghost-node': ghostNode,
  'hung-shutdown': hungShutdown,
  'stale-locks': staleLocks,
  'dead-storage': deadStorage,
  'poor-token': poorToken,
  joinable,
  large,
}

/** Scenarios that are about one version of PVE. */
export const ownVersions: ReadonlyMap<string, PveVersion> = new Map([['upgraded', '8.4']])
