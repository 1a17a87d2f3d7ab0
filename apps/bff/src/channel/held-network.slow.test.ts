import { createHash } from 'node:crypto'
import { parseNetworkRollbackState } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { fakeNode, sampleInterfacesFile, type FakeNode } from './testing/node.ts'

const file = '/etc/network/interfaces'
const sdn = `${file}.d/sdn`
const units = '/etc/systemd/system/steward-network'
const former = `${sampleInterfacesFile}source /etc/network/interfaces.d/*\n`
const wrong = `${former}auto vmbr9\n`
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')
const digest = sha256(former)

let node: FakeNode
const hold = (seconds = 90) => node.send({ name: 'interfaces-hold', digest, seconds })
const keep = () => node.send({ name: 'interfaces-keep', digest })
const state = () => parseNetworkRollbackState(node.send({ name: 'interfaces-held' }).out)
/** Simulates the timer firing, by starting the same unit. */
const timerEnds = () => node.send({ name: 'interfaces-return', digest })
const reloads = () => node.calls().filter((call) => call.startsWith('ifreload')).length

beforeEach(() => {
  node = fakeNode()
  node.write(file, former)
  node.write(sdn, 'auto sdn0\n')
  node.program('ifreload', 'exit 0')
  // Starts a service as systemd does: without the caller's environment.
  node.program(
    'systemctl',
    `case "$1 \${2-}" in 'start steward-network.service') env -i /bin/sh $(sed -n s/^ExecStart=//p ${node.root}${units}.service) ;; esac`,
  )
})
afterEach(() => node.remove())

test('an unconfirmed change is rolled back once, with its files', () => {
  expect(state()).toEqual({ state: 'none', digest: null, leftSec: 0, reloaded: false, file: digest })
  expect(hold()).toEqual({ status: 0, out: '', err: '' })
  expect(node.calls()).toEqual([
    'systemctl daemon-reload',
    'systemctl enable steward-network.timer',
    'systemctl restart steward-network.timer',
  ])
  expect(node.read(`${units}.timer`)).toContain('OnActiveSec=90\nAccuracySec=1s\n[Install]\nWantedBy=timers.target\n')
  // The DHCP client that ifreload starts has to outlive the unit.
  expect(node.read(`${units}.service`)).toContain('KillMode=process\n')
  node.write(file, wrong)
  node.write(sdn, 'auto sdn1\n')
  expect(state()).toMatchObject({ state: 'waiting', digest, file: sha256(wrong) })
  expect(state()?.leftSec).toBeGreaterThan(60)

  expect(timerEnds().status).toBe(0)
  expect([node.read(file), node.read(sdn)]).toEqual([former, 'auto sdn0\n'])
  expect(node.read(`${file}.unconfirmed`)).toBe(wrong)
  expect(state()).toEqual({ state: 'returned', digest, leftSec: 0, reloaded: true, file: digest })
  expect(node.has(`${units}.timer`)).toBe(false)

  node.write(file, wrong)
  expect(timerEnds()).toEqual({ status: 0, out: '', err: '' })
  expect(keep().err).toContain('does not wait for a confirmation')
  expect([node.read(file), reloads()]).toEqual([wrong, 1])
})

test('a confirmed change stays, also if it is confirmed twice or an old timer still ends', () => {
  hold()
  node.write(file, wrong)
  expect([keep().status, keep().status]).toEqual([0, 0])
  expect(state()).toMatchObject({ state: 'kept', digest, file: sha256(wrong) })
  expect(node.has('/var/lib/steward-network/waiting')).toBe(false)
  node.ask(undefined, { words: ['return-network'] })
  expect([node.read(file), reloads()]).toEqual([wrong, 0])
})

test('a reboot does not cancel the rollback: the timer is on disk, and finishes what it started', () => {
  hold()
  node.write(file, wrong)
  // The power fails while the files are being restored.
  node.program('ifreload', 'kill -9 $(ps -o ppid= -p $(ps -o ppid= -p $PPID))')
  node.ask(undefined, { words: ['return-network'] })
  expect(state()).toMatchObject({ state: 'returning', digest })
  expect(node.has(`${units}.timer`)).toBe(true)
  expect(hold().err).toContain('not confirmed yet')
  node.program('ifreload', 'exit 1')
  node.ask(undefined, { words: ['return-network'] })
  expect(state()).toMatchObject({ state: 'returned', reloaded: false, file: digest })
})

test('nothing waits if the file has changed or the timer cannot be started', () => {
  node.write(file, wrong)
  expect(hold().err).toContain('changed meanwhile')
  node.write(file, former)
  node.program('systemctl', 'case $1 in restart) exit 1 ;; esac')
  expect(hold().err).toContain('the timer could not be started')
  expect(state()?.state).toBe('none')
  expect(node.has(`${units}.timer`)).toBe(false)
})

test('a reload that still hangs is waited for', () => {
  hold()
  node.write(file, wrong)
  node.change('clean sleep 5', 'clean sleep 0')
  node.program(
    'ifreload',
    `[ -e ${node.root}/hung ] || { touch ${node.root}/hung; echo 'error: Another instance of this program is already running.'; }`,
  )
  timerEnds()
  expect(reloads()).toBe(2)
  expect(state()).toMatchObject({ state: 'returned', reloaded: true })
})

test('a second change neither replaces nor confirms the one that waits', () => {
  hold()
  node.write(file, wrong)
  expect(node.send({ name: 'interfaces-hold', digest: sha256(wrong), seconds: 90 }).err).toContain('not confirmed yet')
  expect(node.send({ name: 'interfaces-keep', digest: sha256(wrong) }).err).toContain('does not wait')
  timerEnds()
  expect(node.read(file)).toBe(former)
})
