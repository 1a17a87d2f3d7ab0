import { buildOpenApi } from '@steward/contracts/openapi'
import { runbooks } from '@steward/runbooks'
import { describeInput } from '@steward/runbooks/api-docs'
import { expect, test } from 'vitest'
import { formatFields, runbooksIn } from './catalogue.ts'
import { refusalError } from './client.ts'
import { parseAddress, readToken } from './connection.ts'
import { requestForDocument } from './document.ts'
import { withVmids } from './guest-names.ts'
import { parseInputFile, withArguments } from './run-input.ts'
import { translatorFor } from './strings.ts'

const t = translatorFor('en')
const runbookInputs = Object.fromEntries(runbooks.map((book) => [book.id, describeInput(book)]))
const schemas = runbooksIn(buildOpenApi({ version: '1', basePath: '', cookies: Object({}), runbookInputs }))
function inputOf(line: string) {
  const [id = '', ...args] = line.split(' ')
  return withArguments({}, args, schemas.get(id) ?? {}, t)
}

test.each([
  ['guest-clones vmid=101 name=007 start=no tags=a,1', { vmid: 101, name: '007', start: false, tags: ['a', '1'] }],
  ['prepared-change input={"vmid":101}', { input: { vmid: 101 } }],
  // The server refuses it, and names the nearest field.
  ['guest-power vimd=101', { vimd: '101' }],
  ['guest-config memory=4G', { memory: 4096 }],
  ['guest-clones gib=1T name=4G', { gib: 1024, name: '4G' }],
  ['guest-clones tags=null keys=["a,b"]', { tags: null, keys: ['a,b'] }],
  ['guest-clone lines.cores=2 lines.ipconfig0=ip=dhcp', { lines: { cores: '2', ipconfig0: 'ip=dhcp' } }],
])('%s gets the types of the API document', (line, input) => expect(inputOf(line)).toEqual(input))

test.each([
  ['guest-power 101', /NAME=VALUE/],
  ['guest-power vmid=101 vmid=102', /vmid is given twice/],
  ['guest-clones tags=[a', /tags is not valid/],
  ['guest-clones password=hunter2', /password in a file/],
])('%s is refused', (line, error) => expect(() => inputOf(line)).toThrow(error))

test('the help shows types, required fields and defaults', () => {
  expect(formatFields(schemas.get('guest-clones') ?? {}, t)).toEqual(
    expect.arrayContaining(['  vmid=integer  (required)', '  start=true|false  (default: true)']),
  )
})

test('errors name the line of a file without quoting it', async () => {
  expect(() => parseInputFile('a: 1\npassword: @hunter2', 'in.yaml', t)).toThrow(/^in.yaml:2 (?!.*hunter2)/s)
  const document = 'guests:\n  101:\n    ram: 1'
  await expect(requestForDocument(document, 'g.yaml', 'en')).rejects.toThrow(/^g.yaml:3:5: Unknown.*ram/)
  await expect(requestForDocument(document, 'g.yaml', 'zh-CN')).rejects.toThrow(/^g.yaml:3:5: \p{Script=Han}/u)
})

test('the token is neither an argument nor sent unencrypted', async () => {
  await expect(readToken('root@pam!ci=hunter2', t)).rejects.toThrow('not the token itself')
  expect(() => parseAddress('http://127.0.0.1.example.org', t)).toThrow('unencrypted')
  expect(parseAddress('http://localhost:8088', t)).toBe('http://localhost:8088')
  expect(parseAddress('nas.lan:8088/steward/', t)).toBe('https://nas.lan:8088/steward')
})

test('a name stands for a VMID if exactly one guest has it', async () => {
  const rows = ['web-1', 'db', 'db'].map((name, at) => ({ name, vmid: 101 + at }))
  const resolve = (line: string) => withVmids(inputOf(line), { api: async () => Object({ rows }), t })
  expect(await resolve('guest-config vmid=web-1 name=db')).toEqual({ vmid: 101, name: 'db' })
  expect(await resolve('backup-prune vmids=web-1,103')).toEqual({ vmids: [101, 103] })
  await expect(resolve('guest-config vmid=db')).rejects.toThrow('102, 103')
  await expect(resolve('guest-config vmid=web')).rejects.toThrow('no guest named')
})

test('the error of a field is printed once', () => {
  const body = {
    code: 'bad-input',
    message: '',
    requestId: '1',
    text: 'cores: Too many',
    fields: { cores: 'Too many' },
  } as const
  expect(refusalError(400, body, t).lines).toEqual(['cores: Too many'])
})
