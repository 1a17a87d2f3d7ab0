import { guestRow, nodeRow } from '@steward/contracts/testing'
import { screen } from '@testing-library/react'
import type { ReactNode } from 'react'
import { expect, test } from 'vitest'
import { apiQuery, queryClient } from '../api/index.ts'
import { ClusterContext, useNodes } from '../cluster/index.ts'
import { loadRunStrings, loadStartupStrings } from '../messages/index.ts'
import { translateRunMessage } from '../runs/index.ts'
import { renderPage } from '../testing/render-page.tsx'
import { FindingEvidence } from './findings/evidence/FindingEvidence.tsx'
import { QuestionBox } from './firewall/QuestionBox.tsx'
import { GuestHead } from './guests/guest/GuestHead.tsx'
import { RunHeaderActions } from './runs/Decisions.tsx'
import { WelcomePage } from './setup/WelcomePage.tsx'

const params = { cluster: 'home' }
const list = <Row,>(rows: Row[]) => ({ rows, readAt: 1, version: 1 })

async function textOf(part: ReactNode): Promise<string> {
  await renderPage(() => <ClusterContext value="home">{part}</ClusterContext>, { path: '/' })
  return document.body.textContent
}

const NodeNames = () =>
  useNodes()
    .rows.map(({ name }) => name)
    .join(' ')

test('nodes are listed by name', async () => {
  queryClient.setQueryData(
    apiQuery('listNodes', { params }).queryKey,
    list(['pve10', 'pve2', 'ash'].map((name) => nodeRow(name))),
  )
  expect(await textOf(<NodeNames />)).toBe('ash pve2 pve10')
})

test('evidence shows a time as a time, and leaves other numbers alone', async () => {
  const evidence = [
    { what: 'runs since', value: '1797336000' },
    { what: 'used', value: '1798746140' },
  ].map((entry) => ({ ...entry, call: '', readAt: null }))
  expect(await textOf(<FindingEvidence row={{ evidence } as never} />)).toMatch(
    /runs since.*\d\d:\d\d.*used.*1798746140/,
  )
})

test('a template is no sender in a firewall question', async () => {
  queryClient.setQueryData(
    apiQuery('listGuests', { params }).queryKey,
    list([guestRow(101), guestRow(900, { template: true })]),
  )
  const hosts = ['browser', 'steward', 'guest/101', 'guest/900'].map((id) => ({ id, name: id, addresses: [] }))
  const question = { fields: { from: 'browser', port: '' }, isInvalid: {}, query: {} }
  await textOf(<QuestionBox scope="guest/102" hosts={hosts} question={question as never} />)
  expect(screen.getAllByRole('option', { name: /^guest/ }).map((option) => option.getAttribute('value'))).toEqual([
    'guest/101',
  ])
})

test('a guest is shown with the system that the check for updates has found', async () => {
  queryClient.setQueryData(apiQuery('readGuestUpdates', { params: { ...params, vmid: '101' } }).queryKey, {
    count: { system: 'Ubuntu 24.04' },
  } as never)
  expect(await textOf(<GuestHead guest={guestRow(101)} />)).toContain('Ubuntu 24.04')
})

test.each([
  ['download', 'This stops the download.'],
  ['vzdump', 'stays off'],
])('cancelling a %s task says what stops', async (type, text) => {
  await loadRunStrings('en')
  const steps = [{ state: 'doing', upid: `UPID:ash:00000001:00000001:6B000000:${type}:a:root@pam:` }]
  const run = { state: 'running', planned: null, may: { cancel: true }, cancels: { ends: 'task' }, steps }
  expect(await textOf(<RunHeaderActions run={run as never} />)).toContain(text)
})

test('a title names settings in words', async () => {
  await loadRunStrings('en')
  const title = { key: 'config.title-keys', params: { name: 'web', keys: 'cpulimit, onboot, net0' } }
  expect(translateRunMessage(await loadStartupStrings('en'), title)).toBe(
    'Change CPU limit, start at boot, net0 of web',
  )
})

test.for([
  ['proven', false],
  ['unconfirmed', true],
] as const)('if the second node’s SSH access is %s, the welcome page offers it: %s', async ([second, isOffered]) => {
  queryClient.setQueryData(apiQuery('listNodes', { params }).queryKey, list([nodeRow('ash'), nodeRow('birch')]))
  for (const [node, sshAccess] of Object.entries({ ash: 'proven', birch: second }))
    queryClient.setQueryData(apiQuery('listSavedSettings', { params: { ...params, node } }).queryKey, {
      sshAccess,
    } as never)
  expect((await textOf(<WelcomePage />)).includes('Set up SSH access')).toBe(isOffered)
})
