import type { LogLine } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { eventually } from '../../testing/time.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab', 1)
})
afterAll(() => world.end())

const params = { cluster: 'cluster', node: 'alder' }
const read = (query: { unit?: string | undefined; at?: number; page?: string }) =>
  world.root.call('readNodeLog', { params, query })

/** Opens the log, and loads its pages in both directions. */
async function readAll(unit: string | undefined, at?: number): Promise<LogLine[]> {
  const first = await read({ unit, ...(at !== undefined && { at }) })
  let { lines } = first
  for (let reply = first; reply.earlier !== null; lines = [...reply.lines, ...lines])
    reply = await read({ unit, page: reply.earlier })
  for (let reply = first; reply.hasLater; lines = [...lines, ...reply.lines])
    reply = await read({ unit, page: reply.later ?? '' })
  return lines
}

test.each([undefined, 'cron'])('the pages around a time have each line once (unit: %s)', async (unit) => {
  const all = await readAll(unit)
  expect(all.length).toBeGreaterThan(500)
  const [from, at, to] = [all.at(-490)?.at ?? 0, all.at(-12)?.at ?? 0, all.at(-1)?.at ?? 0]
  const between = (lines: LogLine[]) => lines.filter((line) => line.at !== null && line.at >= from && line.at <= to)
  expect(between(await readAll(unit, at))).toEqual(between(all))
})

test('a unit and the kernel show only their own lines, and a silent unit none', async () => {
  const sources = async (unit: string) => [...new Set((await read({ unit })).lines.map(({ source }) => source))]
  expect(await sources('cron')).toEqual(['CRON[20417]'])
  expect(await sources('kernel')).toEqual(['kernel'])
  expect(await sources('zfs-zed')).toEqual([])
})

test.each([undefined, 'pvedaemon'])(
  'a new line arrives on a later page, also after a pause (unit: %s)',
  async (unit) => {
    let page = (await read({ unit })).later ?? ''
    // Longer than the time that one page of the journal covers.
    await world.simulator.advance(20 * 60)
    await world.steward.browser().signIn('cluster', 'auditor@pve')
    await eventually(async () => {
      const { lines, later } = await read({ unit, page })
      page = later ?? page
      return lines.some(({ text }) => text.includes("successful auth for user 'auditor@pve'"))
    }, 'the sign-in in the log')
  },
)

test('a time before the journal is empty, and bad input and a missing permission are refused', async () => {
  expect(await read({ at: 1 })).toEqual({ lines: [], earlier: null, later: null, hasLater: false })
  for (const query of [{ page: 'nonsense' }, { unit: '--all' }])
    expect((await world.root.refusal('readNodeLog', { params, query })).code).toBe('bad-input')
  const auditor = world.steward.browser()
  await auditor.signIn('cluster', 'auditor@pve')
  expect((await auditor.refusal('readNodeLog', { params, query: {} })).code).toBe('pve-refused')
})
