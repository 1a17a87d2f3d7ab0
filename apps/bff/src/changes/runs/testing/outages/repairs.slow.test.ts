import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, guestsOf } from '../../../../testing/steward.ts'
import { cluster, openWorld, params } from '../world.ts'
import { hasStopped, openLab, type OutageLab } from './lab.ts'
import { repairOffersFor, rejoin } from './recover.ts'

let lab: OutageLab
afterEach(() => lab.end())

const open = async () => (lab = await openLab(await openWorld('healthy')))
const event = (type: string, values: object = {}) => lab.simulator.event(type, { ...values })
const becomes = (node: string, state: string) =>
  lab.until(`${node} to be ${state}`, async () => (await lab.stateOf(node)) === state)
const truthOf = async (vmid: number) => (await lab.truth()).guests.find((guest) => guest.vmid === vmid)
const keysOf = async (runbook: string, input: object) =>
  (await lab.plan(runbook, input)).checks.map(({ says }) => says.key)
const addToHa = async (sid: string, vmid: number) => {
  await callAsRoot(lab.simulator, { method: 'POST', path: '/cluster/ha/resources', args: { sid, state: 'started' } })
  await lab.until('HA to manage it', async () =>
    (await guestsOf(lab.root, cluster)).some((row) => row.vmid === vmid && row.ha === 'started'),
  )
}

test('after a power cut without DNS, a dead node is emptied and removed, and joins again reinstalled', async () => {
  await open()
  await addToHa('ct:102', 102)
  await event('dns-remove-nodes')
  // A new installation has no address for a second link.
  const members = ['ash', 'beech', 'chestnut'].map((name) => ` node { name: ${name} }`).join('')
  await event('corosync-write', { text: `config_version: 9${members}` })
  await event('guest-set', { vmid: 104, config: { mp0: '/srv/media,mp=/media' } })
  await callAsRoot(lab.simulator, {
    method: 'POST',
    path: '/nodes/beech/vzdump',
    args: { vmid: '104', storage: 'nas' },
  })
  await lab.simulator.advance(120)
  for (const node of ['ash', 'beech', 'chestnut']) await event('node-power-off', { node })
  for (const node of ['ash', 'chestnut']) await event('node-power-on', { node })
  await becomes('beech', 'offline')
  await lab.until('the others to answer', () =>
    lab.plan('node-remove', { node: 'beech' }).then(
      ({ blocked }) => !blocked,
      () => false,
    ),
  )
  await expect(callAsRoot(lab.simulator, { method: 'GET', path: '/cluster/config/join' })).rejects.toThrow(
    /hostname lookup 'beech'/,
  )

  expect(await lab.carryOut({ runbook: 'guest-start-elsewhere', input: { vmid: 103, target: 'ash' } })).toMatchObject({
    state: 'succeeded',
  })
  await event('directory-remove', { node: 'ash', path: '/srv/media' })
  const restored = await lab.carryOut({
    runbook: 'guest-restore-elsewhere',
    input: { vmid: 104, target: 'ash', storage: 'local-lvm' },
  })
  const parts = { parts: '/srv/media', target: 'ash' }
  expect(restored.checks).toContainEqual(
    expect.objectContaining({ says: { key: 'restore.node-parts', params: parts } }),
  )
  expect(restored.problem).toEqual({ key: 'restore.node-parts-failed', params: parts })

  const removed = await lab.carryOut({ runbook: 'node-remove', input: { node: 'beech' } })
  expect(removed.checks.map(({ says }) => says.key)).toContain('remove.two-with-ha')
  expect(await keysOf('guest-start-elsewhere', { vmid: 104, target: 'ash' })).toContain('elsewhere.disks-gone')
  expect(removed.next.map(({ runbook }) => runbook)).toEqual(['guest-restore-elsewhere', 'guest-discard'])
  await lab.until('its SSH access to be forgotten', async () =>
    (await lab.root.call('readChannel', { params })).nodes.every(
      ({ node, state }) => node !== 'beech' || state === 'off',
    ),
  )

  await event('node-reinstall', { node: 'beech' })
  const discard = { runbook: 'guest-discard', input: { vmid: 104, by: 'ash' } }
  await lab.until('the new installation', async () =>
    (await keysOf(discard.runbook, discard.input)).includes('off.reinstalled'),
  )
  expect(await lab.carryOut(discard)).toMatchObject({ state: 'succeeded' })
  await rejoin(lab, 'beech')
})

test('a node that works alone removes two dead nodes in a row, and accepts changes in between', async () => {
  await open()
  for (const node of ['beech', 'chestnut']) await event('node-power-off', { node })
  const lower = { runbook: 'cluster-expected', input: { node: 'ash' } }
  const remove = { runbook: 'node-remove', input: { node: 'beech' } }
  for (const request of [lower, remove]) {
    await lab.until(request.runbook, async () => !(await lab.plan(request.runbook, request.input)).blocked)
    expect(await lab.plan(request.runbook, request.input)).toMatchObject({ confirm: 'beech chestnut' })
    expect(await lab.carryOut(request)).toMatchObject({ state: 'succeeded' })
  }
  await lab.simulator.advance(130)
  expect(await lab.simulator.ask('/terminal', { node: 'ash', line: 'touch /etc/pve/a' })).toMatchObject({ status: 0 })

  // As within two minutes of the first removal.
  await event('cfs-lock-take', { lock: 'file-corosync_conf' })
  const id = await lab.begin(await lab.plan('node-remove', { node: 'chestnut' }))
  await lab.until('the wait for the lock', async () =>
    (await lab.read(id)).log.some(({ text }) => text === 'again-in-20'),
  )
  await event('cfs-lock-release', { lock: 'file-corosync_conf' })
  await lab.until('the second removal', async () => (await lab.read(id)).state === 'succeeded')
})

test('a node that dies while it is emptied leaves a run that says where its guests are, and offers to start them', async () => {
  await open()
  const id = await lab.begin(await lab.plan('node-empty', { node: 'beech' }))
  // The VM takes much longer to move than the container, which is put where PVE has it before its start.
  await lab.until(
    'both migrations',
    async () => (await truthOf(103))?.lock === 'migrate' && (await lab.read(id)).runs.length === 2,
  )
  await event('node-power-off', { node: 'beech' })
  await event('guest-set', { vmid: 104, node: 'ash', state: 'stopped', lock: 'migrate' })
  const run = await lab.within(60, async () => {
    const now = await lab.read(id)
    return hasStopped(now) && now.next.some(({ runbook }) => runbook === 'guest-clear-lock') && now
  })
  expect(run?.guests?.toSorted((a, b) => a.vmid - b.vmid)).toEqual([
    { vmid: 103, name: 'files', node: 'beech', state: 'offline' },
    { vmid: 104, name: 'paperless', node: 'ash', state: 'locked' },
  ])
  expect(await lab.plan('guest-clear-lock', { vmid: 104 })).toMatchObject({ blocked: false, confirm: 'beech' })
  expect(await lab.carryOut({ runbook: 'guest-clear-lock', input: { vmid: 104 } })).toMatchObject({
    state: 'succeeded',
  })
  await lab.until('the offer to start it', async () =>
    (await lab.read(id)).next.some(({ runbook }) => runbook === 'guest-power'),
  )
  expect(await lab.carryOut({ runbook: 'guest-power', input: { vmid: 104, action: 'start' } })).toMatchObject({
    state: 'succeeded',
  })
})

test('maintenance is done when HA’s guests run on their node, in both directions', async () => {
  await open()
  await event('guest-set', { vmid: 103, config: { hostpci0: '0000:01:00.0' } })
  await addToHa('ct:104', 104)
  await addToHa('vm:103', 103)
  const away = await lab.carryOut({ runbook: 'node-maintenance', input: { node: 'beech', on: true } })
  expect(away.checks.map(({ says }) => says)).toContainEqual({ key: 'empty.stays', params: { names: 'files' } })
  expect([away.state, await truthOf(104)]).toMatchObject(['succeeded', { node: 'ash', state: 'running' }])
  const back = await lab.carryOut({ runbook: 'node-maintenance', input: { node: 'beech', on: false } })
  expect([back.state, await truthOf(104)]).toMatchObject(['succeeded', { node: 'beech', state: 'running' }])
})

test('a reboot is shown as that change, and the page of a node without pmxcfs names the service', async () => {
  await open()
  const problemsOf = async (node: string) =>
    (await lab.root.call('listFindings', { params })).rows
      .filter(
        ({ state, subject, severity }) => state === 'open' && severity !== 'notice' && subject.id.startsWith(node),
      )
      .map(({ rule }) => rule)
  const id = await lab.begin(await lab.plan('node-power', { node: 'chestnut', command: 'reboot' }))
  const seen = new Set<string>()
  await lab.until('the reboot', async () => {
    const problems = await problemsOf('chestnut')
    if (hasStopped(await lab.read(id))) return true
    for (const rule of problems) seen.add(rule)
    return false
  })
  expect([...seen]).toEqual(['node-stopped-by-change'])

  await event('pmxcfs-stop', { node: 'beech' })
  const isReported = async () => (await problemsOf('beech')).includes('node-api-down')
  await lab.until('the node to be lost', async () => (await lab.stateOf('beech')) === 'offline' && isReported())
  expect(await lab.root.call('readNodeLoss', { params: { cluster, node: 'beech' } })).toMatchObject({
    stopped: 'pve-cluster',
  })
})

test('an address for a second network card is in use after it was applied', async () => {
  // The node rolls back an unconfirmed change after 90 simulated seconds.
  lab = await openLab(await openWorld('healthy', 2))
  await event('card-plug', { node: 'beech', iface: 'eno2' })
  await lab.carryOut({ runbook: 'network-edit', input: { node: 'beech', name: 'eno2', cidr: '10.99.1.17/24' } })
  const id = await lab.begin(await lab.plan('network-apply', { node: 'beech' }))
  const run = await eventually(async () => {
    const now = await lab.read(id)
    return (hasStopped(now) || now.pausedFor === 'confirmation') && now
  }, 'the question')
  expect(run.steps.find((step) => step.id === 'apply')?.state).toBe('done')
  const { nodes } = await lab.simulator.ask<{ nodes: { name: string; network: object[] }[] }>('/world')
  expect(nodes.find(({ name }) => name === 'beech')?.network).toContainEqual(
    expect.objectContaining({ iface: 'eno2', active: 1 }),
  )
})

test('a VM whose node dies in a migration is not started from a disk that was being copied', async () => {
  await open()
  const config = { scsi1: 'local-lvm:vm-103-disk-1,size=1G' }
  await event('guest-set', { vmid: 103, lock: 'migrate', config })
  // Puts a volume of the same name on the target.
  await event('guest-set', { vmid: 101, config })
  await event('node-power-off', { node: 'beech' })
  await becomes('beech', 'offline')
  const plan = await lab.plan('guest-start-elsewhere', { vmid: 103, target: 'ash' })
  expect(plan.checks).toContainEqual(
    expect.objectContaining({ level: 'block', says: expect.objectContaining({ key: 'elsewhere.partial' }) }),
  )
})

test('before such a VM on shared storage is started, the process that waits for it is ended', async () => {
  await open()
  await event('guest-set', { vmid: 103, lock: 'migrate' })
  await event('node-power-off', { node: 'beech' })
  await becomes('beech', 'offline')
  const run = await lab.carryOut({ runbook: 'guest-start-elsewhere', input: { vmid: 103, target: 'ash' } })
  expect(run.steps.map(({ id }) => id)).toEqual(['move', 'unlock', 'end-incoming', 'disks', 'start'])
  expect([run.state, await truthOf(103)]).toMatchObject(['succeeded', { node: 'ash', state: 'running' }])
})

test('corosync.conf is changed on the side of a split that has quorum', async () => {
  lab = await openLab(await openWorld('split'))
  const members = ['left', 'middle', 'right'].map((name, at) => ({
    name,
    votes: name === 'left' ? 2 : 1,
    links: { 0: `192.168.1.1${at + 1}` },
  }))
  const input = { members }
  await lab.until('both sides to be read', async () =>
    (await keysOf('corosync-edit', input)).includes('check.quorum-ok'),
  )
  const id = await lab.begin(await lab.plan('corosync-edit', input))
  const run = await lab.until('the run to stop', async () => hasStopped(await lab.read(id)) && lab.read(id))
  expect(run.steps[0]).toMatchObject({ id: 'write', state: 'done' })
})

test('a VM and a container of a dead node are removed, also if they were protected just before', async () => {
  await open()
  for (const vmid of [103, 104]) await event('guest-set', { vmid, lock: 'migrate', config: { protection: 1 } })
  await event('node-power-off', { node: 'beech' })
  await becomes('beech', 'offline')
  for (const vmid of [103, 104]) {
    const run = await lab.carryOut({ runbook: 'guest-discard', input: { vmid, by: 'ash' } })
    expect(run.checks).toContainEqual(expect.objectContaining({ id: 'protection', level: 'warning' }))
    expect(run.steps.some(({ id }) => id === 'end-incoming')).toBe(vmid === 103)
    expect([run.state, await truthOf(vmid)]).toEqual(['succeeded', undefined])
  }
})

test('a migration whose node has died offers no start from the disk that it was copying', async () => {
  await open()
  await event('guest-set', { vmid: 103, config: { scsi1: 'local-lvm:vm-103-disk-1,size=64G' } })
  const id = await lab.begin(await lab.plan('guest-migrate', { vmid: 103, target: 'ash' }))
  await lab.until('the copy to begin', async () => (await truthOf(103))?.lock === 'migrate')
  await event('node-power-off', { node: 'beech' })
  await lab.until('the run to stop', async () => hasStopped(await lab.read(id)))
  await event('guest-set', { vmid: 103, node: 'ash', lock: null, state: 'stopped' })
  const run = await lab.until('the VM to be listed there', async () => {
    const now = await lab.read(id)
    return now.guests?.some(({ node, state }) => node === 'ash' && state === 'stopped') && now
  })
  expect(run.next).toEqual([])
})

test('a container that does not start after its migration can be migrated back', async () => {
  await open()
  await event('guest-set', { vmid: 104, config: { mp0: '/srv/media,mp=/media,shared=1' } })
  await event('directory-remove', { node: 'ash', path: '/srv/media' })
  expect(await keysOf('guest-migrate', { vmid: 104, target: 'ash' })).toContain('power.no-path')
  // Only SSH access shows the missing directory beforehand.
  await lab.root.call('removeChannel', { params: { cluster, node: 'ash' } })
  const { id, state } = await lab.carryOut({ runbook: 'guest-migrate', input: { vmid: 104, target: 'ash' } })
  expect(state).not.toBe('succeeded')
  if ((await lab.read(id)).may.giveUp)
    await lab.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'give-up' } })
  const offer = (runbook: string) =>
    lab.until(runbook, async () => (await lab.read(id)).next.find((suggestion) => suggestion.runbook === runbook))
  const start = await lab.carryOut(await offer('guest-power'))
  expect(start.state, JSON.stringify(start)).not.toBe('succeeded')
  await lab.carryOut(await offer('guest-migrate'))
  await lab.carryOut(await offer('guest-power'))
  expect(await truthOf(104)).toMatchObject({ node: 'beech', state: 'running' })
})

test('the plan that copies corosync.conf to a node names a wrong address in it', async () => {
  await open()
  await event('corosync-write', { text: 'config_version: 9 node { name: chestnut ring1_addr: 10.77.0.169 }' })
  await event('corosync-stop', { node: 'chestnut' })
  await lab.until('the node to be lost', async () => (await lab.stateOf('chestnut')) !== 'online')
  expect((await lab.plan('corosync-repair', { node: 'chestnut' })).checks.map(({ says }) => says)).toContainEqual({
    key: 'corosync-repair.foreign',
    params: { node: 'chestnut', address: '10.77.0.169' },
  })
})

test('another address for a link restarts corosync everywhere, but not while HA could reset a node', async () => {
  await open()
  await event('network-stage', { node: 'beech', iface: 'vmbr7', set: { type: 'bridge', cidr: '10.10.10.92/24' } })
  const members = ['ash', 'beech', 'chestnut'].map((name, at) => ({
    name,
    votes: 1,
    links: { 0: `192.168.1.1${at + 1}`, 1: name === 'beech' ? '10.10.10.92' : `10.10.10.1${at + 1}` },
  }))
  const run = await lab.carryOut({ runbook: 'corosync-edit', input: { members } })
  expect([run.state, run.steps.map(({ id, state }) => `${id} ${state}`)]).toEqual([
    'succeeded',
    ['write', 'copied', 'stop-beech', 'restart-ash', 'restart-chestnut', 'restart-beech', 'quorate'].map(
      (id) => `${id} done`,
    ),
  ])
  await addToHa('ct:104', 104)
  await lab.until('the way back to be refused', async () =>
    (await keysOf('corosync-edit', Object(run.next[0]?.input))).includes('corosync.ha-resets'),
  )
})

test('a guest in HA’s error state is recovered from a dead node once that state is cleared', async () => {
  await open()
  await addToHa('vm:103', 103)
  await event('guest-set', { vmid: 103, state: 'stopped', config: { ide2: 'local:iso/gone.iso,media=cdrom' } })
  const rowOf = async () => (await guestsOf(lab.root, cluster)).find(({ vmid }) => vmid === 103)
  const { node } = await lab.until('HA to give up', async () => (await rowOf())?.ha === 'error' && truthOf(103))
  await event('node-power-off', { node })
  await becomes(node, 'offline')
  await lab.within(150, async () => null)
  expect(await truthOf(103)).toMatchObject({ node })
  const run = await lab.carryOut({ runbook: 'ha-clear-error', input: { vmid: 103, wanted: 'stopped' } })
  expect(run.state).toBe('succeeded')
  await lab.until('HA to move it', async () => (await truthOf(103))?.node !== node)
})

test('a snapshot that a restart of its node cuts off leaves a lock, for which a repair is offered', async () => {
  await open()
  const { vmid, node } = (await truthOf(101)) ?? expect.fail('no guest 101')
  await event('guest-set', { vmid, lock: 'snapshot' })
  await event('node-power-off', { node })
  await event('node-power-on', { node })
  const repair = await lab.until('the offer', async () =>
    (await repairOffersFor(lab, null, vmid)).find(({ runbook }) => runbook === 'guest-clear-lock'),
  )
  expect((await lab.carryOut(repair)).state).toBe('succeeded')
  expect((await truthOf(vmid))?.lock).toBeUndefined()
})

test('a network change whose node dies before it is confirmed asks what to do', async () => {
  await open()
  await event('network-stage', { node: 'beech', iface: 'vmbr9', set: { type: 'bridge', autostart: 1 } })
  const id = await lab.begin(await lab.plan('network-apply', { node: 'beech' }))
  await eventually(async () => (await lab.read(id)).pausedFor === 'confirmation', 'the question')
  await event('node-power-off', { node: 'beech' })
  const run = await lab.until('the run to ask', async () => {
    const now = await lab.read(id)
    return hasStopped(now) && now
  })
  expect(run).toMatchObject({ state: 'needs-attention', problem: { key: 'network.keep-unreachable' } })
})

test('the page of a lost node offers the last other node, even if that is in maintenance mode', async () => {
  await open()
  await addToHa('ct:102', 102)
  await lab.carryOut({ runbook: 'node-maintenance', input: { node: 'ash', on: true } })
  const alive = async () => (await lab.root.call('readNodeLoss', { params: { cluster, node: 'beech' } })).alive
  await lab.until('the mode to show', async () => !(await alive()).includes('ash'))
  for (const node of ['beech', 'chestnut']) await event('node-power-off', { node })
  await becomes('chestnut', 'offline')
  expect(await alive()).toEqual(['ash'])
  const run = await lab.carryOut({ runbook: 'cluster-expected', input: { node: 'ash' } })
  expect(run.checks.map(({ says }) => says.key)).toContain('expected.ha-waits')
  expect(run.next[0]).toMatchObject({ runbook: 'node-maintenance', input: { node: 'ash', on: false } })
})
