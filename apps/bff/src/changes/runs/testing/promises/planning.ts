import {
  findRunbook,
  makePlan,
  nullIfUnreadable,
  ReadRefused,
  reportSpace,
  type BuiltPlan,
  type PveReader,
} from '@steward/runbooks'
import { createReadCache } from '../../reader/read-cache.ts'
import { openCase } from '../harness-rig.ts'
import type { SimulatorState } from './broken-promises.ts'
import type { TestContext } from './context.ts'
import { worldOf, type RandomRequest, type World } from './offers.ts'

/** Plans a change without carrying it out; null if the user may not read what the plan needs. */
export async function planOnly({ rig }: TestContext, request: RandomRequest): Promise<BuiltPlan | null> {
  const book = findRunbook(request.runbook)
  if (!book) throw new Error(`no runbook ${request.runbook}`)
  // The harness opens only runbooks with steps of their own, but any of them gives the same reader.
  const { pve, input } = await openCase(
    rig,
    book.batch ? anyCase : { ...request, scenario: '' },
    createReadCache(rig.clock),
  )
  try {
    return await makePlan(book, book.batch ? book.input.parse(request.input) : input, pve)
  } catch (error) {
    if (error instanceof ReadRefused) return null
    throw error
  }
}

/** The world, with what the page that offers this runbook would read first. */
export async function readWorldFor(runbook: string, { rig, rows }: TestContext, truth: SimulatorState): Promise<World> {
  const world = worldOf(rows, truth)
  if (runbook.startsWith('disk-')) return { ...world, disks: await readDisks({ rig, rows }) }
  if (runbook !== 'free-space') return world
  const pve = await readerOf({ rig })
  const space = []
  for (const { node, storage } of new Map(rows.storages.map((row) => [row.storage, row])).values()) {
    const report = await reportSpace(pve, { node, storage }, async () => []).catch(nullIfUnreadable)
    space.push({ node, storage, proposals: report?.proposals.map(({ id }) => id) ?? [] })
  }
  return { ...world, space }
}

async function readDisks({ rig, rows }: Pick<TestContext, 'rig' | 'rows'>): Promise<NonNullable<World['disks']>> {
  const pve = await readerOf({ rig })
  const disks = []
  for (const { name: node } of rows.nodes)
    for (const { serial } of (await pve.get('/nodes/{node}/disks/list', { node }).catch(nullIfUnreadable)) ?? [])
      if (serial) disks.push({ node, serial })
  return disks
}

const anyCase = { runbook: 'guest-power', input: { vmid: 101, action: 'start' }, scenario: '' }

export const readerOf = async ({ rig }: Pick<TestContext, 'rig'>): Promise<PveReader> =>
  (await openCase(rig, anyCase)).pve
