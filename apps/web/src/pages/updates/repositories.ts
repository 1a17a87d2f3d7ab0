import type { Repositories } from '@steward/pve-format'

export type RepositoryIssue = 'enterprise-unpaid' | 'none' | 'test' | 'unread'

export type RepositoryVerdict = { issues: RepositoryIssue[]; enabled: string[] }

/**
 * Problems with the sources of updates. `subscription` is PVE's word ("active", "notfound" …), undefined while it is
 * unknown: then the enterprise repository is not judged.
 */
export function checkRepositories(
  reply: Omit<Repositories, 'files'>,
  subscription: string | undefined,
): RepositoryVerdict {
  const own = reply['standard-repos'].filter(({ handle }) => !handle.startsWith('ceph'))
  // PVE returns an empty list if it could not read the repositories, which must not be shown as "none is enabled".
  if (own.length === 0) return { issues: ['unread'], enabled: [] }
  const enabled = own.filter(({ status }) => status === 1)
  const has = (handle: string) => enabled.some((repository) => repository.handle === handle)
  const issues: RepositoryIssue[] = []
  if (enabled.length === 0) issues.push('none')
  const isUnpaid = has('enterprise') && subscription !== undefined && subscription !== 'active'
  if (isUnpaid) issues.push('enterprise-unpaid')
  if (has('test')) issues.push('test')
  return {
    issues,
    enabled: enabled.filter(({ handle }) => !isUnpaid || handle !== 'enterprise').map(({ name }) => name),
  }
}
