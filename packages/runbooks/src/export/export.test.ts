import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ExportForm, PlannedStep, TranslatableMessage } from '@steward/contracts'
import hcl from 'hcl2-parser'
import { parse } from 'yaml'
import { describe, expect, test } from 'vitest'
import { commandText } from '../channel/command-text.ts'
import type { ExportInput } from './common.ts'
import { exportPlan } from './export.ts'

const translate = ({ key, params = {} }: TranslatableMessage) => `${key} ${Object.values(params).join(' ')}`
/** A hostile guest name, also used in notes. */
const hostile = `it's "x" $(touch /tmp/owned) \`id\` \${path.module} {{ lookup('pipe','id') }} %{ if true }\n- rm -rf /`

const planOf = (runbook: string, input: unknown, ...steps: PlannedStep[]): ExportInput => ({
  runbook,
  input,
  steps: steps.map((planned) => ({ ...planned, before: null })),
  translate,
  configs: {},
  title: { key: 'title', params: { name: hostile } },
})
const step = (act: PlannedStep['act']): PlannedStep => ({
  id: 'one',
  title: { key: 'step', params: { name: hostile } },
  act,
  change: [],
  undo: null,
})
const write = (parameters: Record<string, string>) =>
  step({
    kind: 'pve',
    method: 'POST',
    path: '/nodes/alder/qemu/101/config',
    parameters: { ...parameters, digest: 'abc' },
    shell: null,
    asRoot: true,
    at: null,
  })
const change = planOf(
  'guest-config',
  { vmid: 101 },
  write({ description: hostile, cores: '3', tags: 'a;b' }),
  step({
    kind: 'pve',
    method: 'DELETE',
    path: '/nodes/alder/qemu/101/snapshot/x',
    parameters: { force: '1' },
    shell: null,
    asRoot: false,
    at: null,
  }),
  step({ kind: 'shell', node: 'alder', command: 'pct unlock 108', by: 'hand' }),
  step({ kind: 'look' }),
)
const textOf = (form: ExportForm, plan = change): string => exportPlan(form, plan).text ?? ''

test.each(['shell', 'curl', 'ansible', 'python'] as const)(
  '%s leaves out the timer of a network change, which needs a person at that moment',
  (form) => {
    const keep = { name: 'interfaces-keep', digest: 'a'.repeat(64) } as const
    const timer = step({ kind: 'shell', node: 'alder', command: commandText(keep), by: 'ssh' })
    expect(exportPlan(form, { ...change, steps: [timer, ...change.steps, timer] })).toEqual(exportPlan(form, change))
  },
)

describe('scripts', () => {
  test.each(['shell', 'curl'] as const)('%s is valid in a shell, and no data in it is run', (form) => {
    const file = join(mkdtempSync(join(tmpdir(), 'steward-export-')), 'plan.sh')
    writeFileSync(file, textOf(form))
    execFileSync('sh', ['-n', file])
    // Run with stubs that print their arguments: the notes arrive as one argument, and no command in them was run.
    const stub =
      'curl() { printf "%s\\n" "$@"; }; pvesh() { printf "%s\\n" "$@"; }; hostname() { echo alder; }; pct() { :; }; touch() { echo OWNED; }'
    const run = spawnSync('sh', ['-c', `${stub}; PVE_URL=u PVE_TOKEN=t; . ${file}`], { encoding: 'utf8' })
    expect(run.stdout + run.stderr).not.toContain('OWNED')
    expect(run.status).toBe(0)
    if (form === 'shell') expect(run.stdout).toContain("it's")
  })

  test('curl puts the parameters of a DELETE into the address and marks calls that a token may not make', () => {
    const { text, notes } = exportPlan('curl', change)
    expect(text).toContain('run DELETE /nodes/alder/qemu/101/snapshot/x --get --data-urlencode force=1')
    expect(notes.map((note) => note.key)).toEqual(
      expect.arrayContaining(['export.root-ticket', 'export.shell-left-out', 'export.proofs-left-out']),
    )
  })
})

describe.each(['shell', 'curl', 'ansible', 'terraform', 'pulumi', 'python'] as const)('a new VM in %s', (form) => {
  const vmid = { output: 'vmid', step: 1 }
  const call = { kind: 'pve', method: 'POST', parameters: {}, shell: null, asRoot: false, at: null } as const
  const steps = [
    { ...step({ kind: 'look' }), id: 'allocate' },
    step({ ...call, path: '/nodes/alder/qemu', parameters: { vmid: [vmid], name: 'web' } }),
    step({ ...call, path: ['/nodes/alder/qemu/', vmid, '/template'], shell: ['qm template ', vmid] }),
  ]

  test('gets the VMID that the user has chosen', () => {
    const { text, notes } = exportPlan(form, planOf('template-create', { newid: 9811 }, ...steps))
    expect(text).toContain('9811')
    expect(text).not.toContain('VMID_1')
    expect(notes).not.toContainEqual({ key: 'export.vmid-unchecked' })
  })

  test('without a chosen VMID, has a note on what it could inherit', () => {
    expect(exportPlan(form, planOf('template-create', {}, ...steps)).notes).toContainEqual({
      key: 'export.vmid-unchecked',
    })
  })
})

describe('a value that the plan does not contain', () => {
  const open = planOf(
    'toy',
    { password: { secret: 'password', id: 'x' } },
    step({ kind: 'look' }),
    step({
      kind: 'pve',
      method: 'POST',
      path: ['/nodes/alder/qemu/', { output: 'vmid', step: 1 }, '/config'],
      parameters: { cipassword: [{ secret: 'password' }], description: [hostile, { output: 'volume', step: 1 }] },
      shell: null,
      asRoot: false,
      at: { cluster: 'second-home' },
    }),
  )

  test('is a variable of the script, whatever the text around it', () => {
    const file = join(mkdtempSync(join(tmpdir(), 'steward-export-')), 'plan.sh')
    writeFileSync(file, textOf('curl', open))
    const stub = 'curl() { printf "%s\\n" "$@"; }; touch() { echo OWNED; }'
    const env = {
      PATH: process.env['PATH'] ?? '',
      PVE_URL: 'u',
      PVE_TOKEN: 't',
      PVE_URL_SECOND_HOME: 'https://second',
      PVE_TOKEN_SECOND_HOME: 'second',
      PASSWORD: '$(touch x) "1"',
      VMID_1: '105',
    }
    const run = spawnSync('sh', ['-c', `${stub}; . ${file}`], {
      encoding: 'utf8',
      env,
      input: 'nas:vm-105\n',
    })
    expect(run.stderr).toBe('VOLUME_1: ')
    expect(run.status).toBe(0)
    expect(run.stdout).not.toContain('OWNED')
    const refused = spawnSync('sh', [file], { encoding: 'utf8', env: { ...env, PASSWORD: '' } })
    expect(refused.stderr).toContain('PASSWORD')
    expect(refused.status).not.toBe(0)
  })

  test('is an expression of a playbook, next to text that is not', () => {
    const [play] = parse(textOf('ansible', open), {
      customTags: [{ tag: '!unsafe', resolve: (value: string) => value }],
    })
    expect(play.vars.password).toContain("'PASSWORD'")
    const call = play.tasks.at(-2)['ansible.builtin.uri']
    expect(call.url).toContain('{{ pve_url_second_home }}/api2/json/nodes/alder/qemu/{{ vmid_1.user_input')
    expect(call.body).toEqual({
      cipassword: '{{ password }}',
      description: `{{ ${JSON.stringify(hostile)} ~ volume_1.user_input }}`,
    })
  })
})

describe('Ansible', () => {
  test('has a default address if the environment has none', () => {
    const [play] = parse(textOf('ansible'), { customTags: [{ tag: '!unsafe', resolve: (value: string) => value }] })
    expect(play.vars.pve_url).toBe("{{ lookup('ansible.builtin.env', 'PVE_URL') }}")
  })

  test('is YAML whose hostile values are never templates', () => {
    const text = textOf('ansible')
    const [play] = parse(text, { customTags: [{ tag: '!unsafe', resolve: (value: string) => value }] })
    // Each call, and the task that waits for its end.
    expect(play.tasks).toHaveLength(4)
    expect(play.tasks[0]['ansible.builtin.uri'].body.description).toBe(hostile)
    expect(text.match(/!unsafe/g)?.length).toBeGreaterThanOrEqual(3)
    expect(play.tasks[2]['ansible.builtin.uri'].url).toContain('/snapshot/x?force=1')
  })

  const installed = spawnSync('ansible-playbook', ['--version']).status === 0
  const required = (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes('ansible')
  test.skipIf(!installed && !required)('passes Ansible’s own check of syntax', () => {
    const file = join(mkdtempSync(join(tmpdir(), 'steward-export-')), 'plan.yml')
    writeFileSync(file, textOf('ansible'))
    execFileSync('ansible-playbook', ['--syntax-check', file], { stdio: 'pipe' })
  })
})

describe('Terraform', () => {
  test('is HCL that keeps hostile notes as text', () => {
    const [parsed] = hcl.parseToObject(textOf('terraform'))
    const [vm] = parsed.resource.proxmox_virtual_environment_vm.vm101
    expect(vm).toMatchObject({ node_name: 'alder', vm_id: 101, tags: ['a', 'b'] })
    expect(vm.description).toContain("it's")
  })

  test('escapes every character that is special in HCL or in a terminal', () => {
    const plan = planOf('guest-config', { vmid: 101 }, write({ description: 'a\b\f\\b' }))
    const { text } = exportPlan('terraform', plan)
    expect(text).toContain(String.raw`description = "a\u0008\u000c\\b"`)
    expect(hcl.parseToObject(text ?? '')[1]).toBeNull()
  })

  test('completes the blocks that it changes, because the provider would reset the rest', () => {
    const configs = { 101: { cores: '2', sockets: '2', cpu: 'host,flags=+aes;-pcid', memory: '2048', balloon: '1024' } }
    const plan = { ...planOf('guest-config', { vmid: 101 }, write({ cores: '4', memory: '4096' })), configs }
    const [parsed] = hcl.parseToObject(exportPlan('terraform', plan).text ?? '')
    expect(parsed.resource.proxmox_virtual_environment_vm.vm101[0]).toMatchObject({
      cpu: [{ cores: 4, sockets: 2, type: 'host', flags: ['+aes', '-pcid'] }],
      memory: [{ dedicated: 4096, floating: 1024 }],
    })
  })

  test('exports nothing rather than an incomplete plan', () => {
    const plan = planOf('guest-config', { vmid: 101 }, write({ cores: '2', delete: 'tags' }))
    expect(exportPlan('terraform', plan).text).toBeNull()
  })

  test('reports that it cannot end a task or force a guest off', () => {
    const rescue = planOf('guest-rescue', { vmid: 101 }, step({ kind: 'look' }))
    expect(exportPlan('terraform', rescue)).toEqual({ text: null, notes: [{ key: 'export.state-cannot' }] })
  })
})

test.each(['shell', 'python'] as const)('%s does not send a call for another cluster to its own', (form) => {
  const removal = step({
    kind: 'pve',
    method: 'DELETE',
    path: '/nodes/elm/qemu/101',
    parameters: {},
    shell: null,
    asRoot: false,
    at: { cluster: 'second' },
  })
  expect(textOf(form, planOf('toy', {}, removal)).match(/^.*qemu\/101/gm)).toEqual([expect.stringMatching(/^# /)])
  expect(textOf('curl', planOf('toy', {}, removal))).toMatch(
    /PVE_URL=\$PVE_URL_SECOND PVE_TOKEN=\$PVE_TOKEN_SECOND .* run DELETE/,
  )
})
