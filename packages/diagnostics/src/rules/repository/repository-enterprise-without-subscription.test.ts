import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { packageSources, repositories } from '../../testing/maintenance.ts'
import { repositoryEnterpriseWithoutSubscription as rule } from './repository-enterprise-without-subscription.ts'

const on = repositories([], { enterprise: 1, 'no-subscription': 0 })

test('accepts a subscription, and a disabled repository', () => {
  expect(subjectsOf(rule, packageSources(on, { status: 'active' }))).toEqual([])
  expect(subjectsOf(rule, packageSources(repositories([], { enterprise: 0 }), { status: 'notfound' }))).toEqual([])
})

test('reports an enabled repository without a subscription', () => {
  for (const status of ['notfound', 'expired', 'invalid'])
    expect(paramsOf(rule, packageSources(on, { status }))).toMatchObject({
      node: 'alder',
      repositories: 'enterprise',
      status,
    })
})

test('includes the repository of Ceph', () => {
  const ceph = repositories([], { 'ceph-squid-enterprise': 1, 'ceph-squid-no-subscription': 1 })
  expect(paramsOf(rule, packageSources(ceph, { status: 'notfound' }))).toMatchObject({
    repositories: 'ceph-squid-enterprise',
  })
})

test('handles unread subscriptions, unknown states and missing lists', () => {
  expect(subjectsOf(rule, packageSources(on))).toEqual([])
  expect(subjectsOf(rule, packageSources(on, { status: 'new' }))).toEqual([])
  expect(subjectsOf(rule, packageSources(repositories([], { enterprise: undefined }), { status: 'notfound' }))).toEqual(
    [],
  )
})
