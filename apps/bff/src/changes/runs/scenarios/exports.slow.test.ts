import { spawnSync } from 'node:child_process'
import { chmodSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { eventually, guestsOf } from '../../../testing/steward.ts'
import { openExports, type Exports } from '../testing/exports.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
let exports: Exports
let exported: Exports['write']
let run: Exports['run']
beforeEach(async () => {
  world = await openWorld('healthy')
  exports = await openExports(world)
  ;({ write: exported, run } = exports)
})
afterEach(() => world.end())

const onTwoNodes = {
  runs: [101, 103].map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'stop' } })),
}
const areOff = () =>
  eventually(async () => {
    const guests = await guestsOf(world.root, cluster)
    return [101, 103].every((vmid) => guests.find((row) => row.vmid === vmid)?.state === 'stopped')
  }, 'both to be off')

describe('the script of calls', () => {
  test('carries out the plan on both nodes', async () => {
    const { status, stderr } = await run('sh', await exported('curl', 'many', onTwoNodes))
    expect(stderr).toBe('')
    expect(status).toBe(0)
    await areOff()
  })

  test.each([
    ['a token that PVE does not know', { PVE_TOKEN: 'root@pam!script=wrong' }, ' 401 '],
    ['a certificate that is not trusted', { PVE_CA: '' }, 'set PVE_CA'],
  ])('stops at %s, and reports it', async (_, more, words) => {
    const { status, stderr } = await run('sh', await exported('curl', 'many', onTwoNodes), more)
    expect(status).not.toBe(0)
    expect(stderr).toContain(words)
    // The second call was not sent after the first refusal.
    expect(stderr.match(/POST/g)).toHaveLength(1)
  })

  test('does not touch a disk that was replaced, and reports that', async () => {
    const unused = async (volume: string) => {
      await world.simulator.event('guest-set', { vmid: 101, config: { unused0: volume } })
    }
    await unused('local-lvm:vm-101-disk-7')
    const file = await exported('curl', 'guest-disk-delete', { vmid: 101, disk: 'unused0' })
    await unused('local-lvm:vm-101-disk-8')
    const { status, stderr } = await run('sh', file)
    expect(status).toBe(0)
    expect(stderr).toContain('unused0 is not as it was')
    const { guests } = await world.simulator.ask<{ guests: { vmid: number; config: object }[] }>('/world')
    expect(guests.find(({ vmid }) => vmid === 101)?.config).toMatchObject({ unused0: 'local-lvm:vm-101-disk-8' })
  })

  test('does not remove another guest that has the number by now', async () => {
    const vmid = 105
    expect(await world.run('guest-power', { vmid, action: 'stop' })).toMatchObject({ state: 'succeeded' })
    const file = await exported('curl', 'guest-delete', { vmid })
    const there = async () => (await guestsOf(world.root, cluster)).some((row) => row.vmid === vmid)
    const smbios1 = 'uuid=11111111-2222-4333-8444-555555555555'
    await world.simulator.event('guest-set', { vmid, config: { smbios1 } })
    const { status, stderr } = await run('sh', file)
    expect(stderr).toContain('smbios1 is not as it was')
    expect(status).toBe(0)
    expect(await there()).toBe(true)
    // The same guest, with one more disk.
    const again = await exported('curl', 'guest-delete', { vmid })
    await world.simulator.event('guest-set', { vmid, config: { scsi7: 'local-lvm:vm-105-disk-7,size=8G' } })
    expect((await run('sh', again)).stderr).toContain('digest is not as it was')
    expect(await there()).toBe(true)
  })

  test('stops when the task of a call fails', async () => {
    const file = await exported('curl', 'guest-snapshot', { vmid: 101, name: 'before' })
    await world.simulator.event('guest-set', { vmid: 101, lock: 'backup' })
    const { status, stderr } = await run('sh', file)
    expect(status).not.toBe(0)
    expect(stderr).toContain('VM is locked (backup)')
  })
})

describe('the script for a shell of PVE', () => {
  /** Behaves like `pvesh`: run by root, forwarded to any node, with exit status 0 even if a task failed. */
  function installPvesh() {
    const script = `#!/bin/sh
case $1 in create) method=POST ;; set) method=PUT ;; delete) method=DELETE ;; get) method=GET ;; esac
path=$(printf %s "$2" | sed 's/:/%3A/g; s/@/%40/g; s/!/%21/g')
shift 2
for word; do
  shift
  case $word in
    --output-format) skip=1 ;;
    --*) name=\${word#--} ;;
    *) if [ "\${skip-}" ]; then skip=; else set -- "$@" --data-urlencode "$name=$word"; fi ;;
  esac
done
said=$(curl --silent --fail --cacert "$PVE_CA" --header "Authorization: PVEAPIToken=$PVE_TOKEN" \\
  --request "$method" "$@" "$PVE_URL/api2/json$path") || exit 2
upid=$(printf %s "$said" | grep -o '^{"data":"UPID:[^"]*' | cut -c10-)
if [ "$upid" ]; then
  task=/nodes/$(printf %s "$upid" | cut -d: -f2)/tasks/$upid/status
  while "$0" get "$task" | grep -q '"status":"running"'; do sleep 0.2; done
fi
printf '%s\\n' "$said"
`
    writeFileSync(join(exports.folder, 'pvesh'), script)
    chmodSync(join(exports.folder, 'pvesh'), 0o755)
  }

  test('runs on either node if the plan covers two', async () => {
    installPvesh()
    const { status, stderr } = await run('sh', await exported('shell', 'many', onTwoNodes))
    expect(stderr).toBe('')
    expect(status).toBe(0)
    await areOff()
  })

  test('stops when a task fails, which pvesh itself does not report', async () => {
    installPvesh()
    const file = await exported('shell', 'many', onTwoNodes)
    await world.simulator.event('guest-set', { vmid: 101, lock: 'backup' })
    const { status, stderr } = await run('sh', file)
    expect(status).not.toBe(0)
    expect(stderr).toContain('VM is locked (backup)')
    expect((await guestsOf(world.root, cluster)).find((row) => row.vmid === 103)?.state).toBe('running')
  })

  test('stops before any change if a guest was already cloned', async () => {
    installPvesh()
    // To another node, so that every call uses pvesh.
    const clone = { vmid: 101, count: 1, name: 'copy', first: 440, target: 'beech', cores: 3 }
    const file = await exported('shell', 'guest-clones', clone)
    const guests = async () => (await world.simulator.ask<{ guests: { config: object }[] }>('/world')).guests
    expect((await run('sh', file)).stderr).toBe('')
    const before = await guests()
    expect(before).toContainEqual(expect.objectContaining({ vmid: 440, config: expect.objectContaining({ cores: 3 }) }))
    expect((await run('sh', file)).status).not.toBe(0)
    expect((await guests()).map(({ config }) => config)).toEqual(before.map(({ config }) => config))
  })

  test('runs only on its node if the plan covers one, and keeps the text of a snapshot', async () => {
    const file = await exported('shell', 'guest-snapshot', { vmid: 101, name: 'before', description: 'it’s "mine"' })
    writeFileSync(join(exports.folder, 'qm'), '#!/bin/sh\nprintf "%s|" "$@"\n')
    writeFileSync(join(exports.folder, 'hostname'), '#!/bin/sh\necho "$ON"\n')
    for (const name of ['qm', 'hostname']) chmodSync(join(exports.folder, name), 0o755)
    expect(await run('sh', file, { ON: 'beech' })).toMatchObject({
      status: 1,
      stdout: '',
      stderr: 'Run this on ash.\n',
    })
    expect((await run('sh', file, { ON: 'ash' })).stdout).toBe('snapshot|101|before|--description|it’s "mine"|')
  })
})

const installed = spawnSync('ansible-playbook', ['--version']).status === 0
const required = (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes('ansible')
describe.skipIf(!installed && !required)('the playbook', () => {
  test('carries out the plan, and reports the changes', async () => {
    const { status, stdout } = await run('ansible-playbook', await exported('ansible', 'many', onTwoNodes))
    expect(stdout).toContain('changed=2')
    expect(status).toBe(0)
    await areOff()
  })

  test('stops at the first refusal', async () => {
    const file = await exported('ansible', 'many', onTwoNodes)
    const { status, stdout } = await run('ansible-playbook', file, { PVE_TOKEN: 'root@pam!script=wrong' })
    expect(status).not.toBe(0)
    expect(stdout).toContain('401')
  })
})
