import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { repositoryInputs, repositories } from '../../testing/maintenance.ts'
import { repositoryFileBroken } from './repository-file-broken.ts'

test('accepts files that can be parsed', () => {
  expect(subjectsOf(repositoryFileBroken, repositoryInputs(repositories([{ component: 'main' }])))).toEqual([])
})

test('reports two files that cannot be parsed', () => {
  const errors = [
    { path: '/etc/apt/a.list', error: 'parse error' },
    { path: '/etc/apt/b.list', error: 'unreadable' },
  ]
  expect(paramsOf(repositoryFileBroken, repositoryInputs(repositories([], {}, { errors })))).toMatchObject({
    node: 'alder',
    files: '/etc/apt/a.list, /etc/apt/b.list',
    error: 'parse error',
  })
})

test('reports an error without a message, and ignores notes', () => {
  const errors = [{ path: '', error: '' }]
  expect(subjectsOf(repositoryFileBroken, repositoryInputs(repositories([], {}, { errors })))).toHaveLength(1)
  const infos = [{ path: '/etc/apt/a.list', index: 0, kind: 'warning', message: 'old suite' }]
  expect(subjectsOf(repositoryFileBroken, repositoryInputs(repositories([], {}, { infos })))).toEqual([])
})
