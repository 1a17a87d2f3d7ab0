import { traitsOf, type RunReply } from '@steward/contracts'
import { paths } from '../../../routes/index.ts'

/** The tab that shows the settings that a run has changed. */
export function settingsTabOf(cluster: string, { runbook, subject }: Pick<RunReply, 'runbook' | 'subject'>) {
  const { tab } = traitsOf(runbook)
  if (!tab || tab === 'network') return null
  if (tab === 'disks') return subject.kind === 'node' ? { tab, link: paths.node(cluster, subject.id, tab) } : null
  if (tab === 'firewall' && subject.kind === 'guest') return { tab, link: paths.guest(cluster, subject.id, tab) }
  if (tab === 'firewall' && subject.kind === 'node') return { tab, link: paths.node(cluster, subject.id, tab) }
  return { tab, link: paths.cluster(cluster, tab) }
}
