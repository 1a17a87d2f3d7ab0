import type { T } from '../messages/index.ts'
import type { PageTab } from '../ui/index.ts'
import { paths } from './paths.ts'
import { backupTabs, clusterTabs, nodeTabs, storageTabs, updateTabs } from './tabs.ts'

// Pages and search share these lists.

export const tabsOfNode = (t: T, cluster: string, node: string): PageTab[] =>
  nodeTabs.map((key) => ({ key, label: t(`shell:tab-${key}`), link: paths.node(cluster, node, key) }))

export const tabsOfStorage = (t: T, cluster: string, { node, storage }: { node: string; storage: string }): PageTab[] =>
  storageTabs.map((key) => ({ key, label: t(`shell:tab-${key}`), link: paths.storage(cluster, node, storage, key) }))

export const tabsOfCluster = (t: T, cluster: string): PageTab[] =>
  clusterTabs.map((key) => ({
    key,
    label: t(`shell:tab-${key}`),
    link: paths.cluster(cluster, key),
  }))

export const tabsOfBackups = (t: T, cluster: string): PageTab[] =>
  backupTabs.map((key) => ({
    key,
    label: t(`shell:tab-${key}`),
    link: paths.backups(cluster, key === 'jobs' ? undefined : key),
  }))

export const tabsOfUpdates = (t: T, cluster: string): PageTab[] =>
  updateTabs.map((key) => ({
    key,
    label: t(`shell:tab-${key}`),
    link: paths.updates(cluster, key === 'available' ? undefined : key),
  }))

export const tabsOfActivity = (t: T, cluster: string): PageTab[] => [
  { key: 'all', label: t('shell:tab-all'), link: paths.history(cluster) },
  { key: 'changes', label: t('shell:tab-changes'), link: paths.runs(cluster) },
  { key: 'tasks', label: t('shell:tab-tasks'), link: paths.activity(cluster) },
  { key: 'versions', label: t('shell:tab-versions'), link: paths.allVersions(cluster) },
]
