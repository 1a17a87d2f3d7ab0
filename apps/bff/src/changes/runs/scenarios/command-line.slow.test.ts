import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { pollInRealTime } from '../../../testing/steward.ts'
import { openScript } from '../testing/script.ts'
import { openWorld } from '../testing/world.ts'

const root = join(import.meta.dirname, '../../../../../..')
type Guest = { vmid: number; state: string; config: Record<string, unknown> }

test('steward apply creates the guest of the guide once, and --yes neither detaches nor deletes', async () => {
  const world = await openWorld('home-lab')
  onTestFinished(() => world.end())
  const { id, secret } = await openScript(world, { '/': 'PVEAdmin' })
  const env = {
    STEWARD_URL: await world.steward.app.listen({ host: '127.0.0.1', port: 0 }),
    PVE_TOKEN: `${id}=${secret}`,
    NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
  }
  async function steward(line: string, input: string | Buffer = ''): Promise<string> {
    const child = spawn(process.execPath, [join(root, 'apps/cli/src/steward.ts'), ...line.split(' ')], { env })
    child.stdin.end(input)
    const output = Promise.all([text(child.stdout), text(child.stderr)])
    await pollInRealTime(() => {
      // The server's waits must end as quickly as the simulator's tasks.
      world.steward.clock.jump(1)
      return child.exitCode !== null
    }, line)
    return `${(await output).join('')}exit ${child.exitCode}`
  }
  const [, yaml = ''] = /```yaml\n([^]*?)```/.exec(readFileSync(join(root, 'docs/guide/command-line.md'), 'utf8')) ?? []
  const example = yaml.replace('YOUR-KEY', 'AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9')

  expect(await steward('apply - --yes', example)).toMatch(/applied to 2 guests\nexit 0$/)
  const fromWindows = Buffer.from(`\uFEFF${example.replaceAll('\n', '\r\n')}`, 'utf16le')
  expect(await steward('apply -', fromWindows)).toMatch(/nothing to do.\nexit 0$/)
  expect(await steward('apply - --yes', 'guests: {101: {cores: 1}, 140: {disks: {}}}')).toMatch(
    /--confirm web-1\n.*\nexit 3$/,
  )
  expect(await steward('run guest-delete vmid=140 stop=true --yes')).toMatch(/--confirm web-1\n.*\nexit 3$/)

  const { guests } = await world.simulator.ask<{ guests: Guest[] }>('/world')
  expect(guests.find(({ vmid }) => vmid === 140)).toMatchObject({
    state: 'running',
    config: { name: 'web-1', scsi0: expect.stringMatching(/vm-140-disk.*size=40G/) },
  })
})
