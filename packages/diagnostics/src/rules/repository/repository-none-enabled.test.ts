import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { repositoryInputs, repositories } from '../../testing/maintenance.ts'
import { repositoryNoneEnabled } from './repository-none-enabled.ts'

const debian = { component: 'main contrib' }

test('accepts any of PVE’s repositories', () => {
  expect(subjectsOf(repositoryNoneEnabled, repositoryInputs(repositories([debian], { enterprise: 1 })))).toEqual([])
})

test('accepts a mirror, which PVE does not count as a standard repository', () => {
  const mirror = { component: 'pve-no-subscription', uri: 'https://mirrors.example.org/proxmox/debian/pve' }
  const standard = { enterprise: 0, 'no-subscription': undefined }
  expect(subjectsOf(repositoryNoneEnabled, repositoryInputs(repositories([debian, mirror], standard)))).toEqual([])
})

test('reports a node without one, with only Ceph’s, or with a disabled one', () => {
  const off = { component: 'pve-no-subscription', enabled: 0 }
  expect(
    paramsOf(repositoryNoneEnabled, repositoryInputs(repositories([debian, off], { 'ceph-squid-no-subscription': 1 }))),
  ).toEqual({ node: 'alder', enabled: 1 })
})

test('reports nothing for files that could not be parsed, and an empty list', () => {
  const broken = repositories([debian], {}, { errors: [{ path: '/etc/apt/x', error: 'bad' }] })
  expect(subjectsOf(repositoryNoneEnabled, repositoryInputs(broken))).toEqual([])
  expect(subjectsOf(repositoryNoneEnabled, repositoryInputs(repositories([], {}, { files: [] })))).toEqual([])
})
