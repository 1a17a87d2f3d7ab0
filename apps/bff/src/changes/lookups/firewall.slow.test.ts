import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually } from '../../testing/steward.ts'
import { passTime } from '../../testing/time.ts'
import { cluster, openWorld, params, type RunWorld } from '../runs/testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const ask = (from: string, browser = world.root) =>
  browser.call('checkFirewall', { params, query: { from, to: 'guest/105', port: 3306 } })

test('a blocked port is explained, opened for one sender, and closed again from its version', async () => {
  const blocked = await ask('192.168.1.133')
  expect(blocked).toMatchObject({
    answer: 'no',
    headline: { params: { why: 'rule 2 of nextcloud drops it' } },
    decidedBy: { position: 2 },
  })
  const run = await world.run('firewall-rule-create', blocked.proposal?.input ?? {})
  expect([(await ask('192.168.1.133')).answer, (await ask('192.168.1.130')).answer]).toEqual(['yes', 'no'])

  const found = await world.root.call('readVersions', {
    params: { cluster, kind: 'guest-firewall' },
    query: { id: '105', fresh: '1' },
  })
  expect(found?.versions).toMatchObject([{ by: { run: run.id }, changes: [{ key: 'rules' }] }])
  await world.run('firewall-put-back', { scope: 'guest/105', lines: { rules: found?.versions[0]?.changes[0]?.from } })
  expect((await ask('192.168.1.133')).answer).toBe('no')
})

test('a rule is not put back if PVE does not list its macro', async () => {
  const lines = { rules: 'IN SSH(ACCEPT)\nIN SHH(ACCEPT)' }
  const { checks } = await world.plan('firewall-put-back', { scope: 'guest/105', lines })
  expect(checks.find(({ level }) => level === 'block')?.says.params).toEqual({ macro: 'SHH' })
})

test('a user of one pool learns nothing about the datacenter or other guests', async () => {
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/access/users',
    args: { userid: 'kim@pve', password: 'long enough' },
  })
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/pool/family', users: 'kim@pve', roles: 'PVEVMAdmin' },
  })
  const kim = world.steward.browser()
  await kim.signIn(cluster, 'kim@pve', 'long enough')
  const status = await kim.call('readFirewall', { params, query: { scope: 'guest/105' } })
  expect(status.switches.map(({ isOn }) => isOn)).toEqual([null, true, true])
  const answer = await ask('192.168.1.133', kim)
  const rules = await kim.call('listEntries', {
    params: { cluster, kind: 'firewall-rule' },
    query: { scope: 'guest/105' },
  })
  expect(answer.answer).toBe('unknown')
  expect(JSON.stringify([status, answer, rules])).not.toMatch(/docker-host|192\.168\.1\.130/)
  await expect(ask('guest/113', kim)).rejects.toThrow('not-found')
})

test('without a confirmation, the trial ends with the firewall off', async () => {
  await world.run('firewall-switch', { enable: false })
  const { id } = await world.start('firewall-switch', { enable: true })
  await eventually(async () => (await world.read(id)).pausedFor === 'confirmation', 'the question')
  await passTime(world, 60)
  expect(await world.settled(id)).toMatchObject({ state: 'undone', problem: { key: 'firewall.trial-over' } })
  expect(await ask('192.168.1.133')).toMatchObject({ answer: 'yes', decidedBy: { kind: 'switch' } })
})
