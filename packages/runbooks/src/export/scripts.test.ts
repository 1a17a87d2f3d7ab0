import { planIn } from '../testing/tables.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { archive, gib, password, stopped, vmConfig } from '../testing/samples.ts'
import { expect, test } from 'vitest'
import { spawnSync } from 'node:child_process'
import type { ExportForm, RunbookId } from '@steward/contracts'
import { parse } from 'yaml'
import { guestsWrittenBy } from './config-guard.ts'
import { vmsClonedBy } from './desired-state.ts'
import { exportPlan } from './export.ts'

type Request = [RunbookId, Situation]
const config = { ...vmConfig, unused0: 'fast:vm-101-disk-1', digest: 'abc' }

async function exported(form: ExportForm, [runbook, situation]: Request) {
  const { input, plan } = await planIn(runbook, situation)
  expect(plan.blocked).toBe(false)
  const configs = Object.fromEntries(
    [...guestsWrittenBy(plan.steps), ...vmsClonedBy(plan.steps)].map(({ vmid }) => [vmid, config]),
  )
  return exportPlan(form, { ...plan, runbook, input, configs, translate: ({ key }) => `${key}\nINJECTED` }).text ?? ''
}
const playOf = async (request: Request) => parse(await exported('ansible', request), { logLevel: 'error' })[0]

/** A stub of PVE's programs. Each write starts a task, and is logged to descriptor 3. */
const programs = `
reply() {
  case "$*" in
    */tasks/*) echo '{"exitstatus":"'$RESULT'"}' ;;
    get* | *GET*) [ "$CONFIG" ] && echo "$CONFIG" ;;
    *) echo "$1 $2" >&3; echo '"UPID:alder:1"' ;;
  esac
}
curl() { reply "$@"; }
pvesh() { reply "$@"; }
qm() { reply "$@"; }
qmrestore() { reply "$@"; }
hostname() { echo "$NODE"; }
`
async function writesOf(form: ExportForm, request: Request, changes = {}) {
  const env = {
    PATH: process.env['PATH'],
    PVE_URL: 'u',
    PVE_TOKEN: 't',
    NODE: 'alder',
    RESULT: 'OK',
    CONFIG: JSON.stringify(config),
    ...changes,
  }
  const { output } = spawnSync('sh', ['-c', programs + (await exported(form, request))], {
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  })
  return output[3]?.split('\n').filter(Boolean)
}

const removal: Request = ['guest-delete', { input: { vmid: 101 }, guest: stopped }]
const diskRemoval: Request = ['guest-disk-delete', { input: { vmid: 101, disk: 'unused0' }, config }]
const newDisk: Request = ['guest-disk-add', { input: { vmid: 101, storage: 'fast', gib: 8 } }]
const restore: Request = [
  'guest-restore',
  { input: { vmid: 101, archive, from: 'alder', over: true, start: false }, guest: stopped },
]
const clone: Request = ['guest-clone', { input: { vmid: 101, newid: 102, name: 'copy', target: 'beech', start: true } }]

const guarded: [string, Request, key: string][] = [
  ['removes a guest', removal, 'digest'],
  ['deletes a disk', diskRemoval, 'unused0'],
  ['adds a disk', newDisk, 'scsi1'],
  ['restores over a guest', restore, 'net0'],
]

for (const form of ['shell', 'curl'] as const) {
  for (const [action, request, key] of guarded)
    test(`a ${form} script only ${action} while ${key} is as it was exported`, async () => {
      expect(await writesOf(form, request)).toHaveLength(1)
      const longer = `${Reflect.get(config, key) ?? ''}0`
      expect(await writesOf(form, request, { CONFIG: JSON.stringify({ ...config, [key]: longer }) })).toEqual([])
    })

  test(`a ${form} script sends nothing if a line is gone or cannot be read`, async () => {
    expect(await writesOf(form, removal, { CONFIG: '{}' })).toEqual([])
    expect(await writesOf(form, newDisk, { CONFIG: '' })).toEqual([])
  })

  test(`a ${form} script stops at a failed task`, async () => {
    expect(await writesOf(form, clone)).toHaveLength(2)
    expect(await writesOf(form, clone, { RESULT: 'failed' })).toHaveLength(1)
  })
}

test('a shell script sends nothing on another node', async () => {
  expect(await writesOf('shell', removal, { NODE: 'beech' })).toEqual([])
})

test.each(guarded)('a playbook or Python program that %s compares the configuration first', async (_, request, key) => {
  const [, write, wait] = (await playOf(request)).tasks
  expect(write.when).toContainEqual(expect.stringContaining(`== as_before.${key}`))
  expect(wait.failed_when).toContain('exitstatus')
  expect(await exported('python', request)).toMatch(
    new RegExp(`^if as_before\\([^)]*"${key}"[^)]*\\):\\n    run\\(`, 'm'),
  )
})

test('a playbook checks that the VMID is its clone’s before it changes that guest', async () => {
  const [, , check] = (await playOf(clone)).tasks
  expect(check['ansible.builtin.assert'].that).toEqual([expect.stringContaining('== ["copy"]')])
})

test('exports verify PVE’s certificate before they send the token', async () => {
  expect(await exported('curl', removal)).not.toMatch(/--insecure| -k /)
  expect(await exported('python', removal)).toContain('verify_ssl=os.environ.get("PVE_CA") or True')
  expect(await exported('ansible', removal)).not.toContain('validate_certs')
  expect(await exported('ansible', clone)).toContain('validate_certs: true')
})

test.each(['shell', 'curl', 'python', 'terraform', 'pulumi'] as const)(
  'a line feed does not end a comment in %s',
  async (form) => {
    const text = await exported(form, clone)
    expect(text).toContain('INJECTED')
    expect(text).not.toMatch(/^INJECTED/m)
  },
)

test.each([
  ['terraform', '"\\" $${a} %%{b}"'],
  ['ansible', 'description: !unsafe'],
  ['python', '"\\" ${a} %{b}"'],
  ['pulumi', '"\\" ${a} %{b}"'],
] as const)('the notes of a clone stay text in %s', async (form, quoted) => {
  const text = await exported(form, [clone[0], combine(clone[1], { input: { lines: { description: '" ${a} %{b}' } } })])
  expect(text).toContain(quoted)
  expect(text).not.toMatch(/description: ['"]"/)
})

const url = 'https://images.example/debian.qcow2'
const checksum = 'a'.repeat(64)
const template: Request = [
  'template-create',
  {
    input: {
      image: 'url',
      url,
      checksum,
      agent: false,
      node: 'alder',
      source: 'nas',
      storage: 'fast',
      name: 'debian',
      gib: 8,
      bridge: 'vmbr0',
      password,
    },
    'outside.find': { url, bytes: gib, via: [] },
    'outside.start': new Uint8Array(),
  },
]
test.each(['ansible', 'python', 'terraform', 'pulumi'] as const)(
  '%s verifies the image, and has no password',
  async (form) => {
    const text = await exported(form, template)
    expect(text).toMatch(new RegExp(`checksum\\W+${checksum}`))
    expect(text).not.toContain(password)
  },
)

test('a shell script for one node creates no VM after a failed download, although pvesh succeeds', async () => {
  const input = { source: 'local', password: undefined, github: 'lena' }
  const request: Request = [
    template[0],
    combine(template[1], { input, 'outside.text': `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}` }),
  ]
  expect(await writesOf('shell', request, { VMID_2: '102' })).toHaveLength(4)
  expect(await writesOf('shell', request, { VMID_2: '102', RESULT: 'checksum mismatch' })).toEqual([
    expect.stringContaining('download-url'),
  ])
})

test('the ISO image for a new VM is not downloaded as a disk image', async () => {
  const input = { from: 'url', url: 'https://images.example/debian.iso', source: 'local', cores: 1, memory: 2048 }
  expect(await exported('python', ['vm-create', combine(template[1], { input })])).toContain('"content": "iso"')
})

test('a storage keeps the content types that it has got since the export', async () => {
  const [, allow] = (await playOf(template)).tasks
  expect(allow['ansible.builtin.uri'].body.content).toContain("storage.json.data.content.split(',') | union(")
  expect(await exported('python', template)).toContain('put(content=",".join(sorted(present | missing)))')
})
