import type { Draft, GuestRow, StorageRow, Upload } from '@steward/contracts'
import type { RunForm as Form } from '@steward/runbooks/forms'
import { QueryClientProvider } from '@tanstack/react-query'
import { createMemoryHistory, createRootRoute, createRoute, createRouter, RouterProvider } from '@tanstack/react-router'
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import * as z from 'zod'
import { choice, file, guestName, secret, storage, toggle } from '../../../../packages/runbooks/src/form/fields.ts'
import { formOf } from '../../../../packages/runbooks/src/form/form.ts'
import { queryClient } from '../api/index.ts'
import { ClusterContext } from '../cluster/index.ts'
import { loadRunStrings, loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { loadPageStrings } from '../messages/load-strings.ts'
import { usePlan, type RunRequest } from '../runs/index.ts'
import { RunForm } from './RunForm.tsx'

/** A minimal wizard: two steps, fields of many kinds, a password, and a file upload. */
const Toy = z.object({
  name: guestName(),
  agent: toggle({ label: 'option.agent' }).default(true),
  storage: storage({ fits: ({ content }) => content.includes('import') }),
  image: file({ to: ({ typed }) => ({ node: 'ash', storage: String(typed['storage']), content: 'import' }) }),
  mode: choice([{ value: 'stop', label: 'backup.mode-stop' }]).default('stop'),
  // Optional, so that a plan could be made without it.
  password: secret({ min: 5 }).optional(),
})
const toy: Form | null = formOf({
  id: 'toy' as never,
  input: Toy,
  form: {
    title: 'config.title',
    steps: [
      { title: 'form.values', fields: ['name', 'agent', 'storage', 'image'] as never[] },
      { title: 'backup.mode', fields: ['mode', 'password'] as never[] },
    ],
  },
})
vi.mock(import('@steward/runbooks/forms'), async (original) => ({ ...(await original()), findForm: () => toy }))

const row = { id: 'ash/local', node: 'ash', storage: 'local', state: 'available', content: ['import'], used: 1, max: 2 }
const list = <Row,>(rows: Row[]) => ({ rows, readAt: Date.now() / 1000, version: 1 })

/** The drafts that a server would keep. */
let drafts: Map<string, Draft>
let upload: Upload
let planned: unknown[]
let refuse: Record<string, { key: string }> | null
let isSilent: boolean
let rests: boolean
let isAway: boolean

async function answer(path: string, method: string, body: unknown): Promise<unknown> {
  if (path.endsWith('/guests')) return list<GuestRow>([])
  if (path.endsWith('/nodes')) return list([])
  if (path.endsWith('/storages')) return list([row as StorageRow])
  if (path.includes('/pve/')) return { data: [], readAt: 1, via: 'ash' }
  if (path.endsWith('/drafts')) return [...drafts.values()]
  const draft = /\/drafts\/(\w+)/.exec(path)?.[1]
  if (draft !== undefined && method === 'GET') return drafts.get(draft)
  if (draft !== undefined) {
    const { version, ...rest } = body as Draft
    drafts.set(draft, { ...rest, id: draft, guest: null, savedAt: 1, version: version + 1 })
    return { version: version + 1 }
  }
  if (path.endsWith('/uploads')) return upload
  if (/\/uploads\//.test(path) && method === 'PUT') upload = { ...upload, state: 'done', sent: 4, sha256: 'abc' }
  if (/\/uploads\//.test(path)) return upload
  if (path.endsWith('/runs/plan')) {
    planned.push(body)
    const { input } = body as { input: object }
    return { busyWith: null, input: { ...input, password: { secret: 'password', id: 'kept' } } }
  }
  throw new Error(`${method} ${path}`)
}

beforeEach(async () => {
  drafts = new Map()
  planned = []
  refuse = null
  isSilent = false
  rests = false
  isAway = false
  upload = {
    id: 'u',
    node: 'ash',
    storage: 'local',
    volid: 'local:import/a.raw',
    bytes: 4,
    sent: 0,
    state: 'ready',
    sha256: null,
    upid: null,
    problem: null,
    words: null,
  }
  queryClient.clear()
  vi.stubGlobal('fetch', async (path: string, { method = 'GET', body }: RequestInit) => {
    if (isAway && method === 'GET' && path.includes('/drafts/'))
      return Response.json({ code: 'internal', message: 'no', requestId: '1' }, { status: 500 })
    if (refuse && path.endsWith('/runs/plan')) {
      const error = { code: 'bad-input', message: 'no', requestId: '1', says: refuse }
      return new Response(JSON.stringify(error), { status: 400 })
    }
    if (path.endsWith('/nodes/ash/ask-again')) {
      rests = false
      return Response.json({ ok: true })
    }
    if (rests && path.endsWith('/runs/plan'))
      return Response.json({ code: 'pve-resting', message: 'no', requestId: '1', node: 'ash' }, { status: 503 })
    if (isSilent && path.includes('/pve/'))
      return new Response(JSON.stringify({ code: 'pve-resting', message: 'no', requestId: '1' }), { status: 503 })
    const given: unknown = typeof body === 'string' ? JSON.parse(body) : null
    return new Response(JSON.stringify(await answer(path, method, given)))
  })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

/** Reads its plan as the page of a plan does. */
function Plan({ runRequest }: { runRequest: RunRequest }) {
  usePlan(runRequest, () => undefined)
  return (
    <h1>
      <output>{JSON.stringify(runRequest.input)}</output>
    </h1>
  )
}

/** The page at an address, as after a reload. */
async function open(address = '/', history = createMemoryHistory({ initialEntries: [address] })) {
  cleanup()
  queryClient.clear()
  await loadRunStrings('en')
  const t = await loadStartupStrings('en')
  await loadPageStrings('en')
  const root = createRootRoute()
  const page = createRoute({
    getParentRoute: () => root,
    path: '/',
    component: () => <RunForm runbook={'toy' as never} vmid={undefined} Plan={Plan} />,
  })
  const router = createRouter({ routeTree: root.addChildren([page]), history })
  render(
    <QueryClientProvider client={queryClient}>
      <LocaleProvider first={{ locale: 'en', t }}>
        <ClusterContext value="home">
          <RouterProvider router={router as never} />
        </ClusterContext>
      </LocaleProvider>
    </QueryClientProvider>,
  )
  await screen.findByRole('heading', { level: 1 }).catch(() => undefined)
  return () => history.location.href
}
const type = (label: RegExp, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } })
const press = (name: RegExp) => fireEvent.click(screen.getByRole('button', { name }))
const slow = { timeout: 10_000 }

test('a wizard of two steps keeps what was typed but no password, takes a file, and ends in its plan', async () => {
  const address = await open()
  type(/^Name/, 'my server')
  press(/^Next$/)
  await screen.findAllByRole('alert')
  type(/^Name/, 'db')
  fireEvent.change(document.querySelector('input[type=file]') ?? document.body, {
    target: { files: [new File(['abcd'], 'a.raw')] },
  })
  // The file is inspected first.
  fireEvent.click(await screen.findByRole('button', { name: /^Upload$/ }, slow))
  await waitFor(() => expect(screen.getByLabelText(/^File/)).toHaveProperty('value', 'local:import/a.raw'), slow)
  press(/^Next$/)
  await screen.findByLabelText(/^Password/, {}, slow)
  type(/^Password/, 'correct horse')
  await waitFor(() => expect([...drafts.values()][0]?.typed).toMatchObject({ name: 'db', mode: 'stop' }), slow)
  expect(JSON.stringify([...drafts.values()])).not.toContain('horse')

  // The next day: all is there but the password, and the plan asks for it.
  const later = await open(`${address().split('&step')[0]}&step=plan`)
  await screen.findByLabelText(/^Password/, {}, slow)
  expect(planned).toEqual([])
  expect(later()).toMatch(/step=.*2/)

  // Errors that only the server can find are shown at their field.
  refuse = { name: { key: 'rule.name' } }
  type(/^Password/, 'correct horse')
  press(/plan/i)
  expect(await screen.findByLabelText(/^Name/, {}, slow)).toHaveProperty('value', 'db')
  await screen.findAllByRole('alert')
  refuse = null
  type(/^Name/, 'db2')
  press(/^Next$/)
  await screen.findByLabelText(/^Password/, {}, slow)
  press(/plan/i)
  const plan = await screen.findByRole('status', {}, slow)
  expect(planned).toHaveLength(1)
  expect(planned[0]).toMatchObject({ input: { name: 'db2', image: 'local:import/a.raw', password: 'correct horse' } })
  // From here on, the secret is replaced by a reference.
  expect(plan.textContent).toContain('"id":"kept"')
  expect(plan.textContent).not.toContain('horse')
})

test('what is typed stays when its draft cannot be read again, as after the device has slept', async () => {
  drafts.set('d1', { id: 'd1', runbook: 'toy', guest: null, name: 'db', savedAt: 1, version: 1, typed: { name: 'db' } })
  await open('/?draft=d1')
  await waitFor(() => expect(screen.getByLabelText(/^Name/)).toHaveProperty('value', 'db'), slow)
  type(/^Name/, 'db-new')
  isAway = true
  await queryClient.invalidateQueries({ queryKey: ['readDraft'] })
  await waitFor(() => expect(drafts.get('d1')?.typed).toMatchObject({ name: 'db-new' }), slow)
  expect(screen.getByLabelText(/^Name/)).toHaveProperty('value', 'db-new')
})

test('files that could not be read are not taken for none', async () => {
  isSilent = true
  await open()
  await screen.findByText('Files on local could not be read', { exact: false }, slow)
  isSilent = false
  press(/^Retry$/)
  await waitFor(() => expect(screen.queryByText(/could not be read/)).toBeNull(), slow)
})

test('a plan that a paused node keeps from being made says so, and has the node asked again', async () => {
  rests = true
  await open()
  type(/^Name/, 'db')
  fireEvent.change(document.querySelector('input[type=file]') ?? document.body, {
    target: { files: [new File(['abcd'], 'a.raw')] },
  })
  fireEvent.click(await screen.findByRole('button', { name: /^Upload$/ }, slow))
  await waitFor(() => expect(screen.getByLabelText(/^File/)).toHaveProperty('value', 'local:import/a.raw'), slow)
  press(/^Next$/)
  await screen.findByLabelText(/^Password/, {}, slow)
  type(/^Password/, 'correct horse')
  press(/plan/i)
  await screen.findByText('ash has not answered an earlier request yet', { exact: false }, slow)
  press(/^Retry$/)
  await screen.findByRole('status', {}, slow)
  expect(planned).toHaveLength(1)
})

test('a link fills in fields, but no password', async () => {
  const given = JSON.stringify({ name: 'db', image: 'local:import/a.raw', password: 'known to the sender' })
  await open(`/?given=${encodeURIComponent(JSON.stringify(given))}`)
  expect(screen.getByLabelText(/^Name/)).toHaveProperty('value', 'db')
  await screen.findByRole('option', { name: /local/ })
  press(/^Next$/)
  expect(await screen.findByLabelText(/^Password/, {}, slow)).toHaveProperty('value', '')
})

test.each(['', 'correct horse'])('a reload only leaves the plan if that loses a password: "%s"', async (password) => {
  const typed = { name: 'db', storage: 'local', image: 'local:import/a.raw' }
  drafts.set('a', { id: 'a', name: 'db', runbook: 'toy', guest: null, savedAt: 1, version: 1, typed })
  const history = createMemoryHistory({ initialEntries: ['/?draft=a&step=2'] })
  await open('', history)
  await screen.findByLabelText(/^Password/, {}, slow)
  type(/^Password/, password)
  press(/plan/i)
  await screen.findByText(/"name":"db"/, {}, slow)
  await open('', history)
  await (password ? screen.findByLabelText(/^Password/, {}, slow) : screen.findByText(/"name":"db"/, {}, slow))
  expect(planned).toHaveLength(password ? 1 : 2)
})
