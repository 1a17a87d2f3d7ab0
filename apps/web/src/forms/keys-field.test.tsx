import { findForm } from '@steward/runbooks/forms'
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { useState } from 'react'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { loadRunStrings, loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { KeysField } from './fields/KeysField.tsx'
import { rememberChoices } from './fields/remembered-choices.ts'

afterEach(cleanup)

const lena = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const tom = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx8 tom'

function Form() {
  const [value, setValue] = useState(lena)
  return <KeysField label="Keys" value={value} onChange={setValue} />
}

test('public keys come out of a file, and a private one stays where it is', async () => {
  await loadRunStrings('en')
  const t = await loadStartupStrings('en')
  render(
    <LocaleProvider first={{ locale: 'en', t }}>
      <Form />
    </LocaleProvider>,
  )
  const choose = (text: string) =>
    fireEvent.change(screen.getByLabelText('Add from file'), { target: { files: [new File([text], 'id')] } })
  const area = screen.getByLabelText('Keys')
  choose('-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNzaC1rZXktdjEAAAAA\n-----END OPENSSH PRIVATE KEY-----\n')
  await screen.findByText(/No public SSH key/)
  expect(area).toHaveProperty('value', lena)
  choose('---- BEGIN SSH2 PUBLIC KEY ----\nAAAAC3NzaC1lZDI1NTE5AAAA\n---- END SSH2 PUBLIC KEY ----\n')
  await screen.findByText(/SSH2 format.*ssh-keygen -i -f id > key\.pub/)
  choose(`# at home\r\n${lena}\r\n${tom}\r\n`)
  await waitFor(() => expect(area).toHaveProperty('value', `${lena}\n${tom}`))
  expect(screen.queryByText(/No public SSH key/)).toBeNull()
})

test('the key of a new guest is remembered, but not one that is added to existing guests', async () => {
  const fetch = vi.fn<typeof globalThis.fetch>(async () => Response.json({ keys: [] }))
  vi.stubGlobal('fetch', fetch)
  onTestFinished(() => void vi.unstubAllGlobals())
  const about = { guests: [], nodes: [], storages: [], guest: null, config: null, inside: null }
  rememberChoices('home', findForm('guests-ssh-key')!, { ...about, typed: { keys: tom } })
  rememberChoices('home', findForm('container-create')!, { ...about, typed: { keys: lena } })
  await waitFor(() => expect(fetch.mock.calls.map(([, init]) => init?.body)).toEqual([expect.stringContaining(lena)]))
})
