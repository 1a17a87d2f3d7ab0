import type { GuestRow } from '@steward/contracts'
import { isSnapshotName } from '@steward/pve-format'
import { expect, test } from 'vitest'
import * as z from 'zod'
import { findRunbook, runbooks } from '../registry.ts'
import { say } from '../say.ts'
import type { FormContext } from './field-types.ts'
import { address, bridge, freeVmid, guestName, guests, number, pool, secret, sshKeys, tags } from './fields.ts'
import {
  fieldsOf,
  parseForm,
  initialFieldValues,
  formOf,
  needsConfig,
  validationMessages,
  withoutSecrets,
  refinementError,
} from './form.ts'

const web = { id: '101', vmid: 101, name: 'web', node: 'alder', kind: 'qemu', state: 'running' } as GuestRow
const nothing: FormContext = {
  typed: {},
  guests: [web],
  nodes: [],
  storages: [],
  guest: null,
  config: null,
  inside: null,
}

const formFor = (id: string) => {
  const book = findRunbook(id)
  const form = book && formOf(book)
  if (!form) throw new Error(`${id} has no form`)
  return form
}

const Toy = z
  .object({
    name: guestName(),
    vmid: freeVmid().optional(),
    cores: number({ min: 1, max: 8 }).default(2),
    ip: address({ prefix: true }).optional(),
    keys: sshKeys().default([]),
    marks: tags().default([]),
    password: secret({ min: 5 }).optional(),
    hidden: z.string().default('not asked'),
  })
  .refine(({ keys, password }) => keys.length > 0 || password !== undefined, refinementError(say('rule.keys'), 'keys'))
const toy = formOf({
  id: 'toy' as never,
  input: Toy,
  form: {
    title: 'config.title',
    steps: [
      { title: 'form.values', fields: ['name', 'cores'] as never[] },
      { title: 'field.keys', fields: ['keys', 'password', 'marks', 'vmid', 'ip'] as never[] },
    ],
  },
})
if (!toy) throw new Error('the toy has no form')
const typed = { name: 'db', cores: '4', keys: '', password: 'secret', marks: 'a, b', vmid: '', ip: '' }

test('a form has the fields that its schema describes, in steps, with the schema’s defaults', () => {
  expect(toy.steps.map(({ fields }) => fields.map(({ name }) => name))).toEqual([
    ['name', 'cores'],
    ['keys', 'password', 'marks', 'vmid', 'ip'],
  ])
  expect(initialFieldValues(toy, nothing, 0)).toMatchObject({ name: '', cores: '2', password: '' })
  expect(
    fieldsOf(toy)
      .filter(({ optional }) => !optional)
      .map(({ name }) => name),
  ).toEqual(['name'])
})

test('the typed values become the input that the server accepts', () => {
  const { input, problems } = parseForm(toy, { ...nothing, typed })
  expect(problems).toEqual({})
  expect(input).toEqual({ name: 'db', cores: 4, password: 'secret', marks: ['a', 'b'] })
})

test.each([
  [{ name: 'my server' }, 'name', 'rule.name'],
  [{ cores: '9' }, 'cores', 'rule.number'],
  [{ cores: 'four' }, 'cores', 'rule.number'],
  [{ ip: '10.0.0.1' }, 'ip', 'rule.cidr'],
  [{ vmid: '101' }, 'vmid', 'rule.vmid-taken'],
  [{ keys: 'ssh-ed25519 AAAAC3 me\nhello' }, 'keys', 'rule.key-cut'],
  [{ keys: 'hello' }, 'keys', 'rule.keys'],
  [{ password: '' }, 'keys', 'rule.keys'],
])('%j is refused at %s', (change, field, rule) => {
  const { problems } = parseForm(toy, { ...nothing, typed: { ...typed, ...change } })
  expect(problems).toMatchObject({ [field]: { key: rule } })
})

test('browser and server report the same problems', () => {
  const { input, problems } = parseForm(toy, { ...nothing, typed: { ...typed, cores: '99' } })
  const parsed = Toy.safeParse(input)
  expect(parsed.success ? null : validationMessages(Toy, parsed.error)).toEqual(problems)
})

test('choices from the cluster become PVE’s values', () => {
  const schema = z.object({ friends: guests({ max: 2 }), net: bridge({ node: () => 'ash' }), pool: pool().optional() })
  const form = formOf({ id: 'chosen' as never, input: schema, form: { title: 'config.title' } })
  if (!form) throw new Error('no form')
  const chosen = { friends: ['101', '102'], net: 'vmbr0', pool: '' }
  expect(parseForm(form, { ...nothing, typed: chosen })).toEqual({
    input: { friends: [101, 102], net: 'vmbr0' },
    problems: {},
  })
  const { problems } = parseForm(form, { ...nothing, typed: { ...chosen, friends: [], net: '' } })
  expect(problems).toMatchObject({ friends: { key: 'rule.guests' }, net: { key: 'rule.choose' } })
})

test('a draft contains no secrets', () => {
  expect(withoutSecrets(toy, { ...typed, other: 'of no field' })).toEqual({ ...typed, password: undefined })
})

test('only changed settings are sent, and an emptied field removes its setting', () => {
  const form = formFor('guest-config')
  const config = { name: 'web', cores: '2', tags: 'a;b', onboot: '1', agent: '1,fstrim_cloned_disks=1' }
  const about = { ...nothing, guest: web, config }
  const first = { ...initialFieldValues(form, about, 0), vmid: '101' }
  expect(needsConfig(form)).toBe(true)
  expect(first).toMatchObject({ name: 'web', cores: '2', memory: '512', tags: 'a b', onboot: true, agent: true })
  expect(parseForm(form, { ...about, typed: first }).problems).toEqual({ '': { key: 'config.none' } })
  expect(parseForm(form, { ...about, typed: { ...first, cores: '4', tags: '', onboot: false } })).toEqual({
    input: { vmid: 101, cores: 4, tags: null, onboot: false },
    problems: {},
  })
})

test('a disk can only grow', () => {
  const about = { ...nothing, guest: web, config: { scsi0: 'local-lvm:vm-101-disk-0,size=32G' } }
  const at = (gib: string) =>
    parseForm(formFor('guest-disk-grow'), { ...about, typed: { vmid: '101', disk: 'scsi0', gib } })
  expect(at('32').problems).toMatchObject({ gib: { key: 'disk.larger', params: { gib: 32 } } })
  expect(at('64')).toMatchObject({ input: { vmid: 101, disk: 'scsi0', gib: 64 }, problems: {} })
})

const withLimit = (cpulimit: string, limit: string) =>
  parseForm(formFor('guest-cpu-limit'), { ...nothing, guest: web, config: { cpulimit }, typed: { vmid: '101', limit } })

test('a CPU limit may be a fraction of a core, and an empty field removes it', () => {
  expect(withLimit('1.5', '0.25')).toEqual({ input: { vmid: 101, limit: '0.25' }, problems: {} })
  expect(withLimit('1.5', '128')).toEqual({ input: { vmid: 101, limit: '128' }, problems: {} })
  expect(withLimit('1.5', '')).toEqual({ input: { vmid: 101, limit: null }, problems: {} })
  expect(withLimit('0', '').problems).toEqual({ '': { key: 'config.none' } })
})

test.each(['0', '0.0', '-1', '128.5', '1,5', 'two'])('%s is not a CPU limit', (limit) => {
  expect(withLimit('1.5', limit).problems).toEqual({ limit: { key: 'cpu-limit.rule' } })
})

test('the suggested name of a snapshot is one that PVE accepts', () => {
  const { name } = initialFieldValues(formFor('guest-snapshot'), nothing, Date.UTC(2026, 0, 2))
  expect(isSnapshotName(String(name))).toBe(true)
})

test.each([
  ['current', 'snapshot.name-reserved'],
  ['pending', 'snapshot.name-reserved'],
  ['1st', 'snapshot.name-rule'],
])('a snapshot name %s is refused with its own reason', (name, key) => {
  const form = formFor('guest-snapshot')
  const given = { ...initialFieldValues(form, nothing, 0), vmid: '101', name }
  expect(parseForm(form, { ...nothing, typed: given }).problems).toMatchObject({ name: { key } })
})

test('a guest that cannot have snapshots is reported when the form opens', () => {
  const name = fieldsOf(formFor('guest-snapshot')).find((field) => field.name === 'name')
  const storages = ['nas', 'tank'].map((storage) => ({
    node: 'alder',
    storage,
    kind: storage === 'nas' ? 'nfs' : 'zfspool',
  }))
  const said = (scsi0: string) =>
    // Contains only the rows that are used.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    name?.remark?.('s1', {
      ...nothing,
      guest: { node: 'alder' },
      storages,
      config: { scsi0 },
    } as unknown as FormContext)
  expect(said('nas:101/vm-101-disk-0.raw,size=8G')).toMatchObject({ params: { disks: 'scsi0' } })
  expect(said('nas:101/vm-101-disk-0.qcow2,size=8G')).toBeNull()
  expect(said('tank:vm-101-disk-0,size=8G')).toBeNull()
})

test('every form has fields, and each of them is in exactly one step', () => {
  const forms = runbooks.flatMap((book) => formOf(book) ?? [])
  expect(forms.length).toBeGreaterThan(4)
  for (const form of forms) {
    const names = fieldsOf(form).map(({ name }) => name)
    expect(names.length, form.runbook).toBeGreaterThan(0)
    expect(new Set(names).size, form.runbook).toBe(names.length)
  }
})

const pem = `-----BEGIN OPENSSH PRIVATE KEY-----
b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQAAAAAAAAABAAAAMwAAAAtzc2gtZW
QyNTUxOQAAACCdMKltx/L9JucKu5ar/Zundr
-----END OPENSSH PRIVATE KEY-----
`
const putty = `PuTTY-User-Key-File-3: ssh-ed25519
Encryption: none
Comment: lena
Public-Lines: 2
AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9
Private-Lines: 1
AAAAIOZk0zVZbXbRZjqGmTrk8cG2hKMl3CMv0dT4v5b0mTtl
Private-MAC: 5b0a
`
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'

test.each([
  ['of OpenSSH', pem],
  ['of RSA', pem.replaceAll('OPENSSH', 'RSA')],
  ['in PKCS#8', pem.replaceAll('OPENSSH ', '')],
  ['of PuTTY', putty],
  ['from Windows', pem.replaceAll('\n', '\r\n')],
  ['from an old Mac', putty.replaceAll('\n', '\r')],
  ['with a byte order mark', `\uFEFF${pem}`],
  ['indented', pem.replaceAll(/^/gm, '\t  ')],
  ['in quotes', `"${pem.replaceAll('\n', '\\n')}"`],
  ['behind a public one', `${key}\n${putty}`],
  ['behind a public one in its line', `${key} ${pem.replaceAll('\n', ' ')}`],
  ['without its first line', pem.split('\n').slice(1).join('\n')],
])('a private key %s is not sent, and the problem names it', (_, text) => {
  const given = { ...typed, keys: text }
  const { input, problems } = parseForm(toy, { ...nothing, typed: given })
  expect(problems).toEqual({ keys: { key: 'rule.private-key' } })
  expect(input).not.toHaveProperty('keys')
  const kept = String(withoutSecrets(toy, given)['keys'])
  expect(['', key]).toContain(kept)
  // A request from elsewhere than this form.
  const parsed = Toy.safeParse({ name: 'db', keys: text.split('\n') })
  const says = parsed.success ? {} : validationMessages(Toy, parsed.error)
  expect(Object.values(says)).toContainEqual({ key: 'rule.private-key' })
  expect(JSON.stringify(says)).not.toMatch(/b3Bl|AAAA/)
})

test('public keys of all kinds are not mistaken for private ones', () => {
  const { input, problems } = parseForm(toy, { ...nothing, typed: { ...typed, keys: `# at home\r\n${key}\r\n` } })
  expect(problems).toEqual({})
  expect(input['keys']).toEqual([key])
  expect(withoutSecrets(toy, { ...typed, keys: key })['keys']).toBe(key)
})
