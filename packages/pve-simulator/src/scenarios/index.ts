import type { PveVersion } from '../world/description.ts'
import { brokenEverythingScenario } from './broken-everything.ts'
import { withDemoHistory } from './builders/home-lab-past.ts'
import { deadStorage } from './dead-storage.ts'
import { firstInstallation } from './first-installation.ts'
import { ghostNode } from './ghost-node.ts'
import { halfRepairedScenario } from './half-repaired.ts'
import { healthyScenario } from './healthy.ts'
import { homeLab } from './home-lab.ts'
import { hungShutdown } from './hung-shutdown.ts'
import { joinableNodesScenario } from './joinable.ts'
import { largeClusterScenario } from './large.ts'
import { maintenanceScenario } from './maintenance.ts'
import { neglectedClusterScenario } from './neglected.ts'
import { unprivilegedTokenScenario } from './poor-token.ts'
import type { Scenario } from './scenario.ts'
import { singleNode } from './single-node.ts'
import { smallFirm } from './small-firm.ts'
import { networkSplitScenario } from './split.ts'
import { staleLocks } from './stale-locks.ts'
import { threeNodesOneDead } from './three-nodes-one-dead.ts'
import { twoNodes } from './two-nodes.ts'
import { twoNodesOneDown } from './two-nodes-one-down.ts'
import { upgradedFromPve6Scenario } from './upgraded.ts'
import { degradedClusterScenario } from './worn.ts'
import { zfsAtHome } from './zfs-at-home.ts'

export const scenarios: Readonly<Record<string, Scenario>> = {
  'home-lab': (flags) => (flags.withPast ? withDemoHistory(homeLab(flags), Date.now() / 1000) : homeLab(flags)),
  healthy: healthyScenario,
  'first-installation': firstInstallation,
  'zfs-at-home': zfsAtHome,
  'two-nodes': twoNodes,
  'small-firm': smallFirm,
  upgraded: upgradedFromPve6Scenario,
  'broken-everything': brokenEverythingScenario,
  neglected: neglectedClusterScenario,
  worn: degradedClusterScenario,
  'single-node': singleNode,
  'two-nodes-one-down': twoNodesOneDown,
  'half-repaired': halfRepairedScenario,
  'three-nodes-one-dead': threeNodesOneDead,
  split: networkSplitScenario,
  maintenance: maintenanceScenario,
  'ghost-node': ghostNode,
  'hung-shutdown': hungShutdown,
  'stale-locks': staleLocks,
  'dead-storage': deadStorage,
  'poor-token': unprivilegedTokenScenario,
  joinable: joinableNodesScenario,
  large: largeClusterScenario,
}

/** Scenarios that are about one version of PVE. */
export const scenarioPveVersions: ReadonlyMap<string, PveVersion> = new Map([['upgraded', '8.4']])
