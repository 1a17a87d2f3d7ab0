import { afterEach, describe, expect, it } from 'vitest'
import { testBench, type TestBench } from '../testing/bench.ts'

let bench: TestBench
afterEach(() => bench.simulator.stop())

const encoded = (upid: unknown): string => encodeURIComponent(String(upid))

async function ended(node: string, upid: unknown): Promise<string | undefined> {
  for (let turn = 0; turn < 40; turn += 1) {
    const { data } = await bench.ask('GET', `/nodes/${node}/tasks/${encoded(upid)}/status`)
    const task = data as { status: string; exitstatus?: string }
    if (task.status === 'stopped') return task.exitstatus
    await bench.advance(1)
  }
  return undefined
}

const lines = async (node: string, upid: unknown): Promise<string[]> =>
  ((await bench.ask('GET', `/nodes/${node}/tasks/${encoded(upid)}/log`)).data as { t: string }[]).map((line) => line.t)

describe('views of tasks', () => {
  it('show a running task in different forms', async () => {
    bench = await testBench({ scenario: 'hung-shutdown' })
    const cluster = (await bench.ask('GET', '/cluster/tasks')).data as { type: string; id: string; status?: string }[]
    const row = cluster.find((task) => task.type === 'qmshutdown' && task.id === '101')
    expect(row).toMatchObject({ saved: '0' })
    expect(row).not.toHaveProperty('status')
    const archive = (await bench.ask('GET', '/nodes/attic/tasks')).data as { type: string }[]
    expect(archive.map((task) => task.type)).not.toContain('qmshutdown')
    const active = (await bench.ask('GET', '/nodes/attic/tasks?source=active')).data as { status: string }[]
    expect(new Set(active.map((task) => task.status === 'RUNNING'))).toEqual(new Set([true]))
  })

  it('tell malformed task ids from unknown ones', async () => {
    bench = await testBench({ scenario: 'single-node' })
    const bad = await bench.ask('GET', '/nodes/attic/tasks/UPID:bad/status')
    expect(bad.body.errors).toEqual({ upid: 'unable to parse worker upid' })
    const upid = encoded('UPID:attic:00000001:00000001:60000000:qmstart:100:root@pam:')
    expect((await bench.ask('GET', `/nodes/attic/tasks/${upid}/status`)).body.errors).toEqual({ upid: 'no such task' })
    const log = await bench.ask('GET', `/nodes/attic/tasks/${upid}/log`)
    expect(log.data).toEqual([{ n: 1, t: 'unable to open file - No such file or directory' }])
  })

  it('a log without lines has no content', async () => {
    bench = await testBench({ scenario: 'hung-shutdown' })
    const [task] = bench.world.tasks.running('attic').filter((other) => other.type === 'qmshutdown')
    expect(await lines('attic', task?.upid)).toEqual(['no content'])
  })

  it('a log does not contain the password of cloud-init', async () => {
    bench = await testBench({ scenario: 'hung-shutdown' })
    const form = { cipassword: 'correct horse' }
    const { data } = await bench.ask('POST', '/nodes/cellar/qemu/105/config', { as: 'root', form })
    expect(await ended('cellar', data)).toBe('OK')
    expect(await lines('cellar', data)).toContain('update VM 105: -cipassword <hidden>')
  })
})

describe('starting a guest with custom cloud-init files', () => {
  it('fails where a file is missing', async () => {
    bench = await testBench({ scenario: 'neglected' })
    const { node } = [...bench.world.guests.values()].find(({ vmid }) => vmid === 211) ?? {}
    const start = async () => {
      await ended(`${node}`, (await bench.ask('POST', `/nodes/${node}/qemu/211/status/stop`, { as: 'root' })).data)
      return ended(`${node}`, (await bench.ask('POST', `/nodes/${node}/qemu/211/status/start`, { as: 'root' })).data)
    }
    expect(await start()).toBe("can't find file 'local:snippets/vendor.yaml'")
    const file = { name: 'snippets/vendor.yaml', content: 'snippets', format: 'snippet', size: 20, ctime: 0 }
    bench.world.storages.get('local')?.volumes.push(file)
    expect(await start()).toBe('OK')
  })
})

describe('the lock of a waiting shutdown', () => {
  it('makes other tasks fail with an error about a file', async () => {
    bench = await testBench({ scenario: 'hung-shutdown' })
    const put = await bench.ask('PUT', '/nodes/attic/qemu/101/config', { as: 'root', form: { description: 'x' } })
    expect(put.reason).toBe("can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout")
    const { data } = await bench.ask('POST', '/nodes/attic/qemu/101/status/stop', { as: 'root' })
    expect(await ended('attic', data)).toBe("can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout")
    expect((await lines('attic', data))[0]).toBe('trying to acquire lock...')
  })

  it('is released when an authorized user overrules the shutdown', async () => {
    bench = await testBench({ scenario: 'hung-shutdown' })
    const form = { 'overrule-shutdown': 1 }
    const { data } = await bench.ask('POST', '/nodes/attic/qemu/101/status/stop', { as: 'root', form })
    expect(await ended('attic', data)).toBe('OK')
    expect((await lines('attic', data))[0]).toMatch(/^overruled qmshutdown tasks: UPID:attic/)
  })

  it('stays when the task is not the caller’s own', async () => {
    bench = await testBench({ scenario: 'hung-shutdown' })
    const form = { 'overrule-shutdown': 1 }
    const { data } = await bench.ask('POST', '/nodes/attic/qemu/101/status/stop', { as: 'otto@pve', form })
    expect(data).toBeNull()
    await bench.ask('PUT', '/access/acl', {
      as: 'root',
      form: { path: '/vms', roles: 'PVEVMAdmin', users: 'auditor@pve' },
    })
    const other = await bench.ask('POST', '/nodes/attic/qemu/101/status/stop', { as: 'auditor@pve', form })
    expect(await ended('attic', other.data)).toMatch(/^can't lock file/)
  })

  it('ends with the task', async () => {
    bench = await testBench({ scenario: 'hung-shutdown' })
    const [task] = bench.world.tasks.running('attic').filter((other) => other.type === 'qmshutdown')
    expect((await bench.ask('DELETE', `/nodes/attic/tasks/${encoded(task?.upid)}`, { as: 'lena@pve' })).status).toBe(
      200,
    )
    expect(await ended('attic', task?.upid)).toBe('received interrupt')
  })
})

describe('locks in the configuration', () => {
  it('can only be removed with root’s own ticket', async () => {
    bench = await testBench({ scenario: 'stale-locks' })
    const form = { delete: 'lock' }
    expect((await bench.ask('PUT', '/nodes/attic/qemu/101/config', { as: 'root', form })).reason).toBe(
      'VM is locked (backup)',
    )
    expect((await bench.ask('PUT', '/nodes/attic/qemu/101/config', { as: 'lena@pve', form })).reason).toBe(
      "only root can set 'lock' config",
    )
    expect(
      (await bench.ask('PUT', '/nodes/attic/qemu/101/config', { as: 'lena@pve', form: { ...form, skiplock: 1 } })).body
        .errors,
    ).toEqual({ skiplock: 'Only root may use this option.' })
    expect(
      (await bench.ask('PUT', '/nodes/attic/qemu/101/config', { as: 'root', form: { ...form, skiplock: 1 } })).status,
    ).toBe(200)
  })

  it('cannot be removed from a container', async () => {
    bench = await testBench({ scenario: 'stale-locks' })
    const reply = await bench.ask('PUT', '/nodes/attic/lxc/108/config', { as: 'root', form: { delete: 'lock' } })
    expect(reply.reason).toBe('CT is locked (backup)')
  })

  it('stays behind when a backup is killed', async () => {
    bench = await testBench({ scenario: 'single-node' })
    const { data } = await bench.ask('POST', '/nodes/attic/vzdump', {
      as: 'root',
      form: { vmid: '102', storage: 'local' },
    })
    await expect.poll(() => bench.world.guests.get(102)?.config.lock).toBe('backup')
    const task = bench.world.tasks.byUpid.get(String(data))
    if (task) bench.world.tasks.stop(task, true)
    expect(await ended('attic', data)).toBe('unexpected status')
    expect(bench.world.guests.get(102)?.config.lock).toBe('backup')
  })

  it('is removed when a backup is stopped by SIGTERM', async () => {
    bench = await testBench({ scenario: 'single-node' })
    const { data } = await bench.ask('POST', '/nodes/attic/vzdump', {
      as: 'root',
      form: { vmid: '102', storage: 'local' },
    })
    await expect.poll(() => bench.world.guests.get(102)?.config.lock).toBe('backup')
    await bench.ask('POST', '/nodes/attic/vzdump', { as: 'root', form: { stop: 1 } })
    expect(await ended('attic', data)).toBe('interrupted by signal')
    expect(bench.world.guests.get(102)?.config.lock).toBeUndefined()
  })
})
