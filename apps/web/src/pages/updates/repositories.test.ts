import { expect, test } from 'vitest'
import { checkRepositories } from './repositories.ts'

test('repositories are judged with the subscription, and not without it', () => {
  const repositoriesWith = (enterprise: number | undefined, free: number | undefined) => ({
    errors: [],
    infos: [],
    'standard-repos': [
      { handle: 'enterprise', name: 'Enterprise', ...(enterprise === undefined ? {} : { status: enterprise }) },
      { handle: 'no-subscription', name: 'No-Subscription', ...(free === undefined ? {} : { status: free }) },
    ],
  })
  expect(checkRepositories(repositoriesWith(1, undefined), 'notfound')).toEqual({
    issues: ['enterprise-unpaid'],
    enabled: [],
  })
  expect(checkRepositories(repositoriesWith(1, undefined), undefined).issues).toEqual([])
  expect(checkRepositories(repositoriesWith(0, 0), 'notfound').issues).toEqual(['none'])
  expect(checkRepositories(repositoriesWith(0, 1), 'notfound')).toEqual({ issues: [], enabled: ['No-Subscription'] })
  expect(checkRepositories({ errors: [], infos: [], 'standard-repos': [] }, 'active').issues).toEqual(['unread'])
})
