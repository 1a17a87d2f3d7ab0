import { en } from '@steward/diagnostics/messages/en'
import { commandText } from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { acquireSimulatorWithSsh } from '../acquire-simulator.ts'
import { enableGuestUpdatesCommand } from '../../channel/container-switches.ts'
import { buildInstallCommand, sshSetupCommands } from '../../channel/install.ts'
import { sampleCommands } from '../../channel/testing/node.ts'

let simulator: Simulator
beforeAll(async () => {
  // Its clock runs, because a tool waits for its task.
  simulator = await acquireSimulatorWithSsh(['--quiet', '--scenario', 'home-lab', '--speed', '1000'])
})
afterAll(() => simulator.stop())

const run = (line: string) => simulator.ask<{ status: number; output: string }>('/terminal', { node: 'alder', line })

/** A command may be refused because of the cluster's state, but must be understood. */
async function notUnderstood(lines: readonly string[]): Promise<string[]> {
  const found = []
  for (const line of lines) {
    const { output } = await run(line)
    if (/command not found|not simulated|syntax error|not enough arg|verification failed|Cannot read prop/.test(output))
      found.push(`${line}: ${output}`)
  }
  return found
}

test('an unknown program, subcommand, option or path is not understood', async () => {
  const lines = ['marmalade | sort', 'qm bake 101', 'qm set 101 --jam 1', 'pvesh get /jam', "echo 'open"]
  expect(await notUnderstood(lines)).toHaveLength(lines.length)
})

test('a file is written exactly, and only while its digest matches', async () => {
  const file = { storage: 'local', file: 'steward-a.yaml' }
  const content = `#cloud-config\n\tit's "$(id)" && \\n 时区1\n`
  const write = (digest: string, text: string) =>
    run(commandText({ name: 'snippet-write', ...file, digest, content: text }))
  expect((await write('none', content)).status).toBe(0)
  expect((await write('none', 'other\n')).status).toBe(1)
  expect((await write('0'.repeat(64), 'other\n')).status).toBe(1)
  const read = commandText({ name: 'snippet-read', ...file })
  expect((await run(read)).output).toBe(content)
  expect((await write((await run(`${read} | sha256sum`)).output.slice(0, 64), 'other\n')).status).toBe(0)
  expect((await run('pvesm list local')).output).toContain('local:snippets/steward-a.yaml')
})

test('the tools of PVE change the world', async () => {
  expect((await run('pct stop 102 && pct status 102')).output).toContain('status: stopped')
  expect((await run('pct start 102 && pct status 102')).output).toContain('status: running')
})

test('the commands that set up and remove SSH access succeed, and switch the updates of containers', async () => {
  const key = 'ssh-ed25519 AAAA steward'
  const { install, remove } = sshSetupCommands(key)
  const isEnabled = async () => (await run(enableGuestUpdatesCommand.replace('touch', 'test -e'))).status === 0
  for (const enable of [
    enableGuestUpdatesCommand,
    buildInstallCommand(key, 'http://steward', { containerAccess: { updates: true } }),
  ]) {
    for (const line of `${install}${remove}`.replaceAll(/ <<'?STEWARD.*?\nSTEWARD$/gms, '').split('\n'))
      expect(await run(line), line).toMatchObject({ status: 0 })
    expect(await isEnabled()).toBe(false)
    await run(enable)
    expect(await isEnabled()).toBe(true)
  }
})

test('every command of a manual step is understood', async () => {
  const lines = Object.values(sampleCommands).flat().map(commandText)
  // Without the conditions, the parts after a failed test run too.
  expect(await notUnderstood(lines.map((line) => line.replaceAll(' && ', ' ; ')))).toEqual([])
})

test('every command of a guide is understood', async () => {
  const values: Record<string, string> = {
    node: 'alder',
    tool: 'qm',
    kind: 'qemu',
    storage: 'nas',
    sid: 'vm:101',
    haid: 'vm:101',
    job: '101-0',
    iface: 'vmbr0',
    service: 'pvestatd',
    pool: 'rpool',
  }
  const lines = [...Object.values(en.guides), ...Object.values(en.stuck)]
    .flatMap((text) => text.split('\n'))
    // apk and docker run inside guests.
    .filter((line) => line.startsWith('$ ') && !/^\$ (?:apk|docker) /.test(line))
    .map((line) =>
      line
        .slice(2)
        .replaceAll(/\{\{guest\}\}|VMID/g, line.includes('pct') ? '102' : '101')
        .replaceAll(
          /\{\{\w+\}\}|NODE|TOOL|KIND|HAID/g,
          (name) => values[name.replaceAll(/\W/g, '').toLowerCase()] ?? name,
        ),
    )
  expect(lines.length).toBeGreaterThan(100)
  const lateness = (line: string) => [/destroy/, /^(reboot|poweroff)/].findIndex((pattern) => pattern.test(line))
  expect(await notUnderstood([...new Set(lines)].toSorted((a, b) => lateness(a) - lateness(b)))).toEqual([])
})
