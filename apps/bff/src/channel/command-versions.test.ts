import { expect, onTestFinished, test } from 'vitest'
import { commandHistory, currentVersions, parseCommandVersions, sentToAnyVersion } from './command-versions.ts'
import { dispatcherScript } from './dispatcher.ts'
import { applicationScript, guestScript } from './guest-scripts.ts'
import { fingerprintCommands } from './testing/command-source.ts'
import { fakeNode } from './testing/node.ts'

const guestScriptOf = (name: string) => (name.startsWith('guest-applications') ? applicationScript : guestScript)
const current = fingerprintCommands(dispatcherScript, guestScriptOf)

test('a command whose source has changed has a new version', () => {
  const latest = Object.fromEntries(Object.entries(commandHistory).map(([name, history]) => [name, history.at(-1)]))
  expect(latest, 'append the new fingerprints to commandHistory').toEqual(current)
})

test.each([
  ['its line', ['run 60 pct unmount', 'run 90 pct unmount'], ['container-unmount']],
  ['a function that its unit runs', ['"$tries" -lt 36', '"$tries" -lt 9'], ['interfaces-hold']],
  ['a comment', ['# Systemd does not start twice', '# Systemd never starts twice'], []],
] as const)('a change to %s is noticed for the commands that it affects', (_, [before, after], expected) => {
  expect(dispatcherScript).toContain(before)
  const changed = fingerprintCommands(
    dispatcherScript.replace(before, () => after),
    guestScriptOf,
  )
  expect(Object.keys(current).filter((name) => changed[name] !== current[name])).toEqual(expected)
})

test('a change to the script for guests is noticed for the commands that run it', () => {
  const changed = fingerprintCommands(dispatcherScript, (name) => `${guestScriptOf(name)}true\n`)
  expect(changed['guest-updates-count']).not.toBe(current['guest-updates-count'])
  expect(changed['guest-updates-enabled']).toBe(current['guest-updates-enabled'])
})

test('the dispatcher reports the versions', () => {
  const node = fakeNode()
  onTestFinished(() => node.remove())
  expect(parseCommandVersions(node.send({ name: 'command-versions' }).out)).toEqual(currentVersions)
})

test('the commands that are sent to any version have never changed', () => {
  expect([...sentToAnyVersion].map((name) => currentVersions[name])).toEqual([1, 1, 1, 1])
})
