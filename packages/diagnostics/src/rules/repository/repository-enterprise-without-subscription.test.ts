import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { repositoryInputs, repositories } from '../../testing/maintenance.ts'
import { repositoryEnterpriseWithoutSubscription as rule } from './repository-enterprise-without-subscription.ts'

const on = repositories([], { enterprise: 1, 'no-subscription': 0 })

test('accepts a subscription, and a disabled repository', () => {
  expect(subjectsOf(rule, repositoryInputs(on, { status: 'active' }))).toEqual([])
  expect(subjectsOf(rule, repositoryInputs(repositories([], { enterprise: 0 }), { status: 'notfound' }))).toEqual([])
})

test('reports an enabled repository without a subscription', () => {
  for (const status of ['notfound', 'expired', 'invalid'])
    expect(paramsOf(rule, repositoryInputs(on, { status }))).toMatchObject({
      node: 'alder',
      repositories: 'enterprise',
      status,
    })
})

test('includes the repository of Ceph', () => {
  const ceph = repositories([], { 'ceph-squid-enterprise': 1, 'ceph-squid-no-subscription': 1 })
  expect(paramsOf(rule, repositoryInputs(ceph, { status: 'notfound' }))).toMatchObject({
    repositories: 'ceph-squid-enterprise',
  })
})

test('reports nothing for unread subscriptions, unknown states and missing lists', () => {
  expect(subjectsOf(rule, repositoryInputs(on))).toEqual([])
  expect(subjectsOf(rule, repositoryInputs(on, { status: 'new' }))).toEqual([])
  expect(
    subjectsOf(rule, repositoryInputs(repositories([], { enterprise: undefined }), { status: 'notfound' })),
  ).toEqual([])
})
