import type { RunReply } from '@steward/contracts'
import { paths } from '../../../routes/index.ts'

const clusterTabs = [
  [/^firewall-/, 'firewall'],
  [/^(user|group|role|permission|api-token)-|^guest-share$/, 'users'],
  [/^ha-/, 'ha'],
  [/^datacenter-/, 'options'],
] as const

/** The tab that shows the settings that a run has changed. */
export function settingsTabOf(cluster: string, { runbook, subject }: Pick<RunReply, 'runbook' | 'subject'>) {
  if (/^(zfs-|disk-(use|wipe|make-))/.test(runbook) && subject.kind === 'node')
    return { tab: 'disks' as const, link: paths.node(cluster, subject.id, 'disks') }
  const tab = clusterTabs.find(([pattern]) => pattern.test(runbook))?.[1]
  if (!tab) return null
  if (tab === 'firewall' && subject.kind === 'guest') return { tab, link: paths.guest(cluster, subject.id, tab) }
  if (tab === 'firewall' && subject.kind === 'node') return { tab, link: paths.node(cluster, subject.id, tab) }
  return { tab, link: paths.cluster(cluster, tab) }
}
