import { parseScope } from '@steward/verdicts/firewall'
import { paths } from '../../routes/index.ts'

export function pageOfScope(cluster: string, scope: string) {
  const { level, id } = parseScope(scope)
  if (level === 'guest') return paths.guest(cluster, id, 'firewall')
  return level === 'node' ? paths.node(cluster, id, 'firewall') : paths.cluster(cluster, 'firewall')
}

export function versionsOfScope(cluster: string, scope: string) {
  const { level, id } = parseScope(scope)
  return level === 'guest' || level === 'node'
    ? paths.versions(cluster, `${level}-firewall`, id)
    : paths.versions(cluster, 'firewall', 'cluster.fw')
}

export function permissionToRead(
  scope: string,
  part: 'settings' | 'log' = 'settings',
): { path: string; privilege: string } {
  const { level, id } = parseScope(scope)
  if (level === 'guest') return { path: `/vms/${id}`, privilege: part === 'log' ? 'VM.Console' : 'VM.Audit' }
  return { path: level === 'node' ? `/nodes/${id}` : '/', privilege: part === 'log' ? 'Sys.Syslog' : 'Sys.Audit' }
}
