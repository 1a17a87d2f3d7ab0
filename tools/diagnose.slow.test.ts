import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { toPrintableText } from '../apps/bff/src/runtime/printable-text.ts'
import { runCli } from '../apps/cli/src/commands.ts'
import { formatJsonReport, formatTextReport } from '../apps/cli/src/diagnose/report.ts'
import { startSimulator, type Simulator } from '@steward/testing/start-simulator'

type Run = { code: number | null; out: string; err: string }
type Report = { findings: { rule: string; severity: string; title: string; folded: { rule: string }[] }[] }

const folder = mkdtempSync(join(tmpdir(), 'steward-diagnose-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function fileOf(name: string, text: string): string {
  const file = join(folder, name)
  writeFileSync(file, text)
  return file
}

/** Runs the command as a process, because scripts rely on its exit status. */
const runProcess = (args: readonly string[]) =>
  new Promise<Run>((done) => {
    const child = execFile(
      process.execPath,
      [join(import.meta.dirname, 'diagnose.ts'), ...args],
      { maxBuffer: 1e8 },
      (_, out, err) => done({ code: child.exitCode, out, err }),
    )
  })

/** The same in this process, which has already loaded the rules. */
async function run(args: readonly string[]): Promise<Run> {
  using out = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  using err = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  await runCli(['diagnose', ...args])
  const code = Number(process.exitCode)
  process.exitCode = undefined
  const textOf = ({ mock }: typeof out) => mock.calls.map(([text]) => text).join('')
  return { code, out: textOf(out), err: textOf(err) }
}

function argsFor(simulator: Simulator, token = simulator.readingToken): string[] {
  const [node] = simulator.nodes
  if (!node) throw new Error('the simulated world has no node')
  const url = `https://${node.host}:${node.port}`
  return ['--url', url, '--fingerprint', node.fingerprint, '--token-file', fileOf('token', `${token}\n`)]
}

describe('in a healthy cluster', () => {
  let simulator: Simulator
  beforeAll(async () => void (simulator = await startSimulator(['--scenario', 'healthy'])))
  afterAll(() => simulator.stop())

  test('only notices give exit status 0, and unchecked rules are listed with their reason', async () => {
    const { code, out, err } = await run(argsFor(simulator))
    expect({ code, err }).toEqual({ code: 0, err: '' })
    expect(out).toContain('Not checked:')
    expect(out).toContain('only a running Steward knows')
    expect(out).toMatch(/CRITICAL: 0 {2}WARNING: 0/)
  })

  test('--world writes a copy that the demo can load, and overwrites no file', async () => {
    const world = join(folder, 'copy.json')
    const { code, err } = await run([...argsFor(simulator), '--world', world])
    expect(code).toBe(0)
    expect(err).toContain(`demo --world ${world}`)
    const copy = await startSimulator(['--world', world])
    expect(copy.nodes).toHaveLength(simulator.nodes.length)
    await copy.stop()
    const again = await run([...argsFor(simulator), '--quick', '--world', world])
    expect(again).toMatchObject({ code: 3, err: `${world} already exists. Choose another name.\n` })
  })

  test('--guest prints the cause of one guest, found by its name', async () => {
    await simulator.event('guest-set', { vmid: 105, config: { cpulimit: '0.1' } })
    const { code, out } = await run([...argsFor(simulator), '--quick', '--guest', 'Photos'])
    expect(code).toBe(1)
    expect(out).toMatch(/^photos .* slow: a CPU limit of 0.1 \(may be on purpose\)/)
    const missing = await run([...argsFor(simulator), '--quick', '--guest', '999'])
    expect(missing).toMatchObject({ code: 3, err: 'The token sees no guest "999".\n' })
  })

  test('--quick says that guests were not inspected', async () => {
    const { out } = await run([...argsFor(simulator), '--quick'])
    expect(out).toContain('only 0 guests are read one by one')
  })

  test('a certificate that differs from the pinned one is printed, and nothing is checked', async () => {
    const args = argsFor(simulator)
    args[3] = Array.from({ length: 32 }, () => 'AB').join(':')
    const { code, out, err } = await run(args)
    expect({ code, out }).toEqual({ code: 3, out: '' })
    expect(err).toContain(simulator.nodes[0]?.fingerprint)
    expect(err).toContain('Nothing was sent')
  })

  test('without a pin an unknown certificate is offered, not accepted', async () => {
    const [url = '', address = '', , , ...rest] = argsFor(simulator)
    const { code, err } = await run([url, address, ...rest])
    expect(code).toBe(3)
    expect(err).toContain(simulator.nodes[0]?.fingerprint)
  })

  test('a token that PVE refuses: nothing is checked, and it is not printed', async () => {
    const bad = 'steward@pve!reading=00000000-1111-2222-3333-444444444444'
    const { code, out, err } = await run(argsFor(simulator, bad))
    expect(code).toBe(3)
    expect(err).toContain('refuses the token')
    expect(out + err).not.toContain('00000000-1111')
  })

  test('a token file that is invalid or missing', async () => {
    const args = argsFor(simulator)
    const other = await run([...args.slice(0, 5), fileOf('other', 'hunter2 is my password')])
    expect(other.code).toBe(3)
    expect(other.out + other.err).not.toContain('hunter2')
    const absent = await run([...args.slice(0, 5), join(folder, 'absent')])
    expect(absent.code).toBe(3)
    expect(absent.err).toContain('ENOENT')
  })
})

describe('when the quorum is lost', () => {
  let simulator: Simulator
  beforeAll(async () => void (simulator = await startSimulator(['--scenario', 'two-nodes-one-down'])))
  afterAll(() => simulator.stop())

  test('it is critical, in the chosen language, with its evidence, and without the token', async () => {
    const { code, out, err } = await runProcess([...argsFor(simulator), '--lang', 'zh-CN', '--evidence'])
    expect({ code, err }).toEqual({ code: 2, err: '' })
    expect(out).toMatch(/严重 .*quorum-lost/)
    expect(out).toContain('votes needed: 2')
    const [, secret = ''] = simulator.readingToken.split('=')
    expect(secret.length).toBeGreaterThan(10)
    expect(out).not.toContain(secret)
  })

  test('--json is JSON, with the consequences under their cause', async () => {
    const { code, out } = await run([...argsFor(simulator), '--json'])
    expect(code).toBe(2)
    const report: Report = JSON.parse(out)
    expect(report.findings.find(({ rule }) => rule === 'quorum-lost')).toMatchObject({
      severity: 'critical',
      title: 'No quorum',
    })
    const folded = report.findings.find(({ rule }) => rule === 'quorum-lost')?.folded.map(({ rule }) => rule)
    expect(folded).toContain('node-offline')
    expect(folded).toContain('task-unconfirmed')
  })

  test('no response is not reported as a finding', async () => {
    const args = argsFor(simulator)
    args[1] = 'https://127.0.0.1:1'
    const { code, err } = await run(args)
    expect(code).toBe(3)
    expect(err).toContain('Check the address')
  })
})

test('wrong arguments are reported before anything is sent', async () => {
  expect((await runProcess([])).code).toBe(3)
  expect((await runProcess(['--nonsense'])).err).toContain('--help')
  const help = await runProcess(['--help'])
  expect(help).toMatchObject({ code: 0, err: '' })
  expect(help.out).toContain('--fingerprint')
})

describe('hostile text', () => {
  const hostile = 'web\u001b]0;owned\u0007\u001b[2J\u009b31m\nCRITICAL\u202Efake\u200b'

  test('no sequence, control character or reordering mark is left', () => {
    expect(toPrintableText(hostile)).toBe('web CRITICAL fake')
    // The text of a sequence without an end is harmless, and may stay.
    expect(toPrintableText('\u001b]0;never ends')).toMatch(/^[a-z ]*$/)
    expect(toPrintableText('a\u001bcb')).toBe('ab')
  })

  test('neither in a finding’s values nor in its evidence, as text and as JSON', async () => {
    const cause = {
      id: 'node-offline:node/x',
      rule: 'node-offline',
      subject: { kind: 'node', id: hostile },
      severity: 'critical',
      impact: 'outage',
      params: { node: hostile, guests: 1, missing: 1 },
      evidence: [{ what: hostile, value: hostile, call: hostile, readAt: null }],
      explains: [],
    } as const
    const judgement = {
      roots: [{ cause, folded: [cause] }],
      outcomes: [{ rule: 'node-offline', state: 'crashed', message: hostile } as const],
    }
    const text = await formatTextReport(judgement, { locale: 'en', evidence: true })
    const json = await formatJsonReport(judgement, { locale: 'en' })
    for (const shown of [text, json, JSON.stringify(JSON.parse(json))]) {
      expect(shown).toContain('web CRITICAL fake')
      // oxlint-disable-next-line no-control-regex -- control characters are what this pattern is for
      expect(shown).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u200b-\u200f\u202a-\u202e]|owned/)
    }
  })
})
