import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { containerSwitches } from './container-switches.ts'
import { dispatcherScript } from './dispatcher.ts'
import {
  buildInstallCommand,
  buildTerminalCommand,
  encodeForTerminal,
  installScript,
  sshSetupCommands,
  type ScriptOptions,
} from './install.ts'
import { createTerminalOutput } from './setup/terminal-output.ts'

const key = 'ssh-ed25519 AAAA steward'
const hostKeyOf = (node: string) => `SHA256:${'A'.repeat(38)}${node}`
let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'steward-ssh-line-'))
  const members = ['alder', 'birch', 'cedar'].map((node) => `  "${node}": { "id": 1, "online": 1, "ip": "${node}"},\n`)
  writeFileSync(join(folder, 'members'), members.join(''))
  for (const node of ['alder', 'birch']) mkdirSync(join(folder, node))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))
const has = (node: string, file: string) => existsSync(join(folder, node, file))

/** Runs a line on alder, with fake programs that keep each node's files in a directory. cedar is off. */
function run(line: string, { script = installScript(key), programs = {} } = {}) {
  writeFileSync(join(folder, 'served'), script)
  const all = {
    curl: `cp ${folder}/served ssh-access.sh`,
    grep: `if [ "$3" = /etc/pve/.members ]; then set -- "$1" "$2" ${folder}/members; fi; PATH=/usr/bin:/bin; exec grep "$@"`,
    install: `cat > "${folder}/$NODE/$(basename "$4")"`,
    rm: `shift; for file; do /bin/rm -f "${folder}/$NODE/$(basename "$file")"; done`,
    ssh: `shift $(($# - 2)); NODE=\${1#root@}; [ -d ${folder}/$NODE ] || { echo 'No route to host'; exit 255; }; transfer | sh -c "$2"`,
    transfer: 'cat',
    'ssh-keygen': `echo "256 ${hostKeyOf('$NODE')} root (ED25519)"`,
    sshd: `[ "$1" = -t ] || printf '%s\\n' 'authorizedkeysfile /etc/ssh/steward_authorized_keys' 'hostkey /key' 'listenaddress [::]:2222'`,
    stty: ':',
    systemctl: ':',
    touch: `: > "${folder}/$NODE/$(basename "$1")"`,
    uname: 'echo $NODE.example.org',
    ...programs,
  }
  for (const [name, text] of Object.entries(all))
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  return spawnSync('sh', ['-c', line], {
    encoding: 'utf8',
    // The first line is a second press of Enter.
    input: `\r${encodeForTerminal(script)}`.replaceAll('\r', '\n'),
    env: { PATH: `${folder}:${process.env['PATH']}`, TMPDIR: folder, NODE: 'alder' },
  })
}
const download = (options?: ScriptOptions) => buildInstallCommand(key, 'https://[2001:db8::5]:8088/steward', options)

function runInTerminal(options: ScriptOptions, setUp?: Parameters<typeof run>[1]) {
  const output = createTerminalOutput(() => {})
  output.add(Buffer.from(run(buildTerminalCommand(key, options), setUp).stdout))
  return options.nodes!.map((node) => output.reportOf(node, options.action ?? 'install'))
}

test('one line installs the dispatcher and the key', () => {
  expect(run(download())).toMatchObject({ status: 0, stdout: expect.stringContaining('is installed') })
  expect(readFileSync(join(folder, 'alder/steward-dispatch'), 'utf8')).toBe(dispatcherScript)
  expect(readFileSync(join(folder, 'alder/steward_authorized_keys'), 'utf8')).toContain(key)
})

test('one terminal installs and removes them on each node that it reaches', () => {
  const nodes = ['alder', 'cedar', 'birch']
  expect(runInTerminal({ nodes })).toMatchObject([
    { isDone: true, hostKey: hostKeyOf('alder'), ports: [2222] },
    { isDone: false, hostKey: null, message: 'No route to host' },
    { isDone: true, hostKey: hostKeyOf('birch'), ports: [2222] },
  ])
  expect(readFileSync(join(folder, 'birch/steward-dispatch'), 'utf8')).toBe(dispatcherScript)
  expect(runInTerminal({ nodes, action: 'remove' }).map(({ isDone }) => isDone)).toEqual([true, false, true])
  expect(has('birch', 'steward_authorized_keys')).toBe(false)
})

test('updates inside containers only change on request, and are removed with the rest', () => {
  const isOnAfter = (containerAccess = {}) => {
    expect(run(download({ nodes: ['birch'], containerAccess })).status).toBe(0)
    return has('birch', 'steward_guest_updates')
  }
  expect([{}, { updates: true }, {}, { updates: false }].map(isOnAfter)).toEqual([false, true, true, false])
  const { file } = containerSwitches.updates
  expect(dispatcherScript).toContain(`guest_updates_flag=$root${file}\n`)
  expect(sshSetupCommands(key).remove).toContain(` ${file} `)
})

test.each([download(), buildTerminalCommand(key, {})])('a script with another checksum is not run (%#)', (line) => {
  const result = run(line, { script: installScript('ssh-ed25519 BBBB other') })
  expect(result).toMatchObject({ status: 1, stdout: expect.stringContaining('ssh-access.sh: FAILED\n') })
  expect(has('alder', 'steward-dispatch')).toBe(false)
})

test('each further node compares the checksum too', () => {
  const programs = { transfer: 'sed s/AAAA/BBBB/' }
  expect(runInTerminal({ nodes: ['birch'] }, { programs })).toMatchObject([
    { message: expect.stringContaining('FAILED') },
  ])
  expect(has('birch', 'steward-dispatch')).toBe(false)
})

test('a shell runs nothing of a script that was sent to an interrupted command', () => {
  expect(run('sh')).toMatchObject({ status: 0, stdout: '', stderr: '' })
})

test('an sshd that ignores the new setting is reported with the fix', () => {
  const result = run(download(), { programs: { sshd: 'echo authorizedkeysfile .ssh/authorized_keys' } })
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining('Add "Include') })
})

test('nothing is written if the configuration of sshd is already broken', () => {
  expect(run(download({ nodes: ['alder'] }), { programs: { sshd: 'exit 255' } }).status).toBe(1)
  expect(has('alder', 'steward.conf')).toBe(false)
})
