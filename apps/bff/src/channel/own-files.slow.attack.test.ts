import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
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

/** One shell sends all lines, which is much cheaper than starting a process for each from this large one. */
function statusesOf(lines: readonly string[]): number[] {
  const send = 'SSH_ORIGINAL_COMMAND=$line /bin/sh "$0" </dev/null >/dev/null 2>&1'
  const loop = `while IFS= read -r line; do ${send}; echo $?; done`
  const input = lines.map((line) => `${line}\n`).join('')
  const { stdout } = spawnSync('/bin/sh', ['-c', loop, node.dispatcher], { input, env: {}, encoding: 'utf8' })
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
