import { expect, test } from 'vitest'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { repositoryInputs, repositories } from '../../testing/maintenance.ts'
import { repositoryTestEnabled } from './repository-test-enabled.ts'

test('accepts other repositories, and a disabled test repository', () => {
  const sources = repositories([{ component: 'pve-test', enabled: 0 }], { 'no-subscription': 1, test: 0 })
  expect(subjectsOf(repositoryTestEnabled, repositoryInputs(sources))).toEqual([])
})

test('reports an enabled one: a notice at home, a warning in production', () => {
  const facts = repositoryInputs(repositories([], { test: 1 }))
  expect(findingsOf(repositoryTestEnabled, facts)[0]).toMatchObject({
    severity: 'notice',
    params: { node: 'alder', repositories: 'test' },
  })
  expect(findingsOf(repositoryTestEnabled, facts, { profile: 'production' })[0]?.severity).toBe('warning')
})

test('includes mirrors, and the test repository of Ceph', () => {
  const facts = repositoryInputs(repositories([{ component: 'pvetest' }], { 'ceph-squid-test': 1 }))
  expect(findingsOf(repositoryTestEnabled, facts)[0]?.params).toMatchObject({
    repositories: 'ceph-squid-test, pvetest',
  })
})

test('reports nothing for an empty list', () => {
  expect(subjectsOf(repositoryTestEnabled, repositoryInputs(repositories([], {}, { files: [] })))).toEqual([])
})
