import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commandInput, dispatcherArguments } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { containerSwitches } from './container-switches.ts'
import { sshSetupCommands } from './install.ts'
import { fakeNode, sampleCommands, type FakeNode } from './testing/node.ts'

/** The files that decide what Steward's key may do. */
const ownFiles = sshSetupCommands('').remove.match(/\/\S+/g)!

let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())

test('no command changes the script, the key or a switch, or passes them to a program', () => {
  for (const { file } of Object.values(containerSwitches)) rmSync(join(node.root, file))
  const read = () =>
    ownFiles.map((file) => existsSync(join(node.root, file)) && readFileSync(join(node.root, file), 'utf8'))
  const before = read()
  for (const command of Object.values(sampleCommands).flat()) {
    node.ask(dispatcherArguments(command).join(' '), { input: commandInput(command) ?? '' })
    expect(read(), command.name).toEqual(before)
  }
  expect(JSON.stringify(node.calls())).not.toMatch(/steward_|sshd_config/)
})

/** Parsing the dispatcher takes longer than a refusal, so one shell reads it as a function, without the logging. */
function statusesOf(lines: readonly string[]): number[] {
  node.change('\nnote() {', '\nnote() { return;')
  node.change(`$(printf '%.200s' "$asked" | tr -c 'A-Za-z0-9 ./:@=_-' '?')`, '')
  const script = join(node.folder, 'send-all')
  const send = 'dispatch </dev/null >/dev/null 2>&1; echo $?'
  const loop = `while IFS= read -r SSH_ORIGINAL_COMMAND; do ${send}; done`
  writeFileSync(script, `dispatch() (\n${readFileSync(node.dispatcher, 'utf8')}\n)\n${loop}\n`)
  const input = lines.map((line) => `${line}\n`).join('')
  const { stdout } = spawnSync('/bin/sh', [script], { input, env: {}, encoding: 'utf8' })
  return stdout.trimEnd().split('\n').map(Number)
}

test('no argument of a command can name one of them', () => {
  const lines = Object.values(sampleCommands).flatMap(([command]) => {
    const words = dispatcherArguments(command!)
    return words
      .slice(1)
      .flatMap((word, index) =>
        ownFiles
          .flatMap((file) => [file, `${word}/../../../../..${file}`])
          .map((path) => words.with(index + 1, path).join(' ')),
      )
  })
  const distinct = [...new Set(lines)]
  const statuses = statusesOf(distinct)
  expect(distinct.filter((_, at) => statuses[at] !== 126)).toEqual(['sha256sum /usr/local/sbin/steward-dispatch'])
})
