import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { repositoryInputs, repositories } from '../../testing/maintenance.ts'
import { repositorySuitesMixed } from './repository-suites-mixed.ts'

const debian = (suite: string) => ({ component: 'main contrib', suite, uri: 'http://deb.debian.org/debian/' })
const pve = (suite: string, enabled = 1) => ({ component: 'pve-no-subscription', suite, enabled })

test('accepts one release with its updates and security fixes', () => {
  const sources = repositories([debian('trixie'), debian('trixie-updates'), debian('trixie-security'), pve('trixie')])
  expect(subjectsOf(repositorySuitesMixed, repositoryInputs(sources))).toEqual([])
})

test('reports two releases', () => {
  expect(
    paramsOf(repositorySuitesMixed, repositoryInputs(repositories([debian('bookworm'), pve('trixie')]))),
  ).toMatchObject({
    node: 'alder',
    suites: 'bookworm, trixie',
  })
})

test('ignores disabled repositories, and those of other vendors', () => {
  const vendor = { component: 'stable', suite: 'bookworm', uri: 'https://download.example.com/linux/debian' }
  const sources = repositories([debian('trixie'), pve('bookworm', 0), vendor, { component: 'main', suite: 'bullseye' }])
  expect(subjectsOf(repositorySuitesMixed, repositoryInputs(sources))).toEqual([])
})

test('reports nothing for suites that are not releases, and an empty list', () => {
  const sources = repositories([debian('stable'), pve('trixie')])
  expect(subjectsOf(repositorySuitesMixed, repositoryInputs(sources))).toEqual([])
  const empty = repositories([], {}, { files: [{ path: '/x', repositories: [{ Enabled: 1 }] }] })
  expect(subjectsOf(repositorySuitesMixed, repositoryInputs(empty))).toEqual([])
})
