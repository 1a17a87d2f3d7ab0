import { expect, test } from 'vitest'
import { judgeRepositories } from './repositories.ts'

test('repositories are judged with the subscription, and not without it', () => {
  const told = (enterprise: number | undefined, free: number | undefined) => ({
    errors: [],
    infos: [],
    'standard-repos': [
      { handle: 'enterprise', name: 'Enterprise', ...(enterprise === undefined ? {} : { status: enterprise }) },
      { handle: 'no-subscription', name: 'No-Subscription', ...(free === undefined ? {} : { status: free }) },
    ],
  })
  expect(judgeRepositories(told(1, undefined), 'notfound')).toEqual({ issues: ['enterprise-unpaid'], enabled: [] })
  expect(judgeRepositories(told(1, undefined), undefined).issues).toEqual([])
  expect(judgeRepositories(told(0, 0), 'notfound').issues).toEqual(['none'])
  expect(judgeRepositories(told(0, 1), 'notfound')).toEqual({ issues: [], enabled: ['No-Subscription'] })
  expect(judgeRepositories({ errors: [], infos: [], 'standard-repos': [] }, 'active').issues).toEqual(['unread'])
})
