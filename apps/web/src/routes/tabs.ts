import { useParams } from '@tanstack/react-router'

export const guestTabs = [
  'summary',
  'hardware',
  'options',
  'firewall',
  'snapshots',
  'backups',
  'updates',
  'activity',
] as const
export const nodeTabs = ['summary', 'disks', 'network', 'firewall', 'system', 'updates', 'log', 'activity'] as const
export const storageTabs = ['summary', 'content', 'options', 'activity'] as const
export const clusterTabs = ['quorum', 'health', 'ha', 'power', 'users', 'pools', 'firewall', 'options'] as const
export const backupTabs = ['jobs', 'removed', 'tests', 'replication'] as const
export const updateTabs = ['available', 'packages', 'repositories', 'history'] as const

export type BackupTab = (typeof backupTabs)[number]
export type ClusterTab = (typeof clusterTabs)[number]
export type GuestTab = (typeof guestTabs)[number]
export type NodeTab = (typeof nodeTabs)[number]
export type StorageTab = (typeof storageTabs)[number]

/** The tab that the URL names. An unknown one opens the first. */
export function useTab<Tab extends string>(tabs: readonly [Tab, ...Tab[]]): Tab {
  const { tab } = useParams({ strict: false })
  return tabs.find((name) => name === tab) ?? tabs[0]
}
